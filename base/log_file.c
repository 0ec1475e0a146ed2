// SPDX-License-Identifier: GPL-2.0-or-later
/* The log file of a daemon, as a target of libqb. */
#include "base/log_file.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <string.h>
#include <syslog.h>
#include <unistd.h>

#include <qb/qblog.h>

#include "base/errors.h"

#define QUEUE_BYTES (512 * 1024)
#define DRAIN_S 2 /* how long closing the log waits for the last lines */

/* Log settings live at file scope, as libqb's do. */
static struct {
	const char *path;
	int fd;
	int queue[2]; /* a pipe to the writer */
	pthread_t writer;
	atomic_uint dropped; /* lines for which the queue had no room */
	atomic_bool reopen;
	bool failure_reported;
	bool line_cut; /* the file ends in the middle of a line */
} file = { .fd = -1 };

/* On failure the old descriptor stays: a line in the rotated file is better than none. */
static int open_path(void)
{
	int fd = open(file.path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC | O_NOCTTY, 0666);

	if (fd < 0) {
		return -errno;
	}
	if (file.fd >= 0) {
		close(file.fd);
	}
	file.fd = fd;
	return 0;
}

static int append(const char *lines, size_t length)
{
	ssize_t written;

	if (file.line_cut && write(file.fd, "\n", 1) == 1) {
		file.line_cut = false;
	}
	written = write(file.fd, lines, length);
	if (written < 0) {
		return -errno;
	}
	file.line_cut = (size_t)written < length;
	return file.line_cut ? -ENOSPC : 0;
}

static void write_lines(const char *lines, size_t length)
{
	int rc = atomic_exchange(&file.reopen, false) ? open_path() : 0;
	int write_rc = file.fd >= 0 ? append(lines, length) : 0;
	unsigned int dropped = atomic_exchange(&file.dropped, 0);

	rc = rc != 0 ? rc : write_rc;
	if (rc != 0) {
		log_file_reopen();
	}
	if (rc != 0 && !file.failure_reported) {
		syslog(LOG_WARNING, "cannot write %s (%s): lines are missing there until that ends",
		       file.path, vx_strerror(rc));
	}
	file.failure_reported = rc != 0;
	if (dropped > 0) {
		syslog(LOG_WARNING, "%u lines are missing in %s: its disk was too slow", dropped,
		       file.path);
	}
}

/* The buffer is as large as the pipe, so each read ends with a whole line. */
static void *run_writer(void *arg)
{
	static char lines[QUEUE_BYTES];
	ssize_t length;

	while ((length = TEMP_FAILURE_RETRY(read(file.queue[0], lines, sizeof(lines)))) > 0) {
		write_lines(lines, (size_t)length);
	}
	return arg;
}

static void queue_line(int32_t target, struct qb_log_callsite *site, struct timespec *time,
		       const char *text)
{
	char line[QB_LOG_ABSOLUTE_MAX_LEN + 1];
	int saved_errno = errno;
	size_t length;

	qb_log_target_format(target, site, time, text, line);
	length = strlen(line);
	line[length++] = '\n';
	if (write(file.queue[1], line, length) < 0) {
		atomic_fetch_add(&file.dropped, 1);
	}
	errno = saved_errno;
}

static void stop_writer(int32_t target)
{
	struct timespec deadline;

	(void)target;
	if (file.queue[1] < 0) {
		return;
	}
	close(file.queue[1]);
	file.queue[1] = -1;
	clock_gettime(CLOCK_REALTIME, &deadline);
	deadline.tv_sec += DRAIN_S;
	if (pthread_timedjoin_np(file.writer, NULL, &deadline) == 0) {
		close(file.queue[0]);
		if (file.fd >= 0) {
			close(file.fd);
		}
		file.fd = -1;
	}
}

static int start_writer(void)
{
	sigset_t all, before;
	int rc;

	if (pipe2(file.queue, O_CLOEXEC) != 0) {
		return -errno;
	}
	(void)fcntl(file.queue[1], F_SETFL, O_NONBLOCK);
	(void)fcntl(file.queue[1], F_SETPIPE_SZ, QUEUE_BYTES);
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);
	rc = -pthread_create(&file.writer, NULL, run_writer, NULL);
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	if (rc != 0) {
		close(file.queue[0]);
		close(file.queue[1]);
	}
	return rc;
}

int log_file_open(const char *path, int *out_error)
{
	int rc;

	file.path = path;
	*out_error = open_path();
	file.failure_reported = *out_error != 0;
	atomic_store(&file.reopen, *out_error != 0);
	rc = start_writer();
	return rc != 0 ? rc : qb_log_custom_open(queue_line, stop_writer, NULL, NULL);
}

void log_file_reopen(void)
{
	atomic_store(&file.reopen, true);
}
