// SPDX-License-Identifier: GPL-2.0-or-later
/* The health of the disks that this node's volumes use. The I/O path only counts. */
#include "volio/volume/disk_health.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/config/disk_transfer.h"
#include "volio/link/control.h"
#include "volio/volume/volume.h"

/* A read of the label, which tells a disk that fails transfers from one that is unreachable. */
struct probe {
	struct worker_job job;
	struct iod *iod;
	struct iodisk *disk;
	bool has_answered;
};

static void health_report(struct iod *iod, const struct iodisk *disk,
			  Vx__FailingReason failing_reason, bool is_over)
{
	Vx__IodDiskHealth event = VX__IOD_DISK_HEALTH__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	event.diskid = (char *)disk->diskid;
	event.failing_reason = failing_reason;
	event.is_over = is_over;
	msg.body_case = VX__IPC__BODY_IOD_DISK_HEALTH;
	msg.iod_disk_health = &event;
	control_event(iod->control, &msg);
}

void disk_health_report_loss(struct iod *iod, const struct iodisk *disk)
{
	health_report(iod, disk, VX__FAILING_REASON__FAILING_ERRORS, false);
}

/* ---- errors ---- */

static void probe_run(struct worker_job *job)
{
	struct probe *probe = (struct probe *)job;
	alignas(VX_BLOCK) uint8_t label[VX_BLOCK];

	probe->has_answered =
		disk_pread(probe->disk, probe->disk->fd, label, VX_BLOCK, 0) == VX_BLOCK;
}

static void probe_done(struct worker_job *job)
{
	struct probe *probe = (struct probe *)job;
	struct iodisk *disk = probe->disk;
	uint64_t now_ms = clock_ms();

	disk->health.is_probed = false;
	disk->health.errors = disk->counters.errors;
	if (job->error == 0 &&
	    health_on_errors(&disk->health.history, probe->has_answered, now_ms)) {
		disk->health.is_full = now_ms < disk->full_until_ms;
		health_report(probe->iod, disk,
			      disk->health.is_full ? VX__FAILING_REASON__FAILING_FULL
						   : VX__FAILING_REASON__FAILING_ERRORS,
			      false);
	}
	iodisk_put(&probe->iod->disks, disk);
	free(probe);
}

/* A reservation conflict (V62), a lost lease or quorum (V96), and a data link are no faults of the
 * disk. */
static bool disk_is_to_blame(const struct iodisk *disk, uint64_t now_ms)
{
	const struct lease_gate *gate = disk->gate;

	return disk->fd >= 0 && disk->remote == NULL && now_ms >= disk->conflict_until_ms &&
	       (gate == NULL || (gate->failed_ms != UINT64_MAX && now_ms < gate->quorum_until_ms));
}

static void health_check(void *ctx)
{
	struct iod *iod = ctx;

	iod->health_checked_ms = clock_ms();
	for (struct iodisk *disk = LIST_FIRST(&iod->disks.list); disk != NULL;
	     disk = LIST_NEXT(disk, link)) {
		if (disk->health.is_probed || disk->counters.errors == disk->health.errors) {
			continue;
		}
		disk->health.errors = disk->counters.errors;
		if (disk_is_to_blame(disk, iod->health_checked_ms)) {
			struct probe *probe = record_alloc(1, sizeof(*probe));

			*probe = (struct probe){ .job = { .run = probe_run, .done = probe_done },
						 .iod = iod,
						 .disk = disk };
			disk->health.is_probed = true;
			iodisk_get(disk);
			worker_submit(iod->worker, disk->diskid, &probe->job);
		}
	}
}

void disk_health_on_error(struct iod *iod)
{
	uint64_t since_ms = clock_ms() - iod->health_checked_ms;

	if (!iod->health_check_timer.armed && iod->health_round_timer.armed) {
		loop_timer_set(iod->loop, &iod->health_check_timer,
			       since_ms < VX_HEALTH_LOOK_MS ? VX_HEALTH_LOOK_MS - since_ms : 0,
			       health_check, iod);
	}
}

/* ---- speed ---- */

static struct health_load disk_total_load(const struct iodisk *disk)
{
	const struct io_counters *counters = &disk->counters;
	struct health_load total = { .us = counters->read.us + counters->write.us };

	for (size_t i = 0; i < VX_TOOK_CLASSES; i++) {
		total.count += counters->read.took[i] + counters->write.took[i];
	}
	return total;
}

static void disk_begin_round(struct iodisk *disk)
{
	struct health_load total = disk_total_load(disk), before = disk->health.total;
	bool was_reset = total.count < before.count || total.us < before.us;

	disk->health.load = was_reset ? total
				      : (struct health_load){ total.count - before.count,
							      total.us - before.us };
	disk->health.total = total;
	disk->health.speed = SPEED_UNKNOWN;
}

static void volume_compare_disks(const struct volconf *conf)
{
	uint32_t plexes[VX_DISKS_MAX];

	for (uint32_t i = 0; i < conf->disks; i++) {
		plexes[i] = volconf_plexes_on(conf, i);
	}
	for (uint32_t i = 0; i < conf->disks; i++) {
		struct iodisk_health *health = &conf->disk[i]->health;

		for (uint32_t k = 0;
		     k < conf->disks && plexes[i] != 0 && conf->disk[i]->remote == NULL; k++) {
			enum health_speed speed =
				plexes[k] != 0 && (plexes[k] & plexes[i]) == 0
					? health_compare(health->load, conf->disk[k]->health.load)
					: SPEED_UNKNOWN;

			if (health->speed != SPEED_SLOW && speed != SPEED_UNKNOWN) {
				health->speed = speed;
			}
		}
	}
}

static void disk_end_round(struct iod *iod, struct iodisk *disk)
{
	struct iodisk_health *health = &disk->health;
	enum health_speed speed = health_on_round(&health->history, health->speed);

	if (speed == SPEED_SLOW || (speed == SPEED_QUICK && health->is_slow)) {
		health->is_slow = speed == SPEED_SLOW;
		health_report(iod, disk, VX__FAILING_REASON__FAILING_SLOW, !health->is_slow);
	}
	if (health->is_full && clock_ms() >= disk->full_until_ms) {
		health->is_full = false;
		health->history = (struct health_history){ 0 };
		health_report(iod, disk, VX__FAILING_REASON__FAILING_FULL, true);
	}
}

static void health_round(void *ctx)
{
	struct iod *iod = ctx;

	for (struct iodisk *disk = LIST_FIRST(&iod->disks.list); disk != NULL;
	     disk = LIST_NEXT(disk, link)) {
		disk_begin_round(disk);
	}
	for (const struct iod_group *group = LIST_FIRST(&iod->groups); group != NULL;
	     group = LIST_NEXT(group, link)) {
		for (const struct volume *volume = LIST_FIRST(&group->volumes); volume != NULL;
		     volume = LIST_NEXT(volume, link)) {
			if (volume->conf->written > 1) {
				volume_compare_disks(volume->conf);
			}
		}
	}
	for (struct iodisk *disk = LIST_FIRST(&iod->disks.list); disk != NULL;
	     disk = LIST_NEXT(disk, link)) {
		disk_end_round(iod, disk);
	}
	disk_health_start(iod);
}

void disk_health_start(struct iod *iod)
{
	loop_timer_set(iod->loop, &iod->health_round_timer, VX_HEALTH_ROUND_MS, health_round, iod);
}

void disk_health_stop(struct iod *iod)
{
	loop_timer_cancel(&iod->health_round_timer);
	loop_timer_cancel(&iod->health_check_timer);
}
