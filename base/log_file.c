// SPDX-License-Identifier: GPL-2.0-or-later
/* The log file of a daemon, as a target of libqb. */
#include "base/log_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <string.h>
#include <syslog.h>
#include <unistd.h>

#include <qb/qblog.h>

#include "base/errors.h"
#include "base/log_queue.h"

/* Log settings live at file scope, as libqb's do. */
static struct {
	const char *path;
	int fd;
	atomic_bool reopen;
	bool failure_reported;
	bool line_cut; /* the file ends in the middle of a line */
} file = { .fd = -1 };
static struct log_queue queue;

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

static void write_lines(const char *lines, size_t length, unsigned int dropped)
{
	int rc = atomic_exchange(&file.reopen, false) ? open_path() : 0;
	int write_rc = file.fd >= 0 ? append(lines, length) : 0;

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

static void queue_line(int32_t target, struct qb_log_callsite *site, struct timespec *time,
		       const char *text)
{
	char line[QB_LOG_ABSOLUTE_MAX_LEN + 1];
	size_t length;

	qb_log_target_format(target, site, time, text, line);
	length = strlen(line);
	line[length++] = '\n';
	log_queue_add(&queue, line, length);
}

static void stop_writer(int32_t)
{
	if (log_queue_stop(&queue) && file.fd >= 0) {
		close(file.fd);
		file.fd = -1;
	}
}

int log_file_open(const char *path, int *out_error)
{
	int rc;

	file.path = path;
	*out_error = open_path();
	file.failure_reported = *out_error != 0;
	atomic_store(&file.reopen, *out_error != 0);
	rc = log_queue_start(&queue, write_lines);
	return rc != 0 ? rc : qb_log_custom_open(queue_line, stop_writer, NULL, NULL);
}

void log_file_reopen(void)
{
	atomic_store(&file.reopen, true);
}
