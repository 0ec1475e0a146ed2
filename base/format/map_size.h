/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Where the change maps lie in a log plex, and which volumes have them. vxconfigd and vxiod must
 * agree on both. Pure.
 *
 *	| dirty region log | one directory for each area | segment 0 | segment 1 | ... | fine map |
 *	                       a segment:  | blocks of area 0 | blocks of area 1 | ... | area 32 |
 *
 * A grain is the part of a volume that one entry stands for. An area has the entries of one slot,
 * and the last area those that belong to no slot. The segments have 1, 1, 2, 4 ... blocks of each
 * area, up to MAP_SEGMENT_BLOCKS. So a small volume needs little space, a large one gets long
 * transfers, and growth moves nothing.
 */
#ifndef VX_BASE_FORMAT_MAP_SIZE_H
#define VX_BASE_FORMAT_MAP_SIZE_H

#include <stdint.h>

#include "base/limits.h"
#include "vxha.pb-c.h"

#define MAP_AREAS (VX_NODES_MAX + 1)
#define MAP_SHARED_AREA VX_NODES_MAX
#define MAP_LOG_BLOCKS (VX_NODES_MAX + 2) /* of the dirty region log, with one block for a map */

#ifndef VX_SMALL_DATA
#define MAP_GRAIN_SECTORS 512 /* the default, 256 KiB */
#define MAP_BLOCK_GRAINS 3072
#define MAP_SEGMENT_BLOCKS 64
#else /* the simulator of the data path */
#define MAP_GRAIN_SECTORS 8
#define MAP_BLOCK_GRAINS 32
#define MAP_SEGMENT_BLOCKS 2
#endif
#define MAP_SEGMENT_GRAINS (MAP_SEGMENT_BLOCKS * MAP_BLOCK_GRAINS)
#define MAP_GRAIN_MIN_SECTORS 32 /* of regionsize= */
#define MAP_GRAIN_MAX_SECTORS (128 * 1024)
#define MAP_GRAINS_MAX (UINT32_C(1) << 30)

struct map_segment {
	uint32_t index;
	uint32_t first, end; /* its blocks, counted within an area */
};

struct map_segment map_segment_of(uint32_t block);

/* These two return bytes from the start of the log plex. */
uint64_t map_directory_offset(uint32_t area);
uint64_t map_block_offset(uint32_t area, uint32_t block);

/* Returns the default length of a grain, in sectors. */
uint64_t map_grain_len(uint64_t volume_sectors);
/* Returns the sectors of a log plex with change maps, or 0 if these lengths allow no maps. */
uint64_t map_log_len(uint64_t volume_sectors, uint64_t region_sectors, uint64_t grain_sectors);
/* V180: returns the sectors of the fine map, which a log may have behind that. 0: it needs none. */
uint64_t map_fine_len(uint64_t region_sectors);

/* V110: returns true if every node that has used the volume has kept its change maps. */
bool volume_has_maps(const Vx__Config *config, const Vx__Vol *vol);
/* V120: returns the sectors that the resume point covers under that condition, and else 0. */
uint64_t resume_point_len(const Vx__Config *config, const Vx__ResumePoint *point);

#endif
