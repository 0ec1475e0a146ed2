/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tests whether a hole in a disk reads as zeroes (D60). */
#ifndef VX_VXCONFIGD_DISK_HOLES_H
#define VX_VXCONFIGD_DISK_HOLES_H

#include "vxconfigd/disk/disk_io.h"
#include "vxconfigd/format/disk_label.h"

/*
 * Records the result in a label that has none, unless the disk fails. The test destroys the label
 * block that is written first, so only disk_label_store() calls it. block is an aligned buffer.
 */
void disk_label_test_holes(struct disk_io *io, struct disk_label *label,
			   const struct disk_label_turn *turn, uint8_t *block);

#endif
