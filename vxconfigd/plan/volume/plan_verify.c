// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Planning for vxvol verify (docs/design/DESIGN.md V44): that the plexes of a volume are to be compared stands in its record
 * until that has ended.
 */
#include "base/errors.h"
#include "base/id.h"
#include "base/proto.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/work/plan_work.h"

void verify_clear(Vx__Vol *vol)
{
	vol->verify = 0;
	vol->verify_fix = false;
}

static size_t volume_complete(const Vx__Config *config, const Vx__Vol *vol)
{
	size_t count = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		count += plex_is_complete(vol, config->plex[i]);
	}
	return count;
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
	if (volume_complete(work->after, vol) < 2) {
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
	return plan_pace(work, vol);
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
		proto_free(config_vol_rid(after, vol_rid)->scrub);
		config_vol_rid(after, vol_rid)->scrub = proto_clone(result);
	}
	verify_clear(config_vol_rid(after, vol_rid));
	(void)pace_end(after, config_vol_rid(after, vol_rid));
	*out_plan = plan_of_change(config, after);
	vx__config__free_unpacked(after, NULL);
	return 0;
}
