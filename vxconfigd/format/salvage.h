/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads what is left of a private region whose label was overwritten (D34). Pure. */
#ifndef VX_VXCONFIGD_FORMAT_SALVAGE_H
#define VX_VXCONFIGD_FORMAT_SALVAGE_H

#include "vxconfigd/format/copy_image.h"

/* The ids in the surviving epoch reservations and checkpoint headers, or "" if none survives. */
struct salvaged_ids {
	char diskid[DISK_ID_SIZE], dgid[DISK_ID_SIZE];
};

/* Blocks that name different disks prove nothing. Returns 0, or the reader's error. */
[[nodiscard]] int salvage_ids(const struct copy_reader *reader, struct salvaged_ids *out_ids);

/* Returns the newest whole checkpoint that has a record of the disk, or NULL. */
Vx__Checkpoint *salvage_checkpoint(const struct copy_reader *reader, const char *diskid);

#endif
