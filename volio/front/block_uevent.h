/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tells udev that the contents of a block device may have changed. udev watches only its own node
 * in /dev for that, so vxiod watches the volume's nodes in its place. The same watches report opens
 * (V101). Main thread only.
 */
#ifndef VX_VOLIO_FRONT_BLOCK_UEVENT_H
#define VX_VOLIO_FRONT_BLOCK_UEVENT_H

#include <sys/types.h>

#include "base/loop.h"

enum block_event { BLOCK_OPENED, BLOCK_CLOSED, BLOCK_WRITTEN, BLOCK_TOUCHED };

struct block_watcher {
	struct loop *loop;
	int fd; /* negative: nothing can be watched */
	void (*report)(void *ctx, int watch, enum block_event event);
	void *ctx;
};

/* BLOCK_WRITTEN is the close of a node that was open for writing. BLOCK_TOUCHED may be its removal.
 */
void block_watcher_start(struct block_watcher *watcher, struct loop *loop,
			 void (*report)(void *ctx, int watch, enum block_event event), void *ctx);
void block_watcher_stop(struct block_watcher *watcher);
/* Reports the events that have happened, which the event loop does too. */
void block_watcher_read(const struct block_watcher *watcher);
/* Returns the number of the watch, or a negative one. The watch ends with the node. */
[[nodiscard]] int block_watcher_add(const struct block_watcher *watcher, const char *path);
/* The same for the kernel's own node of the device, such as /dev/loop5. */
[[nodiscard]] int block_watcher_add_kernel_node(const struct block_watcher *watcher, dev_t device);
/* Fills out_path (PATH_MAX) with that node. Returns false if there is none. */
bool block_kernel_node(dev_t device, char *out_path);

/* Has the kernel send a change event for the device. Without a writable sysfs it does nothing. */
void block_uevent_change(dev_t device);

#endif
