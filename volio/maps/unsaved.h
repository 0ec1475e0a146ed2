/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The grains that this node has changed, and that its area of the change maps lacks so far (V111).
 * Pure, apart from its memory. Only the volume's I/O thread uses it.
 *
 * On disk a coarse bit stands for them: that of their group in the FastResync bits of the node's
 * active map (volio/drl/changes.h). A group is the one or two regions of such a bit.
 */
#ifndef VX_VOLIO_MAPS_UNSAVED_H
#define VX_VOLIO_MAPS_UNSAVED_H

#include <stdint.h>

#include "volio/drl/drl.h"
#include "volio/maps/map_format.h"

struct unsaved {
	uint32_t grains; /* 0: the volume has no change maps */
	uint32_t group_grains, groups;
	uint64_t *data, *hole; /* a bit for each grain: written, discarded; with both, touched */
	uint64_t *saving;      /* a bit for each group that was taken, and not changed since */
	uint64_t *older;       /* a bit for each group that was unsaved when the generation began */
	uint32_t cursor;       /* the group where the next batch begins */
};

/* Changes on their way to the disk. */
struct map_batch {
	uint32_t first, end; /* grains */
	uint64_t generation;
	uint8_t *change; /* an enum map_change for each */
};

/* What drl has marked or lists as changed counts as written. Returns 0 or -ENOMEM. */
[[nodiscard]] int unsaved_init(struct unsaved *unsaved, uint32_t region_grains,
			       const struct drl *drl);
void unsaved_free(struct unsaved *unsaved);

/* The grains are in marked regions. MAP_TOUCHED leaves an earlier change of a grain as it is. */
void unsaved_note(struct unsaved *unsaved, uint32_t first, uint32_t end, enum map_change change);
/* Those of the grains that were discarded count as written. */
void unsaved_cancel_discards(struct unsaved *unsaved, uint32_t first, uint32_t end);
void unsaved_begin_generation(struct unsaved *unsaved, const struct drl *drl);

/* Returns the most grains that a batch can have. Any thread. */
uint32_t unsaved_batch_grains(uint32_t regions, uint32_t region_grains);
/*
 * Fills a batch, whose changes are all MAP_UNCHANGED, from groups that have no marked region.
 * Returns false if there are none.
 */
bool unsaved_take(struct unsaved *unsaved, const struct drl *drl, struct map_batch *batch);
/* Clears the coarse bits of the last batch, which is now durable on all log plexes. */
void unsaved_forget(struct unsaved *unsaved, struct drl *drl, const struct map_batch *batch);

/* Sets bit i of out_map if grain first + i is unsaved. */
void unsaved_list(const struct unsaved *unsaved, uint32_t first, uint32_t end, uint64_t *out_map);

#endif
