/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planners for records that an administrator builds by hand or from a description (V83). */
#ifndef VX_VXCONFIGD_PLAN_PLAN_BUILD_H
#define VX_VXCONFIGD_PLAN_PLAN_BUILD_H

#include "vxconfigd/plan/work/plan_work.h"

#define BUILD_ALIGN_SECTORS (VX_BLOCK / VX_SECTOR) /* of each offset and length */

/* Where a subdisk is to lie in its plex. The default is the end of the shortest column. */
struct build_place {
	bool has_column, has_offset;
	uint32_t column;
	uint64_t offset;
};

/* Associates a dissociated subdisk. Returns NULL, or why it does not fit there. */
const char *build_place_subdisk(const Vx__Config *config, const Vx__Plex *plex, Vx__Sd *sd,
				struct build_place place);
/* Returns the length that the subdisks give the plex; 0 if it has a hole or uneven columns. */
uint64_t build_plex_len(const Vx__Config *config, const Vx__Plex *plex);

#endif
