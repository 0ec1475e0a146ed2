/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V140: where two snapshots of one origin differ, and where a volume holds data. Both answers may
 * overstate, and never understate. Main thread only.
 */
#ifndef VX_VOLIO_INSTANT_EXTENTS_H
#define VX_VOLIO_INSTANT_EXTENTS_H

#include "base/format/cow_size.h"
#include "volio/volume/volume.h"

struct extent_query {
	uint64_t volume; /* record ids */
	uint64_t base;	 /* the other snapshot; 0: the question is where the volume holds data */
	uint32_t first, count; /* regions of COW_REGION_BYTES; 1 to VX_EXTENT_REGIONS_MAX */
	/*
	 * Gets 0 and a bit for each region, which last until it returns. Or -ENOENT: a volume was
	 * removed; -EINVAL: they are not snapshots of one origin; -EIO: one is invalid; -ETIMEDOUT.
	 */
	void (*done)(void *ctx, int error, const uint64_t *bits);
	void *ctx;
	/* V145: only the regions that a restore from the base would first save for the volume. */
	bool for_restore;
	/* V202: with a generation, the question is what has changed in the snapshot's origin since.
	 */
	struct extent_checkpoint {
		uint64_t maps, since;
		uint64_t length; /* All later bytes count as changed. */
	} checkpoint;
};

/* Calls done() exactly once, from the event loop. The volumes may be removed meanwhile. */
void extents_query(const struct iod_group *group, const struct extent_query *query);

/* Returns true if the two are different snapshots of one origin, so that they can be compared. */
bool extents_are_comparable(const struct volume *volume, const struct volume *base);

#endif
