// SPDX-License-Identifier: GPL-2.0-or-later
/* Change events for udev. */
#include "volio/front/block_uevent.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/log.h"
#include "base/device/sysfs.h"

void block_watcher_read(const struct block_watcher *watcher)
{
	struct inotify_event event; /* the event of a watched file has no name behind it */

	while (watcher->fd >= 0 && read(watcher->fd, &event, sizeof(event)) == sizeof(event)) {
		if ((event.mask & IN_OPEN) != 0) {
			watcher->report(watcher->ctx, event.wd, BLOCK_OPENED);
		} else if ((event.mask & IN_CLOSE_WRITE) != 0) {
			watcher->report(watcher->ctx, event.wd, BLOCK_WRITTEN);
		} else if ((event.mask & IN_CLOSE_NOWRITE) != 0) {
			watcher->report(watcher->ctx, event.wd, BLOCK_CLOSED);
		} else if ((event.mask & (IN_ATTRIB | IN_MOVE_SELF)) != 0) {
			watcher->report(watcher->ctx, event.wd, BLOCK_TOUCHED);
		}
	}
}

static void watcher_on_events(void *ctx, int)
{
	block_watcher_read(ctx);
}

void block_watcher_start(struct block_watcher *watcher, struct loop *loop,
			 void (*report)(void *ctx, int watch, enum block_event event), void *ctx)
{
	*watcher = (struct block_watcher){ loop, inotify_init1(IN_NONBLOCK | IN_CLOEXEC), report,
					   ctx };
	if (watcher->fd < 0) {
		log_warning("inotify: %s: udev will not notice a mkfs on a volume, and the first "
			    "cached write "
			    "to an exclusive volume may fail",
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
	/* IN_ATTRIB reports an unlink at once. IN_DELETE_SELF would wait for the last close. */
	const uint32_t mask = IN_OPEN | IN_CLOSE | IN_ATTRIB | IN_MOVE_SELF | IN_DONT_FOLLOW;

	return watcher->fd >= 0 ? inotify_add_watch(watcher->fd, path, mask) : -1;
}

bool block_kernel_node(dev_t device, char *out_path)
{
	char dir[PATH_MAX];
	struct stat status;

	if (sysfs_block_dir(device, dir) != 0) {
		return false;
	}
	snprintf(out_path, PATH_MAX, "/dev%.64s", strrchr(dir, '/'));
	return lstat(out_path, &status) == 0 && S_ISBLK(status.st_mode) && status.st_rdev == device;
}

int block_watcher_add_kernel_node(const struct block_watcher *watcher, dev_t device)
{
	char path[PATH_MAX];

	return block_kernel_node(device, path) ? block_watcher_add(watcher, path) : -1;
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
