// SPDX-License-Identifier: GPL-2.0-or-later
/* Change events for udev. */
#include "volio/front/block_uevent.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/log.h"

static void watcher_on_events(void *ctx, int revents)
{
	const struct block_watcher *watcher = ctx;
	struct inotify_event event; /* the event of a watched file has no name behind it */

	(void)revents;
	while (read(watcher->fd, &event, sizeof(event)) == sizeof(event)) {
		if ((event.mask & IN_CLOSE_WRITE) != 0) {
			watcher->written(watcher->ctx, event.wd);
		}
	}
}

void block_watcher_start(struct block_watcher *watcher, struct loop *loop,
			 void (*written)(void *ctx, int watch), void *ctx)
{
	*watcher = (struct block_watcher){ loop, inotify_init1(IN_NONBLOCK | IN_CLOEXEC), written,
					   ctx };
	if (watcher->fd < 0) {
		log_warning("inotify: %s: udev will not notice a mkfs on a volume",
			    strerror(errno));
	} else if (loop_fd_add(loop, watcher->fd, POLLIN, watcher_on_events, watcher) != 0) {
		close(watcher->fd);
		watcher->fd = -1;
	}
}

void block_watcher_stop(struct block_watcher *watcher)
{
	if (watcher->fd >= 0) {
		(void)loop_fd_del(watcher->loop, watcher->fd);
		close(watcher->fd);
	}
}

int block_watcher_add(const struct block_watcher *watcher, const char *path)
{
	return watcher->fd >= 0
		       ? inotify_add_watch(watcher->fd, path, IN_CLOSE_WRITE | IN_DONT_FOLLOW)
		       : -1;
}

void block_uevent_change(dev_t device)
{
	char path[64];
	int fd;

	snprintf(path, sizeof(path), "/sys/dev/block/%u:%u/uevent", major(device), minor(device));
	fd = open(path, O_WRONLY | O_CLOEXEC);
	if (fd >= 0) {
		(void)!write(fd, "change", strlen("change"));
		close(fd);
	}
}
