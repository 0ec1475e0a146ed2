// SPDX-License-Identifier: GPL-2.0-or-later
/* The applications. No two of them use one block at a time, as on any shared disk. */
#include "tests/lifesim/application.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/format/cow_size.h"
#include "base/limits.h"
#include "base/timeouts.h"
#include "tests/lifesim/cuts.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/fencings.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/metadata/record/record.h"

#define REQUEST_BLOCKS (VX_IO_BYTES / VX_BLOCK)

#define COLLISION_REQUESTS 4
#define STARVES_US (120 * SECONDS)

struct access {
	struct model_volume *volume;
	enum io_kind kind;
	uint32_t first, count; /* blocks */
};

static bool stopped;

/* ---- one request ---- */

static bool range_changes(const struct access *range)
{
	return range->kind != IO_READ && range->kind != IO_FLUSH;
}

static enum io_kind kind_draw(unsigned int change_percent)
{
	static const enum io_kind others[] = { IO_ZERO,	   IO_HOLE,  IO_DISCARD,
					       IO_DISCARD, IO_FLUSH, IO_FLUSH };

	if (!random_chance(FOR_APPLICATIONS, change_percent)) {
		return IO_READ;
	}
	return random_chance(FOR_APPLICATIONS, 70)
		       ? IO_WRITE
		       : others[random_below(FOR_APPLICATIONS, VX_COUNT_OF(others))];
}

static bool range_is_free(const struct access *range)
{
	for (uint32_t i = range->first; i < range->first + range->count; i++) {
		const struct process *user = range->volume->block[i].user;

		/* A write of an application that was killed may land a little later. */
		if (user != NULL && (user->alive || world.now_us < user->ended_us + 10 * MS)) {
			return false;
		}
	}
	return true;
}

/* Where each request waits out outage_wait_s, small ones would pass a large one for ever. */
static void range_await(const struct access *range)
{
	const struct process **next = &range->volume->next_user;
	const uint64_t starves_us = world.now_us + STARVES_US;

	for (;; thread_sleep(200 * MS)) {
		if (*next != NULL && *next != world.running && (*next)->alive) {
			continue;
		}
		if (range_is_free(range)) {
			*next = NULL;
			return;
		}
		*next = world.now_us > starves_us ? world.running : NULL;
	}
}

static void range_begin(const struct access *range, uint32_t stamp, uint8_t *data)
{
	for (uint32_t i = 0; i < range->count; i++) {
		struct model_block *block = &range->volume->block[range->first + i];

		block->user = world.running;
		if (!range_changes(range)) {
			continue;
		}
		model_fill_block(data + (size_t)i * VX_BLOCK, stamp, range->first + i);
		if (block->maybe_count < MODEL_MAYBE_MAX) {
			block->maybe[block->maybe_count++] = stamp;
		} else {
			block->known = block->is_new = false;
		}
	}
}

static void range_succeed(const struct access *range, uint32_t stamp, const uint8_t *data)
{
	char what[32];

	snprintf(what, sizeof(what), "READ host %s", world.running->host->node);
	for (uint32_t i = 0; i < range->count; i++) {
		struct model_block *block = &range->volume->block[range->first + i];

		if (!range_changes(range)) {
			evaluates(READ, block->known);
			model_check_block(range->volume, range->first + i,
					  data + (size_t)i * VX_BLOCK, what);
			model_check_new(range->volume, range->first + i,
					data + (size_t)i * VX_BLOCK);
		} else if (!range->volume->forfeits) {
			const uint64_t since_us = block->known || block->may_be_older
							  ? block->since_us
							  : world.now_us;

			*block = (struct model_block){
				.known = true,
				.is_own = true,
				.since_us = since_us,
				.stamp = stamp,
				.cached_us = world.now_us,
				.writer = world.running->host,
				.flushed_stamp = block->known && block->cached_us == 0 &&
								 block->maybe_count == 1
							 ? block->stamp
							 : 0
			};
		}
	}
}

/*
 * A request needs its own host, its disks and their hosts, and the master, which finds the outage
 * of a shared group. A detach needs the configuration copies.
 */
static bool outage_is_mixed(const struct model_volume *volume, uint64_t began_us)
{
	const struct host *host = world.running->host;
	/* A request can wait for so long that a fault at its beginning is no longer recent. */
	const uint64_t since_us = MIN(world.now_us - MIN(world.now_us, 2 * CALM_US),
				      began_us - MIN(began_us, CALM_US));
	const unsigned int disks = faults_disks_since(~FAULTS_HARMLESS, since_us);
	const unsigned int masters =
		volume->records->dg->shared ? host_masters_since(host, since_us) : 0;

	return (faults_hosts_since(since_us) & (1u << host->index | masters)) != 0 ||
	       (disks & damage_family_disks(volume->records, volume->vol)) != 0 ||
	       damage_takes_config(volume->records, disks);
}

/* V55: a request that an outage has met waits for the disks. */
static void range_check_wait(struct model_volume *volume, uint64_t began_us, int error)
{
	/* An origin and its snapshots use the same volumes. */
	struct model_volume *origin =
		(volume->vol->link != NULL ? model_find(volume->vol->link->source_rid) : NULL)
			?: volume;
	const bool is_mixed =
		outage_is_mixed(volume, began_us) || world.now_us < origin->fails_fast_until_us;

	evaluates(WAIT, !is_mixed);
	if (error == -EIO && is_mixed) {
		origin->fails_fast_until_us = world.now_us + VX_OUTAGE_AFTER_MS * UINT64_C(1000);
	}
	if (error == -EIO &&
	    !exempts(MIXED_OUTAGE, is_mixed || !damage_spares_link(volume->records, volume->vol)) &&
	    !exempts(BROKEN_LINK, damage_breaks_link(volume->records, volume->vol)) &&
	    !exempts(STOPPED_TARGET, damage_blocks_restore(volume->records, volume->vol))) {
		world_fail("WAIT the I/O of %s fails, although it could wait for the disks",
			   volume->vol->name);
	}
}

static bool volume_has_device(const struct model_volume *volume, const struct host *host)
{
	return volume->is_away ? front_has_device_named(host, volume->vol->name)
			       : volume->present && front_has_device(host, volume->vol->rid);
}

static int range_transfer(const struct access *range)
{
	static const char *const words[] = { [IO_READ] = "read",       [IO_WRITE] = "write",
					     [IO_ZERO] = "zeroing",    [IO_HOLE] = "hole",
					     [IO_DISCARD] = "discard", [IO_FLUSH] = "flush" };
	struct model_volume *volume = range->volume;

	range_await(range);
	if (!volume_has_device(volume, world.running->host)) {
		return -ENODEV;
	}

	const uint64_t generation = volume->generation, began_us = world.now_us;
	const bool was_layered = volume->vol->layered;
	const uint32_t stamp =
		range_changes(range) ? model_stamp(volume, range->kind != IO_WRITE) : 0;
	const struct front_io io = { .vol_rid = volume->vol->rid,
				     .name = volume->is_away ? volume->vol->name : NULL,
				     .kind = range->kind,
				     .offset = (uint64_t)range->first * VX_BLOCK,
				     .length = (uint64_t)range->count * VX_BLOCK,
				     .data = malloc((size_t)range->count * VX_BLOCK) };

	range_begin(range, stamp, io.data);

	int error = front_transfer(&io);

	if (range->kind != IO_READ || error != 0) {
		world_trace("%s %u of %s, blocks %u+%u: %d", words[range->kind], stamp,
			    volume->vol->name, range->first, range->count, error);
	}
	cuts_on_result(volume, began_us, error);
	fencings_on_result(volume, range->kind, began_us, error);
	/* V11: a flush that has failed is not repeated. */
	if (range->kind != IO_FLUSH && faults_since(1u << FAULT_outage, began_us) &&
	    !faults_have_long_outage() && volume->present && generation == volume->generation) {
		range_check_wait(volume, began_us, error);
	}
	if (error == -ENODEV && volume->present && (bool)volume->vol->layered != was_layered &&
	    volume->vol->kstate == VX__KSTATE__KS_ENABLED && faults_are_calm()) { /* V163 */
		world_fail("RELAYOUT the conversion of %s has failed a request", volume->vol->name);
	}
	/* A discard takes no sector off the list of the lost ones, so it stays in doubt then. */
	if (error == 0 && range->kind == IO_FLUSH) {
		model_flush(volume, began_us);
	} else if (error == 0 && generation == volume->generation &&
		   (range->kind != IO_DISCARD || !faults.has_lost_sector)) {
		range_succeed(range, stamp, io.data);
	}
	for (uint32_t i = range->first; i < range->first + range->count; i++) {
		volume->block[i].user = NULL;
		if (error == 0 && range_changes(range) && began_us < volume->cache_lost_us) {
			model_lose_block(&volume->block[i]); /* It may have reached the cache before
								the loss. */
		}
		/* The write may have come before or after the change of the content. */
		volume->block[i].known &= !range_changes(range) || generation == volume->generation;
		volume->block[i].is_new &= !range_changes(range) || error != 0;
	}
	free(io.data);
	return error != -EOPNOTSUPP ? error : 0;
}

/* ---- processes ---- */

static int application_main(void *ctx)
{
	const struct access whole = *(const struct access *)ctx;
	int result = 0;

	free(ctx);
	for (uint32_t done = 0; done < whole.count && result != -ENODEV; done += REQUEST_BLOCKS) {
		struct access part = whole;

		part.first += done;
		part.count =
			whole.count - done < REQUEST_BLOCKS ? whole.count - done : REQUEST_BLOCKS;

		int error = range_transfer(&part);

		result = error != 0 ? error : result;
	}
	return result;
}

static struct process *application_start(struct host *host, struct access access)
{
	struct access *copy = world_alloc(sizeof(*copy));

	*copy = access;
	return process_start(host, "application", application_main, copy);
}

struct process *application_begin(struct host *host, struct model_volume *volume, enum io_kind kind,
				  uint64_t first, uint64_t count)
{
	if (host == NULL || !volume_has_device(volume, host) || first > volume->blocks ||
	    count > volume->blocks - first) {
		return NULL;
	}
	return application_start(host,
				 (struct access){ volume, kind, (uint32_t)first,
						  (uint32_t)(count ?: volume->blocks - first) });
}

int application_pass(struct host *host, struct model_volume *volume, bool write)
{
	struct process *process = application_begin(host, volume, write ? IO_WRITE : IO_READ, 0, 0);

	if (process == NULL) {
		return -ENODEV;
	}
	process_wait(process, FOREVER);
	return process->status;
}

static bool application_has_waited(const struct host *host, uint64_t span_us)
{
	const struct process *process = process_find(host, "application");

	return process != NULL && world.now_us > process->began_us + span_us;
}

bool application_waits_on(const struct host *host)
{
	return application_has_waited(host, SECONDS);
}

void application_play_open(const struct step *step)
{
	if (!front_hold(step_host(step), step->volume)) {
		world_fail("EXPECT volume %s cannot be opened", step->volume);
	}
}

void application_play_close(const struct step *step)
{
	if (!front_release(step_host(step))) {
		world_fail("EXPECT no volume has stayed open on the host");
	}
}

static struct model_volume *family_any(const struct model_volume *member)
{
	uint64_t origin = member != NULL ? member->vol->snapshot_of ?: member->vol->rid : 0;
	struct model_volume *chosen = NULL;
	uint64_t seen = 0;

	for (size_t i = 0; i < model.count; i++) {
		const Vx__Vol *vol = model.volume[i]->vol;
		unsigned int weight =
			vol->rid == origin ? 2 : origin == 0 || vol->snapshot_of == origin;

		if (model.volume[i]->present && vol->linked != 0 && weight > 0 &&
		    random_below(FOR_APPLICATIONS, seen += weight) < weight) {
			chosen = model.volume[i];
		}
	}
	return chosen;
}

static int collision_main(void *ctx)
{
	const struct access around = *(const struct access *)ctx;

	thread_sleep(random_below(FOR_APPLICATIONS, 2 * MS));
	for (int i = 0; i < COLLISION_REQUESTS; i++) {
		struct access access = { family_any(around.volume), IO_READ, around.first, 1 };

		access.first += (uint32_t)random_below(FOR_APPLICATIONS, around.count);
		if (access.volume != NULL && access.first < access.volume->blocks) {
			access.kind = kind_draw(access.volume->vol->snapshot_of == 0 ? 80 : 15);
			access.count =
				access.kind != IO_READ
					? 1
					: MIN(around.count, access.volume->blocks - access.first);
			(void)range_transfer(&access);
		}
	}
	return 0;
}

/* For a moment, all hosts use the same regions of an origin and its snapshots at once. */
static void applications_collide(void)
{
	const uint32_t region = COW_REGION_BYTES / VX_BLOCK;
	struct access *around = world_alloc(sizeof(*around));
	struct process *process[HOSTS_MAX * 2] = { 0 };

	around->volume = family_any(NULL);
	if (around->volume == NULL) {
		return;
	}
	around->first =
		(uint32_t)random_below(FOR_APPLICATIONS, around->volume->blocks) / region * region;
	around->count = region;
	for (unsigned int i = 0; i < world.host_count * 2; i++) {
		if (world.host[i / 2].up &&
		    !application_has_waited(&world.host[i / 2], STARVES_US)) {
			process[i] = process_start(&world.host[i / 2], "application",
						   collision_main, around);
		}
	}
	for (size_t i = 0; i < VX_COUNT_OF(process); i++) {
		if (process[i] != NULL) {
			process_wait(process[i], SECONDS);
		}
	}
}

void application_play_collide(const struct step *step)
{
	for (uint64_t i = 0; i < (step->times ?: 1); i++) {
		applications_collide();
	}
}

/* The master takes a step within a second, and its transaction takes a few milliseconds. */
static int burst_main(void *ctx)
{
	struct model_volume *volume = ctx;
	const uint64_t until_us = world.now_us + 1100 * MS;

	while (!stopped && world.now_us < until_us && volume->present && volume->blocks >= 32 &&
	       volume->vol->relayout != NULL) {
		const struct access access = { volume, kind_draw(70),
					       (uint32_t)random_below(FOR_APPLICATIONS,
								      volume->blocks - 24),
					       1 + (uint32_t)random_below(FOR_APPLICATIONS, 24) };

		(void)range_transfer(&access);
		thread_sleep(random_below(FOR_APPLICATIONS, 8 * MS));
	}
	return 0;
}

void applications_burst(void *volume)
{
	struct host *host = host_any(FOR_APPLICATIONS);

	if (host != NULL && !stopped) {
		process_start(host, "application", burst_main, volume);
	}
}

static void applications_tick(void *ctx)
{
	struct host *host = host_any(FOR_APPLICATIONS);
	struct model_volume *volume = model_any(FOR_APPLICATIONS);

	if (stopped) {
		return;
	}
	/* Pacemaker stops the applications of a host before the host leaves. */
	if (host != NULL && !host->is_stopping && volume != NULL && volume->blocks > 0 &&
	    front_has_device(host, volume->vol->rid) && process_find(host, "application") == NULL) {
		uint32_t first = (uint32_t)random_below(FOR_APPLICATIONS, volume->blocks);
		uint32_t room = volume->blocks - first;
		uint32_t count = 1 + (uint32_t)random_below(FOR_APPLICATIONS, room < 8 ? room : 8);
		const enum io_kind kind = kind_draw(60);

		/* The change maps record only the discard of a whole grain. */
		if (kind == IO_DISCARD && count % 2 == 0) {
			first -= first % REQUEST_BLOCKS;
			count = MIN(REQUEST_BLOCKS, volume->blocks - first);
		}
		application_start(host, (struct access){ volume, kind, first, count });
	}
	world_later(random_skewed(FOR_APPLICATIONS, 5 * MS, 4 * SECONDS), NULL, applications_tick,
		    ctx);
}

void application_play_start(const struct step *)
{
	stopped = false;
	applications_tick(NULL);
}

void applications_stop(void)
{
	stopped = true;
	for (unsigned int i = 0; i < world.host_count; i++) {
		while (process_find(&world.host[i], "application") != NULL) {
			thread_sleep(SECONDS);
		}
	}
}
