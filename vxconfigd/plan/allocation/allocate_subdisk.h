/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds another place for one subdisk, for moves and for hot relocation (V80). Pure. */
#ifndef VX_VXCONFIGD_PLAN_ALLOCATE_SUBDISK_H
#define VX_VXCONFIGD_PLAN_ALLOCATE_SUBDISK_H

#include "vxconfigd/plan/allocation/allocate.h"

struct allocate_subdisk {
	const Vx__Sd *sd;	    /* its plex belongs to a volume */
	bool allowed[VX_DISKS_MAX]; /* for each disk of the configuration, in its order */
	bool columns_may_share;	    /* if need be, a disk may hold two columns of a stripe */
	enum mirror_leeway leeway;  /* at most */
};

/*
 * Takes the least leeway that has room (V192). Prefers one piece to several; a log always gets one.
 * Returns 0 and the extents in order (free() them), or -VX_E_NOSPACE with a text in out_reason
 * (VX_REASON_MAX).
 */
[[nodiscard]] int allocate_subdisk(const Vx__Config *config, const struct allocate_subdisk *want,
				   struct allocate_column *out_place, char *out_reason);

/* Returns how many subdisks may take the place of sd before its plex has too many. */
size_t allocate_subdisk_pieces_max(const Vx__Config *config, const Vx__Sd *sd);

#endif
