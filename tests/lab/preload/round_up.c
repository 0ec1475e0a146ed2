// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The lab preloads this library into Corosync. libqb rounds the time to its next timer down to
 * whole milliseconds, and polls without a pause for the rest. With the lab's short token and
 * dozens of nodes on one machine, that takes much CPU time at real-time priority. Here the
 * time-out is rounded up, so a timer fires up to one millisecond later.
 */
#include <limits.h>
#include <stddef.h>
#include <sys/epoll.h>

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): glibc's are reserved. */
int epoll_wait(int fd, struct epoll_event *events, int event_count, int timeout_ms)
{
	if (timeout_ms > 0 && timeout_ms < INT_MAX) {
		timeout_ms++;
	}
	return epoll_pwait(fd, events, event_count, timeout_ms, NULL);
}
