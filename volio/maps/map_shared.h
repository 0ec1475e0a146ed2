/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The work on the change maps that belongs to no slot. The calls block, so they are for worker
 * threads. Only the node that may write the recovery map may call those that write.
 */
#ifndef VX_VOLIO_MAPS_MAP_SHARED_H
#define VX_VOLIO_MAPS_MAP_SHARED_H

#include "volio/maps/map_disk.h"

/* V115: stores the latest generation in which each region has changed, or 0. */
void map_read_regions(struct drl_disk *log, uint64_t *out_generation);

/*
 * V112: saves one batch of the coarse bits that departed nodes have left with the recovery map.
 * Returns 1 if it has saved some, 0 if none is left, or -EIO.
 */
[[nodiscard]] int map_save_departed(struct drl_disk *log);

struct map_range {
	uint64_t offset, end; /* bytes */
};

struct map_ranges {
	struct map_range *range; /* The owner frees it. */
	size_t count;
};

void map_ranges_add(struct map_ranges *ranges, uint64_t offset, uint64_t end);
/*
 * V220: records a change of the present generation for each grain that the ranges touch. A log
 * without change maps gets their regions into its FastResync map. Returns 0 or -EIO.
 */
[[nodiscard]] int map_save_ranges(struct drl_disk *log, const struct map_ranges *ranges,
				  enum map_change change);

/* What returns with the plexes of a snapshot (V85). Both volumes are suspended on all nodes. */
struct map_merge {
	const struct volconf *snapshot;
	uint64_t since; /* the origin's generation that began with the snapshot */
	bool restores;	/* the origin gets the snapshot's data */
};

/* Either volume may lack change maps. out_regions: those that the snapshot has changed. */
[[nodiscard]] int map_merge(struct drl_disk *log, const struct map_merge *merge,
			    uint32_t *out_regions);

#endif
