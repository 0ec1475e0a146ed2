/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The space that volumes have had lately, which vxmake --from-backup could give back to them. */
#ifndef VX_CMD_CATALOG_RECENT_SPACE_H
#define VX_CMD_CATALOG_RECENT_SPACE_H

#include "base/format/sector_ranges.h"
#include "vxha.pb-c.h"

struct recent_extent {
	uint64_t dm_rid;
	struct sector_range sectors;
};

/* Sorted by disk and first sector. The extents may overlap. */
struct recent_space {
	struct recent_extent *extent; /* The caller frees it. */
	size_t count;
};

/*
 * Adds the subdisks of the configuration. Unless since_ms is 0, it also adds the space that was
 * freed since then, and the subdisks of each backup on this node that was the current version then
 * or later. Returns false if the group has no backup, or if one cannot be read.
 */
bool recent_space_find(const Vx__Config *config, uint64_t since_ms, struct recent_space *out_space);

#endif
