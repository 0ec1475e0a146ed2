// SPDX-License-Identifier: GPL-2.0-or-later
/* Watches the FUSE devices for killed processes that wait, and for mounts that were removed. */
#include "volio/front/fuse_device.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "base/container.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/timeouts.h"
#include "volio/front/device/place.h"
#include "volio/os/killed.h"
#include "volio/os/mount_spare.h"
#include "volio/os/mounts.h"

#define FUSE_KILLED_QUEUE "killed"
#define DEVICE_OF(member, pointer) container_of(pointer, struct fuse_device, member)

/* ---- V30: killed processes whose requests wait at the gate ---- */

static void fuse_look_call(struct fuse_device *device, void (*run)(struct lane_call *call),
			   void (*done)(struct lane_call *call))
{
	device->waiting_call = (struct lane_call){
		.lane = device->volume->vio->lane, .ctx = &device->waiting, .run = run, .done = done
	};
	lane_call_send(&device->waiting_call);
}

static void fuse_look_end(struct lane_call *call)
{
	struct fuse_device *device = DEVICE_OF(waiting_call, call);

	device->looking = false;
	if (device->done != NULL) {
		fuse_unmount(device);
	}
}

static void fuse_look_run(struct worker_job *job)
{
	struct fuse_device *device = DEVICE_OF(waiting_job, job);

	for (uint32_t i = 0; i < VX_VOLUME_REQUESTS; i++) {
		struct fuse_waiter *waiter = &device->waiting.of[i];

		waiter->killed =
			waiter->unique != 0 && killed_look(waiter->thread, &waiter->process);
	}
}

static void fuse_looked(struct worker_job *job)
{
	struct fuse_device *device = DEVICE_OF(waiting_job, job);

	fuse_look_call(device, fuse_run_withdraw, fuse_look_end);
}

static void fuse_listed(struct lane_call *call)
{
	struct fuse_device *device = DEVICE_OF(waiting_call, call);

	if (device->waiting.count == 0) {
		fuse_look_end(call);
		return;
	}
	device->waiting_job.run = fuse_look_run;
	device->waiting_job.done = fuse_looked;
	worker_submit(device->front->iod->worker, FUSE_KILLED_QUEUE, &device->waiting_job);
}

/* ---- V66: a device that was unmounted comes back ---- */

static void fuse_restore_run(struct worker_job *job)
{
	struct fuse_device *device = DEVICE_OF(job, job);

	device->error = place_make(path_device_dir(), device->path, device->reason);
	if (device->error == 0) {
		device->error = mount_spare_attach(&device->spare, device->path);
		snprintf(device->reason, sizeof(device->reason), "%.300s: cannot mount: %s",
			 device->path, strerror(-device->error));
	}
}

static void fuse_restored(struct worker_job *job)
{
	struct fuse_device *device = DEVICE_OF(job, job);

	if (job->error == 0 && device->error == 0) {
		log_warning("%s was unmounted by another program, and is mounted again",
			    device->path);
		fuse_note_present(device);
	} else {
		device->verify_ms = clock_ms() + VX_DEVICE_RETRY_MS;
		if (job->error == 0) {
			fuse_note_missing(device);
		}
	}
	fuse_look_end(&device->waiting_call);
}

/* mounts_device() answers from the kernel's memory, so the main thread may call it. */
static void fuse_verify_mount(struct fuse_device *device)
{
	bool lost = false;

	if (device->verify_ms != 0 && clock_ms() >= device->verify_ms) {
		device->verify_ms = 0;
		lost = mounts_device(device->path) != device->file_system;
		if (!lost) {
			fuse_note_present(device);
		}
	}
	if (fuse_server_is_dead(device->server) || (lost && device->spare < 0)) {
		log_warning(
			"%s was unmounted by force: its open files fail, and it is mounted again",
			device->path);
		fuse_unmount(device);
	} else if (lost) {
		device->looking = true;
		device->job.run = fuse_restore_run;
		device->job.done = fuse_restored;
		worker_submit(device->front->iod->worker, FUSE_QUEUE, &device->job);
	}
}

void fuse_on_timer(void *ctx)
{
	struct fuse_front *front = ctx;
	struct pollfd table = { .fd = front->mount_table, .events = POLLPRI };
	bool mounts_changed = poll(&table, 1, 0) > 0;
	struct fuse_device *device;

	LIST_FOREACH(device, &front->devices, link)
	{
		if (mounts_changed) {
			device->verify_ms = clock_ms();
		}
		if (device->state == FUSE_SERVING && !device->looking) {
			fuse_verify_mount(device);
		}
		if (device->state != FUSE_SERVING) {
			continue;
		}
		openings_look(device->volume);
		if ((device->volume->holds != 0 || volume_awaits_view(device->volume) ||
		     device->volume->vio->shown_stranded) &&
		    !device->looking) {
			device->looking = true;
			device->waiting.server = device->server;
			fuse_look_call(device, fuse_run_list, fuse_listed);
		}
	}
	loop_timer_set(front->iod->loop, &front->timer, VX_KILLED_MS, fuse_on_timer, front);
}
