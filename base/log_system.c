// SPDX-License-Identifier: GPL-2.0-or-later
/* The system's log, as a target of libqb. */
#include "base/log_system.h"

#include <string.h>
#include <syslog.h>

#include <qb/qbdefs.h>
#include <qb/qblog.h>

#include "base/log_queue.h"

/* A line in it is one byte with the priority, the text, and a zero. */
static struct log_queue queue;

static void write_lines(const char *lines, size_t length, unsigned int dropped)
{
	for (const char *at = lines; at < lines + length; at += 1 + strlen(at + 1) + 1) {
		syslog(at[0], "%s", at + 1);
	}
	if (dropped > 0) {
		syslog(LOG_WARNING, "%u lines are missing here: the system's log was too slow",
		       dropped);
	}
}

static void queue_line(int32_t target, struct qb_log_callsite *site, struct timespec *time,
		       const char *text)
{
	char line[1 + QB_LOG_ABSOLUTE_MAX_LEN] = { (char)site->priority };

	qb_log_target_format(target, site, time, text, line + 1);
	log_queue_add(&queue, line, 1 + strlen(line + 1) + 1);
}

static void stop_writer(int32_t)
{
	(void)log_queue_stop(&queue);
}

int log_system_open(const char *name)
{
	const int target = log_queue_start(&queue, write_lines)
				   ?: qb_log_custom_open(queue_line, stop_writer, NULL, NULL);

	if (target >= 0) {
		qb_log_ctl(QB_LOG_SYSLOG, QB_LOG_CONF_ENABLED, QB_FALSE);
		openlog(name, LOG_PID, LOG_DAEMON);
		qb_log_format_set(target, "%b");
		qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*", LOG_NOTICE);
		qb_log_ctl(target, QB_LOG_CONF_ENABLED, QB_TRUE);
	}
	return target;
}
