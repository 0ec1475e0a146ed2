// SPDX-License-Identifier: GPL-2.0-or-later
/* Probes of the disks around a transfer that is late. */
#include "volio/volume/disk_probe.h"

#include <stdlib.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/config/disk_transfer.h"
#include "volio/drl/drl_disk.h"
#include "volio/volume/volume.h"

/* A probe of a hanging disk keeps a worker. The others are needed to go on without that disk. */
#define PROBES_OF_VOLUMES (VX_WORKERS_MAX * 3 / 4)
#define PROBES_OF_GROUPS (VX_WORKERS_MAX / 2)

struct probe {
	struct worker_job job;
	struct iod *iod;
	struct iodisk *disk;
};

static void log_waits_check(void *ctx);

static void probe_run(struct worker_job *job)
{
	struct iodisk *disk = ((struct probe *)job)->disk;
	alignas(VX_BLOCK) uint8_t label[VX_BLOCK];

	disk_clock_begin_probe(&disk->clock, clock_ms());

	bool has_succeeded = disk_pread(disk, disk->fd, label, VX_BLOCK, 0) == VX_BLOCK;

	disk_clock_end_probe(&disk->clock, has_succeeded, clock_ms());
}

static void probe_on_done(struct worker_job *job)
{
	struct probe *probe = (struct probe *)job;

	probe->iod->disk_probes--;
	probe->disk->next_probe_ms = clock_ms() + VX_DISK_PROBE_MS;
	iodisk_put(&probe->iod->disks, probe->disk);
	log_waits_check(probe->iod);
	free(probe);
}

static void probe_disk(struct iod *iod, struct iodisk *disk, uint32_t most_probes)
{
	if (iod->disk_probes >= most_probes || disk->fd < 0 || clock_ms() < disk->next_probe_ms) {
		return;
	}
	struct probe *probe = record_alloc(1, sizeof(*probe));

	*probe = (struct probe){ .job = { .run = probe_run, .done = probe_on_done },
				 .iod = iod,
				 .disk = disk };
	disk->next_probe_ms = UINT64_MAX;
	iod->disk_probes++;
	iodisk_get(disk);
	worker_submit(iod->worker, "", &probe->job);
}

static void probe_disks(const struct volume *volume, uint32_t most_probes)
{
	for (uint32_t i = 0; i < volume->conf->disks; i++) {
		probe_disk(volume->group->iod, volume->conf->disk[i], most_probes);
	}
}

static bool has_silent_disk(const struct volconf *conf)
{
	uint64_t now_ms = clock_ms();

	for (uint32_t i = 0; i < conf->disks; i++) {
		if (disk_clock_silence_ms(&conf->disk[i]->clock, now_ms) >= VX_DISK_PROBE_MS) {
			return true;
		}
	}
	return false;
}

/* If one disk does not answer, its whole array or site may be down, so the group is probed. */
void disk_probe_around(const struct volume *volume)
{
	struct iod_group *group = volume->group;

	probe_disks(volume, PROBES_OF_VOLUMES);
	if (clock_ms() < group->next_probe_ms || !has_silent_disk(volume->conf) ||
	    LIFE_MUTANT(V170_GROUP)) {
		return;
	}
	group->next_probe_ms = clock_ms() + VX_DISK_PROBE_MS;
	for (const struct volume *other = LIST_FIRST(&group->volumes); other != NULL;
	     other = LIST_NEXT(other, link)) {
		probe_disks(other, PROBES_OF_GROUPS);
	}
}

static bool part_is_ahead(const struct volume *part, uint64_t waited_ms)
{
	probe_disks(part, PROBES_OF_VOLUMES);
	return plexes_ahead(part->conf, part->group->iod->limits, waited_ms, clock_ms()) != 0;
}

bool volume_is_ahead(const struct volume *volume, uint64_t waited_ms)
{
	bool is_ahead = true;

	if (!volume->conf->layered) {
		return part_is_ahead(volume, waited_ms);
	}
	for (const struct volume *part = LIST_FIRST(&volume->group->volumes); part != NULL;
	     part = LIST_NEXT(part, link)) {
		if (part->conf->upper_rid == volume->conf->rid) {
			is_ahead &= part_is_ahead(part, waited_ms);
		}
	}
	return is_ahead;
}

static struct iodisk *log_disk(const struct volconf *conf, uint32_t log)
{
	return conf->disk[layout_map(&conf->log[log].layout, 0, 1).disk];
}

/* ---- a job that cannot time out ---- */

/* Returns true if the disk of each log has answered, or is left out. */
static bool log_wait_is_over(struct log_wait *wait)
{
	const struct volconf *conf = wait->log->conf;
	struct iod *iod = wait->volume->group->iod;
	const uint64_t now_ms = clock_ms();
	uint32_t hung = 0;
	bool is_over = true;

	for (uint32_t i = 0; i < conf->logs; i++) {
		struct iodisk *disk = log_disk(conf, i);
		const uint64_t silence_ms = disk_clock_silence_ms(&disk->clock, now_ms);

		if (disk->fd < 0 ||
		    (disk->next_probe_ms != UINT64_MAX && disk->next_probe_ms > wait->began_ms)) {
			continue;
		}
		probe_disk(iod, disk, PROBES_OF_VOLUMES);
		if (silence_ms >= VX_DISK_LATE_MS) {
			disk_probe_around(wait->volume);
		}
		if (plexes_ahead(conf, iod->limits, silence_ms, now_ms) != 0) {
			hung |= 1u << i;
		} else {
			is_over = false;
		}
	}
	wait->log->hung = hung;
	return is_over;
}

static void log_waits_check(void *ctx)
{
	struct iod *iod = ctx;
	struct log_wait *next = NULL;

	for (struct log_wait *wait = LIST_FIRST(&iod->log_waits); wait != NULL; wait = next) {
		next = LIST_NEXT(wait, entry);
		if (log_wait_is_over(wait)) {
			LIST_REMOVE(wait, entry);
			worker_submit(iod->worker, "", wait->job);
		}
	}
	if (LIST_EMPTY(&iod->log_waits)) {
		loop_timer_cancel(&iod->log_waits_timer);
	} else {
		loop_timer_set(iod->loop, &iod->log_waits_timer, VX_SILENCE_POLL_MS,
			       log_waits_check, iod);
	}
}

void log_job_submit(struct log_wait *wait, const struct volume *volume, struct drl_disk *log,
		    struct worker_job *job)
{
	struct iod *iod = volume->group->iod;

	*wait = (struct log_wait){
		.volume = volume, .log = log, .job = job, .began_ms = clock_ms()
	};
	if (iod->limits.mirror_ms == 0 || LIFE_MUTANT(V178_WAIT) || log_wait_is_over(wait)) {
		worker_submit(iod->worker, "", job);
		return;
	}
	LIST_INSERT_HEAD(&iod->log_waits, wait, entry);
	loop_timer_set(iod->loop, &iod->log_waits_timer, VX_SILENCE_POLL_MS, log_waits_check, iod);
}

/* ---- a job that can time out ---- */

/* Returns true if the job's current transfer is behind a mirror by the limit. */
static bool log_is_behind(struct log_watch *watch)
{
	const struct volconf *conf = watch->log->conf;
	uint32_t at = watch->log->at, transfers = watch->log->transfers;
	uint64_t now_ms = clock_ms();

	watch->transfer_ms =
		transfers == watch->transfers ? watch->transfer_ms + VX_DISK_PROBE_MS : 0;
	watch->transfers = transfers;
	if (at == 0 || at == DRL_GIVEN_UP) {
		return false;
	}
	struct iodisk *disk = log_disk(conf, (uint32_t)__builtin_ctz(at));

	disk_clock_note_wait(&disk->clock, watch->transfer_ms, now_ms);
	return plexes_ahead(conf, watch->volume->group->iod->limits,
			    MAX(watch->transfer_ms, disk_clock_silence_ms(&disk->clock, now_ms)),
			    now_ms) != 0;
}

static void log_watch_on_timer(void *ctx)
{
	struct log_watch *watch = ctx;
	const struct iod *iod = watch->volume->group->iod;

	watch->job_ms += VX_DISK_PROBE_MS;
	disk_probe_around(watch->volume);
	if (watch->job_ms >= iod->limits.io_ms ||
	    (log_is_behind(watch) && !LIFE_MUTANT(V172_MAPS))) {
		watch->timed_out(watch->ctx);
	} else {
		loop_timer_set(iod->loop, &watch->timer, VX_DISK_PROBE_MS, log_watch_on_timer,
			       watch);
	}
}

void log_watch_begin(struct log_watch *watch, const struct volume *volume, struct drl_disk *log,
		     void (*timed_out)(void *ctx), void *ctx)
{
	const struct iod *iod = volume->group->iod;
	const uint64_t now_ms = clock_ms();

	late_writes_avoid(volume, log);
	for (uint32_t i = 0; i < log->conf->logs && !LIFE_MUTANT(V178_KNOWN); i++) {
		const uint64_t silence_ms =
			disk_clock_silence_ms(&log_disk(log->conf, i)->clock, now_ms);

		if (plexes_ahead(log->conf, iod->limits, silence_ms, now_ms) != 0) {
			log->hung |= 1U << i;
		}
	}
	*watch = (struct log_watch){
		.volume = volume, .log = log, .timed_out = timed_out, .ctx = ctx
	};
	if (iod->limits.io_ms > 0) {
		loop_timer_set(iod->loop, &watch->timer, VX_DISK_PROBE_MS, log_watch_on_timer,
			       watch);
	}
}

void log_watch_end(struct log_watch *watch)
{
	loop_timer_cancel(&watch->timer);
}
