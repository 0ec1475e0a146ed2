// SPDX-License-Identifier: GPL-2.0-or-later
/* The checkpoints of incremental backups. */
#include "vxconfigd/metadata/snapshot/checkpoint.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/format/cow_size.h"
#include "base/format/map_size.h"
#include "base/limits.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/record/record.h"

#define PREFIX "checkpoint"

bool checkpoint_of(const Vx__Config *config, const Vx__Vol *snapshot, struct checkpoint *out)
{
	const Vx__Vol *origin = config_vol_rid(config, snapshot->snapshot_of);
	const Vx__LinkBase *base = volume_is_cached(snapshot) ? snapshot->link->common : NULL;

	if (origin == NULL || base == NULL || !volume_has_maps(config, origin) ||
	    base->source_maps != origin->maps) {
		return false;
	}
	*out = (struct checkpoint){ .rid = origin->rid,
				    .maps = origin->maps,
				    .generation = base->source_since,
				    .len = MIN(snapshot->len, origin->len),
				    .shrinks = origin->shrinks,
				    .restored = origin->restored,
				    .snapshot_time_s = origin->snapshot_time_s,
				    .written_in = origin->written_in };
	return origin->restored < base->source_since;
}

const char *checkpoint_fault(const Vx__Config *config, const Vx__Vol *vol,
			     const struct checkpoint *checkpoint)
{
	if (vol->rid != checkpoint->rid || vol->generation < checkpoint->generation) {
		return volume_has_maps(config, vol) ? "is another volume, or has gone back in time"
						    : "has lost its change maps";
	}
	if ((!volume_has_maps(config, vol) || vol->maps != checkpoint->maps) &&
	    !LIFE_MUTANT(V202_MAPS)) {
		return "has lost its change maps";
	}
	if (vol->shrinks != checkpoint->shrinks && !LIFE_MUTANT(V202_SHRINK)) {
		return "has shrunk";
	}
	if (vol->restored != checkpoint->restored ||
	    vol->snapshot_time_s != checkpoint->snapshot_time_s) {
		return "was restored or refreshed";
	}
	return vol->written_in != checkpoint->written_in ? "was copied with -o nofmr" : NULL;
}

const char *checkpoint_format(const struct checkpoint *checkpoint, char *out_text)
{
	snprintf(out_text, CHECKPOINT_TEXT_SIZE,
		 PREFIX ":%" PRIu64 ":%" PRIu64 ":%" PRIu64 ":%" PRIu64 ":%" PRIu64 ":%" PRIu64
			":%" PRIu64 ":%" PRIu64,
		 checkpoint->rid, checkpoint->maps, checkpoint->generation, checkpoint->len,
		 checkpoint->shrinks, checkpoint->restored, checkpoint->snapshot_time_s,
		 checkpoint->written_in);
	return out_text;
}

bool checkpoint_parse(const char *text, struct checkpoint *out)
{
	uint64_t *const field[] = {
		&out->rid,     &out->maps,     &out->generation,      &out->len,
		&out->shrinks, &out->restored, &out->snapshot_time_s, &out->written_in
	};
	char again[CHECKPOINT_TEXT_SIZE];
	const char *rest = text + strcspn(text, ":");

	for (size_t i = 0; i < VX_COUNT_OF(field); i++) {
		char *end = NULL;

		if (*rest != ':') {
			return false;
		}
		*field[i] = strtoull(rest + 1, &end, 10);
		rest = end;
	}
	return out->generation != 0 && strcmp(checkpoint_format(out, again), text) == 0;
}
