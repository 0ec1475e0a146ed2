/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tells udev that the contents of a block device may have changed. udev watches only its own node
 * in /dev for that, so vxiod watches the volume's nodes in its place. Main thread only.
 */
#ifndef VX_VOLIO_FRONT_BLOCK_UEVENT_H
#define VX_VOLIO_FRONT_BLOCK_UEVENT_H

#include <sys/types.h>

#include "base/loop.h"

struct block_watcher {
	struct loop *loop;
	int fd; /* negative: nothing can be watched */
	void (*written)(void *ctx, int watch);
	void *ctx;
};

/* written() is called when a program has closed a watched node that it had open for writing. */
void block_watcher_start(struct block_watcher *watcher, struct loop *loop,
			 void (*written)(void *ctx, int watch), void *ctx);
void block_watcher_stop(struct block_watcher *watcher);
/* Returns the number of the watch, or a negative one. The watch ends with the node. */
int block_watcher_add(const struct block_watcher *watcher, const char *path);

/* Has the kernel send a change event for the device. Without a writable sysfs it does nothing. */
void block_uevent_change(dev_t device);

#endif
