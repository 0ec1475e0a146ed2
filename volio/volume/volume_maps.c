// SPDX-License-Identifier: GPL-2.0-or-later
/* The maps of a volume: read from its log, handed to its lane, cleared as a resync goes on. */
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/maps/map_shared.h"
#include "volio/volume/volume.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/bits.h"
#include "base/mutant.h"
#include "volio/drl/drl_disk.h"
#include "volio/drl/fine_disk.h"
#include "volio/engine/vio_log.h"
#include "volio/volume/disk_probe.h"
#include "volio/volume/events.h"

/*
 * V18: the recovery map is read anew for each view with leavers that were not clean, and by who has
 * none or has bits left; the own active map only once, after the fold of that view: what is found
 * there belongs to nobody and stays (stuck). V40: with an attach that begins what its plex lacks.
 */
struct maps_read {
	struct worker_job job;
	struct vio_maps maps; /* what goes to the lane */
	struct volume *volume;
	struct gather *gather;
	struct drl_disk disk;
	struct log_wait wait;
	struct volconf *conf; /* it is read by this one */
	uint64_t *recover, *active, *lacking;
	uint64_t *generation; /* in place of lacking, with change maps */
	struct fine_map fine;
	bool has_departed_changes;
	struct changes changes; /* of the own active map */
	uint64_t recover_sequence, active_sequence;
	uint32_t slot;
	bool first; /* the log of this node begins with it */
	bool full;
};

static void maps_run(struct worker_job *job)
{
	struct maps_read *read = (struct maps_read *)job;
	struct drl_recovery recovery;
	struct drl_heads heads = { 0 };

	if (read->first) {
		drl_disk_read_heads(&read->disk, 1u << read->slot, &heads);
	}
	drl_recovery_read(&read->disk, &recovery);
	bits_or(read->recover, recovery.map, read->conf->regions);
	read->recover_sequence = recovery.sequence;
	read->has_departed_changes = read->conf->maps.id != 0 && changes_any(&recovery.changes);
	read->fine = fine_disk_read(&read->disk, bits_count(recovery.map, read->conf->regions) > 0 ? recovery.fine_hash : 0);
	if (read->first) {
		read->active_sequence = drl_disk_take_slot(&read->disk, read->slot, &recovery, read->active, &read->changes);
	}
	drl_disk_free_heads(&read->disk, &heads);
	drl_recovery_free(&recovery);
	if (read->lacking != NULL) {
		drl_disk_read_lacking(&read->disk, read->lacking);
	}
	if (read->generation != NULL) {
		map_read_regions(&read->disk, read->generation);
	}
}

static void maps_end(struct maps_read *read, int error)
{
	struct gather *gather = read->gather;
	struct volume *volume = read->volume;

	volume->map_read = MAP_READ_NONE;
	volconf_free(&volume->group->iod->disks, read->conf);
	free(read->recover);
	free(read->active);
	free(read->lacking);
	free(read->generation);
	fine_map_free(&read->fine);
	changes_free(&read->changes);
	free(read);
	volume_busy_end(volume);
	gather_end(gather, error, NULL);
}

static void maps_given(struct lane_call *call)
{
	struct maps_read *read =
		(struct maps_read *)((char *)call - offsetof(struct maps_read, maps));
	struct volume *volume = read->volume;

	free(read->maps.recover); /* the one before */
	vio_log_free(read->maps.log);
	volume->maps_ready = true;
	volume->map_tries = 0;
	if (volume->map_read == MAP_READ_OUTDATED && volume->conf->regions > 0) {
		volume_clear_map(volume, 0, volume->conf->regions - 1, false);
		if (volume->differs.told != NULL) { /* after that */
			volume_or_map(volume, volume->differs.told);
		}
	}
	if (volume->log_lost && volume->conf->regions > 0) {
		volume_set_map_full(volume); /* before the gate opens */
	}
	volume_release(volume, VIO_HOLD_MAPS);
	maps_end(read, 0);
}

/* Hands read->recover over: one copy stays here, one goes to the lane. */
static void maps_give(struct maps_read *read)
{
	struct volume *volume = read->volume;
	uint32_t regions = volume->conf->regions;
	size_t size = bits_words(regions) * sizeof(uint64_t);
	struct vio_maps *maps = &read->maps;

	free(volume->map);
	volume->map = read->recover;
	volume->map_sequence = read->recover_sequence;
	read->recover = NULL;
	fine_map_free(&volume->fine);
	volume->fine = read->fine;
	read->fine = (struct fine_map){ 0 };
	if (volume->differs.told != NULL) {
		fine_map_add_regions(&volume->fine, volume->differs.told, regions);
		bits_or(volume->map, volume->differs.told, regions);
	}
	maps->keep_log = !read->first;
	maps->recover = NULL;
	if (regions > 0) {
		maps->recover = record_alloc(1, size);
		memcpy(maps->recover, volume->map, size);
	}
	volume_send(volume, &maps->call, vio_run_maps, maps_given);
}

static void maps_plan_retry(struct volume *volume);

static void maps_on_retried(struct gather *gather)
{
	struct iod *iod = gather->ctx;

	free(gather);
	iod->volume_ops->maps_read(iod);
}

/* A load and a view read the maps by themselves. */
static void maps_on_retry(void *ctx)
{
	struct volume *volume = ctx;

	if (volume->maps_ready) {
		return;
	}
	if (volume->holds != VIO_HOLD_MAPS || volume_reads_maps(volume) || volume->busy > 0) {
		maps_plan_retry(volume);
		return;
	}

	struct gather *gather = record_alloc(1, sizeof(*gather));

	gather_begin(gather, maps_on_retried, volume->group->iod);
	volume_read_maps(volume, true, gather);
	gather_end(gather, 0, NULL);
}

/* V243: a node that does not know its slot would mark all of the blank space as written. */
static void maps_plan_retry(struct volume *volume)
{
	if (!volume_is_leaving(volume)) {
		loop_timer_set(volume->group->iod->loop, &volume->map_timer, VX_TASK_MS, maps_on_retry, volume);
	}
}

static void maps_done(struct worker_job *job)
{
	struct maps_read *read = (struct maps_read *)job;
	struct volume *volume = read->volume;
	const struct volconf *conf = volume->conf;
	uint32_t strange = 0;

	iod_job_end(volume->group->iod, volume->group->shared);
	if (job->error == 0 && read->conf != conf) { /* it changed meanwhile */
		volume_read_maps(volume, read->full, read->gather);
		maps_end(read, 0);
		volume->map_read = MAP_READ_RUNS;
		return;
	}
	if (job->error != 0) {
		maps_end(read, job->error);
		return;
	}
	drl_disk_tell_damage(&read->disk);

	/* V243: logs that stay unreadable for longer than an outage count as damaged. */
	const bool is_unreadable = read->disk.corrupt && conf->chunks != NULL && !LIFE_MUTANT(V243_LOAD);
	/* No load waits for a later try, so that must not overtake the configuration which it brings. */
	const bool is_overtaken = volume->map_tries > 0 && volume->holds != VIO_HOLD_MAPS;
	const bool waits = read->first && (is_unreadable || is_overtaken);

	volume->map_tries += waits;
	control_log_errors(volume, read->disk.failed,
			   volume->map_tries > volume->vio->outage_ms / VX_TASK_MS ? read->disk.failed : read->disk.spoilt);
	if (waits) {
		volume_hold(volume, VIO_HOLD_MAPS, NULL);
		maps_plan_retry(volume);
		maps_end(read, 0);
		return;
	}
	if (read->first) {
		const struct vio_log_start start = {
			.slot = read->slot,
			.active = read->active,
			.is_uneven = read->disk.uneven,
			.changes = &read->changes,
			.sequence = read->active_sequence,
			.limit_bytes = volume->group->iod->dirty_max_bytes,
		};

		strange = bits_count(read->active, conf->regions);
		if (vio_log_create(conf, &start, &read->maps.log) != 0) {
			maps_end(read, -ENOMEM);
			return;
		}
	}
	if (strange > 0) {
		log_warning("dg=%s vol=%s: %u regions are marked dirty in this node's log without a write in "
			    "progress: they count as out of sync",
			    conf->group, conf->name, strange);
	}
	if (read->lacking != NULL) {
		stale_take_log(&volume->stale, read->lacking);
	}
	if (read->generation != NULL) {
		stale_take_maps(&volume->stale, conf, read->generation);
	}
	volume->has_departed_changes = read->has_departed_changes;
	maps_give(read);
}

/* What is needed from the log. */
static void maps_alloc(struct maps_read *read)
{
	const struct volconf *conf = read->conf;
	bool in_log = stale_is_in_log(&read->volume->stale);

	if (in_log && volconf_has_maps(conf)) {
		read->generation = record_alloc(conf->regions, sizeof(*read->generation));
		in_log = false;
	}
	read->recover = bits_new(conf->regions);
	read->active = bits_new(conf->regions);
	read->lacking = in_log ? bits_new(conf->regions) : NULL;
	changes_init(&read->changes, conf->regions);
	read->changes.since = conf->since;
}

void volume_read_maps(struct volume *volume, bool full, struct gather *gather)
{
	struct maps_read *read = record_alloc(1, sizeof(*read));
	const struct volconf *conf = volume->conf;

	gather_add(gather);
	volume_busy_begin(volume);
	volume->map_read = MAP_READ_RUNS;
	read->volume = volume;
	read->gather = gather;
	read->conf = volconf_get(volume->conf);
	read->full = full;
	read->first = !volume->maps_ready && conf->logs > 0;
	read->slot = cluster_slot(volume->group);
	if (conf->regions > 0) {
		maps_alloc(read);
	}
	if (conf->logs == 0) {
		if (conf->regions > 0) {
			bits_put_all(read->recover, conf->regions, full);
			if (volume->maps_ready && volume->map != NULL) { /* V26: what is left of an earlier view is nowhere else */
				bits_or(read->recover, volume->map, conf->regions);
			}
		}
		maps_give(read);
		return;
	}
	read->disk.conf = conf;
	read->job.run = maps_run;
	read->job.done = maps_done;
	iod_job_begin(volume->group->iod, volume->group->shared);
	log_job_submit(&read->wait, volume, &read->disk, &read->job);
}

/* ---- while a resync goes on ---- */

static void volume_map_set(struct lane_call *call)
{
	struct vio_maps *maps = (struct vio_maps *)call;

	free(maps->recover);
	free(maps);
}

static void volume_replace_map(struct volume *volume, uint64_t *map)
{
	size_t size = bits_words(volume->conf->regions) * sizeof(uint64_t);
	struct vio_maps *maps = record_alloc(1, sizeof(*maps));
	uint64_t *copy = record_alloc(1, size);

	memcpy(copy, map, size);
	free(volume->map);
	volume->map = map;
	volume->window = volume->window != WINDOW_CLOSED ? WINDOW_RECOVERS : WINDOW_CLOSED;
	maps->keep_log = true;
	maps->recover = copy;
	volume_send(volume, &maps->call, vio_run_maps, volume_map_set);
}

void volume_set_map(struct volume *volume, uint64_t *map)
{
	fine_map_free(&volume->fine);
	volume_replace_map(volume, map);
}

void volume_set_map_full(struct volume *volume)
{
	uint64_t *map = bits_new(volume->conf->regions);

	bits_put_all(map, volume->conf->regions, true);
	volume_set_map(volume, map);
}

void volume_or_map(struct volume *volume, const uint64_t *map)
{
	uint64_t *all = bits_new(volume->conf->regions);

	bits_or(all, volume->map, volume->conf->regions);
	bits_or(all, map, volume->conf->regions);
	fine_map_add_regions(&volume->fine, map, volume->conf->regions);
	volume_replace_map(volume, all);
}

static void volume_clear_done(struct lane_call *call)
{
	const struct vio_clear *clear = (struct vio_clear *)call;
	struct volume *volume = call->ctx;

	volume->differs.stuck = clear->stuck > 0;
	free(call);
}

/* What a resync made equal that had heard of all that was told until now: may stuck regions go? */
static bool differs_may_heal(const struct volume *volume)
{
	return volume->differs.taking == 0 && volume->differs.telling == 0;
}

void volume_clear_map(struct volume *volume, uint32_t first, uint32_t last, bool healed)
{
	uint64_t *told = healed ? volume->differs.told : NULL;
	struct vio_clear *clear = record_alloc(1, sizeof(*clear));

	for (uint32_t region = first; region <= last && region < volume->conf->regions; region++) {
		if (volume->map != NULL) {
			bits_put(volume->map, region, false);
			fine_map_forget(&volume->fine, region, region + 1);
		}
		if (told != NULL) {
			bits_put(told, region, false);
		}
	}
	if (first == 0 && last + 1 >= volume->conf->regions) {
		fine_map_free(&volume->fine);
	}
	clear->healed = healed && differs_may_heal(volume);
	clear->call.ctx = volume;
	clear->first = first;
	clear->last = last;
	volume_send(volume, &clear->call, vio_run_clear, volume_clear_done);
}

void volume_set_window(struct volume *volume, uint64_t offset, uint64_t length,
		       struct gather *gather)
{
	struct vio_window *window = record_alloc(1, sizeof(*window));

	if (volume->window == WINDOW_RECOVERS) {
		volume->window_ms = clock_ms();
	}
	if (length == 0) {
		volume->window = WINDOW_CLOSED;
	} else if (volume->map == NULL || volume->conf->zeroing != 0 || bits_count(volume->map, volume->conf->regions) > 0) {
		volume->window = WINDOW_RECOVERS;
	} else {
		volume->window = WINDOW_OPEN;
	}
	window->start = offset;
	window->end = offset + length;
	volume_send_once(volume, &window->call, vio_run_window, gather);
}
