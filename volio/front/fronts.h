/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The table of front ends, and the calls between them. */
#ifndef VX_VOLIO_FRONTS_H
#define VX_VOLIO_FRONTS_H

#include <stddef.h>
#include <sys/types.h>

#include "volio/volume/front.h"

#define FRONT_DECLARE(name) extern const struct front_ops front_##name;
FRONTS(FRONT_DECLARE)
#undef FRONT_DECLARE

extern const struct front_ops *const front_table[FRONT_COUNT];

/* front_fuse.c: returns true if the FUSE file of the volume serves requests. */
bool front_fuse_serves(const struct volume *volume);
/* front_block.c: returns the number of the volume's block device, or 0. */
dev_t front_block_device(const struct volume *volume, char *out_anchor); /* BLOCK_PATH_MAX */

#endif
