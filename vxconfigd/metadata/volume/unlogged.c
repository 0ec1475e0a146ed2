// SPDX-License-Identifier: GPL-2.0-or-later
/* Large mirrors without a dirty region log. */
#include "vxconfigd/metadata/volume/unlogged.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/limits.h"
#include "base/model/volume.h"

#define LARGE_GIB 64
#define ASSUMED_MB_PER_S 200

static bool part_lacks_log(const Vx__Config *config, const Vx__Vol *part)
{
	return part->region_len == 0 && volume_plexes(config, part).data > 1;
}

bool volume_lacks_log(const Vx__Config *config, const Vx__Vol *vol, char *out_text)
{
	uint64_t bytes = vol->len * VX_SECTOR;

	if (bytes >> 30 < LARGE_GIB || vol->upper_rid != 0) {
		return false;
	}

	bool lacks = part_lacks_log(config, vol);

	for (size_t i = 0; vol->layered && !lacks && i < config->n_vol; i++) {
		lacks = config->vol[i]->upper_rid == vol->rid &&
			part_lacks_log(config, config->vol[i]);
	}
	snprintf(out_text, UNLOGGED_TEXT_SIZE,
		 "after the crash of any node all %" PRIu64
		 " GiB are copied, which takes about %" PRIu64 " minutes at %d MB/s",
		 bytes >> 30, bytes / 1000000 / ASSUMED_MB_PER_S / 60, ASSUMED_MB_PER_S);
	return lacks;
}
