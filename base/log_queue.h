/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Hands the lines of a log to a thread that writes them, so that a destination which hangs holds up
 * no other thread. libqb's own log thread would: it writes while it holds the spin lock that each
 * caller of qb_log() takes. Lines for which the queue has no room are dropped and counted.
 */
#ifndef VX_BASE_LOG_QUEUE_H
#define VX_BASE_LOG_QUEUE_H

#include <pthread.h>
#include <stdatomic.h>
#include <stddef.h>

#define LOG_QUEUE_BYTES (512 * 1024)

/* Gets whole lines, and the number of those that were dropped since its last call. */
typedef void log_write_fn(const char *lines, size_t length, unsigned int dropped);

struct log_queue {
	log_write_fn *write; /* NULL: it does not run */
	int pipe[2];
	pthread_t writer;
	atomic_uint dropped;
	char lines[LOG_QUEUE_BYTES]; /* as large as the pipe, so each read ends with a whole line */
};

/* Returns 0 or -errno. */
[[nodiscard]] int log_queue_start(struct log_queue *queue, log_write_fn *write_lines);
/* Never waits, allocates nothing, and keeps errno. */
void log_queue_add(struct log_queue *queue, const char *line, size_t length);
/* Waits two seconds at most for the last lines. Returns true if the writer has ended now. */
bool log_queue_stop(struct log_queue *queue);

#endif
