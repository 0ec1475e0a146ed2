// SPDX-License-Identifier: GPL-2.0-or-later
/* How the resync of a volume is to go, and how quickly it does. */
#include "volio/config/pace.h"

#include "base/limits.h"
#include "base/model/volume.h"
#include "base/format/map_size.h"

struct pace pace_of(const Vx__Config *config, const Vx__Vol *vol)
{
	struct pace pace = {
		.paused = vol->sync_paused,
		.given_up = vol->state == VX__VOL_STATE__VOL_NEEDSYNC &&
			    vol->kstate == VX__KSTATE__KS_ENABLED,
		.slow_ms = vol->sync_slow_ms,
		.most = VX_WINDOW_BYTES,
		.verify = vol->verify,
		.verify_fix = vol->verify_fix,
		.has_differences = scrub_has_left_differences(vol->scrub),
		.zeroed = resume_point_len(config, vol->zeroed) * VX_SECTOR,
		.verified = resume_point_len(config, vol->verified) * VX_SECTOR,
	};

	if (vol->verify_options != NULL && vol->verify_options->number == vol->verify) {
		pace.verify_takes_all = vol->verify_options->takes_all;
		pace.verify_source = vol->verify_options->source_rid;
	}
	if (vol->sync_io_len > 0 && vol->sync_io_len < VX_WINDOW_BYTES / VX_SECTOR) {
		pace.most = (vol->sync_io_len * VX_SECTOR + VX_BLOCK - 1) / VX_BLOCK * VX_BLOCK;
	}
	pace.is_set = pace.paused || pace.given_up || pace.slow_ms > 0 || vol->sync_io_len > 0;
	return pace;
}

/* Half of it is what the last interval had: one that was disturbed is forgotten after a few. */
uint64_t rate_take(struct rate *rate, uint64_t now_ms, uint64_t bytes)
{
	uint64_t ms = now_ms - rate->at_ms;

	if (rate->at_ms != 0 && ms > 0) {
		uint64_t now = (bytes - rate->bytes) * 1000 / ms;

		rate->per_s = rate->per_s == 0 ? now : (rate->per_s + now) / 2;
	}
	rate->bytes = bytes;
	rate->at_ms = now_ms;
	return rate->per_s;
}

uint64_t rate_left_ms(uint64_t per_s, uint64_t bytes)
{
	return per_s > 0 ? (uint64_t)((double)bytes * 1000 / (double)per_s) : 0;
}
