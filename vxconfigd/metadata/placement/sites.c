// SPDX-License-Identifier: GPL-2.0-or-later
/* The sites of a disk group, and what a change means for them. */
#include "vxconfigd/metadata/placement/sites.h"

#include <stdlib.h>
#include <string.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/losses.h"

#define SITE_UNSEEN (NO_SITE + 1) /* No subdisk of the plex has been looked at yet. */

static const char *const state_words[] = { "ACTIVE", "RECOVER", "DETACHED", "OFFLINE" };

/* ---- the records ---- */

size_t site_find(const Vx__Config *config, const char *name)
{
	for (size_t site = 0; name != NULL && site < config->dg->n_site; site++) {
		if (strcmp(config->dg->site[site]->name, name) == 0) {
			return site;
		}
	}
	return NO_SITE;
}

size_t site_of_disk(const Vx__Config *config, const Vx__Dm *dm)
{
	return site_find(config, disk_tag_value(dm, TAG_SITE));
}

static size_t site_with_subdisk(const Vx__Config *config, size_t so_far, const Vx__Sd *sd)
{
	size_t site = site_of_disk(config, subdisk_disk(config, sd));

	return so_far == SITE_UNSEEN || so_far == site ? site : NO_SITE;
}

size_t site_of_plex(const Vx__Config *config, const Vx__Plex *plex)
{
	size_t site = SITE_UNSEEN;

	for (size_t i = 0; config->dg->n_site > 0 && i < config->n_sd; i++) {
		if (config->sd[i]->plex_rid == plex->rid) {
			site = site_with_subdisk(config, site, config->sd[i]);
		}
	}
	return site != SITE_UNSEEN ? site : NO_SITE;
}

bool disk_is_at_third_place(const Vx__Config *config, const Vx__Dm *dm)
{
	return config->dg->n_site > 1 && disk_tag_value(dm, TAG_SITE) != NULL &&
	       site_of_disk(config, dm) == NO_SITE;
}

enum site_state site_state(const Vx__Config *config, size_t site)
{
	for (enum site_state state = 0; state < VX_COUNT_OF(state_words); state++) {
		if (strcmp(config->dg->site[site]->value, state_words[state]) == 0) {
			return state;
		}
	}
	return SITE_RECOVER;
}

void site_set_state(Vx__Config *config, size_t site, enum site_state state)
{
	proto_string_set(&config->dg->site[site]->value, state_words[state]);
}

const char *site_state_word(enum site_state state)
{
	return state_words[state];
}

bool site_is_detached(const Vx__Config *config, size_t site)
{
	return site != NO_SITE && site_state(config, site) >= SITE_DETACHED;
}

size_t plex_detached_site(const Vx__Config *config, const Vx__Plex *plex)
{
	const Vx__Vol *vol = config->dg->n_site > 0 ? plex_volume(config, plex) : NULL;

	if (vol == NULL || !vol->siteconsistent || plex_role(plex) != PLEX_IS_MIRROR) {
		return NO_SITE;
	}
	size_t site = site_of_plex(config, plex);

	return site_is_detached(config, site) ? site : NO_SITE;
}

/* ---- the site map ---- */

struct site_map site_map(const Vx__Config *config)
{
	struct site_map map = { record_alloc(config->n_plex + 1, sizeof(*map.plex_site)),
				record_alloc(config->n_vol + 1, sizeof(*map.volume)) };

	memset(map.plex_site, SITE_UNSEEN, config->n_plex + 1);
	for_each_subdisk (sd, config) {
		uint8_t *site = &map.plex_site[record_index(config, RECORD_PLEX, sd->plex_rid)];

		*site = (uint8_t)site_with_subdisk(config, *site, sd);
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		size_t index = record_index(config, RECORD_VOL, plex->vol_rid);

		if (map.plex_site[i] == SITE_UNSEEN) {
			map.plex_site[i] = NO_SITE;
		}
		if (index == config->n_vol || map.plex_site[i] == NO_SITE ||
		    plex_role(plex) != PLEX_IS_MIRROR) {
			continue;
		}
		map.volume[index].mirrors |= 1u << map.plex_site[i];
		if (plex_is_current(config->vol[index], plex)) {
			map.volume[index].current |= 1u << map.plex_site[i];
		}
	}
	return map;
}

struct volume_sites site_map_of(const struct site_map *map, const Vx__Config *config,
				uint64_t vol_rid)
{
	return map->volume[record_index(config, RECORD_VOL, vol_rid)];
}

Vx__Vol *site_mirror_volume(const Vx__Config *config, const struct site_map *map, size_t index,
			    size_t site)
{
	const Vx__Plex *plex = config->plex[index];

	return map->plex_site[index] == site && plex_role(plex) == PLEX_IS_MIRROR
		       ? plex_volume(config, plex)
		       : NULL;
}

void site_map_free(struct site_map *map)
{
	free(map->plex_site);
	free(map->volume);
}

struct availability *site_availability(const Vx__Config *config, size_t site)
{
	bool *is_elsewhere = record_alloc(config->n_dm + 1, sizeof(*is_elsewhere));

	for (size_t i = 0; i < config->n_dm; i++) {
		is_elsewhere[i] = site_of_disk(config, config->dm[i]) != site;
	}
	struct availability *list = availability_of_volumes(config, is_elsewhere);

	free(is_elsewhere);
	return list;
}

/* Only a started volume is detached with a site. Subvolumes stand for their layered volume. */
static bool volume_follows_sites(const Vx__Vol *vol)
{
	return vol != NULL && vol->siteconsistent && !vol->layered && volume_is_started(vol);
}

const Vx__Vol *site_sole_user(const Vx__Config *config, const struct site_map *map, size_t site)
{
	for (size_t i = 0; i < config->n_vol; i++) {
		if (volume_follows_sites(config->vol[i]) && map->volume[i].current == 1u << site) {
			return config->vol[i];
		}
	}
	return NULL;
}

/* ---- following a change ---- */

struct change {
	const Vx__Config *before;
	Vx__Config *after;
	struct site_map map; /* of after */
};

/* Returns the volume of the plex at that index if that mirror is detached with the site. */
static const Vx__Vol *mirror_volume(const struct change *change, size_t index, size_t site)
{
	const Vx__Vol *vol = site_mirror_volume(change->after, &change->map, index, site);

	return volume_follows_sites(vol) ? vol : NULL;
}

static bool plex_was_current(const struct change *change, const Vx__Plex *plex, bool in_use)
{
	const Vx__Plex *old = config_plex_rid(change->before, plex->rid);
	const Vx__Vol *vol = plex_volume(change->before, plex);

	return old != NULL && vol != NULL && plex_is_current(vol, old) &&
	       (in_use ? plex_is_enabled(old) : plex_is_disabled(old));
}

static bool plex_fails_now(const struct change *change, const Vx__Plex *plex)
{
	return plex_is_iofail(plex) && plex_was_current(change, plex, true);
}

static bool site_fails_now(const struct change *change, size_t site)
{
	for (size_t i = 0; i < change->after->n_plex; i++) {
		const Vx__Vol *vol = mirror_volume(change, i, site);

		if (vol != NULL && plex_fails_now(change, change->after->plex[i]) &&
		    (site_map_of(&change->map, change->after, vol->rid).current & 1u << site) ==
			    0) {
			return true;
		}
	}
	return false;
}

/* An older release knows no sites, and so may have attached mirrors at a detached one. */
static bool site_was_in_use(const struct change *change, size_t site)
{
	for (size_t i = 0; i < change->after->n_plex; i++) {
		if (mirror_volume(change, i, site) != NULL &&
		    plex_was_current(change, change->after->plex[i], true)) {
			return true;
		}
	}
	return false;
}

/* V152: a volume under restore holds no point in time, because it depends on other volumes. */
static void site_detach_mirrors(const struct change *change, size_t site)
{
	Vx__Config *config = change->after;
	const bool is_offline = site_state(config, site) == SITE_OFFLINE;

	for (size_t i = 0; i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];
		const Vx__Vol *vol = mirror_volume(change, i, site);

		if (vol == NULL) {
			continue;
		}
		bool starts = plex_is_current(vol, plex) && plex_was_current(change, plex, false);

		if ((starts && LIFE_MUTANT(V151_START)) || (!starts && LIFE_MUTANT(V151_WHOLE))) {
			continue;
		}
		if (starts || plex_was_current(change, plex, true)) {
			plex->holds_point =
				volume_whole(config, vol)->link == NULL && vol->zeroing == 0;
			plex->attach = config->next_rid++; /* V142: this dates the detach. */
		}
		if (plex_is_enabled(plex)) {
			losses_detach(config, plex);
			if (is_offline) {
				plex_change(plex, PLEX_DETACH);
			}
			plex->detached_by_command = is_offline;
		}
	}
}

static bool site_is_complete(const struct change *change, size_t site)
{
	for (size_t i = 0; i < change->after->n_vol; i++) {
		if (volume_follows_sites(change->after->vol[i]) &&
		    (change->map.volume[i].current & 1u << site) == 0) {
			return false;
		}
	}
	return true;
}

static bool group_has_consistent_volume(const Vx__Config *config)
{
	for_each_volume (vol, config) {
		if (vol->siteconsistent) {
			return true;
		}
	}
	return false;
}

static enum site_state site_next_state(const struct change *change, size_t site)
{
	const Vx__Config *after = change->after;
	enum site_state state = site_state(after, site);
	bool was_detached = site_is_detached(
		change->before, site_find(change->before, after->dg->site[site]->name));

	if (state == SITE_ACTIVE && site_fails_now(change, site)) {
		state = SITE_DETACHED;
	}
	if (state == SITE_DETACHED && !group_has_consistent_volume(after)) {
		state = SITE_RECOVER;
	}
	if (state >= SITE_DETACHED && site_sole_user(after, &change->map, site) == NULL &&
	    !(was_detached && site_was_in_use(change, site))) {
		return state;
	}
	return site_is_complete(change, site) ? SITE_ACTIVE : SITE_RECOVER;
}

static bool subdisk_keeps_data(const struct change *change, const Vx__Sd *old)
{
	const Vx__Sd *sd = record_find(change->after, RECORD_SD, old->rid);

	return sd != NULL && sd->plex_rid == old->plex_rid && sd->len >= old->len &&
	       strcmp(subdisk_disk(change->after, sd)->diskid,
		      config_dm_rid(change->before, old->dm_rid)->diskid) == 0;
}

/* V152: a plex keeps its point in time until it is written, attached, or loses space. */
static void points_in_time_follow(const struct change *change)
{
	Vx__Config *after = change->after;

	for (size_t i = 0; i < after->n_plex; i++) {
		Vx__Plex *plex = after->plex[i];
		const Vx__Vol *vol = plex->holds_point ? plex_volume(after, plex) : NULL;
		const Vx__Vol *old = vol != NULL ? config_vol_rid(change->before, vol->rid) : NULL;

		plex->holds_point = old != NULL && vol->siteconsistent && vol->len >= old->len &&
				    plex_is_detached(plex) && !plex->mixture &&
				    site_is_detached(after, change->map.plex_site[i]);
	}
	for_each_subdisk (sd, change->before) {
		Vx__Plex *plex = subdisk_plex(after, sd);

		if (plex != NULL && plex->holds_point) {
			plex->holds_point = subdisk_keeps_data(change, sd);
		}
	}
}

void sites_follow(const Vx__Config *before, Vx__Config *after)
{
	if (before->dg->n_site + after->dg->n_site == 0) {
		return;
	}
	struct change change = { before, after, site_map(after) };

	for (size_t site = 0; site < after->dg->n_site; site++) {
		site_set_state(after, site, site_next_state(&change, site));
		if (site_is_detached(after, site)) {
			site_detach_mirrors(&change, site);
			site_map_free(&change.map);
			change.map = site_map(after);
		}
	}
	points_in_time_follow(&change);
	site_map_free(&change.map);
}
