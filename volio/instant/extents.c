// SPDX-License-Identifier: GPL-2.0-or-later
/* Where two snapshots differ, and where a volume holds data. */
#include "volio/instant/extents.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/instant/context.h"
#include "volio/volume/map_query.h"

#define RETRY_MS 10

struct extent_job {
	struct extent_query query;
	struct iod *iod;
	char dgid[128];
	uint64_t *bits;
	uint64_t confs; /* the configuration counts of both volumes when this try began */
	bool is_exact;	/* In this try the table of one cache has all differences. */
	struct gather maps;
	struct loop_timer timer;
	uint64_t until_ms;
};

static void job_try(void *ctx);

static struct volume *job_volume(const struct extent_job *job, uint64_t rid)
{
	return rid != 0 ? iod_volume(job->iod, job->dgid, rid) : NULL;
}

static void job_end(struct extent_job *job, int error)
{
	if (error == -EAGAIN && clock_ms() < job->until_ms) {
		loop_timer_set(job->iod->loop, &job->timer, RETRY_MS, job_try, job);
		return;
	}
	job->query.done(job->query.ctx, error == -EAGAIN ? -ETIMEDOUT : error,
			error == 0 ? job->bits : NULL);
	free(job->bits);
	free(job);
}

static void job_set_from(struct extent_job *job, uint64_t offset)
{
	uint64_t first = MAX(offset / COW_REGION_BYTES, job->query.first) - job->query.first;

	bits_put_range(job->bits, (uint32_t)MIN(first, job->query.count), job->query.count, true);
}

/* ---- the change maps ---- */

static void maps_on_done(void *ctx, int error, const uint64_t *changed, const uint64_t *written)
{
	struct extent_job *job = ctx;

	if (error == 0) {
		const bool compares = job->query.base != 0 || job->query.checkpoint.since != 0;

		bits_or(job->bits, compares ? changed : written, job->query.count);
	} else if (error != -EAGAIN) {
		job_set_from(job, 0);
	}
	gather_end(&job->maps, error == -EAGAIN ? error : 0, NULL);
}

/* Adds what the volume's maps show, or everything if they cannot tell. */
static void maps_ask(struct extent_job *job, struct volume *volume, uint64_t since)
{
	const struct map_query query = { job->query.first * COW_REGION_BYTES,
					 COW_REGION_BYTES,
					 job->query.count,
					 since,
					 maps_on_done,
					 job };
	bool has_answer = volume != NULL && query.offset < volume->conf->length &&
			  (since != 0 || job->query.base == 0);
	int error = has_answer ? map_query_submit(volume, &query) : -ENOENT;

	if (error == 0) {
		gather_add(&job->maps);
	} else if (error == -EAGAIN) {
		job->maps.error = error;
	} else {
		job_set_from(job, 0);
	}
}

static uint64_t origin_since(const struct volume *snapshot, const struct volume *origin)
{
	const struct volconf *conf = snapshot->conf;

	if (!conf->is_cached) {
		return conf->snapshot.origin_since;
	}
	return origin != NULL && conf->link.base.source_maps == origin->conf->maps.id
		       ? conf->link.base.source_since
		       : 0;
}

/* The maps record only the last change, so writes to the origin after both snapshots count too. */
static void maps_ask_changes(struct extent_job *job, struct volume *const snapshot[2])
{
	struct volume *origin = job_volume(job, snapshot[0]->conf->snapshot.origin);

	maps_ask(job, origin,
		 MIN(origin_since(snapshot[0], origin), origin_since(snapshot[1], origin)));
	for (int i = 0; i < 2; i++) {
		/* The maps of a snapshot under restore show only what has been copied so far. */
		if (snapshot[i]->conf->link.kind == VX__LINK_KIND__LINK_RESTORE) {
			job_set_from(job, 0);
		} else if (!snapshot[i]->conf->is_cached && !LIFE_MUTANT(V140_OWN)) {
			maps_ask(job, snapshot[i], snapshot[i]->conf->snapshot.own_since);
		}
	}
}

/* V202: the writes after the snapshot count too, and so do all if the maps are other ones. */
static void maps_ask_since(struct extent_job *job, const struct volume *snapshot)
{
	const struct extent_checkpoint *checkpoint = &job->query.checkpoint;
	struct volume *origin = job_volume(job, snapshot->conf->snapshot.origin);
	const bool has_maps = origin != NULL &&
			      (origin->conf->maps.id == checkpoint->maps || LIFE_MUTANT(V202_MAPS));

	maps_ask(job, has_maps ? origin : NULL, checkpoint->since);
	if (checkpoint->length < snapshot->conf->length) {
		job_set_from(job, checkpoint->length);
	}
}

/* V116: blank space may show anything until it is zeroed. */
static void maps_ask_data(struct extent_job *job, struct volume *volume)
{
	maps_ask(job, volume, 0);
	if (volume != NULL) {
		job_set_from(job, volume->conf->maps.blank != 0 ? volume->conf->maps.blank_from
								: volume->conf->length);
	}
}

/* ---- the links ---- */

static struct cow_place region_place(const struct cow_links *links, uint64_t volume,
				     uint32_t region)
{
	struct cow_place place = { volume, region * COW_REGION_BYTES };

	return cow_locate(links, place, UINT64_MAX, &place) == 0 ? place
								 : (struct cow_place){ 0, volume };
}

static bool region_is_private(const struct cow_link *link, uint32_t region)
{
	return link != NULL && link->conf.kind == VX__LINK_KIND__LINK_CACHED &&
	       (link->store->table == NULL || cow_table_find(link->store->table, link->conf.id,
							     region, link->conf.id) != COW_NO_SLOT);
}

/* V221. The change maps have the repairs of a verification that is still running. */
static bool mirrors_may_differ(const struct volume *volume)
{
	return volume != NULL && !LIFE_MUTANT(V221_DIFFERS) &&
	       (volume->conf->pace.has_differences ||
		(volume->conf->pace.verify != 0 && volconf_has_maps(volume->conf)));
}

/* A restore goes by the table alone. */
static bool links_are_exact(const struct extent_job *job, const struct volume *volume,
			    const struct volume *base)
{
	const struct volconf_link *link = &volume->conf->link;

	if (base == NULL || !volume->conf->is_cached || !base->conf->is_cached ||
	    link->store != base->conf->link.store) {
		return false;
	}
	return volume == base || job->query.for_restore ||
	       !(link->was_repaired || base->conf->link.was_repaired ||
		 mirrors_may_differ(job_volume(job, link->source)));
}

/* The table is read after the maps, so a region that lay in the origin did so all the time. */
static void links_add(struct extent_job *job, const struct cow_links *links,
		      const struct volume *volume, const struct volume *base)
{
	const struct extent_query *query = &job->query;
	const struct cow_link *own = cow_link_of(links, query->volume);
	const struct cow_link *other = cow_link_of(links, query->base);

	for (uint32_t i = 0, region = query->first; i < query->count; i++, region++) {
		struct cow_place place = region_place(links, query->volume, region);
		bool is_set = false;

		if (volume == base) {
			is_set = region_is_private(own, region);
		} else if (job->is_exact) {
			struct cow_place was = region_place(links, query->base, region);

			is_set = place.volume != was.volume || place.offset != was.offset;
		} else if (base != NULL) {
			is_set = region_is_private(own, region) || region_is_private(other, region);
		} else {
			is_set = place.volume != volume->conf->link.source;
		}
		if (is_set) {
			bits_put(job->bits, i, true);
		}
	}
}

/* A restore writes only the regions that its source does not share with the origin. */
static void links_keep_unsaved(struct extent_job *job, const struct cow_links *links,
			       uint64_t origin, const struct volume *base)
{
	const struct extent_query *query = &job->query;

	for (uint32_t i = 0, region = query->first; i < query->count; i++, region++) {
		if (region >= cow_regions(base->conf->length) ||
		    region_place(links, query->volume, region).volume != origin ||
		    region_place(links, query->base, region).volume == origin) {
			bits_put(job->bits, i, false);
		}
	}
}

/* ---- one try ---- */

bool extents_are_comparable(const struct volume *volume, const struct volume *base)
{
	return volume != base && volume->conf->snapshot.origin != 0 &&
	       volume->conf->snapshot.origin == base->conf->snapshot.origin;
}

static int volume_check(const struct volume *volume)
{
	if (volume == NULL) {
		return -ENOENT;
	}
	if (volume->conf->has_link && !volume->conf->link.is_valid) {
		return -EIO;
	}
	return volume->holds != 0 ? -EAGAIN : 0;
}

/* Returns 0 if the volumes are ready, and a number that changes with their configurations. */
static int job_check(const struct extent_job *job, uint64_t *out_confs)
{
	const struct volume *volume = job_volume(job, job->query.volume);
	const struct volume *base = job_volume(job, job->query.base);
	struct instant *instant = instant_find(job->iod, job->dgid);
	int error = volume_check(volume) ?: job->query.base != 0 ? volume_check(base) : 0;

	if (error != 0) {
		return error;
	}
	/* V185: the changes of a snapshot against itself are the writes to it. */
	if (base != NULL &&
	    !(volume == base ? volume->conf->is_cached : extents_are_comparable(volume, base))) {
		return -EINVAL;
	}
	*out_confs = volume->confs + (base != NULL ? base->confs : 0);
	if (!volume->conf->has_link && (base == NULL || !base->conf->has_link)) {
		return 0;
	}
	return instant != NULL && session_admits_read(instant) ? 0 : -EAGAIN;
}

static void job_on_maps(struct gather *maps)
{
	struct extent_job *job = maps->ctx;
	uint64_t confs = 0;
	int error = job_check(job, &confs) ?: confs != job->confs ? -EAGAIN : maps->error;

	if (error != 0) {
		job_end(job, error);
		return;
	}
	const struct volume *volume = job_volume(job, job->query.volume);
	const struct volume *base = job_volume(job, job->query.base);

	if (job->query.checkpoint.since != 0) {
		job_end(job, 0);
		return;
	}
	if (volume->conf->has_link || (base != NULL && base->conf->has_link)) {
		links_add(job, &instant_find(job->iod, job->dgid)->links, volume, base);
	}
	if (base != NULL && base != volume) {
		uint64_t common =
			MIN(MIN(volume->conf->length, volume->conf->snapshot.common_length),
			    MIN(base->conf->length, base->conf->snapshot.common_length));

		job_set_from(job, common < MAX(volume->conf->length, base->conf->length)
					  ? common
					  : roundup(common, COW_REGION_BYTES));
	} else if (base == NULL && volume->conf->has_link &&
		   volume->conf->link.length < volume->conf->length) {
		job_set_from(job, volume->conf->link.length);
	}
	if (job->query.for_restore && base != NULL && volume->conf->has_link) {
		links_keep_unsaved(job, &instant_find(job->iod, job->dgid)->links,
				   volume->conf->link.source, base);
	}
	job_end(job, 0);
}

static void job_try(void *ctx)
{
	struct extent_job *job = ctx;
	int error = job_check(job, &job->confs);

	if (error != 0) {
		job_end(job, error);
		return;
	}
	struct volume *const snapshot[] = { job_volume(job, job->query.volume),
					    job_volume(job, job->query.base) };
	const struct volconf *conf = snapshot[0]->conf;

	memset(job->bits, 0, bits_words(job->query.count) * sizeof(uint64_t));
	job->is_exact = links_are_exact(job, snapshot[0], snapshot[1]);
	gather_begin(&job->maps, job_on_maps, job);
	if (job->query.checkpoint.since != 0) {
		maps_ask_since(job, snapshot[0]);
	} else if (snapshot[1] == NULL) {
		maps_ask_data(job,
			      conf->has_link ? job_volume(job, conf->link.source) : snapshot[0]);
	} else if (!job->is_exact) {
		maps_ask_changes(job, snapshot);
	}
	gather_end(&job->maps, 0, NULL);
}

void extents_query(const struct iod_group *group, const struct extent_query *query)
{
	struct extent_job *job = record_alloc(1, sizeof(*job));

	job->query = *query;
	job->iod = group->iod;
	memcpy(job->dgid, group->dgid, sizeof(job->dgid));
	job->bits = record_alloc(bits_words(query->count), sizeof(uint64_t));
	job->until_ms = clock_ms() + VX_PARK_MS;
	loop_timer_set(group->iod->loop, &job->timer, 0, job_try, job);
}
