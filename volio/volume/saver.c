// SPDX-License-Identifier: GPL-2.0-or-later
/* Writes this node's unsaved grains to its area of the change maps. */
#include "volio/volume/saver.h"

#include <errno.h>
#include <stdlib.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "volio/engine/vio_log.h"
#include "volio/maps/map_disk.h"
#include "volio/volume/map_job.h"
#include "volio/volume/volume.h"

#define SAVE_DELAY_MS 500  /* before the first batch, so that it has more to do; or a retry */
#define SAVE_RETRY_MS 5000 /* after an error */
#define SAVE_BLOCK_MS 2	   /* the pause for each block, which limits the writes to 2 MB/s */

struct saver_waiter {
	SLIST_ENTRY(saver_waiter) entry;
	struct gather *gather;
};

struct save {
	struct map_job job;
	struct vio_save lane;
	struct volume *volume;
	uint32_t users; /* the job, and the calls to the I/O thread */
	int blocks;
};

static void save_begin(struct volume *volume);

static void save_put(struct save *save)
{
	if (--save->users == 0) {
		free(save->lane.batch.change);
		free(save);
	}
}

/* A write that has timed out may still land, and must not overwrite a later one. */
bool saver_may_write(const struct volume *volume)
{
	return volconf_has_maps(volume->conf) && volume->maps_ready &&
	       LIST_EMPTY(&volume->late_writes) &&
	       (iod_gate_is_open(volume->group) || volume->removal == REMOVAL_CLEAN);
}

static void saver_on_timer(void *ctx);

static void saver_plan(struct volume *volume, uint64_t delay_ms)
{
	if (!volume_is_leaving(volume) && !volume->saver.timer.armed &&
	    volconf_has_maps(volume->conf)) {
		loop_timer_set(volume->group->iod->loop, &volume->saver.timer, delay_ms,
			       saver_on_timer, volume);
	}
}

/* A suspension waits for the whole run, and not only for the worker's part of it. */
static void saver_start(struct volume *volume)
{
	volume->saver.is_running = true;
	iod_job_begin(volume->group->iod, volume->group->shared);
	volume_busy_begin(volume);
	volume_map_write_begin(volume);
	save_begin(volume);
}

static void saver_end(struct volume *volume)
{
	struct saver *saver = &volume->saver;
	struct saver_waiter *waiter;

	saver->is_running = false;
	volume_map_write_end(volume);
	while (!saver->is_running && (waiter = SLIST_FIRST(&saver->waiters)) != NULL) {
		SLIST_REMOVE_HEAD(&saver->waiters, entry);
		gather_end(waiter->gather, 0, NULL);
		free(waiter);
	}
	iod_job_end(volume->group->iod, volume->group->shared);
	volume_busy_end(volume);
}

static void saver_on_timer(void *ctx)
{
	struct volume *volume = ctx;

	if (volume->holds == 0 && !volume->saver.is_running && saver_may_write(volume) &&
	    (!volume->group->shared || iod_has_lease(volume->group->iod))) {
		saver_start(volume);
	} else {
		saver_plan(volume, SAVE_DELAY_MS);
	}
}

static void save_send(struct save *save, void (*run)(struct lane_call *call),
		      void (*done)(struct lane_call *call))
{
	struct vio *vio = save->volume->vio;

	save->lane.call = (struct lane_call){
		.lane = vio->lane, .vio = vio, .run = run, .done = done, .ctx = save
	};
	save->users++;
	lane_call_send(&save->lane.call);
}

static void save_on_forgotten(struct lane_call *call)
{
	struct save *save = call->ctx;
	struct volume *volume = save->volume;

	if (!SLIST_EMPTY(&volume->saver.waiters) && volume->holds != 0 && saver_may_write(volume)) {
		save_begin(volume);
	} else {
		saver_plan(volume, (uint64_t)save->blocks * SAVE_BLOCK_MS);
		saver_end(volume);
	}
	save_put(save);
}

[[nodiscard]] static int save_run(struct map_job *job)
{
	const struct save *save = (struct save *)job;

	return map_disk_save(&job->log, save->lane.slot, &save->lane.batch);
}

static void save_on_written(struct map_job *job, int result)
{
	struct save *save = (struct save *)job;

	if (result < 0 && !MUTANT(V111_FAILED)) {
		saver_plan(save->volume, SAVE_RETRY_MS);
		saver_end(save->volume);
		return;
	}
	save->blocks = result > 0 ? result : 0;
	save_send(save, vio_run_saved, save_on_forgotten);
}

static void save_free(struct map_job *job)
{
	save_put((struct save *)job);
}

static void save_on_taken(struct lane_call *call)
{
	static const struct map_job_ops ops = { save_run, save_on_written, save_free, false };
	struct save *save = call->ctx;
	struct volume *volume = save->volume;

	if (call->result == 0) {
		map_job_submit(volume, &save->job, &ops);
		return;
	}
	if (call->result != -ENOENT) {
		saver_plan(volume, SAVE_DELAY_MS);
	}
	save_put(save);
	saver_end(volume);
}

static void save_begin(struct volume *volume)
{
	const struct volconf *conf = volume->conf;
	uint32_t region_grains = (uint32_t)(conf->region_bytes / conf->maps.grain_bytes);
	struct save *save = record_alloc(1, sizeof(*save));

	save->volume = volume;
	save->lane.conf = conf;
	save->lane.is_for_transaction =
		!SLIST_EMPTY(&volume->saver.waiters) && !volume_is_leaving(volume);
	save->lane.batch.change =
		record_alloc(unsaved_batch_grains(conf->regions, region_grains), 1);
	save_send(save, vio_run_take_unsaved, save_on_taken);
}

void saver_on_unsaved(struct mail *mail)
{
	struct vio_stuck *notice = (struct vio_stuck *)mail;

	atomic_store_explicit(&notice->posted, false, memory_order_release);
	saver_plan(notice->vio->owner, SAVE_DELAY_MS);
}

void saver_on_resumed(struct volume *volume)
{
	if (volume->saver.has_flushed && volume->conf->is_fss) {
		volume->window_ms = clock_ms();
	}
	volume->saver.has_flushed = false;
}

void saver_flush(struct volume *volume, struct gather *gather)
{
	volume->saver.has_flushed = true;
	if (!saver_may_write(volume)) {
		return;
	}

	struct saver_waiter *waiter = record_alloc(1, sizeof(*waiter));

	waiter->gather = gather;
	gather_add(gather);
	SLIST_INSERT_HEAD(&volume->saver.waiters, waiter, entry);
	if (!volume->saver.is_running) {
		saver_start(volume);
	}
}
