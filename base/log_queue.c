// SPDX-License-Identifier: GPL-2.0-or-later
/* Hands the lines of a log to a thread that writes them. */
#include "base/log_queue.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <time.h>
#include <unistd.h>

#define DRAIN_S 2

static void *run_writer(void *arg)
{
	struct log_queue *queue = arg;

	for (;;) {
		const ssize_t length = TEMP_FAILURE_RETRY(
			read(queue->pipe[0], queue->lines, sizeof(queue->lines)));

		if (length <= 0) {
			return NULL;
		}
		queue->write(queue->lines, (size_t)length, atomic_exchange(&queue->dropped, 0));
	}
}

int log_queue_start(struct log_queue *queue, log_write_fn *write_lines)
{
	sigset_t all, before;

	if (pipe2(queue->pipe, O_CLOEXEC) != 0) {
		return -errno;
	}
	(void)fcntl(queue->pipe[1], F_SETFL, O_NONBLOCK);
	(void)fcntl(queue->pipe[1], F_SETPIPE_SZ, LOG_QUEUE_BYTES);
	queue->write = write_lines;
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);

	const int error = -pthread_create(&queue->writer, NULL, run_writer, queue);

	pthread_sigmask(SIG_SETMASK, &before, NULL);
	if (error != 0) {
		queue->write = NULL;
		close(queue->pipe[0]);
		close(queue->pipe[1]);
	}
	return error;
}

void log_queue_add(struct log_queue *queue, const char *line, size_t length)
{
	const int saved_errno = errno;

	if (write(queue->pipe[1], line, length) < 0) {
		atomic_fetch_add(&queue->dropped, 1);
	}
	errno = saved_errno;
}

bool log_queue_stop(struct log_queue *queue)
{
	struct timespec deadline;

	if (queue->write == NULL || queue->pipe[1] < 0) {
		return false;
	}
	close(queue->pipe[1]);
	queue->pipe[1] = -1;
	clock_gettime(CLOCK_REALTIME, &deadline);
	deadline.tv_sec += DRAIN_S;
	if (pthread_timedjoin_np(queue->writer, NULL, &deadline) != 0) {
		return false;
	}
	close(queue->pipe[0]);
	return true;
}
