// SPDX-License-Identifier: GPL-2.0-or-later
/* Where the change maps lie in a log plex, and which volumes have them. */
#include "base/format/map_size.h"

#include "base/format/drl_size.h"

#define MAP_DEFAULT_GRAINS_MAX (UINT32_C(1) << 28) /* 64 TiB in grains of 256 KiB */

struct map_segment map_segment_of(uint32_t block)
{
	struct map_segment segment = { 0, 0, 1 };

	while (block >= segment.end && segment.end < MAP_SEGMENT_BLOCKS) {
		segment = (struct map_segment){ segment.index + 1, segment.end, 2 * segment.end };
	}
	if (block >= segment.end) {
		segment.index += block / MAP_SEGMENT_BLOCKS;
		segment.first = block - block % MAP_SEGMENT_BLOCKS;
		segment.end = segment.first + MAP_SEGMENT_BLOCKS;
	}
	return segment;
}

uint64_t map_directory_offset(uint32_t area)
{
	return (uint64_t)(MAP_LOG_BLOCKS + area) * VX_BLOCK;
}

uint64_t map_block_offset(uint32_t area, uint32_t block)
{
	struct map_segment segment = map_segment_of(block);
	uint64_t before = (uint64_t)segment.first * MAP_AREAS +
			  (uint64_t)area * (segment.end - segment.first) + (block - segment.first);

	return map_directory_offset(MAP_AREAS) + before * VX_BLOCK;
}

uint64_t map_grain_len(uint64_t volume_sectors)
{
	uint64_t grain = MAP_GRAIN_SECTORS;

	while (volume_sectors / grain > MAP_DEFAULT_GRAINS_MAX) {
		grain *= 2;
	}
	return grain;
}

/* The maps cover whole regions, so a log needs more room only when the regions change. */
uint64_t map_log_len(uint64_t volume_sectors, uint64_t region_sectors, uint64_t grain_sectors)
{
	uint32_t regions = drl_region_count(volume_sectors, region_sectors);

	if (regions == 0 || regions > DRL_REGIONS_STANDARD ||
	    grain_sectors < VX_BLOCK / VX_SECTOR || region_sectors % grain_sectors != 0 ||
	    region_sectors / grain_sectors > MAP_GRAINS_MAX / regions) {
		return 0;
	}

	uint32_t grains = regions * (uint32_t)(region_sectors / grain_sectors);

	return map_block_offset(0, map_segment_of((grains - 1) / MAP_BLOCK_GRAINS).end) / VX_SECTOR;
}

uint64_t map_fine_len(uint64_t region_sectors)
{
	const uint64_t blocks = drl_map_blocks(DRL_REGIONS_STANDARD << DRL_PART_SHIFT);

	return region_sectors >= DRL_PARTED_SECTORS ? blocks * (VX_BLOCK / VX_SECTOR) : 0;
}

static bool id_is_trusted(const Vx__Config *config, uint64_t id)
{
	return id != 0 && config->dg->maps_epoch == config->epoch && id >= config->dg->maps_first;
}

bool volume_has_maps(const Vx__Config *config, const Vx__Vol *vol)
{
	return id_is_trusted(config, vol->maps);
}

uint64_t resume_point_len(const Vx__Config *config, const Vx__ResumePoint *point)
{
	return point != NULL && id_is_trusted(config, point->id) ? point->len : 0;
}
