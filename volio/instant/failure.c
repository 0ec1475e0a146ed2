// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V136: what the coordinator does when a copy or a table fails.
 *
 *   NONE -> PROBING -+-> RETRYING: the next node becomes the coordinator
 *                    +-> GIVEN_UP: snapshots become invalid or writes fail, until the next try
 *
 * The probe reads the region of the origin that is to be written. If all disks are unreachable, it
 * waits as an application would (V55).
 */
#include <errno.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "volio/config/disk_transfer.h"
#include "volio/instant/context.h"

static void failure_log(const struct instant *instant, uint64_t rid, const char *what, int error)
{
	const struct volume *volume = instant_volume(instant, rid);

	if (volume != NULL && instant->session.tries == 0) {
		log_err("dg=%s vol=%s: old data for an instant snapshot cannot be %s: %s",
			volume->conf->group, volume->conf->name, what, vx_strerror(error));
	}
}

void failure_on_write(struct store *store, uint64_t volume, int error)
{
	const struct cow_links *links = &store->instant->links;

	failure_log(store->instant, volume, "written", error);
	store_drop_copies(store);
	for (size_t i = 0; i < links->count; i++) {
		links->link[i].has_failed |= store_of(&links->link[i]) == store;
	}
}

/* The copy to a shared slot fails for all snapshots in that cache that lack the region. */
void failure_on_read(struct instant *instant, const struct cow_step *step, uint64_t volume,
		     int error)
{
	size_t count = 0;
	struct cow_link **snapshot =
		cow_links_from(&instant->links, step->link->conf.source, &count);

	failure_log(instant, volume, "read", error);
	step->link->has_failed = true;
	for (size_t i = 0; i < count && step->action == COW_SHARE; i++) {
		struct cow_step other =
			cow_step_for_fill(&instant->links, snapshot[i], step->region);

		snapshot[i]->has_failed |=
			snapshot[i]->store == step->link->store && other.action == COW_SHARE;
	}
}

static void failure_hand_over(void *ctx)
{
	struct instant *instant = ctx;

	instant->session.passed++;
	if (instant_in_outage(instant) || instant_awaits_space(instant)) {
		instant->session.tries = 0;
	} else {
		/* V214: all nodes try once more when the wait is over. */
		instant->session.tries = instant->awaits_disks ? 1 : instant->session.tries + 1;
	}
	instant->awaits_disks = false;
	session_restart(instant);
}

/* V144: no snapshot is given up, because the write would need the same disks. */
bool failure_on_source_down(struct instant *instant, uint64_t volume, int error)
{
	if (clock_ms() - instant->down_logged_ms > VX_COW_REST_MS) {
		instant->down_logged_ms = clock_ms();
		failure_log(instant, volume, "read", error);
	}
	if (instant->session.tries + 1 >= (uint32_t)__builtin_popcount(instant->session.present)) {
		return false;
	}
	failure_hand_over(instant);
	return true;
}

static void probe_send(struct instant *instant, uint64_t offset, uint64_t length);

/* V214: a disk may return, or all nodes may be blind. After this time an outage would be known. */
static bool failure_is_young(const struct instant *instant)
{
	return clock_ms() - (instant->session.failing_ms ?: clock_ms()) < VX_OUTAGE_AFTER_MS;
}

/* V37 and V200: this node cannot write the volume, but another one reaches its disks. */
static bool volume_is_out_of_reach(const struct instant *instant, uint64_t rid)
{
	const struct iod_group *group = iod_group(instant->iod, instant->dgid);
	bool is_refused = false, is_cut_off = false;

	for (const struct volume *volume = group != NULL ? LIST_FIRST(&group->volumes) : NULL;
	     volume != NULL; volume = LIST_NEXT(volume, link)) {
		const struct volconf *conf = volume->conf;

		if (conf->rid != rid && conf->upper_rid != rid) {
			continue;
		}
		is_refused |= clock_ms() < volume->fails_writes_ms ||
			      (clock_ms() < volume->blind_ms && failure_is_young(instant));
		for (uint32_t i = 0; i < conf->disks; i++) {
			is_cut_off |=
				conf->disk[i]->remote != NULL && conf->disk[i]->remote->is_cut_off;
		}
	}
	return (is_refused && !LIFE_MUTANT(V136_LOCAL)) || (is_cut_off && !LIFE_MUTANT(V214_LINK));
}

/* V214: returns true while the probed origin's snapshots wait for their disks. */
static bool links_await_disks(const struct instant *instant, bool origin_answers)
{
	/* A store that hangs or is full has had its wait. */
	const bool may_return = origin_answers && failure_is_young(instant) &&
				clock_ms() - instant->first_probe_ms < VX_OUTAGE_AFTER_MS &&
				instant->session.tries < TRIES_OF_HANG &&
				!LIFE_MUTANT(V214_RETURN) && !LIFE_MUTANT(V136_LOCAL);
	bool waits = false;

	for (size_t i = 0; i < instant->links.count; i++) {
		const struct cow_link *link = &instant->links.link[i];

		waits |= link_origin(link) == instant->probed.volume &&
			 ((may_return && clock_ms() >= store_of(link)->pool_full_until_ms) ||
			  volume_is_out_of_reach(instant, link->store->rid) ||
			  volume_is_out_of_reach(instant, link->volume));
	}
	return waits && clock_ms() - (instant->session.failing_ms ?: clock_ms()) <
				instant_wait_limit_ms(instant, WAIT_OUTAGE);
}

/* The first block may be the very one that cannot be read, so the last one is tried too. */
static void probe_on_read(struct instant_io *io, int error)
{
	struct instant *instant = io->instant;
	const struct volume *origin = instant_volume(instant, instant->probed.volume);
	const uint64_t first = instant->probed.offset;
	uint32_t nodes = (uint32_t)__builtin_popcount(instant->session.present);
	/* V214: in its second turn, a node that reaches the store but not the origin keeps the
	 * role. */
	uint32_t turns = LIFE_MUTANT(V214_ORIGIN) ? nodes : 2 * nodes - 1;
	uint32_t tries = error != 0 ? nodes : MAX(turns, VX_COW_TRIES);

	if (error != 0 && io->transfer.offset == first && origin != NULL &&
	    origin->conf->length > first + VX_BLOCK) {
		probe_send(instant, MIN(origin->conf->length, first + COW_REGION_BYTES) - VX_BLOCK,
			   VX_BLOCK);
		return;
	}
	/* V200: a node that is cut off from the origin cannot tell whether the others are. */
	const bool can_judge =
		error != 0 ? !instant->iod->lane[0]->is_cut_off || LIFE_MUTANT(V200_SNAPSHOT)
			   : !instant_in_outage(instant) && !instant_awaits_space(instant);

	/* A new view begins the tries anew, but not the wait for a disk that may return. */
	if (clock_ms() - instant->last_probe_ms > 2 * VX_COW_REST_MS ||
	    instant_in_outage(instant)) {
		instant->first_probe_ms = clock_ms();
	}
	instant->last_probe_ms = clock_ms();
	instant->awaits_disks = links_await_disks(instant, error == 0);

	bool gives_up = instant->session.tries + 1 >= tries && can_judge && !instant->awaits_disks;

	instant->probe = NULL;
	instant->last_error_ms = clock_ms();
	for (size_t i = 0; gives_up && i < instant->links.count; i++) {
		struct cow_link *link = &instant->links.link[i];

		if (link_origin(link) == instant->probed.volume) {
			link->is_probed = true;
			link->origin_answers = error == 0;
		}
	}
	instant->failure = gives_up ? FAILURE_GIVEN_UP : FAILURE_RETRYING;
	loop_timer_set(instant->iod->loop, &instant->retry,
		       gives_up ? VX_COW_REST_MS : VX_COW_RETRY_MS, failure_hand_over, instant);
	instant_run(instant);
}

static void probe_send(struct instant *instant, uint64_t offset, uint64_t length)
{
	instant->probe = instant_io_new(instant, NULL, VX_BLOCK, instant);
	instant_io_send(instant->probe, IO_READ,
			(struct cow_place){ instant->probed.volume, offset }, length,
			probe_on_read);
}

/* One report covers the failed links of the origin in that store. */
static void report_failed(struct instant *instant, const struct cow_link *link)
{
	struct instant_need about = { link->conf.id, link->conf.id, link->conf.source };
	size_t count = 0;
	struct cow_link **snapshot = cow_links_from(&instant->links, about.source, &count);

	for (size_t i = 0; i < count; i++) {
		if (snapshot[i]->store == link->store &&
		    (snapshot[i]->has_failed || link->store->table == NULL)) {
			about.first = MIN(about.first, snapshot[i]->conf.id);
			about.last = MAX(about.last, snapshot[i]->conf.id);
		}
	}
	coordinator_report(store_of(link), VX__INSTANT_NEED__INSTANT_FAILED, about);
}

/* A write to a volume under restore first needs the data that its region shows. */
static bool write_needs_store(const struct instant *instant, const struct cow_step *step,
			      uint64_t volume)
{
	const struct cow_place shown = { volume, step->region * COW_REGION_BYTES };
	struct cow_place place = { 0 };

	return (cow_locate(&instant->links, shown, UINT64_MAX, &place) != 0 ||
		place.volume == step->link->store->rid) &&
	       !LIFE_MUTANT(V144_RESTORE);
}

int failure_on_step(struct instant *instant, const struct cow_step *step, uint64_t volume)
{
	const struct cow_link *link = step->link;

	/* V208: no other node can try, and the other stores need this session. */
	if (instant->awaits_view && !LIFE_MUTANT(V208_ERROR)) {
		return -EAGAIN;
	}
	/* Each origin gets its own probe, so one that keeps failing delays no other. */
	if (!link->is_probed &&
	    (instant->failure == FAILURE_NONE || instant->failure == FAILURE_GIVEN_UP)) {
		instant->failure = FAILURE_PROBING;
		instant->probed = (struct cow_place){ link_origin(link),
						      LIFE_MUTANT(V144_PROBE)
							      ? 0
							      : step->region * COW_REGION_BYTES };
		probe_send(instant, instant->probed.offset, VX_SECTOR);
	}
	if (!link->is_probed) {
		return -EAGAIN;
	}
	/* Only a snapshot is given up, and only for a write to its origin that can succeed. */
	if (!link->origin_answers || link->volume == volume ||
	    link->conf.kind == VX__LINK_KIND__LINK_RESTORE ||
	    write_needs_store(instant, step, volume)) {
		return -EIO;
	}
	report_failed(instant, link);
	return -EAGAIN;
}

void failure_probe_for_outage(struct instant *instant, const struct cow_link *link)
{
	instant_io_send(instant_io_new(instant, NULL, VX_SECTOR, NULL), IO_READ,
			(struct cow_place){ link_origin(link), 0 }, VX_SECTOR, NULL);
}

void failure_end(struct instant *instant)
{
	if (instant->probe != NULL) {
		instant->probe->done = NULL;
		instant->probe = NULL;
	}
	for (size_t i = 0; i < instant->links.count; i++) {
		instant->links.link[i].has_failed = instant->links.link[i].is_probed = false;
	}
	instant->failure = FAILURE_NONE;
	loop_timer_cancel(&instant->retry);
}
