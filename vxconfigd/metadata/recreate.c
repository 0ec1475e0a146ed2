// SPDX-License-Identifier: GPL-2.0-or-later
/* The states of volumes that are made from a description or a backup (V83). */
#include "vxconfigd/metadata/recreate.h"

#include <stdlib.h>

#include "base/proto.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/resume.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/metadata/volume/relayout.h"
#include "vxconfigd/metadata/volume/undecided.h"

void recreate_as_stale(Vx__Config *config, Vx__Plex *plex)
{
	plex_change(plex, PLEX_MARK_STALE);
	plex->attach = config->next_rid++;
	plex_end_tracking(plex, FULL_COPY_CONFIG_RESTORED);
}

static bool plex_was_up_to_date(const Vx__Plex *plex)
{
	return !plex->is_log && !plex_is_detached(plex) && plex_is_up_to_date(plex);
}

static void plex_forget(Vx__Plex *plex)
{
	plex->undecided = plex->undecided && plex_is_detached(plex);
	plex_end_tracking(plex, FULL_COPY_CONFIG_RESTORED);
	plex->since_len = 0;
	resume_point_clear(&plex->filled);
	plex->leaves = false;
	plex->holds_point = false;
	plex->replaces = plex->relayout_of = 0;
	plex->remove_replaced = false;
	proto_string_set(&plex->snapshot_name, "");
}

static void plex_recreate_dissociated(Vx__Plex *plex)
{
	plex->vol_rid = 0;
	plex_change(plex, plex_is_empty(plex) ? PLEX_MARK_EMPTY : PLEX_MARK_STALE);
}

/* Of plexes that were never used, the first becomes the source of the others. */
static void plex_recreate(Vx__Config *config, Vx__Plex *plex, bool *has_source)
{
	if (plex_is_detached(plex)) {
		plex_change(plex, plex_is_iofail(plex) ? PLEX_FAIL : PLEX_DETACH);
	} else if (plex->is_log) {
		plex_change(plex, PLEX_PREPARE_LOG);
	} else if (plex_was_up_to_date(plex)) {
		plex_change(plex, PLEX_MARK_CLEAN);
	} else if (plex_is_empty(plex) && !*has_source) {
		plex_change(plex, PLEX_MARK_EMPTY);
		*has_source = true;
	} else {
		recreate_as_stale(config, plex);
	}
}

static void volume_recreate(Vx__Vol *vol)
{
	vol->state = VX__VOL_STATE__VOL_EMPTY;
	vol->kstate = VX__KSTATE__KS_DISABLED;
	vol->since = 0;
	vol->since_epoch = 0;
	maps_end(vol);
	resume_point_clear(&vol->zeroed);
	resume_point_clear(&vol->verified);
	vol->common_len = 0;
	vol->origin_since = 0;
	vol->snapshot_since = 0;
	vol->sync_paused = false;
	vol->sync_slow_ms = 0;
	vol->sync_io_len = 0;
	proto_string_set(&vol->sync_tag, "");
	vol->zeroing = 0; /* V91: the volume may have got data since it was described. */
	new_space_end(vol);
	vol->reclaims = 0;
	vol->verify = 0;
	vol->verify_fix = false;
	proto_free(vol->verify_options);
	vol->verify_options = NULL;
	relayout_end(vol);
}

void recreate_links(Vx__Config *config, uint64_t first_rid)
{
	for_each_volume (vol, config) {
		const Vx__Vol *whole = volume_whole(config, vol);

		if (vol->rid < first_rid) {
			continue;
		}
		vol->linked = whole != NULL && whole->link != NULL ? whole->rid : 0;
		proto_free(vol->store);
		vol->store = NULL;
		if (vol->link != NULL) {
			const Vx__LinkKind kind = vol->link->kind;

			proto_free(vol->link);
			vol->link = PROTO_NEW(vx__link, Vx__Link);
			vol->link->kind = kind;
			vol->link->fault = VX__LINK_FAULT__LINK_LOST;
			vol->link->id = vol->rid;
			vol->link->len = vol->len;
		}
	}
}

void recreate_records(Vx__Config *config, uint64_t first_rid)
{
	bool *has_source = record_alloc(config->n_vol + 1, sizeof(*has_source));

	for_each_plex (plex, config) {
		has_source[record_index(config, RECORD_VOL, plex->vol_rid)] |=
			plex_was_up_to_date(plex);
	}
	for_each_plex (plex, config) {
		if ((plex->vol_rid != 0 ? plex->vol_rid : plex->rid) < first_rid) {
			continue;
		}
		if (plex->vol_rid == 0 || plex->leaves || plex->relayout_of != 0) {
			plex_recreate_dissociated(plex);
		} else {
			plex_recreate(config, plex,
				      &has_source[record_index(config, RECORD_VOL, plex->vol_rid)]);
		}
		plex_forget(plex);
	}
	for_each_volume (vol, config) {
		if (vol->rid >= first_rid) {
			volume_recreate(vol);
		}
	}
	for_each_subdisk (sd, config) {
		if (sd->rid >= first_rid) {
			sd->heartbeat_series = 0;
			sd->heartbeat_count = 0;
		}
	}
	free(has_source);
}

void recreate_as_undecided(Vx__Config *config)
{
	for_each_plex (plex, config) {
		const Vx__Vol *vol = plex_volume(config, plex);

		if (vol != NULL && plex_is_current(vol, plex) &&
		    volume_plexes(config, vol).data > 1) {
			plex_set_undecided(plex);
		}
	}
}
