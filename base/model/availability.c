// SPDX-License-Identifier: GPL-2.0-or-later
/* What the data of a volume depends on, and whether it can be read. */
#include "base/model/availability.h"

#include <limits.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/format/cow_size.h"
#include "base/mutant.h"
#include "base/model/plex.h"
#include "base/proto.h"

/* Each kind of record begins with its id, by which its list is sorted. */
struct record_start {
	ProtobufCMessage base;
	uint64_t rid;
};

/* The available up-to-date plexes of one volume, and the lasting mirrors among them. */
struct plex_tally {
	unsigned int plexes, mirrors;
};

/* Returns count if the list has no such record. */
static size_t index_of(const void *list, size_t count, uint64_t rid)
{
	const struct record_start *const *record = (const struct record_start *const *)list;
	size_t first = 0;

	for (size_t end = count; first < end;) {
		const size_t middle = (first + end) / 2;

		if (record[middle]->rid < rid) {
			first = middle + 1;
		} else {
			end = middle;
		}
	}
	return first < count && record[first]->rid == rid ? first : count;
}

#define INDEX_OF(config, kind, rid) index_of((const void *)(config)->kind, (config)->n_##kind, rid)

/* Returns the volume, or NULL if it does not exist. */
static const Vx__Vol *dependency_add(struct dependencies *dependencies, const Vx__Config *config,
				     uint64_t rid)
{
	const size_t index = INDEX_OF(config, vol, rid);

	if (index == config->n_vol) {
		return NULL;
	}
	dependencies->index[dependencies->count++] = index;
	return config->vol[index];
}

/* V130: a link shows its source as that was, so a later link of the source does not count. */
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
		const size_t disk = INDEX_OF(config, dm, config->sd[i]->dm_rid);

		lacks_disk[INDEX_OF(config, plex, config->sd[i]->plex_rid)] |=
			disk < config->n_dm && is_missing[disk];
	}
	return lacks_disk;
}

/* A layered volume has the counts of its worst subvolume. A cached snapshot needs no plexes. */
static struct plex_tally *plexes_tally(const Vx__Config *config, const bool *is_missing)
{
	struct plex_tally *tally = record_alloc(config->n_vol + 1, sizeof(*tally));
	bool *lacks_disk = plexes_on_missing_disks(config, is_missing);

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const size_t owner = INDEX_OF(config, vol, plex->vol_rid);

		if (owner < config->n_vol && !lacks_disk[i] &&
		    plex_content(config->vol[owner], plex) == PLEX_HOLDS_CURRENT) {
			tally[owner].plexes++;
			tally[owner].mirrors += plex_role(plex) == PLEX_IS_MIRROR;
		}
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		if (config->vol[i]->layered || volume_is_cached(config->vol[i])) {
			tally[i] = (struct plex_tally){ UINT_MAX, UINT_MAX };
		}
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		struct plex_tally *upper = &tally[INDEX_OF(config, vol, config->vol[i]->upper_rid)];

		upper->plexes = MIN(upper->plexes, tally[i].plexes);
		upper->mirrors = MIN(upper->mirrors, tally[i].mirrors);
	}
	free(lacks_disk);
	return tally;
}

static struct availability availability_of(const Vx__Config *config, const Vx__Vol *vol,
					   const struct plex_tally *tally)
{
	if (vol->link != NULL && !link_is_valid(config, vol->link)) {
		return (struct availability){ VOLUME_INVALID, vol, 0, vol };
	}
	const struct dependencies dependencies = volume_dependencies(config, vol);
	struct availability result = { VOLUME_READABLE, vol, UINT_MAX, vol };

	for (size_t i = 0; i < dependencies.count; i++) {
		const Vx__Vol *needed = config->vol[dependencies.index[i]];
		const struct plex_tally *has = &tally[dependencies.index[i]];
		const enum volume_condition condition = has->plexes == 0 ? VOLUME_NO_MIRROR
							: needed->kstate == VX__KSTATE__KS_DISABLED
								? VOLUME_STOPPED
								: VOLUME_READABLE;

		if (condition > result.condition) {
			result.condition = condition;
			result.cause = needed;
		}
		if (has->mirrors < result.mirrors) {
			result.mirrors = has->mirrors;
			result.weakest = needed;
		}
	}
	return result;
}

struct availability *availability_of_volumes(const Vx__Config *config, const bool *is_missing)
{
	struct availability *list = record_alloc(config->n_vol + 1, sizeof(*list));
	struct plex_tally *tally = plexes_tally(config, is_missing);

	for (size_t i = 0; i < config->n_vol; i++) {
		list[i] = availability_of(config, config->vol[i], tally);
	}
	free(tally);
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
