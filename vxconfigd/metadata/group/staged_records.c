// SPDX-License-Identifier: GPL-2.0-or-later
/* The records of disks that are between two disk groups. */
#include "vxconfigd/metadata/group/staged_records.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/format/map_size.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/group/separation.h"
#include "vxconfigd/metadata/placement/hosts.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/record/touched.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/resume.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/new_space.h"

/* ---- packing ---- */

/* D52: only trusted change maps move. State that depends on the source's epoch is dropped. */
static void volume_pack(const struct selection *selection, Vx__Vol *vol)
{
	const Vx__Config *config = selection->config;

	if (vol->snapshot_of != 0 && !selection_has(selection, RECORD_VOL, vol->snapshot_of)) {
		separation_begin(config, vol);
	} else if (vol->snapshot_of != 0 &&
		   (!volume_has_maps(config, vol) ||
		    !volume_has_maps(config, config_vol_rid(config, vol->snapshot_of)))) {
		vol->origin_since = vol->snapshot_since = vol->common_len = 0;
	}
	if (!volume_has_maps(config, vol)) {
		maps_end(vol);
	}
	vol->since = vol->since_epoch = 0;
	new_space_end(vol);
	resume_point_clear(&vol->zeroed);
	resume_point_clear(&vol->verified);
	if (vol->log_identity == NULL) {
		vol->log_identity = PROTO_NEW(vx__log_identity, Vx__LogIdentity);
		proto_string_set(&vol->log_identity->dgid, config->dg->dgid);
		vol->log_identity->rid = LIFE_MUTANT(D51_IDENTITY) ? config->next_rid : vol->rid;
	}
}

static void plex_pack(const Vx__Config *staged, Vx__Plex *plex)
{
	const Vx__Vol *vol = plex_volume(staged, plex);

	if (plex->since != 0 && (vol == NULL || vol->maps == 0)) {
		plex_end_tracking(plex, FULL_COPY_MOVED);
		plex->since_len = 0;
	}
	resume_point_clear(&plex->filled);
	proto_free(plex->handover); /* Its number is one of the source's ids. */
	plex->handover = NULL;
}

Vx__Config *staged_records_create(const struct selection *selection)
{
	Vx__Config *staged = PROTO_NEW(vx__config, Vx__Config);

	staged->next_rid = selection->config->next_rid;
	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		struct record_list list = record_list(selection->config, kind);

		for (size_t i = 0; i < *list.count; i++) {
			if (selection->has[kind][i]) {
				record_list_add(record_list(staged, kind),
						proto_clone((*list.item)[i]));
			}
		}
	}
	for_each_disk (dm, staged) {
		dm->nconfig = false;
		host_forget_disk(dm);
	}
	for_each_volume (vol, staged) {
		volume_pack(selection, vol);
	}
	for_each_plex (plex, staged) {
		plex_pack(staged, plex);
	}
	for_each_subdisk (sd, staged) { /* V78: no master writes heartbeats during the move. */
		sd->heartbeat_series = sd->heartbeat_count = 0;
	}
	return staged;
}

void staged_records_take_out(const Vx__Config *staged, Vx__Config *config)
{
	for_each_volume (vol, config) {
		if (config_vol_rid(staged, vol->rid) == NULL &&
		    config_vol_rid(staged, vol->snapshot_of) != NULL) {
			separation_begin(config, vol);
		}
	}
	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		struct record_list list = record_list(staged, kind);

		for (size_t i = *list.count; i > 0; i--) {
			config_remove(config, (*list.item)[i - 1]->rid);
		}
	}
}

/* ---- unpacking ---- */

static int name_compare(const void *left, const void *right)
{
	return strcmp(*(const char *const *)left, *(const char *const *)right);
}

static size_t names_add(const Vx__Config *config, const char **name, size_t count)
{
	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		struct record_list list = record_list(config, kind);

		for (size_t i = 0; i < *list.count; i++) {
			name[count++] = (*list.item)[i]->name;
		}
	}
	for_each_volume (vol, config) {
		/* Release 0.3.0 could give two caches one name, which must not block a move. */
		if (volume_is_cache(vol) && config_cache(config, vol->store->cache) == vol) {
			name[count++] = vol->store->cache;
		}
	}
	return count;
}

static size_t record_count(const Vx__Config *config)
{
	return config->n_dm + config->n_vol + config->n_plex + config->n_sd;
}

/* vxha gives names such as vol1-02 to plexes and subdisks. */
static bool name_is_generated(const char *name)
{
	const char *dash = strrchr(name, '-');

	return dash != NULL && strlen(dash + 1) >= 2 &&
	       dash[1 + strspn(dash + 1, "0123456789")] == '\0';
}

static bool name_is_replaceable(const Vx__Config *staged, const char *name)
{
	return name_is_generated(name) &&
	       (config_plex(staged, name) != NULL || config_sd(staged, name) != NULL);
}

/* Names are unique within each of the two, so a duplicate is one that they share. */
const char *staged_records_find_clash(const Vx__Config *staged, const Vx__Config *config)
{
	const char **name = (const char **)record_alloc(
		2 * (record_count(staged) + record_count(config)) + 1, sizeof(*name));
	size_t count = names_add(config, name, names_add(staged, name, 0));
	const char *clash = NULL;

	qsort((void *)name, count, sizeof(*name), name_compare);
	for (size_t i = 1; i < count && clash == NULL; i++) {
		if (strcmp(name[i - 1], name[i]) == 0 && !name_is_replaceable(staged, name[i])) {
			clash = name[i];
		}
	}
	free((void *)name);
	return clash;
}

/* The old ids, sorted. They include the attach numbers, which V21 compares with record ids. */
struct numbering {
	uint64_t *old;
	size_t count;
	uint64_t first; /* the new id of old[0] */
};

static struct numbering numbering_create(const Vx__Config *staged, uint64_t first)
{
	size_t room = record_count(staged) + staged->n_plex;
	struct numbering numbering = { record_alloc(room + 1, sizeof(uint64_t)), 0, first };

	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		struct record_list list = record_list(staged, kind);

		for (size_t i = 0; i < *list.count; i++) {
			numbering.old[numbering.count++] = (*list.item)[i]->rid;
		}
	}
	for_each_plex (plex, staged) {
		if (plex->attach != 0) {
			numbering.old[numbering.count++] = plex->attach;
		}
	}
	qsort(numbering.old, numbering.count, sizeof(uint64_t), touched_compare_rids);
	return numbering;
}

/* An id that no staged record has becomes 0. */
static void renumber(const struct numbering *numbering, uint64_t *id)
{
	const uint64_t *found = bsearch(id, numbering->old, numbering->count, sizeof(uint64_t),
					touched_compare_rids);

	*id = found != NULL ? numbering->first + (uint64_t)(found - numbering->old) : 0;
}

/* Renumbers each field that names a record. Generations stay, since the change maps hold them. */
static void record_renumber(const struct numbering *numbering, enum record_kind kind, void *record)
{
	Vx__Vol *vol = record;
	Vx__Plex *plex = record;
	Vx__Sd *sd = record;

	renumber(numbering, &((struct record_head *)record)->rid);
	if (kind == RECORD_VOL) {
		renumber(numbering, &vol->upper_rid);
		renumber(numbering, &vol->snapshot_of);
	} else if (kind == RECORD_PLEX) {
		renumber(numbering, &plex->vol_rid);
		renumber(numbering, &plex->attach);
		renumber(numbering, &plex->replaces);
		renumber(numbering, &plex->moves_for);
		renumber(numbering, &plex->relayout_of);
	} else if (kind == RECORD_SD) {
		renumber(numbering, &sd->plex_rid);
		renumber(numbering, &sd->dm_rid);
	}
}

static void resume_point_clear_untrusted(const Vx__Config *config, Vx__ResumePoint **point)
{
	if (resume_point_len(config, *point) == 0) {
		resume_point_clear(point);
	}
}

/* D52: arriving maps keep their ids, so the group ends its untrusted maps and trusts all ids. */
static void maps_trust_all(Vx__Config *config)
{
	for_each_volume (vol, config) {
		if (!volume_has_maps(config, vol)) {
			maps_end(vol);
		}
		if (vol->link != NULL && vol->link->fault == VX__LINK_FAULT__LINK_VALID &&
		    !link_is_valid(config, vol->link)) {
			vol->link->fault = VX__LINK_FAULT__LINK_LOST;
		}
		resume_point_clear_untrusted(config, &vol->zeroed);
		resume_point_clear_untrusted(config, &vol->verified);
	}
	for_each_plex (plex, config) {
		resume_point_clear_untrusted(config, &plex->filled);
	}
	config->dg->maps_epoch = config->epoch;
	config->dg->maps_first = 1;
}

void staged_records_unpack(const Vx__Config *staged, Vx__Config *config)
{
	struct numbering numbering =
		numbering_create(staged, MAX(config->next_rid, staged->next_rid));
	Vx__GroupMove *move = config->dg->transit;

	if (!LIFE_MUTANT(D52_TRUST)) {
		maps_trust_all(config);
	}
	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		struct record_list list = record_list(staged, kind);

		for (size_t i = 0; i < *list.count; i++) {
			struct record_head *record = proto_clone((*list.item)[i]);

			record_renumber(&numbering, kind, record);
			record_list_add(record_list(config, kind), record);
		}
	}
	for (size_t i = 0; i < move->n_restart; i++) {
		renumber(&numbering, &move->restart[i]);
	}
	config->next_rid = numbering.first + numbering.count;
	free(numbering.old);
}
