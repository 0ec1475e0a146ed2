// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V121: vxdisk reclaim. A temporary volume holds the free space during the discard, so that no
 * other volume gets it. The operands are a disk and ranges FIRST+LENGTH of its sectors.
 */
#include "base/format/sector_ranges.h"
#include "base/limits.h"
#include "base/proto.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/volume/plan_move.h"
#include "vxconfigd/plan/volume/plan_zero.h"

#define BLOCK_SECTORS (VX_BLOCK / VX_SECTOR)

static int reclaim_volume_add(struct plan_work *work, const Vx__Dm *dm,
			      const struct sector_ranges *ranges)
{
	struct allocate_extent extent[VX_COUNT_OF(ranges->range)];
	struct allocate_column column = { extent, ranges->count };
	const struct allocate_plex place = { false, &column, 1, ranges->count };
	char name[VX_NAME_MAX + 1];

	for (size_t i = 0; i < ranges->count; i++) {
		struct sector_range range = ranges->range[i];

		extent[i] =
			(struct allocate_extent){ dm->rid, range.first, range.end - range.first };
		if (dm->removed || (range.first | range.end) % BLOCK_SECTORS != 0 ||
		    !plan_move_is_free(work->after, &extent[i])) {
			return plan_say(work, RECLAIM_USED, dm->name);
		}
	}
	plan_next_name(work->after, RECLAIM_VOLUME_NAME, name);

	Vx__Vol *vol = plan_volume_record(work, name);
	Vx__Plex *plex = plan_layout_add_plex(work, vol, 0, &place);

	proto_string_set(&vol->usetype, "gen");
	proto_string_set(&vol->comment, "free space that is being reclaimed");
	vol->len = plex->len;
	vol->read_policy = VX__READ_POLICY__READ_SELECT;
	vol->kstate = VX__KSTATE__KS_ENABLED;
	plex_change(plex, PLEX_ACTIVATE);

	int error = plan_zero_begin(work, vol);

	vol->reclaims = vol->zeroing;
	return error;
}

int plan_disk_reclaim(struct plan_work *work)
{
	struct sector_ranges ranges = { 0 }, one;
	Vx__Dm *dm = NULL;
	int error = plan_find_disk(work, work->request->operand[0], &dm);

	if (error != 0) {
		return error;
	}
	for (size_t i = 1; i < work->request->n_operand; i++) {
		if (!sector_ranges_parse(work->request->operand[i], &one) || one.count != 1 ||
		    !sector_ranges_add(&ranges, one.range[0])) {
			return plan_say(work, USAGE, "reclaim: the list of sectors is not valid");
		}
	}
	if (work->after->n_vol >= VX_VOLUMES_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_VOLUMES_MAX, "volumes");
	}
	return reclaim_volume_add(work, dm, &ranges);
}
