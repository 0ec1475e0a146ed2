// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for the zeroes of a whole volume (V91), and for those of new space (V241). */
#include "vxconfigd/plan/volume/plan_zero.h"

#include <sys/param.h>

#include "base/format/cow_size.h"
#include "base/format/drl_size.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/freed.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/plan/allocation/plan_layout.h"

#define QUICK_PASS_SECTORS (UINT64_C(1) << 21) /* 1 GiB, which any disk writes within seconds */

static int zero_begin_flat(struct plan_work *work, Vx__Vol *vol)
{
	vol->zeroing = work->after->next_rid++;
	vol->state = VX__VOL_STATE__VOL_SYNC;
	return plan_pace(work, vol);
}

int plan_zero_begin(struct plan_work *work, Vx__Vol *vol)
{
	if (vol->layered) {
		vol->zeroing = work->after->next_rid++;
	}
	return plan_each_part(work, vol, zero_begin_flat);
}

int plan_zero_check_decided(struct plan_work *work, const Vx__Vol *vol)
{
	return (volume_lacks(work->after, vol) & LACKS_DECISION) != 0
		       ? plan_say(work, NEW_SPACE_UNDECIDED, vol->name, plan_group_name(work),
				  vol->name)
		       : 0;
}

int plan_zero_check_done(struct plan_work *work, const Vx__Vol *vol)
{
	const enum volume_lack lacks = volume_lacks(work->after, vol);

	if ((lacks & LACKS_IMAGE) != 0) {
		return plan_say(work, VOLUME_AWAITS_IMAGE, vol->name);
	}
	if ((lacks & LACKS_PASS) != 0) {
		return plan_say(work, NEW_SPACE_ZEROING, vol->name, plan_group_name(work),
				vol->name);
	}
	return (lacks & LACKS_ALL) != 0 ? plan_say(work, VOLUME_ZEROING, vol->name)
					: plan_zero_check_decided(work, vol);
}

static void zero_finish_upper(Vx__Config *config, uint64_t upper_rid)
{
	for_each_volume (vol, config) {
		if (vol->upper_rid == upper_rid && vol->zeroing != 0) {
			return;
		}
	}
	config_vol_rid(config, upper_rid)->zeroing = 0;
}

bool plan_zero_finish(Vx__Config *config, Vx__Vol *vol, const uint64_t *reported, size_t count)
{
	for (size_t i = 0; i < count && vol->zeroing != 0; i++) {
		if (reported[i] != vol->zeroing) {
			continue;
		}
		vol->zeroing = 0;
		if (vol->upper_rid != 0) {
			zero_finish_upper(config, vol->upper_rid);
		}
		return true;
	}
	return false;
}

/* ---- new space ---- */

/* Returns how much of the volume applications can reach. Of a subvolume that may not be all. */
static uint64_t volume_len_in_use(const Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Vol *whole = volume_whole(config, vol);

	if (whole == vol || LIFE_MUTANT(V241_COLUMN)) {
		return vol->len;
	}
	for_each_plex_of (stripe, config, whole) {
		if (stripe->columns < 2) {
			continue;
		}

		const uint64_t width = stripe->stripe_width, row = stripe->columns * width;
		const uint64_t rest = whole->len % row;

		return whole->len / row * width + MIN(rest - MIN(rest, vol->column * width), width);
	}
	return MIN(whole->len, vol->len);
}

/* Nobody reads the space of a cache before it is written, and a cache that grows cannot wait. */
static uint64_t whole_gains(const struct plan_work *work, const Vx__Vol *vol)
{
	const Vx__Vol *whole = volume_whole(work->after, vol);
	const Vx__Vol *old = config_vol_rid(work->before, whole->rid);

	if (vol->layered || volume_is_empty(vol) || whole->store != NULL || volume_is_cached(vol)) {
		return 0;
	}
	return whole->len - MIN(whole->len, old != NULL ? old->len : 0);
}

int plan_zero_choose(struct plan_work *work, const Vx__Vol *vol, uint64_t len)
{
	const enum layout_init init = (enum layout_init)work->attrs.init.number;

	work->keeps_old_bytes = init == LAYOUT_INIT_ACTIVE || init == LAYOUT_INIT_NONE;
	work->zeroes_new_space = !work->keeps_old_bytes;
	if (len <= vol->len || vol->store != NULL || volume_is_empty(vol)) {
		return 0;
	}
	for_each_part (part, work->after, vol) {
		if (work->keeps_old_bytes &&
		    part->blank != 0) { /* V116 would zero it all the same. */
			return plan_say(work, NEW_SPACE_ZEROING, vol->name, plan_group_name(work),
					vol->name);
		}
	}

	const bool is_unasked = init == LAYOUT_INIT_SYNC && !work->flags.force && work->env != NULL;

	return is_unasked && freed_was_cut(vol, work->env->now_s)
		       ? plan_say(work, GROWTH_ZEROES_CUT, vol->name)
		       : 0;
}

static bool plan_zeroes_new_space(const struct plan_work *work)
{
	return work->zeroes_new_space && work->env != NULL;
}

static bool pass_is_slow(const struct plan_work *work, const Vx__Vol *vol)
{
	if (whole_gains(work, vol) <= QUICK_PASS_SECTORS) {
		return false;
	}
	for_each_subdisk (sd, work->after) {
		if (subdisk_volume(work->after, sd) != vol) {
			continue;
		}

		const Vx__DiskInfo *disk =
			plan_disk_by_id(work, config_dm_rid(work->after, sd->dm_rid)->diskid);

		if (disk != NULL && disk->zeroes_slowly) {
			return true;
		}
	}
	return false;
}

/* The new log must call the new space dirty, or the nodes would take it for zeroed (V242). */
static void volume_add_logs(struct plan_work *work, Vx__Vol *vol)
{
	const Vx__Vol *old = config_vol_rid(work->before, vol->rid);
	const struct plex_counts plexes = volume_plexes(work->after, vol);
	const unsigned int count =
		MIN((unsigned int)plexes.data,
		    plan_layout_log_count(work->after, (unsigned int)plexes.data));

	if (plexes.logs > 0 || plexes.moving > 0 || count == 0 ||
	    !plan_add_logs_beside(work, vol, count)) {
		return;
	}
	for (size_t i = 0; i < work->plan->format_log_count; i++) {
		if (work->plan->format_log[i].vol_rid == vol->rid) {
			work->plan->format_log[i].dirty_len =
				vol->len - (old != NULL ? old->len : 0);
		}
	}
	if (old == NULL) {
		vol->state = VX__VOL_STATE__VOL_SYNC;
	}
	(void)plan_pace(work, vol);
}

void plan_zero_add_logs(struct plan_work *work)
{
	for_each_volume (vol, work->after) {
		if (plan_zeroes_new_space(work) && pass_is_slow(work, vol)) {
			volume_add_logs(work, vol);
		}
	}
}

/* Returns the sector from which the maps can tell that the new blank space was not written. */
static uint64_t blank_is_exact_from(const Vx__Config *before, const Vx__Vol *old,
				    const Vx__Vol *vol)
{
	if (old == NULL) {
		return 0;
	}
	if (old->blank != 0 && volume_new_space(before, old) == NULL) {
		return vol->len;
	}

	const uint64_t written_end =
		old->blank != 0 && !LIFE_MUTANT(V241_AGAIN) ? old->new_space->blank_end : old->len;
	const uint64_t coarse_len =
		drl_changes_unit(drl_region_count(vol->len, vol->region_len)) * vol->region_len;

	return MIN(roundup(written_end, LIFE_MUTANT(V241_COARSE) ? 1 : coarse_len), vol->len);
}

static int volume_add_new_space(struct plan_work *work, const Vx__Vol *old, Vx__Vol *vol)
{
	const bool adds_blank = vol->blank != 0 && (old == NULL || old->blank != vol->blank);
	const uint64_t first = old != NULL ? volume_len_in_use(work->before, old) : 0;
	const uint64_t end = adds_blank ? blank_is_exact_from(work->before, old, vol) : vol->len;

	if (volume_new_space(work->after, vol) == NULL) {
		new_space_end(vol);
		vol->new_space = PROTO_NEW(vx__new_space, Vx__NewSpace);
		vol->new_space->epoch = work->after->epoch;
	}

	Vx__NewSpace *space = vol->new_space;

	space->blank_end = adds_blank ? MAX(space->blank_end, vol->len) : space->blank_end;
	if (first >= end) {
		return 0;
	}
	if (space->number != 0 && space->end < first) { /* There may be data between the two. */
		const char *name = volume_whole(work->after, vol)->name;

		return plan_say(work, NEW_SPACE_ZEROING, name, plan_group_name(work), name);
	}
	space->first = space->number != 0 ? MIN(space->first, first) : first;
	space->end = MAX(space->end, end);
	space->number = work->after->next_rid++;
	if (old != NULL) {
		plan_quiesce(work, vol->rid);
	}
	return 0;
}

int plan_zero_new_space(struct plan_work *work)
{
	bool is_slow = false;
	int error = 0;

	if (!plan_zeroes_new_space(work)) {
		return 0;
	}
	for_each_volume (vol, work->after) {
		if (error == 0 && whole_gains(work, vol) > 0) {
			error = volume_add_new_space(work, config_vol_rid(work->before, vol->rid),
						     vol);
			is_slow |= vol->blank == 0 && pass_is_slow(work, vol);
		}
	}
	if (error == 0 && freed_is_taken(work->before, work->after, work->env->now_s)) { /* V246 */
		plan_warn(work, "the new space was freed within the last day, and gets zeroes; "
				"with init=active it keeps its data, and vxmake --from-backup "
				"makes a removed volume again");
	}
	if (error == 0 && is_slow) {
		plan_warn(work, "a disk has to write the zeroes of the new space, and writes there "
				"wait for them, because the volume has no log with change maps");
	}
	return error;
}

/* Returns false if the first resync cannot end, so that it is no use to wait for it. */
static bool volume_is_sound(const struct plan_work *work, const Vx__Vol *old)
{
	for_each_plex_of (plex, work->before, old) {
		const bool is_needed =
			plex->is_log ? plex_is_valid_log(plex) && !plex_is_detached(plex)
				     : !volume_is_started(old) && plex_is_current(old, plex);

		if (is_needed &&
		    (plan_disk_missed(work, plex) != NULL ||
		     (plex->is_log && plex_failing_disk(work->before, plex) != NULL))) {
			return false;
		}
	}
	return work->env->setback.count == 0 && volume_is_startable(work->before, old);
}

int plan_zero_check_maps(struct plan_work *work)
{
	for_each_volume (old, work->before) {
		if (!volume_zeroes_on_demand(work->before, old)) {
			continue;
		}

		const Vx__Vol *vol = config_vol_rid(work->after, old->rid);

		if (vol == NULL || vol->maps == old->maps) {
			continue;
		}

		const char *name = volume_whole(work->before, old)->name;

		if (volume_is_sound(work, old) && (volume_is_started(vol) || !work->flags.force)) {
			return plan_say(work, NEW_SPACE_ZEROING, name, plan_group_name(work), name);
		}
		if (vol->undecided_len != 0) {
			plan_warn(work,
				  "volume %s loses the record of its new space, and cannot be used "
				  "until you accept the old data there: vxvol -g %s init active %s",
				  name, plan_group_name(work), name);
		}
	}
	return 0;
}
