/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads what is left of a private region whose label was overwritten (D34). Pure. */
#ifndef VX_VXCONFIGD_REMNANT_H
#define VX_VXCONFIGD_REMNANT_H

#include "vxconfigd/format/copy_image.h"

/* Whose the surviving epoch reservations and checkpoint headers are. "": none survives. */
struct remnant {
	char diskid[DISK_ID_SIZE], dgid[DISK_ID_SIZE];
};

/* Blocks that name different disks prove nothing. Returns 0, or the reader's error. */
int remnant_find(const struct copy_reader *reader, struct remnant *out_remnant);

/* Returns the newest whole checkpoint that has a record of the disk, or NULL. */
Vx__Checkpoint *remnant_checkpoint(const struct copy_reader *reader, const char *diskid);

#endif
