// SPDX-License-Identifier: GPL-2.0-or-later
/* The links of each disk group on this node, and the calls from the rest of vxiod. */
#include "volio/instant/instant.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/errors.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/engine/deferral.h"
#include "volio/instant/context.h"

#define SWEEP_SLOTS 16384 /* in one turn of the event loop */
#define READER_MS 30000	  /* A node counts as a reader for so long after its last read. */

/* ---- creation and removal ---- */

struct instant *instant_find(const struct iod *iod, const char *dgid)
{
	struct instant *instant = LIST_FIRST(&iod->instants->all);

	while (instant != NULL && strcmp(instant->dgid, dgid) != 0) {
		instant = LIST_NEXT(instant, entry);
	}
	return instant;
}

struct volume *instant_volume(const struct instant *instant, uint64_t rid)
{
	return iod_volume(instant->iod, instant->dgid, rid);
}

struct part_range instant_part(const struct instant *instant, struct cow_place place,
			       uint64_t length)
{
	struct part_range range = { instant_volume(instant, place.volume), place.offset, length };
	const struct volume *whole = range.part;

	if (whole != NULL && whole->conf->layered && volconf_is_usable(whole->conf)) {
		const struct layout_place piece =
			layout_place(&whole->conf->plex[0].layout, place.offset, length);

		range = (struct part_range){ LIST_FIRST(&whole->group->volumes), piece.offset,
					     piece.length };
		while (range.part != NULL && (range.part->conf->upper_rid != place.volume ||
					      range.part->conf->column != piece.column)) {
			range.part = LIST_NEXT(range.part, link);
		}
	}
	range.part = range.part != NULL && volconf_is_usable(range.part->conf) ? range.part : NULL;
	return range;
}

static void instant_free(struct instant *instant)
{
	session_pause(instant);
	while (!LIST_EMPTY(&instant->stores)) {
		store_free(LIST_FIRST(&instant->stores));
	}
	for (size_t i = 0; i < instant->loopback_count; i++) {
		proto_free(instant->loopback[i]);
	}
	loop_timer_cancel(&instant->tick);
	loop_timer_cancel(&instant->later);
	cow_links_free(&instant->links);
	free(instant->loopback);
	free(instant->session.overdue);
	free(instant->session.choice);
	LIST_REMOVE(instant, entry);
	free(instant);
}

static void instant_on_tick(void *ctx)
{
	struct instant *instant = ctx;

	if (instant->link_set == 0 && instant->session.phase != SESSION_DRAINING &&
	    instant->queries == 0 && LIST_EMPTY(&instant->ios) && TAILQ_EMPTY(&instant->waiters)) {
		instant_free(instant);
		return;
	}
	loop_timer_set(instant->iod->loop, &instant->tick, INSTANT_TICK_MS, instant_on_tick,
		       instant);
	session_flush(instant);
	instant_ios_tick(instant);
	waiters_tick(instant);
	if (instant->failure == FAILURE_NONE &&
	    clock_ms() - MAX(instant->last_error_ms, instant->session.began_ms) >
		    2 * VX_COW_REST_MS) {
		instant->session.tries = 0;
	}
	if (instant->read_ms != 0 && clock_ms() - instant->read_ms > READER_MS) {
		instant->read_ms = 0;
		session_end_reading(instant);
	}
	coordinator_choice_claim(instant);
	instant_run(instant);
}

static struct instant *instant_get(const struct iod_group *group)
{
	struct instant *instant = instant_find(group->iod, group->dgid);

	if (instant == NULL) {
		instant = record_alloc(1, sizeof(*instant));
		instant->iod = group->iod;
		memcpy(instant->dgid, group->dgid, sizeof(instant->dgid));
		instant->is_shared = group->shared;
		TAILQ_INIT(&instant->waiters);
		TAILQ_INIT(&instant->requests);
		LIST_INSERT_HEAD(&group->iod->instants->all, instant, entry);
		loop_timer_set(group->iod->loop, &instant->tick, INSTANT_TICK_MS, instant_on_tick,
			       instant);
	}
	return instant;
}

void instants_create(struct iod *iod)
{
	iod->instants = record_alloc(1, sizeof(*iod->instants));
}

void instants_free(struct iod *iod)
{
	for (struct instant *instant = LIST_FIRST(&iod->instants->all), *next = NULL;
	     instant != NULL; instant = next) {
		next = LIST_NEXT(instant, entry);
		instant_free(instant);
	}
	free(iod->instants);
}

/* ---- the links ---- */

static uint64_t hash_add(uint64_t hash, uint64_t value)
{
	hash = (hash ^ value) * UINT64_C(0x9e3779b97f4a7c15);
	return hash ^ hash >> 29;
}

/* Returns the links of the loaded volumes, without their stores. */
static struct cow_links links_collect(const struct iod_group *group)
{
	struct cow_links links = { 0 };

	for (const struct volume *volume = group != NULL ? LIST_FIRST(&group->volumes) : NULL;
	     volume != NULL; volume = LIST_NEXT(volume, link)) {
		const struct cow_link link = { .volume = volume->conf->rid,
					       .conf = volume->conf->link };

		if (volume->conf->has_link && !volume_is_leaving(volume)) {
			PROTO_ADD(links.link, links.count, link);
		}
	}
	cow_links_index(&links);
	return links;
}

static uint64_t store_id_of(const struct instant *instant, const struct cow_link *link)
{
	const struct volume *store = instant_volume(instant, link->conf.store);

	return store != NULL ? store->conf->store.id : 0;
}

static uint64_t links_hash(const struct instant *instant, const struct cow_links *links)
{
	uint64_t hash = 1;

	for (size_t i = 0; i < links->count; i++) {
		const struct cow_link *link = &links->link[i];
		const struct volume *store = instant_volume(instant, link->conf.store);

		hash = hash_add(hash, link->volume);
		hash = hash_add(hash, link->conf.id);
		hash = hash_add(hash, link->conf.source);
		hash = hash_add(hash, link->conf.linked);
		hash = hash_add(hash, link->conf.is_valid);
		hash = hash_add(hash, store_id_of(instant, link));
		hash = hash_add(hash, store != NULL && volconf_is_usable(store->conf));
	}
	return links->count > 0 ? hash ?: 1 : 0;
}

/* V136: a write to an invalid snapshot fails, also where earlier ones were let through. */
static void link_revoke(const struct instant *instant, const struct cow_link *link)
{
	const struct volconf *conf = instant_volume(instant, link->volume)->conf;

	for (size_t word = 0; word < bits_words(cow_regions(conf->length)); word++) {
		if (conf->writable[word] != 0) {
			conf->writable[word] = 0;
		}
	}
}

static void stores_update(struct instant *instant)
{
	struct store *store = NULL, *next = NULL;

	for (store = LIST_FIRST(&instant->stores); store != NULL; store = LIST_NEXT(store, entry)) {
		store->is_linked = store->is_needed = false;
	}
	for (size_t i = 0; i < instant->links.count; i++) {
		struct cow_link *link = &instant->links.link[i];

		store = store_get(instant, link->conf.store, store_id_of(instant, link));
		store->is_linked = true;
		store->is_needed |= link->is_retained;
		store->filled = link->conf.kind != VX__LINK_KIND__LINK_CACHED ? link : NULL;
		link->store = &store->cow;
		if (!link->conf.is_valid && store->filled != NULL) {
			link_revoke(instant, link);
		}
	}
	cow_links_find_families(&instant->links);
	for (store = LIST_FIRST(&instant->stores); store != NULL; store = next) {
		next = LIST_NEXT(store, entry);
		if (!store->is_linked) {
			store_free(store);
		} else if (store->cow.table != NULL) {
			store->cow.table->swept = 0;
		}
	}
}

static void instant_update(struct instant *instant)
{
	const struct iod_group *group = iod_group(instant->iod, instant->dgid);
	struct cow_links links = links_collect(group);
	uint64_t link_set = links_hash(instant, &links);
	bool is_same = link_set == instant->link_set && !instant->links_changed;

	instant->links_changed = false;
	instant->is_shared = group != NULL ? group->shared : instant->is_shared;
	if (is_same) {
		for (size_t i = 0; i < links.count; i++) {
			instant->links.link[i].conf = links.link[i].conf;
		}
		cow_links_free(&links);
		return;
	}
	session_pause(instant);
	cow_links_free(&instant->links);
	instant->links = links;
	instant->link_set = link_set;
	stores_update(instant);
	session_restart(instant);
}

/* ---- progress ---- */

static void instant_on_later(void *ctx)
{
	struct instant *instant = ctx;

	/* A load that is under way calls instant_on_load() at its end. */
	if (instant->links_changed && !ops_load_group(instant->iod, instant->dgid)) {
		instant_update(instant);
	}
	session_run_loopback(instant);
	instant_run(instant);
}

void instant_run_later(struct instant *instant)
{
	if (!instant->later.armed) {
		loop_timer_set(instant->iod->loop, &instant->later, 0, instant_on_later, instant);
	}
}

void instant_run(struct instant *instant)
{
	session_advance(instant);
	for (struct store *store = LIST_FIRST(&instant->stores);
	     store != NULL && instant_is_running(instant); store = LIST_NEXT(store, entry)) {
		if (cow_sweep(&instant->links, &store->cow, SWEEP_SLOTS)) {
			instant_run_later(instant);
		}
	}
	waiters_run(instant);
	if (instant_is_running(instant)) {
		coordinator_run(instant);
	}
}

bool instant_in_outage(const struct instant *instant)
{
	const struct iod_group *group = iod_group(instant->iod, instant->dgid);

	return group != NULL && group->outage_ms != 0 &&
	       clock_ms() - group->outage_ms < VX_OUTAGE_AFTER_MS;
}

bool instant_awaits_space(const struct instant *instant)
{
	const uint64_t limit_ms = instant_wait_limit_ms(instant, WAIT_SPACE);
	const struct store *store = LIST_FIRST(&instant->stores);

	while (store != NULL && (clock_ms() >= store->pool_full_until_ms ||
				 clock_ms() - store->pool_full_since_ms >= limit_ms)) {
		store = LIST_NEXT(store, entry);
	}
	return store != NULL && !LIFE_MUTANT(V62_SNAPSHOT);
}

uint64_t instant_wait_limit_ms(const struct instant *instant, enum io_wait wait)
{
	const struct iod *iod = instant->iod;

	return io_wait_limit_ms(wait, (struct wait_terms){ iod->stall_ms, iod->limits.io_ms,
							   iod->outage_wait_s * 1000,
							   instant->awaits_view });
}

/* ---- the calls from outside ---- */

void instant_on_load(struct iod_group *group, bool has_links)
{
	struct instant *instant =
		has_links ? instant_get(group) : instant_find(group->iod, group->dgid);

	if (instant != NULL) {
		instant_update(instant);
		instant_run_later(instant);
	}
}

void instant_on_removing(struct volume *volume)
{
	struct instant *instant = instant_find(volume->group->iod, volume->group->dgid);

	if (instant != NULL && (volume->conf->linked != 0 || volume->conf->store.id != 0)) {
		instant->links_changed = true;
		session_pause(instant);
		instant_run_later(instant);
	}
	if (instant != NULL) {
		waiters_fail(instant, volume);
	}
}

void instant_on_resumed(struct volume *volume)
{
	struct instant *instant = instant_find(volume->group->iod, volume->group->dgid);

	if (instant != NULL) {
		instant_run_later(instant);
	}
}

void instant_on_deferral(struct lane_call *call)
{
	const struct volume *volume = call->vio->owner;

	waiter_add(instant_get(volume->group), deferral_request(call));
}

bool instants_can_await_view(struct iod *iod)
{
	bool are_running = true;

	for (struct instant *instant = LIST_FIRST(&iod->instants->all); instant != NULL;
	     instant = LIST_NEXT(instant, entry)) {
		const struct iod_group *group = iod_group(iod, instant->dgid);

		if (group != NULL && group->keeps_session) {
			coordinator_choice_claim(instant);
			are_running &= instant_is_running(instant);
		}
	}
	return are_running;
}

void instants_on_stop(struct iod *iod)
{
	for (struct instant *instant = LIST_FIRST(&iod->instants->all); instant != NULL;
	     instant = LIST_NEXT(instant, entry)) {
		const struct iod_group *group = iod_group(iod, instant->dgid);

		/* V208: no other session can begin without this node. */
		instant->awaits_view =
			group != NULL && group->keeps_session && instant_is_running(instant) &&
			instant->failure == FAILURE_NONE && !LIFE_MUTANT(V208_SESSION);
		if (instant->is_shared && !instant->awaits_view) {
			session_pause(instant);
			instant->session.passed = instant->session.tries = 0;
		}
	}
}

void instants_on_view(struct iod *iod)
{
	for (struct instant *instant = LIST_FIRST(&iod->instants->all); instant != NULL;
	     instant = LIST_NEXT(instant, entry)) {
		if (instant->is_shared) {
			session_restart(instant);
		}
	}
}

const struct store *store_of_volume(const struct volume *volume)
{
	const struct instant *instant = instant_find(volume->group->iod, volume->group->dgid);
	const struct cow_link *link =
		instant != NULL ? cow_link_of(&instant->links, volume->conf->rid) : NULL;

	if (link != NULL) {
		return store_of(link);
	}
	return instant != NULL ? store_find(instant, volume->conf->rid, volume->conf->store.id)
			       : NULL;
}

void instant_check_unwritten(struct volume *volume, struct gather *gather)
{
	const struct store *store = store_of_volume(volume);

	if (store == NULL || !instant_is_running(store->instant) || store->cow.table == NULL ||
	    store->cow.is_written) {
		gather_add(gather);
		gather_end(gather, -VX_E_DIFFERS, "an application may have written the snapshot");
	}
}

void instant_report(const struct volume *volume, Vx__VolInfo *info)
{
	const struct store *store = store_of_volume(volume);
	const struct cow_table *table = store != NULL ? store->cow.table : NULL;

	if (table != NULL && store->filled != NULL && volume->conf->has_link) {
		info->filled =
			MIN(table->used * COW_REGION_BYTES, volume->conf->link.length) / VX_SECTOR;
	} else if (table != NULL && store->filled == NULL && !volume->conf->has_link) {
		info->cache_used =
			MIN(cow_slot_offset(table->used), volume->conf->length) / VX_SECTOR;
	}
}
