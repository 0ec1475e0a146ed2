// SPDX-License-Identifier: GPL-2.0-or-later
/* Plexes on disks that have missed the last stop of their group (D25). */
#include "vxconfigd/setback.h"

#include <stdlib.h>

#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/follow.h"
#include "vxconfigd/losses.h"
#include "vxconfigd/plan_plex.h"
#include "vxconfigd/record.h"

static bool stamp_is_older(const struct disk_stamp *a, const struct disk_stamp *b)
{
	return a->epoch != b->epoch ? a->epoch < b->epoch : a->seq < b->seq;
}

/* The newest that was on all disks; zeroes if there is none. */
static struct disk_stamp setback_last(const Vx__Config *config, setback_stamp_of *stamp_of, void *ctx)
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

/* What was made or filled after the stamp does not rest on what the disk held then. */
static void setback_add_disk(struct setback *setback, const Vx__Config *config, const Vx__Dm *dm)
{
	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Sd *sd = config->sd[i];
		const Vx__Plex *plex = sd->dm_rid == dm->rid ? config_plex_rid(config, sd->plex_rid) : NULL;

		if (plex != NULL && plex->vol_rid != 0 && plex->state != VX__PLEX_STATE__PLEX_IOFAIL &&
		    sd->rid < setback->next_rid && plex->attach < setback->next_rid) {
			struct setback_part part = { plex->rid, dm->rid };

			PROTO_ADD(setback->part, setback->count, part);
			log_warning("dg=%s plex=%s may have old data: disk %s has missed the last stop of the group; it was "
				    "away then, or has been set back since",
				    config->dg->name, plex->name, dm->name);
		}
	}
}

void setback_find(const Vx__Config *config, setback_stamp_of *stamp_of, void *ctx, struct setback *out_setback)
{
	struct disk_stamp last = setback_last(config, stamp_of, ctx);

	*out_setback = (struct setback){ .next_rid = last.next_rid };
	for (size_t i = 0; i < config->n_dm; i++) {
		const struct disk_stamp *stamp = stamp_of(ctx, config->dm[i]->diskid);

		if (stamp != NULL && stamp_is_older(stamp, &last)) {
			setback_add_disk(out_setback, config, config->dm[i]);
		}
	}
}

void setback_free(struct setback *setback)
{
	free(setback->part);
	*setback = (struct setback){ 0 };
}

bool setback_has_disk(const struct setback *setback, uint64_t dm_rid)
{
	for (size_t i = 0; i < setback->count; i++) {
		if (setback->part[i].dm_rid == dm_rid) {
			return true;
		}
	}
	return false;
}

static bool setback_doubts(const struct setback *setback, const Vx__Plex *plex)
{
	for (size_t i = 0; i < setback->count; i++) {
		if (setback->part[i].plex_rid == plex->rid) {
			return true;
		}
	}
	return false;
}

/* The complete plexes of the volume that are in doubt, or that are not. */
static size_t setback_count(const struct setback *setback, const Vx__Config *config, const Vx__Vol *vol, bool doubted)
{
	size_t count = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		count += plex_is_complete(vol, config->plex[i]) && setback_doubts(setback, config->plex[i]) == doubted;
	}
	return count;
}

bool setback_is_undecided(const struct setback *setback, const Vx__Config *config, const Vx__Vol *vol)
{
	return setback->count > 0 && setback_count(setback, config, vol, false) == 0 &&
	       setback_count(setback, config, vol, true) > 1;
}

void setback_distrust(const struct setback *setback, Vx__Config *config, Vx__Vol *vol)
{
	bool no_better = setback->count > 0 && setback_count(setback, config, vol, false) == 0;

	if (config->next_rid < setback->next_rid) { /* the configuration was set back, too */
		config->next_rid = setback->next_rid;
	}
	for (size_t i = 0; setback->count > 0 && i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];

		if (plex->vol_rid != vol->rid) {
			continue;
		}
		if (no_better) { /* V40: what the log kept is not all that they differ in */
			plex->since = 0;
		}
		if (no_better && plex_is_complete(vol, plex)) { /* it counts as filled now */
			plex->attach = config->next_rid++;
		} else if (setback_doubts(setback, plex)) {
			losses_detach(config, plex);
		}
	}
}

bool setback_open(Vx__Config *config, setback_stamp_of *stamp_of, void *ctx, uint32_t protocol)
{
	struct setback setback;
	Vx__Config *before;

	setback_find(config, stamp_of, ctx, &setback);
	if (setback.count == 0) {
		return false;
	}
	before = proto_clone(config);
	for (size_t i = 0; i < config->n_vol; i++) {
		Vx__Vol *vol = config->vol[i];

		if (setback_is_undecided(&setback, config, vol)) {
			log_err("dg=%s vol=%s is not started: each of its mirrors may have old data; detach those that are "
				"not to count (vxplex det), then start it",
				config->dg->name, vol->name);
			losses_stop(config, vol);
		} else {
			setback_distrust(&setback, config, vol);
		}
	}
	config_follow(before, config, protocol);
	proto_free(before);
	setback_free(&setback);
	return true;
}
