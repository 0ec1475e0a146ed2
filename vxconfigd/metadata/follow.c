// SPDX-License-Identifier: GPL-2.0-or-later
/* What else a change means for the volumes that it touches. */
#include "vxconfigd/metadata/follow.h"

#include <stdbool.h>

#include "vxconfigd/metadata/handover.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/moves.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/metadata/volume/reattach.h"
#include "vxconfigd/metadata/record/record.h"
#include "base/model/record_list.h"
#include "vxconfigd/metadata/volume/relayout.h"
#include "vxconfigd/metadata/snapshot/resume.h"
#include "vxconfigd/metadata/snapshot/since.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/unreadable.h"
#include "vxconfigd/metadata/placement/hosts.h"
#include "vxconfigd/metadata/placement/sites.h"

static bool plex_is_log_of(const Vx__Plex *plex, const Vx__Vol *vol)
{
	return plex->is_log && plex->vol_rid == vol->rid && plex->state == VX__PLEX_STATE__PLEX_LOG;
}

/* V35: the plexes of a CLEAN volume may differ where its log says so. Without the log nobody knows where. */
static void clean_follow(const Vx__Config *before, Vx__Config *after)
{
	struct record_list volumes = record_list(after, RECORD_VOL);
	struct record_list plexes = record_list(after, RECORD_PLEX);

	for (size_t i = 0; i < before->n_plex; i++) {
		const Vx__Plex *log = before->plex[i];
		size_t is = log->is_log && log->vol_rid != 0 ? record_list_find(volumes, log->vol_rid) :
							       after->n_vol;
		Vx__Vol *vol = is < after->n_vol ? after->vol[is] : NULL;
		size_t at = vol != NULL ? record_list_find(plexes, log->rid) : after->n_plex;

		if (vol != NULL && vol->state == VX__VOL_STATE__VOL_CLEAN && plex_is_log_of(log, vol) &&
		    (at == after->n_plex || !plex_is_log_of(after->plex[at], vol)) &&
		    volume_plexes(after, vol).logs_valid == 0) {
			vol->state = VX__VOL_STATE__VOL_NEEDSYNC;
		}
	}
}

void config_follow(const Vx__Config *before, Vx__Config *after)
{
	hosts_follow(after);
	sites_follow(before, after);
	moves_follow(after);
	relayout_follow(before, after);
	clean_follow(before, after);
	unreadable_follow(after);
	maps_follow(before, after);
	snapshot_follow(before, after);
	instant_follow(before, after);
	since_follow(before, after);
	reattach_follow(after);
	handover_follow(before, after);
	full_copy_follow(before, after);
	resume_follow(before, after);
	new_space_follow(before, after);
}
