// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for a volume that is filled with zeroes before applications can use it (V91). */
#include "vxconfigd/plan/volume/plan_zero.h"

#include "base/model/backup_tags.h"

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

int plan_zero_check_done(struct plan_work *work, const Vx__Vol *vol)
{
	if (volume_awaits_image(vol)) {
		return plan_say(work, VOLUME_AWAITS_IMAGE, vol->name);
	}
	return vol->zeroing == 0 ? 0 : plan_say(work, VOLUME_ZEROING, vol->name);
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
