// SPDX-License-Identifier: GPL-2.0-or-later
/* The grains that this node has changed, and that its area of the change maps lacks so far. */
#include "volio/maps/unsaved.h"

#include <errno.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/format/drl_size.h"
#include "base/mutant.h"
#include "volio/os/pages.h"

static size_t grain_maps_size(const struct unsaved *unsaved)
{
	return roundup(2 * bits_words(unsaved->grains) * sizeof(uint64_t), VX_BLOCK);
}

int unsaved_init(struct unsaved *unsaved, uint32_t region_grains, const struct drl *drl)
{
	uint32_t groups = howmany(drl->changes.regions, drl->changes.unit);

	*unsaved = (struct unsaved){ .grains = groups * drl->changes.unit * region_grains,
				     .group_grains = drl->changes.unit * region_grains,
				     .groups = groups,
				     .saving = bits_new(groups),
				     .older = bits_new(groups) };
	unsaved->data = pages_map(grain_maps_size(unsaved));
	if (unsaved->data == NULL) {
		unsaved_free(unsaved);
		return -ENOMEM;
	}
	unsaved->hole = unsaved->data + bits_words(unsaved->grains);
	for (uint32_t group = 0; group < groups; group++) {
		if (bits_get(drl->changes.map, group)) {
			unsaved_note(unsaved, group * unsaved->group_grains,
				     (group + 1) * unsaved->group_grains, MAP_WRITTEN);
		}
	}
	return 0;
}

void unsaved_free(struct unsaved *unsaved)
{
	pages_unmap(unsaved->data, grain_maps_size(unsaved));
	free(unsaved->saving);
	free(unsaved->older);
	*unsaved = (struct unsaved){ 0 };
}

void unsaved_note(struct unsaved *unsaved, uint32_t first, uint32_t end, enum map_change change)
{
	bits_put_range(unsaved->saving, first / unsaved->group_grains,
		       howmany(end, unsaved->group_grains), false);
	if (change != MAP_TOUCHED) {
		bits_put_range(unsaved->data, first, end, change == MAP_WRITTEN);
		bits_put_range(unsaved->hole, first, end, change != MAP_WRITTEN);
		return;
	}
	for (size_t word = first / 64; word < bits_words(end); word++) {
		uint64_t unchanged =
			~(unsaved->data[word] | unsaved->hole[word]) & bits_mask(word, first, end);

		unsaved->data[word] |= unchanged;
		unsaved->hole[word] |= unchanged;
	}
}

void unsaved_cancel_discards(struct unsaved *unsaved, uint32_t first, uint32_t end)
{
	for (uint32_t i = first; (i = bits_next(unsaved->hole, i, end)) < end; i++) {
		if (!bits_get(unsaved->data, i)) {
			unsaved_note(unsaved, i, i + 1, MAP_WRITTEN);
		}
	}
}

void unsaved_begin_generation(struct unsaved *unsaved, const struct drl *drl)
{
	bits_or(unsaved->older, drl->changes.map, unsaved->groups);
}

/* ---- saving ---- */

uint32_t unsaved_batch_grains(uint32_t regions, uint32_t region_grains)
{
	uint32_t group_grains = drl_changes_unit(regions) * region_grains;

	return MAX(group_grains, MIN(MAP_SEGMENT_GRAINS, regions * region_grains + group_grains));
}

/* V111: only the flush that comes before a mark is cleared makes a change durable on all plexes. */
static bool group_is_marked(const struct drl *drl, uint32_t group)
{
	uint32_t first = group * drl->changes.unit;
	uint32_t end = MIN(first + drl->changes.unit, drl->changes.regions);

	return drl_has_marks(drl, first, end) && !MUTANT(V111_MARKED);
}

/* Returns the first group in [group, end) that can be saved, or end. */
static uint32_t group_find(const struct drl *drl, uint32_t group, uint32_t end)
{
	while ((group = bits_next(drl->changes.map, group, end)) < end &&
	       group_is_marked(drl, group)) {
		group++;
	}
	return group;
}

static void group_take(struct unsaved *unsaved, uint32_t group, struct map_batch *batch)
{
	uint32_t first = group * unsaved->group_grains, end = first + unsaved->group_grains;
	uint8_t discarded = bits_get(unsaved->older, group) ? MAP_DISCARDED_OLD : MAP_DISCARDED;

	for (uint32_t i = first; (i = bits_next(unsaved->hole, i, end)) < end; i++) {
		batch->change[i - batch->first] = discarded;
	}
	for (uint32_t i = first; (i = bits_next(unsaved->data, i, end)) < end; i++) {
		batch->change[i - batch->first] =
			bits_get(unsaved->hole, i) ? MAP_TOUCHED : MAP_WRITTEN;
	}
	bits_put(unsaved->saving, group, true);
	batch->end = end;
}

bool unsaved_take(struct unsaved *unsaved, const struct drl *drl, struct map_batch *batch)
{
	uint32_t group = group_find(drl, unsaved->cursor, unsaved->groups);

	group = group < unsaved->groups ? group : group_find(drl, 0, unsaved->groups);
	if (group == unsaved->groups) {
		return false;
	}
	batch->first = group * unsaved->group_grains;
	bits_put_range(unsaved->saving, 0, unsaved->groups, false); /* A batch may have failed. */

	/* A batch ends with a segment of the full length, so that it needs one transfer. */
	uint32_t segment_end = roundup(batch->first + 1, MAP_SEGMENT_GRAINS);
	uint32_t end = MIN(MAX(segment_end / unsaved->group_grains, group + 1), unsaved->groups);

	for (; group < end; group = group_find(drl, group + 1, end)) {
		group_take(unsaved, group, batch);
	}
	unsaved->cursor = end;
	return true;
}

/* This avoids a write to a page that has no bit, which would make the page resident. */
static void grains_clear(uint64_t *map, uint32_t first, uint32_t end)
{
	for (size_t word = first / 64; word < bits_words(end); word++) {
		if (map[word] != 0) {
			map[word] &= ~bits_mask(word, first, end);
		}
	}
}

void unsaved_forget(struct unsaved *unsaved, struct drl *drl, const struct map_batch *batch)
{
	uint32_t end = MIN(batch->end / unsaved->group_grains, unsaved->groups);

	for (uint32_t group = batch->first / unsaved->group_grains;
	     (group = bits_next(unsaved->saving, group, end)) < end; group++) {
		uint32_t first = group * unsaved->group_grains;

		if (group_is_marked(drl, group)) {
			continue;
		}
		grains_clear(unsaved->data, first, first + unsaved->group_grains);
		grains_clear(unsaved->hole, first, first + unsaved->group_grains);
		bits_put(unsaved->saving, group, false);
		bits_put(unsaved->older, group, false);
		drl_forget_change(drl, group);
	}
	/* Released pages of an anonymous mapping read as zeroes, as these do now. */
	if (grain_maps_size(unsaved) > VX_BLOCK && !changes_any(&drl->changes)) {
		pages_release(unsaved->data, grain_maps_size(unsaved));
	}
}

void unsaved_list(const struct unsaved *unsaved, uint32_t first, uint32_t end, uint64_t *out_map)
{
	const uint64_t *const map[] = { unsaved->data, unsaved->hole };

	end = MIN(end, unsaved->grains);
	for (size_t k = 0; k < VX_COUNT_OF(map); k++) {
		for (uint32_t i = first; (i = bits_next(map[k], i, end)) < end; i++) {
			bits_put(out_map, i - first, true);
		}
	}
}
