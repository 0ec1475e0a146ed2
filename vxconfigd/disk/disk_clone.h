/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Gives a clone the identity of a disk of another group, in one atomic step (D35). */
#ifndef VX_VXCONFIGD_DISK_CLONE_H
#define VX_VXCONFIGD_DISK_CLONE_H

#include "vxconfigd/disk/disk.h"

/*
 * Writes the checkpoint and then a label for the record dm of its configuration, without an owner.
 * A crash leaves the clone with its old label and checkpoint, or with the new ones. The device must
 * be one that the scan took for a clone. Callbacks are as in disk.h.
 */
void disk_clone_convert(struct disk_set *set, const struct disk *clone,
			const Vx__Checkpoint *checkpoint, const Vx__Dm *dm,
			void (*done)(void *ctx, int error, const char *reason), void *ctx);

#endif
