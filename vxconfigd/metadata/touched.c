// SPDX-License-Identifier: GPL-2.0-or-later
/* What a change touches. */
#include "vxconfigd/metadata/touched.h"

#include <stdlib.h>

#include "base/proto.h"
#include "vxconfigd/metadata/record.h"
#include "vxconfigd/metadata/record_list.h"

static bool touched_has(const struct touched *touched, uint64_t vol_rid)
{
	for (size_t i = 0; i < touched->count; i++) {
		if (touched->vol_rid[i] == vol_rid) {
			return true;
		}
	}
	return false;
}

static void touched_volume(struct touched *touched, uint64_t vol_rid)
{
	if (vol_rid == 0 || touched_has(touched, vol_rid)) {
		return; /* 0: a plex of no volume */
	}
	if (touched->count == TOUCHED_MAX) {
		touched->all = true;
	} else {
		touched->vol_rid[touched->count++] = vol_rid;
	}
}

/* The volume that the record is a part of. */
static void touched_record(struct touched *touched, const Vx__Config *config, enum record_kind kind,
			   const struct record_head *record)
{
	const Vx__Plex *plex = NULL;

	switch (kind) {
	case RECORD_VOL:
		touched_volume(touched, record->rid);
		return;
	case RECORD_PLEX:
		plex = (const Vx__Plex *)record;
		break;
	case RECORD_SD:
		plex = config_plex_rid(config, ((const Vx__Sd *)record)->plex_rid);
		break;
	case RECORD_DM:
	case RECORD_KINDS:
		touched->all = true;
		return;
	}
	if (plex != NULL) {
		touched_volume(touched, plex->vol_rid);
	}
}

/* Both lists are in order of rid: one walk through both. */
static void touched_list(struct touched *touched, const Vx__Config *before, const Vx__Config *after,
			 enum record_kind kind)
{
	struct record_list old = record_list(before, kind), new = record_list(after, kind);
	size_t i = 0, j = 0;

	while (!touched->all && (i < *old.count || j < *new.count)) {
		const struct record_head *a = i < *old.count ? (*old.item)[i] : NULL;
		const struct record_head *b = j < *new.count ? (*new.item)[j] : NULL;
		bool gone = b == NULL || (a != NULL && a->rid < b->rid);
		bool added = a == NULL || (b != NULL && b->rid < a->rid);

		if (gone || added || !proto_equal(a, b)) {
			if (!added) {
				touched_record(touched, before, kind, a);
			}
			if (!gone) {
				touched_record(touched, after, kind, b);
			}
		}
		i += !added;
		j += !gone;
	}
}

void touched_add(struct touched *touched, const Vx__Config *before, const Vx__Config *after)
{
	if (before == NULL || !proto_equal(before->dg, after->dg)) {
		touched->all = true;
		return;
	}
	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		touched_list(touched, before, after, kind);
	}
}

/* Is the disk of a subdisk among those that are picked already? */
static void touched_pick_disk(const Vx__Config *config, uint64_t dm_rid, Vx__Config *part)
{
	Vx__Dm *dm = config_dm_rid(config, dm_rid);

	for (size_t i = 0; i < part->n_dm; i++) {
		if (part->dm[i] == dm) {
			return;
		}
	}
	if (dm != NULL) {
		PROTO_ADD(part->dm, part->n_dm, dm);
	}
}

void touched_pick(const struct touched *touched, const Vx__Config *config, Vx__Config *out_part,
		  uint64_t **out_gone, size_t *out_gone_count)
{
	Vx__Config part = VX__CONFIG__INIT;

	part.dg = config->dg;
	part.epoch = config->epoch;
	part.seq = config->seq;
	*out_gone = NULL;
	*out_gone_count = 0;
	for (size_t i = 0; i < touched->count; i++) {
		Vx__Vol *vol = config_vol_rid(config, touched->vol_rid[i]);

		if (vol != NULL) {
			PROTO_ADD(part.vol, part.n_vol, vol);
		} else {
			PROTO_ADD(*out_gone, *out_gone_count, touched->vol_rid[i]);
		}
	}
	for (size_t i = 0; part.n_vol > 0 && i < config->n_plex; i++) {
		if (touched_has(touched, config->plex[i]->vol_rid)) {
			PROTO_ADD(part.plex, part.n_plex, config->plex[i]);
		}
	}
	for (size_t i = 0; part.n_plex > 0 && i < config->n_sd; i++) {
		/* in order of rid, as in config */
		if (config_plex_rid(&part, config->sd[i]->plex_rid) != NULL) {
			PROTO_ADD(part.sd, part.n_sd, config->sd[i]);
			touched_pick_disk(config, config->sd[i]->dm_rid, &part);
		}
	}
	*out_part = part;
}

void touched_free(Vx__Config *part)
{
	free(part->vol);
	free(part->plex);
	free(part->sd);
	free(part->dm);
}
