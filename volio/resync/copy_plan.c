// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides which plexes get which parts of a window, and whether they get data or zeroes. */
#include "volio/resync/copy_plan.h"

#include <sys/param.h>

#include "base/bits.h"
#include "base/format/drl_size.h"
#include "base/mutant.h"

/* Adds as much of the extent as the limits allow. Returns false if that is not all of it. */
static bool plan_add(struct copy_plan *plan, const struct copy_need *need, struct copy_extent next)
{
	struct copy_extent *last = &plan->extent[MAX(plan->extents, 1) - 1];
	uint64_t *used = next.is_hole ? &plan->hole_bytes : &plan->copy_bytes, end = next.end;
	uint64_t room = need->hole_bytes == 0
				? need->copy_bytes - plan->copy_bytes - plan->hole_bytes
			: next.is_hole ? need->hole_bytes - plan->hole_bytes
				       : need->copy_bytes - plan->copy_bytes;
	bool joins = plan->extents > 0 && last->end == next.offset &&
		     last->targets == next.targets && last->is_hole == next.is_hole;

	if (next.targets != 0) {
		if (room == 0 || (!joins && plan->extents == COPY_PLAN_EXTENTS)) {
			return false;
		}
		next.end = next.offset + MIN(room, end - next.offset);
		*used += next.end - next.offset;
		if (joins) {
			last->end = next.end;
		} else {
			plan->extent[plan->extents++] = next;
		}
	}
	plan->end = next.end;
	return next.end == end;
}

/* V116: returns true if no node has used the grain since the volume got its blank space. */
static bool grain_predates_growth(const struct copy_need *need, uint32_t grain)
{
	const struct volconf_maps *maps = &need->conf->maps;

	return maps->blank != 0 &&
	       grain_scan_last_use(need->grain_scan, grain) < maps->blank_since &&
	       !LIFE_MUTANT(V116_OLD);
}

/* V116: in blank space the source is zeroed too. V115: an attach gets only what it lacks. */
static struct copy_extent grain_extent(const struct copy_need *need, struct copy_extent region,
				       bool needs_recovery, uint64_t offset)
{
	const struct volconf *conf = need->conf;
	uint32_t grain = (uint32_t)(offset / conf->maps.grain_bytes);
	uint64_t end = (grain + 1) * conf->maps.grain_bytes;
	struct copy_extent extent = { offset, MIN(end, region.end), region.targets,
				      !grain_scan_is_written(need->grain_scan, conf, grain) };

	if (needs_recovery) {
		extent.is_hole &= conf->maps.blank != 0 && end > conf->maps.blank_from;
		if (!extent.is_hole && grain_predates_growth(need, grain)) {
			/* Only the part that the volume had before holds its data. */
			uint64_t from = roundup(conf->maps.blank_from, conf->block);

			extent.is_hole = offset >= from;
			extent.end = offset < from ? MIN(extent.end, from) : extent.end;
		}
		extent.targets |= extent.is_hole && !MUTANT(V116_SOURCE) ? 1u : 0;
		extent.targets = extent.is_hole || !need->only_zeroes ? extent.targets : 0;
		return extent;
	}
	for (uint32_t left = region.targets; left != 0; left &= left - 1) {
		uint32_t plex = (uint32_t)__builtin_ctz(left);

		if (!plex_lacks(&conf->plex[plex], grain_scan_generation(need->grain_scan, grain),
				end) ||
		    (extent.is_hole && MUTANT(V115_HOLE))) {
			extent.targets &= ~(1u << plex);
		}
	}
	return extent;
}

/* Adds a region, or one part of a divided one (V180). Returns false if the plan is full. */
static bool plan_add_region(struct copy_plan *plan, const struct copy_need *need)
{
	const struct volconf *conf = need->conf;
	uint32_t index = volconf_region(conf, plan->end);
	bool needs_recovery = bits_get(need->recover, index);
	struct copy_extent region = { .offset = plan->end,
				      .end = MIN((index + 1) * conf->region_bytes, need->end) };

	if (needs_recovery && fine_map_divides(need->fine, index)) {
		const uint64_t part_bytes = conf->region_bytes >> DRL_PART_SHIFT;
		const uint32_t part = (uint32_t)(plan->end / part_bytes);

		needs_recovery = bits_get(need->fine->parts, part);
		region.end = MIN((part + 1) * part_bytes, need->end);
	}
	if (conf->zeroing != 0) { /* V91 */
		region.targets = bits_lowest(conf->written);
		region.is_hole = true;
		return plan_add(plan, need, region);
	}
	region.targets = needs_recovery ? bits_lowest(conf->written) & ~1u /* V21 */
					: stale_targets(need->stale, conf, index, index);
	if (need->only_zeroes && (!needs_recovery || need->grain_scan == NULL)) { /* V242 */
		region.targets = 0;
	}
	plan->is_recovery &= needs_recovery;
	if (need->grain_scan == NULL || (region.targets == 0 && !needs_recovery)) {
		return plan_add(plan, need, region);
	}
	while (plan->end < region.end) {
		if (!plan_add(plan, need, grain_extent(need, region, needs_recovery, plan->end))) {
			return false;
		}
	}
	return true;
}

static bool range_is_written(const struct copy_need *need, uint64_t offset, uint64_t end)
{
	const uint64_t grain_bytes = need->conf->maps.grain_bytes;

	for (uint64_t grain = offset / grain_bytes; grain * grain_bytes < end; grain++) {
		if (grain_scan_is_written(need->grain_scan, need->conf, (uint32_t)grain)) {
			return true;
		}
	}
	return false;
}

/* V176: a comparison reads whole units of the checksums, and stays within one block of them. */
void copy_plan_compare(const struct copy_need *need, struct copy_plan *out_plan)
{
	const struct volconf *conf = need->conf;
	const bool skips = need->grain_scan != NULL && !conf->pace.verify_takes_all;
	const bool has_checksums = conf->checksums.generation != 0;
	const uint64_t step =
		skips ? MAX(conf->maps.grain_bytes, has_checksums ? CHECKSUM_UNIT_BYTES : VX_BLOCK)
		      : conf->length;
	uint64_t end = need->end;
	bool has_room = true;

	*out_plan = (struct copy_plan){ .end = need->offset };
	while (out_plan->end < end && has_room) {
		const uint64_t offset = out_plan->end, next = roundup(offset + 1, step);
		bool is_written = !skips || range_is_written(need, offset, MIN(next, end));

		if (is_written && out_plan->extents == 0) {
			end = MIN(end, offset + need->copy_bytes);
			end = has_checksums
				      ? MIN(end, roundup(offset + 1, CHECKSUM_BLOCK_COVERS_BYTES))
				      : end;
		}
		has_room =
			plan_add(out_plan, need,
				 (struct copy_extent){ offset, MIN(next, end), is_written, false });
	}
}

void copy_plan_make(const struct copy_need *need, struct copy_plan *out_plan)
{
	*out_plan = (struct copy_plan){ .end = need->offset, .is_recovery = true };
	while (out_plan->end < need->end && plan_add_region(out_plan, need)) {
	}
}
