// SPDX-License-Identifier: GPL-2.0-or-later
/* Resyncs as this node tells of them. */
#include "volio/resync/task.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/proto.h"
#include "volio/resync/context.h"
#include "volio/volume/volume.h"

/* Above every number that was heard of; of owners that begin at the same time each has its own. */
uint64_t task_new_number(struct volume *volume)
{
	struct resyncs *resyncs = volume->group->iod->resyncs;
	uint64_t base = (resyncs->task_ids + VX_NODES_MAX - 1) / VX_NODES_MAX * VX_NODES_MAX;

	return resyncs->task_ids = base + cluster_slot(volume->group) + 1;
}

uint64_t task_number(struct volume *volume)
{
	if (volume->task_id == 0) {
		volume->task_id = task_new_number(volume);
	}
	return volume->task_id;
}

void further_plexes_add(struct further_plexes *further, const char *name, uint32_t regions)
{
	snprintf(further->plex[further->count].name, sizeof(further->plex[0].name), "%s", name);
	further->plex[further->count++].regions = regions;
}

static Vx__Task *task_of(struct volume *volume)
{
	if (volume->task == NULL) {
		Vx__Task *task = PROTO_NEW(vx__task, Vx__Task);

		task->id = task_number(volume);
		proto_string_set(&task->type, "RECOV");
		proto_string_set(&task->state, "R");
		proto_string_set(&task->group, volume->conf->group);
		proto_string_set(&task->volume, volume->conf->name);
		task->started_ms = clock_wall_ms();
		volume->task = task;
	}
	return volume->task;
}

void task_progress(struct volume *volume, const Vx__Progress *progress)
{
	struct resyncs *resyncs = volume->group->iod->resyncs;
	Vx__Task *task;

	if (volconf_is_given_up(volume->conf)) { /* its owner did not know yet */
		task_aborted(volume);
		return;
	}
	if (progress->id != volume->task_id) {
		task_forget(volume);
		volume->task_id = progress->id;
		resyncs->task_ids = progress->id > resyncs->task_ids ? progress->id : resyncs->task_ids;
	}
	task = task_of(volume);
	proto_string_set(&task->type, progress->verify		 ? "VERIFY" :
				      progress->plex[0] != '\0' ? "ATCOPY" :
								   "RECOV");
	proto_string_set(&task->plex, progress->plex);
	task->done = progress->done;
	task->total = progress->total;
	task->regions = progress->regions;
	task->all_regions = progress->all_regions;
	task->elapsed_ms = progress->elapsed_ms;
	task->rate = progress->rate;
	volume->task_seen_ms = clock_ms();
}

static void task_end(struct volume *volume, const char *state)
{
	struct task_history *history = &volume->group->iod->resyncs->history;
	Vx__Task **place = &history->finished[history->finished_count++ % VX_TASKS_FINISHED];

	proto_free(*place);
	*place = volume->task;
	proto_string_set(&volume->task->state, state);
	volume->task->rate = 0;
	volume->task = NULL;
	volume->task_id = 0;
}

static void task_finish(struct volume *volume, const Vx__SyncDone *done, uint64_t regions)
{
	Vx__Task *task = task_of(volume);

	task->done = task->total = task->regions = regions;
	task->all_regions = done->all_regions;
	task->elapsed_ms = done->ms;
	task_end(volume, "D");
}

void task_done(struct volume *volume, const Vx__SyncDone *done)
{
	uint64_t started_ms = task_of(volume)->started_ms;

	task_finish(volume, done, done->regions);
	for (size_t i = 0; i < done->n_also; i++) {
		task_progress(volume, done->also[i]);
		task_of(volume)->started_ms = started_ms;
		task_finish(volume, done, done->also[i]->regions);
	}
}

void task_verified(struct volume *volume, const Vx__Verified *verified)
{
	Vx__Task *task = task_of(volume);

	proto_string_set(&task->type, "VERIFY");
	task->done = task->total = task->regions = task->all_regions = volume->conf->regions;
	task->elapsed_ms = verified->ms;
	task->verified = proto_clone(verified);
	task_end(volume, "D");
}

void task_aborted(struct volume *volume)
{
	if (volume->task != NULL) {
		task_end(volume, "A");
	}
	volume->task_id = 0;
}

void task_forget(struct volume *volume)
{
	if (volume->task != NULL) {
		vx__task__free_unpacked(volume->task, NULL);
		volume->task = NULL;
	}
}

const struct task_history *task_history(const struct iod *iod)
{
	return &iod->resyncs->history;
}

void task_history_free(struct task_history *history)
{
	for (int i = 0; i < VX_TASKS_FINISHED; i++) {
		if (history->finished[i] != NULL) {
			vx__task__free_unpacked(history->finished[i], NULL);
		}
	}
}
