// SPDX-License-Identifier: GPL-2.0-or-later
/* Plexes on disks that have missed the last stop of their group (D25). */
#include "vxconfigd/metadata/setback.h"

#include <stdlib.h>

#include "base/array.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/follow.h"
#include "vxconfigd/metadata/placement/hosts.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/resume.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"

static bool stamp_is_older(const struct disk_stamp *a, const struct disk_stamp *b)
{
	return a->epoch != b->epoch ? a->epoch < b->epoch : a->seq < b->seq;
}

struct disk_stamp setback_last(const Vx__Config *config, setback_stamp_of *stamp_of, void *ctx)
{
	struct disk_stamp last = { 0 };

	for (size_t i = 0; i < config->n_dm; i++) {
		const struct disk_stamp *stamp = stamp_of(ctx, config->dm[i]->diskid);

		if (stamp != NULL && stamp->on_all && stamp_is_older(&last, stamp)) {
			last = *stamp;
		}
	}
	return last;
}

uint64_t setback_doubt_rid(const struct setback *setback, const Vx__Dm *dm, const struct disk_stamp *stamp)
{
	bool is_stale = stamp_is_older(stamp, &setback->last) && !host_was_absent_at(dm, setback->last.next_rid);
	uint64_t missed = is_stale ? setback->last.next_rid : 0;

	if (dm->handover != NULL && stamp->next_rid < dm->handover->number && missed < dm->handover->number &&
	    !LIFE_MUTANT(T30_CARRY)) {
		missed = dm->handover->number;
	}
	return missed > stamp->doubt_rid ? missed : stamp->doubt_rid; /* a restored label may doubt more (D34) */
}

bool setback_doubts(const struct setback *setback, const Vx__Plex *plex)
{
	return ARRAY_HAS(setback->plex_rid, setback->count, plex->rid);
}

/* Returns the plex of the subdisk if that was made and filled under a lower number, and has not failed since. */
static const Vx__Plex *subdisk_older_plex(const Vx__Config *config, const Vx__Sd *sd, uint64_t rid)
{
	const Vx__Plex *plex = config_plex_rid(config, sd->plex_rid);

	return plex != NULL && plex->vol_rid != 0 && !plex_is_iofail(plex) && sd->rid < rid && plex->attach < rid ? plex : NULL;
}

bool setback_concerns(const Vx__Config *config, const Vx__Dm *dm, uint64_t doubt_rid)
{
	for_each_subdisk (sd, config) {
		if (sd->dm_rid == dm->rid && subdisk_older_plex(config, sd, doubt_rid) != NULL) {
			return true;
		}
	}
	return false;
}

static void setback_add_disk(struct setback *setback, const Vx__Config *config, const Vx__Dm *dm, uint64_t doubt_rid)
{
	for (size_t i = 0; doubt_rid > 0 && i < config->n_sd; i++) {
		const Vx__Sd *sd = config->sd[i];
		const Vx__Plex *plex = sd->dm_rid == dm->rid ? subdisk_older_plex(config, sd, doubt_rid) : NULL;

		if (plex != NULL && !setback_doubts(setback, plex)) {
			PROTO_ADD(setback->plex_rid, setback->count, plex->rid);
			log_warning("dg=%s plex=%s may have old data: disk %s is stale: it was inaccessible when the "
				    "group was last stopped or deported, or has been restored to an older state since",
				    config->dg->name, plex->name, dm->name);
		}
	}
}

static bool plex_shows_handover(const struct setback *setback, const Vx__Config *config, const Vx__Plex *plex,
				setback_stamp_of *stamp_of, void *ctx)
{
	for_each_subdisk_of (sd, config, plex) {
		const Vx__Dm *dm = subdisk_disk(config, sd);
		const struct disk_stamp *stamp = stamp_of(ctx, dm->diskid);

		if (stamp == NULL || stamp->next_rid < plex->handover->number ||
		    setback_doubt_rid(setback, dm, stamp) >= plex->handover->number) {
			return LIFE_MUTANT(T30_STAMP);
		}
	}
	return true;
}

bool setback_proves(const struct setback *setback, const Vx__Plex *plex)
{
	for (size_t i = 0; i < setback->proven_count; i++) {
		if (setback->proven_rid[i] == plex->rid) {
			return !LIFE_MUTANT(T30_PROOF);
		}
	}
	return false;
}

void setback_find(const Vx__Config *config, setback_stamp_of *stamp_of, void *ctx, struct setback *out_setback)
{
	*out_setback = (struct setback){ .last = setback_last(config, stamp_of, ctx) };
	for (size_t i = 0; i < config->n_dm; i++) {
		const struct disk_stamp *stamp = stamp_of(ctx, config->dm[i]->diskid);

		if (stamp != NULL) {
			setback_add_disk(out_setback, config, config->dm[i],
					 setback_doubt_rid(out_setback, config->dm[i], stamp));
		}
	}
	for_each_plex (plex, config) {
		if (plex->handover != NULL && plex_shows_handover(out_setback, config, plex, stamp_of, ctx)) {
			PROTO_ADD(out_setback->proven_rid, out_setback->proven_count, plex->rid);
		}
	}
}

void setback_free(struct setback *setback)
{
	free(setback->plex_rid);
	free(setback->proven_rid);
	*setback = (struct setback){ 0 };
}

static bool plex_is_alone(const Vx__Config *config, const Vx__Plex *plex)
{
	return !plex->is_log && volume_plexes(config, config_vol_rid(config, plex->vol_rid)).data == 1;
}

static void setback_apply(const struct setback *setback, Vx__Config *config, bool runs)
{
	if (config->next_rid < setback->last.next_rid) { /* the configuration was set back, too */
		config->next_rid = setback->last.next_rid;
	}
	for (size_t i = 0; i < setback->count; i++) {
		Vx__Plex *plex = config_plex_rid(config, setback->plex_rid[i]);

		if (runs && plex->kstate == VX__KSTATE__KS_ENABLED) {
			continue;
		}
		if (plex_is_alone(config, plex)) { /* there is nothing better: it counts as filled now */
			plex->attach = config->next_rid++;
			snapshot_end_tracking(config, config_vol_rid(config, plex->vol_rid)); /* V85 */
			maps_end(config_vol_rid(config, plex->vol_rid));
			instant_lose(config, config_vol_rid(config, plex->vol_rid));
			resume_forget(config, config_vol_rid(config, plex->vol_rid));
		} else {
			losses_detach(config, plex);
			plex_end_tracking(plex, FULL_COPY_STALE_DISK);
		}
	}
}

void setback_distrust(const struct setback *setback, Vx__Config *config)
{
	setback_apply(setback, config, true);
}

bool setback_open(Vx__Config *config, setback_stamp_of *stamp_of, void *ctx)
{
	struct setback setback;
	Vx__Config *before;

	setback_find(config, stamp_of, ctx, &setback);
	if (setback.count == 0) {
		return false;
	}
	before = proto_clone(config);
	setback_apply(&setback, config, false);
	for (size_t i = 0; i < config->n_vol; i++) {
		Vx__Vol *vol = config->vol[i];

		if (!volume_is_startable(config, vol) && volume_is_startable(before, vol)) {
			log_err("dg=%s vol=%s is not started: each of its mirrors may have old data; choose the plex "
				"to use (vxmend -g %s fix clean PLEX), then start it",
				config->dg->name, vol->name, config->dg->name);
			losses_stop(config, vol);
		}
	}
	for (size_t i = 0; i < setback.count; i++) { /* it was not in step until now, so no generation begins (V40) */
		plex_change(config_plex_rid(before, setback.plex_rid[i]), PLEX_DISABLE);
	}
	config_follow(before, config);
	new_space_stop_undecided(config);
	proto_free(before);
	setback_free(&setback);
	return true;
}
