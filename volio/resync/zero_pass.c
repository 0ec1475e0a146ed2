// SPDX-License-Identifier: GPL-2.0-or-later
/* The owner zeroes the new space of a volume. */
#include "volio/resync/zero_pass.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/engine/copy.h"
#include "volio/resync/sync_own.h"
#include "volio/resync/window_size.h"
#include "volio/volume/events.h"
#include "volio/volume/volume.h"

#define STEP_FIRST_BYTES (UINT64_C(16) * VX_WINDOW_BYTES)
#define STEP_QUICK_MS 125 /* A suspension waits for the step. */
#define STEP_TRIES 3

struct step {
	struct copy_job job;
	struct copy_extent extent;
	struct volume *volume;
	uint64_t confs, began_ms;
};

static void pass_continue_after(struct volume *volume, uint32_t delay_ms);

/* A load that is under way may fail, and then starts no resync. */
static void pass_on_timer(void *ctx)
{
	struct volume *volume = ctx;

	if (volume->conf->pass.number != 0) {
		pass_continue_after(volume, VX_TASK_MS);
	}
	sync_start_again(volume);
}

static void pass_continue_after(struct volume *volume, uint32_t delay_ms)
{
	if (!volume_is_leaving(volume)) {
		loop_timer_set(volume->group->iod->loop, &volume->zero_pass.timer, delay_ms,
			       pass_on_timer, volume);
	}
}

static void pass_report(struct volume *volume)
{
	volume->zero_pass.reported_ms = clock_ms();
	control_reached(volume, volume->zero_pass.reached, &volume->conf->pass.number, 1);
}

/* vxconfigd detaches a plex that has failed. If it cannot, another node may reach the disk. */
static void pass_fail(struct volume *volume)
{
	if (++volume->zero_pass.failures >= STEP_TRIES && cluster_may_pass(volume) &&
	    cluster_owns(volume)) {
		volume->zero_pass.failures = 0;
		sync_pass(volume);
	}
}

static void step_on_end(struct lane_call *call)
{
	struct step *step = (struct step *)call;
	struct volume *volume = step->volume;
	struct zero_pass *pass = &volume->zero_pass;
	const bool has_failed = call->result != 0 && call->result != -ECANCELED;

	iod_job_end(volume->group->iod, volume->group->shared);
	volume->copying = false;
	if (step->confs == volume->confs && has_failed && !volume_is_leaving(volume)) {
		pass_fail(volume);
	} else if (step->confs == volume->confs && call->result == 0) {
		pass->failures = 0;
		pass->reached = step->extent.end;
		pass->step_bytes = window_size_next_zeroes(
			step->job.length, clock_ms() - step->began_ms, STEP_QUICK_MS);
	}
	pass_continue_after(volume, has_failed ? VX_TASK_MS : call->result != 0 ? 1 : 0);
	free(step);
	volume_busy_end(volume);
}

static void step_begin(struct volume *volume)
{
	const struct zero_pass *pass = &volume->zero_pass;
	const uint64_t start = pass->reached - pass->reached % VX_WINDOW_BYTES;
	const uint64_t end = MIN(start + pass->step_bytes, volume->conf->pass.end);
	struct step *step = record_alloc(1, sizeof(*step));

	step->volume = volume;
	step->confs = volume->confs;
	step->began_ms = clock_ms();
	step->extent = (struct copy_extent){ pass->reached, end, bits_lowest(volume->conf->written),
					     true };
	step->job = (struct copy_job){
		.offset = pass->reached,
		.length = end - pass->reached,
		.extent = &step->extent,
		.extents = 1,
	};
	volume->copying = true;
	volume_busy_begin(volume);
	iod_job_begin(volume->group->iod, volume->group->shared);
	volume_send(volume, &step->job.call, copy_run, step_on_end);
}

/* Under another configuration the volume may have other plexes, and data below the range. */
void zero_pass_continue(struct volume *volume)
{
	const struct volconf_pass *range = &volume->conf->pass;
	struct zero_pass *pass = &volume->zero_pass;

	if (volume->holds != 0) {
		return;
	}
	if (pass->step_bytes == 0 || pass->confs != volume->confs) {
		pass->confs = volume->confs;
		pass->reached = range->first;
		pass->step_bytes = pass->step_bytes ?: STEP_FIRST_BYTES;
		pass->reported_ms = clock_ms();
	}
	if (pass->reached == range->end) { /* The report may be lost with a vxconfigd. */
		pass_report(volume);
		pass_continue_after(volume, VX_TASK_MS);
		return;
	}
	if (pass->reached > range->first &&
	    clock_ms() - pass->reported_ms >= VX_RESUME_POINT_MIN_MS) {
		pass_report(volume);
	}
	step_begin(volume);
}

void zero_pass_on_resumed(struct volume *volume)
{
	if (volume->conf->pass.number != 0) {
		pass_continue_after(volume, 0);
	}
}

void zero_pass_stop(struct volume *volume)
{
	loop_timer_cancel(&volume->zero_pass.timer);
}
