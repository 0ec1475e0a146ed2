/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes the heartbeats of one disk (D31), in a worker thread. Main thread only.
 *
 * The device stays open between two heartbeats, because udev examines a block device again whenever
 * a writer closes it.
 */
#ifndef VX_VXCONFIGD_DISK_HEARTBEAT_H
#define VX_VXCONFIGD_DISK_HEARTBEAT_H

#include "vxconfigd/disk/disk.h"

struct disk_heartbeat;

/*
 * If error is not 0, the heartbeat may or may not be on the disk. -EROFS: the disk could be read,
 * but has refused the write. found is the heartbeat that the disk had, or none.
 */
typedef void disk_heartbeat_done(void *ctx, int error, struct heartbeat found,
				 struct heartbeat written);

struct disk_heartbeat *disk_heartbeat_create(struct worker *worker, disk_heartbeat_done *done,
					     void *ctx);
/* The writer no longer calls done. A write that is under way still completes. */
void disk_heartbeat_free(struct disk_heartbeat *writer);
bool disk_heartbeat_is_busy(const struct disk_heartbeat *writer);
/*
 * Reads the label and the heartbeat, and writes what heartbeat_next() returns. Nothing is written
 * unless the label is still that of this disk in its disk group. The writer must not be busy.
 */
void disk_heartbeat_write(struct disk_heartbeat *writer, const struct disk *disk,
			  struct heartbeat known, const struct heartbeat_peers *peers);
/* The same without the write: done gets the heartbeat that the disk has. */
void disk_heartbeat_read(struct disk_heartbeat *writer, const struct disk *disk);

#endif
