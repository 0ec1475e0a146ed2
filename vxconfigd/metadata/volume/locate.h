/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds where the sectors of a plex lie. Pure. */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_LOCATE_H
#define VX_VXCONFIGD_METADATA_VOLUME_LOCATE_H

#include <stdint.h>

#include "vxha.pb-c.h"

/* Where a sector of a plex lies in its column, and how many sectors follow it there. */
struct plex_position {
	uint32_t column;
	uint64_t offset_sectors, length_sectors;
};

struct plex_position plex_position_of(const Vx__Plex *plex, uint64_t offset_sectors);

/* The same within a subdisk. sd is NULL if no subdisk has the sector. */
struct subdisk_range {
	const Vx__Sd *sd;
	uint64_t offset_sectors, length_sectors;
};

struct subdisk_range plex_locate(const Vx__Config *config, const Vx__Plex *plex,
				 uint64_t offset_sectors);

#endif
