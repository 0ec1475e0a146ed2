// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Planning for vxvol verify (docs/design/DESIGN.md V44): that the plexes of a volume are to be compared stands in its record
 * until that has ended.
 */
#include "base/format/checksum_size.h"
#include "base/format/cow_size.h"
#include "base/errors.h"
#include "base/id.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/plan/volume/plan_maps.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/work/plan_end.h"
#include "vxconfigd/plan/work/plan_work.h"

void verify_clear(Vx__Vol *vol)
{
	vol->verify = 0;
	vol->verify_fix = false;
	proto_free(vol->verify_options);
	vol->verify_options = NULL;
}

static size_t volume_complete(const Vx__Config *config, const Vx__Vol *vol)
{
	size_t count = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		count += plex_is_current(vol, config->plex[i]);
	}
	return count;
}

static int verify_find_source(struct plan_work *work, const Vx__Vol *vol, uint64_t *out_rid)
{
	const char *name = work->attrs.source.text;
	const Vx__Plex *plex = name != NULL ? config_plex(work->after, name) : NULL;

	if (name != NULL && !work->flags.fix) {
		return plan_say(work, USAGE, "vxvol verify: source= chooses the plex that a repair copies, and needs -o fix");
	}
	if (name != NULL && (plex == NULL || !plex_is_current(vol, plex))) {
		return plan_say(work, VERIFY_SOURCE, name, vol->name, plan_group_name(work), vol->name);
	}
	*out_rid = plex != NULL ? plex->rid : 0;
	return 0;
}

/*
 * V176: returns the generation for the checksums, or 0 after a warning. The suspension lets no node
 * record a later write in an earlier generation.
 */
static uint64_t verify_begin_checksums(struct plan_work *work, Vx__Vol *vol)
{
	if (!volume_can_have_checksums(work->after, vol)) {
		plan_warn(work, "volume %s is verified without checksums, because %s", vol->name,
			  volume_has_maps(work->after, vol) ? "it is still being filled from another volume"
							    : "it has no log with change maps (vxsnap prepare)");
		return 0;
	}
	if (!plan_checksums_make_room(work, vol)) {
		plan_warn(work,
			  "volume %s is verified without checksums: each log must be accessible, stay on its disk, and "
			  "find %llu KiB in one piece there",
			  vol->name, (unsigned long long)checksum_log_len(vol) / 2);
		return 0;
	}
	plan_quiesce(work, vol->rid);
	return LIFE_MUTANT(V176_GENERATION) ? vol->generation : maps_next_generation(work->after, vol);
}

static int verify_set_options(struct plan_work *work, Vx__Vol *vol)
{
	Vx__VerifyOptions options = VX__VERIFY_OPTIONS__INIT;
	int error = verify_find_source(work, vol, &options.source_rid);

	options.number = vol->verify;
	options.takes_all = work->flags.takes_all;
	if (error == 0 && vol->checksums) {
		options.generation = verify_begin_checksums(work, vol);
	}
	if (options.takes_all || options.source_rid != 0 || options.generation != 0) {
		proto_free(vol->verify_options);
		vol->verify_options = proto_clone(&options);
	}
	return error;
}

int plan_volume_verify(struct plan_work *work)
{
	Vx__Vol *vol;
	int error = plan_find_volume(work, work->request->operand[0], &vol);

	error = error == 0 ? plan_check_flat(work, vol) : error; /* the utility asks for each */
	error = error == 0 ? plan_check_decided(work, work->after, vol) : error;
	if (error != 0) {
		return error;
	}
	if (vol->kstate != VX__KSTATE__KS_ENABLED) {
		return plan_say(work, VOLUME_NOT_STARTED, vol->name);
	}
	if (volume_complete(work->after, vol) < (volume_can_have_checksums(work->after, vol) ? 1 : 2)) {
		return plan_say(work, VERIFY_ONE, vol->name);
	}
	if (vol->state == VX__VOL_STATE__VOL_NEEDSYNC) {
		return plan_say(work, VERIFY_NEEDSYNC, vol->name, plan_group_name(work), vol->name);
	}
	if (vol->verify != 0) {
		return plan_say(work, VERIFY_BUSY, vol->name);
	}
	vol->verify = id_number(work->request->txid.data); /* by which the utility asks for the result */
	vol->verify_fix = work->flags.fix;
	return verify_set_options(work, vol) ?: plan_pace(work, vol);
}

/* V221: a snapshot that shares a block with the volume may show other data from now on. */
static void snapshots_note_repair(Vx__Config *config, uint64_t vol_rid)
{
	for_each_volume (vol, config) {
		if (volume_is_cached(vol) && vol->link->source_rid == vol_rid) {
			vol->link->was_repaired = !LIFE_MUTANT(V221_REPAIRED);
		}
	}
}

int plan_verified(const Vx__Config *config, uint64_t vol_rid, uint64_t number, const Vx__Scrub *result,
		  struct plan **out_plan)
{
	const Vx__Vol *vol = config_vol_rid(config, vol_rid);
	Vx__Config *after;

	if (vol == NULL) {
		return -VX_E_NOTFOUND;
	}
	if (number == 0 || vol->verify != number) {
		return -VX_E_STALE;
	}
	after = proto_clone(config);
	if (result != NULL) {
		if (result->places > 0 || scrub_has_left_differences(vol->scrub)) {
			snapshots_note_repair(after, vol_rid);
		}
		proto_free(config_vol_rid(after, vol_rid)->scrub);
		config_vol_rid(after, vol_rid)->scrub = proto_clone(result);
		/* V177: the next comparison of everything stays due until one has ended. */
		if (result->all_due_s != 0 && vol->scrub != NULL && vol->scrub->all_due_s != 0 &&
		    !(vol->verify_options != NULL && vol->verify_options->takes_all)) {
			config_vol_rid(after, vol_rid)->scrub->all_due_s = vol->scrub->all_due_s;
		}
	}
	verify_clear(config_vol_rid(after, vol_rid));
	(void)pace_end(after, config_vol_rid(after, vol_rid));
	*out_plan = plan_of_change(config, after);
	vx__config__free_unpacked(after, NULL);
	return 0;
}
