// SPDX-License-Identifier: GPL-2.0-or-later
/* What the data of a volume depends on, and whether it can be read. */
#include "base/model/availability.h"

#include <limits.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/format/cow_size.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"

/* Returns the volume, or NULL if it does not exist. */
static const Vx__Vol *dependency_add(struct dependencies *dependencies, const Vx__Config *config,
				     uint64_t rid)
{
	const size_t index = record_index(config, RECORD_VOL, rid);

	if (index == config->n_vol) {
		return NULL;
	}
	dependencies->index[dependencies->count++] = index;
	return config->vol[index];
}

/* V130: a link shows the source as it was then, so a later link of the source does not count. */
struct dependencies volume_dependencies(const Vx__Config *config, const Vx__Vol *vol)
{
	struct dependencies dependencies = { 0 };
	const Vx__Link *link = LIFE_MUTANT(V141_LINKS) ? NULL : vol->link;

	dependency_add(&dependencies, config, vol->rid);
	for (int depth = 0; link != NULL && depth < VOLUME_LINKS_MAX; depth++) {
		dependency_add(&dependencies, config, link->store_rid);
		const Vx__Vol *source = dependency_add(&dependencies, config, link->source_rid);

		link = source != NULL && source->link != NULL && source->link->id < link->id
			       ? source->link
			       : NULL;
	}
	return dependencies;
}

/* Returns a flag for each plex. The caller frees the list. */
static bool *plexes_on_missing_disks(const Vx__Config *config, const bool *is_missing)
{
	bool *lacks_disk = record_alloc(config->n_plex + 1, sizeof(*lacks_disk));

	for (size_t i = 0; is_missing != NULL && i < config->n_sd; i++) {
		const size_t disk = record_index(config, RECORD_DM, config->sd[i]->dm_rid);

		lacks_disk[record_index(config, RECORD_PLEX, config->sd[i]->plex_rid)] |=
			disk < config->n_dm && is_missing[disk];
	}
	return lacks_disk;
}

/* A layered volume has the counts of its worst subvolume. A cached snapshot needs no plexes. */
static struct plex_counts *plexes_count(const Vx__Config *config, const bool *is_missing)
{
	struct plex_counts *counts = record_alloc(config->n_vol + 1, sizeof(*counts));
	bool *lacks_disk = plexes_on_missing_disks(config, is_missing);

	for (size_t i = 0; i < config->n_plex; i++) {
		const size_t owner = record_index(config, RECORD_VOL, config->plex[i]->vol_rid);

		if (owner < config->n_vol && !lacks_disk[i]) {
			plex_counts_add(&counts[owner], config->vol[owner], config->plex[i]);
		}
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		if (config->vol[i]->layered || volume_is_cached(config->vol[i])) {
			counts[i] = (struct plex_counts){ .current = UINT_MAX,
							  .mirrors_current = UINT_MAX };
		}
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		struct plex_counts *upper =
			&counts[record_index(config, RECORD_VOL, config->vol[i]->upper_rid)];

		upper->current = MIN(upper->current, counts[i].current);
		upper->mirrors_current = MIN(upper->mirrors_current, counts[i].mirrors_current);
	}
	free(lacks_disk);
	return counts;
}

static struct availability availability_of(const Vx__Config *config, const Vx__Vol *vol,
					   const struct plex_counts *counts)
{
	if (vol->link != NULL && !link_is_valid(config, vol->link)) {
		return (struct availability){ VOLUME_INVALID, vol, 0, vol };
	}
	const struct dependencies dependencies = volume_dependencies(config, vol);
	struct availability result = { VOLUME_READABLE, vol, UINT_MAX, vol };

	for (size_t i = 0; i < dependencies.count; i++) {
		const Vx__Vol *needed = config->vol[dependencies.index[i]];
		const struct plex_counts *has = &counts[dependencies.index[i]];
		const enum volume_condition condition = has->current == 0 ? VOLUME_NO_MIRROR
							: volume_is_stopped(needed)
								? VOLUME_STOPPED
								: VOLUME_READABLE;

		if (condition > result.condition) {
			result.condition = condition;
			result.cause = needed;
		}
		if (has->mirrors_current < result.mirrors) {
			result.mirrors = has->mirrors_current;
			result.weakest = needed;
		}
	}
	return result;
}

struct availability *availability_of_volumes(const Vx__Config *config, const bool *is_missing)
{
	struct availability *list = record_alloc(config->n_vol + 1, sizeof(*list));
	struct plex_counts *counts = plexes_count(config, is_missing);

	for (size_t i = 0; i < config->n_vol; i++) {
		list[i] = availability_of(config, config->vol[i], counts);
	}
	free(counts);
	return list;
}

/* The number of an attach and a FastResync generation are record ids too. */
bool plex_was_current_at(const Vx__Vol *vol, const Vx__Plex *plex, uint64_t id)
{
	const enum plex_content content =
		plex->vol_rid == vol->rid ? plex_content(vol, plex) : PLEX_HOLDS_NOTHING;

	return content == PLEX_HOLDS_CURRENT ||
	       (content == PLEX_HOLDS_OLDER && MAX(plex->attach, plex->since) > id);
}
