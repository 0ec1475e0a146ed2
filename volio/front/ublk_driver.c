// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The ublk driver of block devices. The calls of block_driver.h only record what is wanted, and
 * device_advance() works toward it, with one action of a worker or the I/O thread at a time.
 *
 *                                              RESIZING
 *                                                ^  v
 *   ABSENT -> ADDING -> FETCHING -> STARTING ->  LIVE  <-> STOPPING -> FINISHING -> DELETING
 *      ^--------+          +-----------+---- on failure ----^                          |
 *      +-------------------------------------------------------------------------------+
 */
#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/container.h"
#include "base/errors.h"
#include "base/log.h"
#include "volio/front/device/block_driver.h"
#include "volio/front/ublk/ublk_control.h"
#include "volio/front/ublk/ublk_helper.h"
#include "volio/front/ublk/ublk_limit.h"
#include "volio/front/ublk/ublk_queue.h"
#include "volio/front/ublk/ublk_translate.h"
#include "volio/volume/volume.h"

/* V72: the pause between two attempts to stop a device that has a user doubles in this range. */
#define RETRY_FIRST_MS 50
#define RETRY_LAST_MS 800

#define DEVICE_OF(member, pointer) container_of(pointer, struct ublk_device, member)

enum ublk_state {
	UBLK_ABSENT,
	UBLK_ADDING,
	UBLK_FETCHING,
	UBLK_STARTING,
	UBLK_LIVE,
	UBLK_RESIZING,
	UBLK_STOPPING,
	UBLK_FINISHING,
	UBLK_DELETING,
};

static const unsigned int next_states[] = {
	[UBLK_ABSENT] = 1U << UBLK_ADDING,
	[UBLK_ADDING] = 1U << UBLK_FETCHING | 1U << UBLK_ABSENT,
	[UBLK_FETCHING] = 1U << UBLK_STARTING | 1U << UBLK_STOPPING,
	[UBLK_STARTING] = 1U << UBLK_LIVE | 1U << UBLK_STOPPING,
	[UBLK_LIVE] = 1U << UBLK_RESIZING | 1U << UBLK_STOPPING,
	[UBLK_RESIZING] = 1U << UBLK_LIVE,
	[UBLK_STOPPING] = 1U << UBLK_LIVE | 1U << UBLK_FINISHING,
	[UBLK_FINISHING] = 1U << UBLK_DELETING,
	[UBLK_DELETING] = 1U << UBLK_ABSENT,
};

struct ublk_device {
	struct volume *volume;
	struct iod *iod;
	enum ublk_state state;
	struct loop_timer timer;

	/* What the caller wants. */
	bool attached;
	struct block_geometry geometry;
	struct block_step *step;
	void (*destroyed)(void *ctx);
	void *destroyed_ctx;

	/* The kernel's device. */
	uint32_t id;
	dev_t disk;
	uint64_t length;
	struct ublk_queue *queue;
	struct open_entry *entry;
	struct mail aborted;
	bool broken; /* it serves no requests, and is stopped without regard to its users */
	bool stop_is_due;
	uint32_t retry_ms;

	/* The action under way. A worker uses only these, id and queue. */
	struct worker_job job;
	struct lane_call call;
	struct block_geometry job_geometry;
	enum ublk_verb job_verb;
	dev_t job_disk;
	int job_result;
	bool job_broke;
};

static void device_advance(struct ublk_device *device);
static void device_stop(struct ublk_device *device);

static void device_move(struct ublk_device *device, enum ublk_state state)
{
	assert((next_states[device->state] & 1U << state) != 0);
	device->state = state;
}

static void device_work(struct ublk_device *device, enum ublk_state state,
			void (*run)(struct worker_job *job), void (*done)(struct worker_job *job))
{
	device_move(device, state);
	device->job_geometry = device->geometry;
	device->job.run = run;
	device->job.done = done;
	worker_submit(device->iod->worker, "", &device->job);
}

static int device_job_result(const struct ublk_device *device)
{
	return device->job.error != 0 ? device->job.error : device->job_result;
}

static void device_call(struct ublk_device *device, enum ublk_state state,
			void (*run)(struct lane_call *call), void (*done)(struct lane_call *call))
{
	device_move(device, state);
	device->call = (struct lane_call){
		.lane = device->volume->vio->lane, .run = run, .done = done, .ctx = device->queue
	};
	lane_call_send(&device->call);
}

/* Records the result of the step, which ends when the device is at rest again. */
static void device_fail_step(struct ublk_device *device, int error, const char *action)
{
	device->step->error = error;
	snprintf(device->step->reason, sizeof(device->step->reason), "cannot %s a ublk device: %s",
		 action, vx_strerror(error));
}

static void device_on_timer(void *ctx)
{
	struct ublk_device *device = ctx;

	device->stop_is_due = true;
	device_advance(device);
}

static void device_advance_after(struct ublk_device *device, uint32_t delay_ms)
{
	loop_timer_set(device->iod->loop, &device->timer, delay_ms, device_on_timer, device);
}

/* ---- the end of a device ---- */

static void device_on_absent(struct ublk_device *device)
{
	struct open_entry *entry = device->entry;

	device_move(device, UBLK_ABSENT);
	device->queue = NULL;
	device->entry = NULL;
	device->broken = device->job_broke = false;
	opens_remove(&device->iod->opens, entry);
	device_advance(device);
}

static void delete_run(struct worker_job *job)
{
	struct ublk_device *device = DEVICE_OF(job, job);

	ublk_queue_free(device->queue);
	device->job_result = ublk_control_delete(device->id);
}

static void delete_done(struct worker_job *job)
{
	struct ublk_device *device = DEVICE_OF(job, job);

	if (job->error != 0) { /* the next vxiod deletes the kernel's device */
		ublk_queue_free(device->queue);
	}
	if (device_job_result(device) != 0) {
		log_warning("dg=%s vol=%s: cannot delete the stopped ublk device %u: %s",
			    device->volume->conf->group, device->volume->conf->name, device->id,
			    vx_strerror(device_job_result(device)));
	}
	device_on_absent(device);
}

static void finish_done(struct lane_call *call)
{
	device_work(DEVICE_OF(call, call), UBLK_DELETING, delete_run, delete_done);
}

static void stop_is_certain(void *ctx)
{
	struct ublk_device *device = ctx;

	device->job_broke = true;
	ublk_queue_fail(device->queue);
}

static int device_run_helper(struct ublk_device *device, enum ublk_verb verb)
{
	const struct ublk_order order = { .verb = verb,
					  .id = device->id,
					  .sectors =
						  ublk_params_of(&device->job_geometry).sectors };

	return ublk_helper_call(&order, stop_is_certain, device);
}

static void stop_run(struct worker_job *job)
{
	struct ublk_device *device = DEVICE_OF(job, job);

	device->job_result = device_run_helper(device, device->job_verb);
}

static void stop_done(struct worker_job *job)
{
	struct ublk_device *device = DEVICE_OF(job, job);
	int rc = device_job_result(device);

	if (rc == 0 || rc == -ENODEV) {
		device->disk = 0;
		device_call(device, UBLK_FINISHING, ublk_queue_run_finish, finish_done);
		return;
	}
	if (rc != -EBUSY && device->retry_ms == RETRY_FIRST_MS) {
		log_warning("dg=%s vol=%s: cannot stop ublk device %u, and will try again: %s",
			    device->volume->conf->group, device->volume->conf->name, device->id,
			    vx_strerror(rc));
	}
	device->broken |= device->job_broke;
	device_move(device, UBLK_LIVE);
	device->stop_is_due = false;
	device_advance_after(device, device->retry_ms);
	if (device->retry_ms < RETRY_LAST_MS) {
		device->retry_ms *= 2;
	}
	device_advance(device);
}

static void device_stop(struct ublk_device *device)
{
	bool forced = device->broken || device->destroyed != NULL;

	device->job_verb = forced ? UBLK_VERB_STOP : UBLK_VERB_STOP_UNUSED;
	device_work(device, UBLK_STOPPING, stop_run, stop_done);
}

/* The kernel has ended the fetches: the helper has stopped the device, or an administrator has. */
static void device_on_aborted(struct mail *mail)
{
	struct ublk_device *device = DEVICE_OF(aborted, mail);

	device->broken = true;
	device_advance_after(device, 0);
}

/* ---- the start of a device ---- */

static void device_abandon(struct ublk_device *device, int error)
{
	device_fail_step(device, error, "start");
	device->broken = true;
	device_stop(device);
}

static void start_run(struct worker_job *job)
{
	struct ublk_device *device = DEVICE_OF(job, job);

	device->job_result = device_run_helper(device, UBLK_VERB_START);
	if (device->job_result == 0) {
		device->job_result = ublk_control_find_disk(device->id, &device->job_disk);
	}
}

static void start_done(struct worker_job *job)
{
	struct ublk_device *device = DEVICE_OF(job, job);

	if (device_job_result(device) != 0) {
		device_abandon(device, device_job_result(device));
		return;
	}
	device->disk = device->job_disk;
	device->length = device->job_geometry.length;
	device_move(device, UBLK_LIVE);
	device_advance(device);
}

static void fetch_done(struct lane_call *call)
{
	struct ublk_device *device = DEVICE_OF(call, call);

	if (call->result != 0) {
		device_abandon(device, call->result);
	} else {
		device_work(device, UBLK_STARTING, start_run, start_done);
	}
}

static void add_run(struct worker_job *job)
{
	struct ublk_device *device = DEVICE_OF(job, job);
	int fd;

	device->job_result = ublk_control_add(&device->job_geometry, &device->id, &fd);
	if (device->job_result != 0) {
		return;
	}
	device->job_result =
		ublk_queue_create(device->volume->vio, fd, &device->aborted, &device->queue);
	if (device->job_result != 0) {
		(void)ublk_control_delete(device->id);
	}
}

static void add_done(struct worker_job *job)
{
	struct ublk_device *device = DEVICE_OF(job, job);

	if (device_job_result(device) != 0) {
		device_fail_step(device, device_job_result(device), "add");

		size_t length = strlen(device->step->reason);

		snprintf(device->step->reason + length, sizeof(device->step->reason) - length, "%s",
			 ublk_limit_advice(device->step->error));
		device_on_absent(device);
	} else {
		device_call(device, UBLK_FETCHING, ublk_queue_run_start, fetch_done);
	}
}

static int device_add(struct ublk_device *device)
{
	int rc = opens_add_block(&device->iod->opens, device->volume, !device->geometry.read_only,
				 &device->entry);

	if (rc == 0) {
		device_work(device, UBLK_ADDING, add_run, add_done);
	}
	return rc;
}

/* ---- a new length ---- */

static void resize_run(struct worker_job *job)
{
	struct ublk_device *device = DEVICE_OF(job, job);

	device->job_result = ublk_control_can_resize() ? device_run_helper(device, UBLK_VERB_RESIZE)
						       : -EOPNOTSUPP;
}

static void resize_done(struct worker_job *job)
{
	struct ublk_device *device = DEVICE_OF(job, job);

	if (device_job_result(device) != 0) {
		device_fail_step(device, device_job_result(device), "resize");
	} else {
		device->length = device->job_geometry.length;
	}
	device_move(device, UBLK_LIVE);
	device_advance(device);
}

/* ---- what to do next ---- */

/* Returns true if it has begun an action. */
static bool device_act(struct ublk_device *device)
{
	bool geometry_is_due = device->attached && device->step != NULL && device->step->error == 0;

	if (device->state == UBLK_ABSENT) {
		int rc = geometry_is_due ? device_add(device) : 0;

		if (rc != 0) {
			device_fail_step(device, rc, "add");
		}
	} else if (device->broken || !device->attached) {
		if (device->stop_is_due) {
			device_stop(device);
		}
	} else if (geometry_is_due && device->length != device->geometry.length) {
		device_work(device, UBLK_RESIZING, resize_run, resize_done);
	}
	return device->state != UBLK_ABSENT && device->state != UBLK_LIVE;
}

static void device_advance(struct ublk_device *device)
{
	if ((device->state != UBLK_ABSENT && device->state != UBLK_LIVE) || device_act(device)) {
		return;
	}

	struct block_step *step = device->step;

	if (step != NULL) {
		if (device->attached && device->broken && step->error == 0) {
			device_fail_step(device, -EBUSY, "replace");
		}
		device->step = NULL;
		step->device = device->disk;
		step->done(step);
	} else if (device->destroyed != NULL && device->state == UBLK_ABSENT) {
		void (*destroyed)(void *ctx) = device->destroyed;
		void *ctx = device->destroyed_ctx;

		loop_timer_cancel(&device->timer);
		free(device);
		destroyed(ctx);
	}
}

/* ---- the driver ---- */

static void *ublk_create(struct volume *volume, const char *anchor)
{
	struct ublk_device *device = calloc(1, sizeof(*device));

	(void)anchor; /* the private nodes are named after the kernel's id */
	if (device != NULL) {
		device->volume = volume;
		device->iod = volume->group->iod;
		device->aborted.fn = device_on_aborted;
	}
	return device;
}

static void device_begin_step(struct ublk_device *device, bool attached, struct block_step *step)
{
	assert(device->step == NULL);
	step->error = 0;
	step->reason[0] = '\0';
	device->step = step;
	device->attached = attached;
	device->retry_ms = RETRY_FIRST_MS;
	device->stop_is_due = true;
	device_advance_after(device, 0);
}

static void ublk_attach(void *state, const struct block_geometry *geometry, struct block_step *step)
{
	struct ublk_device *device = state;

	device->geometry = *geometry;
	device_begin_step(device, true, step);
}

static void ublk_detach(void *state, struct block_step *step)
{
	device_begin_step(state, false, step);
}

static void ublk_destroy(void *state, void (*done)(void *ctx), void *ctx)
{
	struct ublk_device *device = state;

	device->attached = false;
	device->destroyed = done;
	device->destroyed_ctx = ctx;
	if (device->state == UBLK_LIVE || device->state == UBLK_STOPPING) {
		ublk_queue_fail(device->queue); /* the helper may be waiting at the gate */
	}
	device_advance_after(device, 0);
}

const struct block_driver block_driver_ublk = {
	.name = "ublk",
	.probe = ublk_control_probe,
	.can_resize = ublk_control_can_resize,
	.create = ublk_create,
	.attach = ublk_attach,
	.resize = ublk_attach,
	.detach = ublk_detach,
	.destroy = ublk_destroy,
	.cleanup = ublk_control_cleanup,
};
