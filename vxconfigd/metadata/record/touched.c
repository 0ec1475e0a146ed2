// SPDX-License-Identifier: GPL-2.0-or-later
/* What a change touches. */
#include "vxconfigd/metadata/record/touched.h"

#include <assert.h>
#include <stdlib.h>

#include "base/array.h"
#include "base/limits.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/freed.h"
#include "vxconfigd/metadata/record/record.h"
#include "base/model/record_list.h"
#include "vxconfigd/metadata/record/revision.h"

bool touched_has(const struct touched *touched, uint64_t vol_rid)
{
	return ARRAY_HAS(touched->vol_rid, touched->count, vol_rid);
}

void touched_volume(struct touched *touched, uint64_t vol_rid)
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

void touched_add_relatives(struct touched *touched, const Vx__Config *config)
{
	for (size_t known = 0; !touched->all && known < touched->count;) {
		known = touched->count;
		for (size_t i = 0; i < config->n_vol; i++) {
			const Vx__Vol *vol = config->vol[i];
			const uint64_t rid[] = { vol->rid, vol->snapshot_of, vol->link != NULL ? vol->link->source_rid : 0,
						 vol->link != NULL ? vol->link->store_rid : 0 };
			bool is_related = false;

			for (size_t k = 0; k < VX_COUNT_OF(rid); k++) {
				is_related |= rid[k] != 0 && touched_has(touched, rid[k]);
			}
			for (size_t k = 0; is_related && k < VX_COUNT_OF(rid); k++) {
				touched_volume(touched, rid[k]);
			}
			touched->all |= is_related && !volume_is_flat(vol);
		}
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

	if (revision_shares_list(before, after, kind)) {
		return;
	}
	while (!touched->all && (i < *old.count || j < *new.count)) {
		const struct record_head *a = i < *old.count ? (*old.item)[i] : NULL;
		const struct record_head *b = j < *new.count ? (*new.item)[j] : NULL;

		if (a == b) { /* a revision shares the record with its base */
			i++;
			j++;
			continue;
		}

		bool gone = b == NULL || (a != NULL && a->rid < b->rid);
		bool added = a == NULL || (b != NULL && b->rid < a->rid);

		if (gone || added || !records_are_alike(kind, a, b)) {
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

/* V110: the epoch of the change maps follows each view, and concerns the volumes only if it stops. */
static bool group_is_same(const Vx__Config *before, const Vx__Config *after)
{
	Vx__Dg dg = *before->dg;

	if (after->dg->maps_epoch == after->epoch && (dg.maps_first == 0 || dg.maps_first == after->dg->maps_first)) {
		dg.maps_epoch = after->dg->maps_epoch;
		dg.maps_first = after->dg->maps_first;
	}
	return proto_equal(&dg, after->dg);
}

void touched_add(struct touched *touched, const Vx__Config *before, const Vx__Config *after)
{
	if (before == NULL || !group_is_same(before, after)) {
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

void touched_pick_indexed(const struct touched *touched, const Vx__Config *config,
			  const struct owner_index *index, Vx__Config *out_part, uint64_t **out_gone,
			  size_t *out_gone_count)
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
		uint64_t vol_rid = index->vol_rid != NULL ? index->vol_rid[i] : config->plex[i]->vol_rid;

		if (touched_has(touched, vol_rid)) {
			assert(config->plex[i]->vol_rid == vol_rid);
			PROTO_ADD(part.plex, part.n_plex, config->plex[i]);
		}
	}
	for (size_t i = 0; part.n_plex > 0 && i < config->n_sd; i++) {
		uint64_t plex_rid = index->plex_rid != NULL ? index->plex_rid[i] : config->sd[i]->plex_rid;

		/* in order of rid, as in config */
		if (plex_rid >= part.plex[0]->rid && plex_rid <= part.plex[part.n_plex - 1]->rid &&
		    config_plex_rid(&part, plex_rid) != NULL) {
			assert(config->sd[i]->plex_rid == plex_rid);
			PROTO_ADD(part.sd, part.n_sd, config->sd[i]);
			touched_pick_disk(config, config->sd[i]->dm_rid, &part);
		}
	}
	*out_part = part;
}

int touched_compare_rids(const void *a, const void *b)
{
	uint64_t left = *(const uint64_t *)a, right = *(const uint64_t *)b;

	return (left > right) - (left < right);
}

void touched_excerpt(const struct touched *touched, const Vx__Config *config,
		     const struct owner_index *index, Vx__Config *out_excerpt)
{
	struct touched sorted = *touched;
	uint64_t *removed;
	size_t removed_count;

	qsort(sorted.vol_rid, sorted.count, sizeof(sorted.vol_rid[0]), touched_compare_rids);
	touched_pick_indexed(&sorted, config, index, out_excerpt, &removed, &removed_count);
	free(removed);
	out_excerpt->next_rid = config->next_rid;
	out_excerpt->dm = proto_grow(out_excerpt->dm, config->n_dm, sizeof(Vx__Dm *));
	out_excerpt->n_dm = config->n_dm;
	for (size_t i = 0; i < config->n_dm; i++) {
		out_excerpt->dm[i] = config->dm[i];
	}
}

void touched_free(Vx__Config *part)
{
	free(part->vol);
	free(part->plex);
	free(part->sd);
	free(part->dm);
}
