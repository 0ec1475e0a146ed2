/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The list of a plex's unreadable sectors (V98), and its text: "8200+8,9000+1". Pure. */
#ifndef VX_BASE_FORMAT_SECTOR_RANGES_H
#define VX_BASE_FORMAT_SECTOR_RANGES_H

#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"

#define SECTOR_RANGES_TEXT_SIZE (VX_UNREADABLE_MAX * 42)

struct sector_range {
	uint64_t first, end; /* end is the first sector behind it */
};

/* The ranges are sorted, and do not touch each other. */
struct sector_ranges {
	size_t count;
	struct sector_range range[VX_UNREADABLE_MAX];
};

/* Returns false if the text is no such list. */
bool sector_ranges_parse(const char *text, struct sector_ranges *out_ranges);
void sector_ranges_format(const struct sector_ranges *ranges, char out[SECTOR_RANGES_TEXT_SIZE]);
/* These return false, and change nothing, if the result would have too many ranges. */
bool sector_ranges_add(struct sector_ranges *ranges, struct sector_range range);
bool sector_ranges_remove(struct sector_ranges *ranges, struct sector_range range);
/* Returns the first range that overlaps this one, or NULL. */
const struct sector_range *sector_ranges_find(const struct sector_ranges *ranges,
					      struct sector_range range);
/* Returns true if every sector of part is in whole. */
bool sector_ranges_include(const struct sector_ranges *whole, const struct sector_ranges *part);

#endif
