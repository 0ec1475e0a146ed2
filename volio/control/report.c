// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxiod tells about itself. */
#include "volio/control/report.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "volio/instant/instant.h"
#include "volio/link/cluster.h"
#include "volio/resync/sync_own.h"
#include "volio/resync/task.h"
#include "volio/volume/volume.h"

#define REPORT_STALE_MS 10000 /* a resync whose owner has not told anything for that long */

static char *report_text(const char *text)
{
	size_t size = strlen(text) + 1;

	return memcpy(record_alloc(1, size), text, size);
}

/* Its path unless it could not be made; trouble: of the first that could not. */
static void report_device(const struct volume *volume, enum front_id id, char **out_path,
			  const char **trouble)
{
	const struct front_ops *front = volume->group->iod->front_table[id];
	const void *device = volume->device[id];
	char where[PATH_MAX];

	if (device == NULL) {
		return;
	}
	if (front->trouble(device)[0] == '\0') {
		front->where(volume->group->iod->front[id], volume, where, sizeof(where));
		*out_path = report_text(where);
	} else if ((*trouble)[0] == '\0') {
		*trouble = front->trouble(device);
	}
}

/* V78: the copies of a recovery are writes that the FastResync map need not cover. */
static void report_coverage(Vx__VolInfo *info, const struct volume *volume)
{
	uint64_t covered_ms = volume->vio->shown_covered_ms, now_ms = clock_ms();

	if (volume->conf->since == 0 || !volume->maps_ready) {
		return;
	}

	/* V193: what is recovered after a crash counts as written in the generation that began with it. */
	const bool ignores_later = volume->conf->is_fss && volume->conf->maps.id != 0 && volume->copied_ms != 0;
	const uint64_t copied_ms = ignores_later ? volume->copied_ms : volume->window_ms;

	covered_ms = copied_ms > covered_ms ? copied_ms : covered_ms;
	info->since = volume->conf->maps.id != 0 ? volume->conf->maps.generation : volume->conf->since;
	info->covered_ms = volume->window == WINDOW_RECOVERS && !ignores_later ? 0 : now_ms - covered_ms;
	for (size_t i = 0; i < VX_COUNT_OF(volume->losses.entry); i++) {
		const struct plex_loss *entry = &volume->losses.entry[i];

		if (entry->plex_rid != 0) {
			Vx__PlexLoss *loss = PROTO_NEW(vx__plex_loss, Vx__PlexLoss);

			loss->plex_rid = entry->plex_rid;
			loss->age_ms = now_ms - entry->time_ms;
			PROTO_ADD(info->loss, info->n_loss, loss);
		}
	}
}

static void report_volume(Vx__IodReport *report, const struct volume *volume)
{
	Vx__VolInfo *info = PROTO_NEW(vx__vol_info, Vx__VolInfo);
	const struct iod *iod = volume->group->iod;
	const char *trouble = "";
	char where[PATH_MAX];

	info->group = report_text(volume->conf->group);
	info->name = report_text(volume->conf->name);
	info->dgid = report_text(volume->group->dgid);
	info->is_private = !volume->group->shared;
	info->rid = volume->conf->rid;
	info->kstate =
		volconf_is_usable(volume->conf) ? VX__KSTATE__KS_ENABLED : VX__KSTATE__KS_DISABLED;
	info->suspended = volume->holds != 0 || volume->fencing == FENCING_PASSIVE;
	info->awaits_view = volume_awaits_view(volume) && volume->fencing != FENCING_PASSIVE;
	info->in_flight = atomic_load_explicit(&volume->vio->shown_in_flight, memory_order_relaxed);
	info->mirrors_up_to_date = volume->conf->plexes;
	info->logs = volume->conf->logs;
	info->regions = volume->conf->regions;
	info->dirty_regions = atomic_load_explicit(&volume->vio->shown_dirty, memory_order_relaxed);
	info->recover_regions =
		atomic_load_explicit(&volume->vio->shown_recover, memory_order_relaxed);
	info->log_writes =
		atomic_load_explicit(&volume->vio->shown_log_writes, memory_order_relaxed);
	info->syncing = volume->task != NULL;
	info->saving = volume->saver.is_running || volume->saver.timer.armed;
	report_coverage(info, volume);
	instant_report(volume, info);
	report_device(volume, FRONT_fuse, &info->device, &trouble);
	report_device(volume, FRONT_block, &info->block, &trouble);
	if (info->block[0] != '\0') {
		const struct front_driver driver = iod->front_table[FRONT_block]->driver(iod->front[FRONT_block]);

		info->block_driver = report_text(driver.name);
		info->block_grows_in_use = driver.grows_in_use;
		info->block_len = iod->front_table[FRONT_block]->length(volume->device[FRONT_block]) / VX_SECTOR;
		info->block_lost_discards = iod->front_table[FRONT_block]->has_lost_discards != NULL &&
					    iod->front_table[FRONT_block]->has_lost_discards(volume->device[FRONT_block]);
	}
	info->trouble = report_text(trouble);
	if (volume->device[FRONT_nbd] != NULL) {
		iod->front_table[FRONT_nbd]->where(iod->front[FRONT_nbd], volume, where,
						   sizeof(where));
		info->nbd = report_text(where);
	}
	PROTO_ADD(report->vol, report->n_vol, info);
}

static Vx__Task *report_task(const Vx__Task *task)
{
	Vx__Task *copy = PROTO_NEW(vx__task, Vx__Task);

	copy->id = task->id;
	copy->type = report_text(task->type);
	copy->state = report_text(task->state);
	copy->group = report_text(task->group);
	copy->volume = report_text(task->volume);
	copy->plex = report_text(task->plex);
	copy->done = task->done;
	copy->total = task->total;
	copy->regions = task->regions;
	copy->all_regions = task->all_regions;
	copy->started_ms = task->started_ms;
	copy->elapsed_ms = task->elapsed_ms;
	copy->rate = task->rate;
	return copy;
}

static void report_running_task(Vx__IodReport *report, const struct volume *volume)
{
	const struct volconf *conf = volume->conf;
	Vx__Task *task;
	char text[VX_REASON_MAX];

	if (volume->task == NULL || (volume->sync == NULL && volume->verify == NULL &&
				     !conf->pace.paused &&
				     clock_ms() - volume->task_seen_ms >
					     REPORT_STALE_MS + (uint64_t)volume->group->iod->stall_ms)) {
		return;
	}
	proto_string_set(&volume->task->volume, conf->name); /* The volume may have been renamed. */
	task = report_task(volume->task);
	if (conf->pace.paused) {
		task->state[0] = 'P';
		task->rate = 0;
	}
	task->slow_ms = conf->pace.slow_ms;
	task->left_ms = rate_left_ms(task->rate, (task->total - task->done) * conf->region_bytes);
	sync_waits_for(volume, text, sizeof(text));
	task->waits_for = report_text(text);
	PROTO_ADD(report->task, report->n_task, task);
}

static void report_finished(Vx__IodReport *report, const struct iod *iod)
{
	const struct task_history *history = task_history(iod);
	uint64_t count = history->finished_count < VX_TASKS_FINISHED ? history->finished_count :
								       VX_TASKS_FINISHED;

	for (uint64_t i = history->finished_count - count; i < history->finished_count; i++) {
		PROTO_ADD(report->finished, report->n_finished, report_task(history->finished[i % VX_TASKS_FINISHED]));
	}
}

static uint64_t report_take(_Atomic uint64_t *counter, bool reset)
{
	return reset ? atomic_exchange(counter, 0)
		     : atomic_load_explicit(counter, memory_order_relaxed);
}

/* Returns how many they were. */
static uint64_t report_took(uint64_t *took, struct io_way *from, bool reset)
{
	uint64_t all = 0;

	for (size_t i = 0; i < VX_TOOK_CLASSES; i++) {
		uint64_t count = report_take(&from->took[i], reset);

		took[i] += count;
		all += count;
	}
	return all;
}

static int report_compare_key(const void *key, const void *element)
{
	return strcmp(key, *(char *const *)element);
}

/* Returns true if the query resets the counters of this object. */
static bool report_resets(const Vx__IodQuery *query, const Vx__ObjStat *stat)
{
	char key[2 * VX_WORD_MAX];

	if (!query->reset || !query->reset_some) {
		return query->reset;
	}
	snprintf(key, sizeof(key), "%s/%s", stat->group, stat->name);
	return query->n_reset_key > 0 &&
	       bsearch(key, query->reset_key, query->n_reset_key, sizeof(char *), report_compare_key) != NULL;
}

/* Adds what from counted to an object's statistics. */
static void report_count(Vx__ObjStat *stat, struct io_counters *from, const Vx__IodQuery *query)
{
	Vx__Counters *counters = stat->counters;
	bool reset = report_resets(query, stat);

	counters->reads += report_took(counters->read_took, &from->read, reset);
	counters->writes += report_took(counters->write_took, &from->write, reset);
	counters->read_blocks += report_take(&from->read.bytes, reset) / VX_SECTOR;
	counters->write_blocks += report_take(&from->write.bytes, reset) / VX_SECTOR;
	counters->read_ns += report_take(&from->read.us, reset) * 1000;
	counters->write_ns += report_take(&from->write.us, reset) * 1000;
	counters->errors += report_take(&from->errors, reset);
	counters->read_errors += report_take(&from->read_errors, reset);
	counters->bad_blocks += report_take(&from->bad_blocks, reset);
}

static Vx__ObjStat *report_stat(Vx__IodReport *report, const char *type, const char *group,
				const char *name)
{
	Vx__ObjStat *stat = PROTO_NEW(vx__obj_stat, Vx__ObjStat);

	stat->type = report_text(type);
	stat->group = report_text(group);
	stat->name = report_text(name);
	stat->counters = record_alloc(1, sizeof(*stat->counters));
	vx__counters__init(stat->counters);
	stat->counters->n_read_took = stat->counters->n_write_took = VX_TOOK_CLASSES;
	stat->counters->read_took = record_alloc(1, VX_TOOK_CLASSES * sizeof(uint64_t));
	stat->counters->write_took = record_alloc(1, VX_TOOK_CLASSES * sizeof(uint64_t));
	PROTO_ADD(report->stat, report->n_stat, stat);
	return stat;
}

static void report_add_up(Vx__Counters *sum, const Vx__Counters *part)
{
	sum->reads += part->reads;
	sum->writes += part->writes;
	sum->read_blocks += part->read_blocks;
	sum->write_blocks += part->write_blocks;
	sum->read_ns += part->read_ns;
	sum->write_ns += part->write_ns;
	for (size_t i = 0; i < VX_TOOK_CLASSES; i++) {
		sum->read_took[i] += part->read_took[i];
		sum->write_took[i] += part->write_took[i];
	}
	sum->errors += part->errors;
	sum->read_errors += part->read_errors;
	sum->bad_blocks += part->bad_blocks;
}

static bool report_needs(const Vx__IodQuery *query, const char *types)
{
	return query->stat_types[0] == '\0' || strpbrk(query->stat_types, types) != NULL;
}

static void report_stats(Vx__IodReport *report, struct volume *volume, const Vx__IodQuery *query)
{
	const struct volconf *conf = volume->conf;
	Vx__ObjStat *stat = report_stat(report, "vol", conf->group, conf->name);
	struct vio *vio = volume->vio;
	bool reset = report_resets(query, stat);

	report_count(stat, &vio->counters, query);
	stat->counters->dirty_regions = atomic_load_explicit(&vio->shown_dirty, memory_order_relaxed);
	stat->counters->log_writes = report_take(&vio->shown_log_writes, reset);
	stat->counters->freezes = report_take(&vio->shown_freezes, reset);
	stat->counters->frozen_ns = report_take(&vio->shown_frozen_us, reset) * 1000;
	for (uint32_t i = 0; i < conf->written && report_needs(query, "ps"); i++) {
		Vx__ObjStat *plex = report_stat(report, "plex", conf->group, conf->plex[i].name);

		for (uint32_t j = 0; j < conf->subdisks; j++) {
			struct volconf_subdisk *subdisk = &conf->subdisk[j];
			Vx__ObjStat *part;

			if (subdisk->plex_rid == conf->plex[i].rid) {
				part = report_stat(report, "subdisk", conf->group, subdisk->name);
				report_count(part, &subdisk->counters, query);
				report_add_up(plex->counters, part->counters);
			}
		}
	}
}

static Vx__OpenBy *report_open(Vx__IodReport *report, const struct volume *volume,
			       const char *command, const char *how)
{
	Vx__OpenBy *by = PROTO_NEW(vx__open_by, Vx__OpenBy);

	by->command = report_text(command);
	by->how = report_text(how);
	by->volume = report_text(volume->conf->name);
	by->group = report_text(volume->conf->group);
	by->count = 1;
	PROTO_ADD(report->open, report->n_open, by);
	return by;
}

static void report_opens(Vx__IodReport *report, const struct iod *iod, const char *dgid)
{
	const struct open_entry *entry;

	LIST_FOREACH(entry, &iod->opens.list, link)
	{
		const struct volume *volume = entry->volume;
		Vx__OpenBy *by;

		if (volume == NULL || entry->command[0] == '\0' || opens_is_again(&iod->opens, entry) ||
		    (dgid[0] != '\0' && strcmp(dgid, volume->group->dgid) != 0)) {
			continue;
		}
		by = report_open(report, volume, opens_command(entry, (char[USERS_WHO_MAX]){ "" }), entry->how);
		by->pid = (uint32_t)entry->pid;
		by->since_s = (clock_ms() - entry->since_ms) / 1000;
		by->write = opens_writes(&iod->opens, entry);
		by->yields = entry->yields;
	}
}

static void report_group(Vx__IodReport *report, struct iod_group *group, const Vx__IodQuery *query)
{
	struct volume *volume;

	LIST_FOREACH(volume, &group->volumes, link)
	{
		if (query->volumes && (query->only_rid == 0 || query->only_rid == volume->conf->rid)) {
			report_volume(report, volume);
		}
		if (query->opens && volume_is_overdue(volume)) { /* V54: its group stays */
			(void)report_open(report, volume, "I/O that a disk has not answered", "overdue");
		}
		if (query->tasks) {
			report_running_task(report, volume);
		}
		if (query->stats && report_needs(query, "vps")) {
			report_stats(report, volume, query);
		}
	}
}

/* Only this one, with all that it found: that is too much for the others' list. */
static void report_verified(Vx__IodReport *report, const struct iod *iod, uint64_t number)
{
	const struct task_history *history = task_history(iod);

	for (uint32_t i = 0; i < VX_TASKS_FINISHED; i++) {
		const Vx__Task *task = history->finished[i];

		if (task != NULL && task->verified != NULL && task->verified->number == number) {
			Vx__Task *copy = report_task(task);

			copy->verified = proto_clone(task->verified);
			PROTO_ADD(report->finished, report->n_finished, copy);
			return;
		}
	}
}

Vx__IodReport *report_make(struct iod *iod, const Vx__IodQuery *query)
{
	Vx__IodReport *report = PROTO_NEW(vx__iod_report, Vx__IodReport);
	struct iod_group *group;
	struct iodisk *disk;

	if (query->verified != 0) {
		report_verified(report, iod, query->verified);
		return report;
	}
	report->gate = cluster_gate_is_open(iod->cluster) ? VX__GATE__GATE_OPEN : VX__GATE__GATE_CLOSED;
	LIST_FOREACH(group, &iod->groups, link)
	{
		if (query->dgid[0] == '\0' || strcmp(query->dgid, group->dgid) == 0) {
			report_group(report, group, query);
		}
	}
	if (query->block_driver && iod->front[FRONT_block] != NULL && iod->front_table[FRONT_block]->driver != NULL) {
		const struct front_driver driver = iod->front_table[FRONT_block]->driver(iod->front[FRONT_block]);

		report->block_driver = report_text(driver.name);
		report->block_driver_reason = report_text(driver.reason);
	}
	if (query->block_driver) {
		report->io_backend = report_text(ring_kind_name(iod->ring_kind));
		report->io_uring_error = report_text(iod->io_uring_error != 0 ? vx_strerror(iod->io_uring_error) : "");
	}
	if (query->opens) {
		report_opens(report, iod, query->dgid);
	}
	if (query->tasks) {
		report_finished(report, iod);
	}
	if (query->stats) {
		LIST_FOREACH(disk, &iod->disks.list, link)
		{
			report_count(report_stat(report, "disk", "", disk->diskid), &disk->counters,
				     query);
		}
	}
	return report;
}
