/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides which plexes get which parts of a window, and whether they get data or zeroes. Pure. */
#ifndef VX_VOLIO_RESYNC_COPY_PLAN_H
#define VX_VOLIO_RESYNC_COPY_PLAN_H

#include "volio/drl/fine_map.h"
#include "volio/drl/stale.h"
#include "volio/engine/copy.h"
#include "volio/resync/grain_scan.h"

#define COPY_PLAN_EXTENTS 256

struct copy_need {
	const struct volconf *conf;
	const uint64_t *recover;     /* the recovery map */
	const struct fine_map *fine; /* ... and its fine map */
	const struct stale *stale;
	const struct grain_scan *grain_scan; /* NULL: every grain counts as written and changed */
	uint64_t offset, end;		     /* the window */
	uint64_t copy_bytes;		     /* the most that it may copy, */
	uint64_t hole_bytes;		     /* and zero; 0: zeroes count as copied */
	bool only_zeroes; /* V242: blank space is zeroed, and nothing is copied. */
};

struct copy_plan {
	struct copy_extent extent[COPY_PLAN_EXTENTS];
	uint32_t extents;
	uint64_t end; /* The plan covers the window up to here. */
	uint64_t copy_bytes, hole_bytes;
	bool is_recovery; /* It brings all plexes in sync in that range. */
};

void copy_plan_make(const struct copy_need *need, struct copy_plan *out_plan);
/* For a verification: the written grains, within need->copy_bytes from the first of them. */
void copy_plan_compare(const struct copy_need *need, struct copy_plan *out_plan);

#endif
