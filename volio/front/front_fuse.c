// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The FUSE front end: a mount for each volume whose root is a regular file.
 *
 *   add -> MOUNTING -> SERVING -> remove -> UNMOUNTING -> STOPPING -> gone
 *              |  ^
 *              v  | 5 s later
 *            BLOCKED -> remove -> gone            (something is in the way: place.h)
 *
 * V66: a device whose mount was removed gets its spare mount and stays SERVING. One whose connection
 * was aborted goes through UNMOUNTING and STOPPING to MOUNTING.
 *
 * Mounting and unmounting are jobs of one queue, one after the other, so that the same path can
 * vanish and appear again.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "base/device/volume_facts.h"
#include "volio/front/device/device_paths.h"
#include "volio/front/fronts.h"
#include "volio/front/fuse_device.h"
#include "volio/os/mount_spare.h"
#include "volio/os/mounts.h"
#include "volio/front/device/place.h"

static void fuse_where(void *front, const struct volume *volume, char *out, size_t size)
{
	(void)front;
	device_path(DEVICE_PATH_FILE, volume->conf->group, volume->conf->name, out, size);
}

static int fuse_start(struct iod *iod, void **out_front)
{
	struct fuse_front *front;
	int fd = open("/dev/fuse", O_RDWR | O_CLOEXEC);
	int rc;

	if (fd < 0) {
		rc = -errno;
		log_warning("fuse: /dev/fuse: %s: volumes are reached by NBD only", strerror(-rc));
		return rc;
	}
	close(fd);
	front = record_alloc(1, sizeof(*front));
	front->iod = iod;
	front->mount_table = open("/proc/self/mountinfo", O_RDONLY | O_CLOEXEC);
	LIST_INIT(&front->devices);
	loop_timer_set(iod->loop, &front->timer, VX_KILLED_MS, fuse_on_timer, front);
	*out_front = front;
	return 0;
}

static void fuse_stop(void *state)
{
	struct fuse_front *front = state;

	loop_timer_cancel(&front->timer);
	if (front->mount_table >= 0) {
		close(front->mount_table);
	}
	free(front);
}

/* ---- mount (worker) ---- */

static int fuse_mount(struct fuse_device *device)
{
	char data[256];

	snprintf(data, sizeof(data),
		 "fd=%d,rootmode=%o,user_id=0,group_id=0,default_permissions,allow_other,max_read=%"
		 "d",
		 device->fd, S_IFREG | 0600, VX_IO_BYTES);
	if (mount(device->name, device->path, "fuse.vxiod", MS_NOSUID | MS_NODEV | MS_NOATIME,
		  data) != 0) {
		snprintf(device->reason, sizeof(device->reason), "%.300s: cannot mount: %s",
			 device->path, strerror(errno));
		return -errno;
	}
	return 0;
}

static void fuse_mount_run(struct worker_job *job)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)job - offsetof(struct fuse_device, job));

	device->fd = open("/dev/fuse", O_RDWR | O_NONBLOCK | O_CLOEXEC);
	if (device->fd < 0) {
		device->error = -errno;
		snprintf(device->reason, sizeof(device->reason), "/dev/fuse: %s", strerror(errno));
		return;
	}
	device->error = place_make(path_device_dir(), device->path, device->reason);
	if (device->error == 0) {
		device->error = fuse_mount(device);
		device->mounted = device->error == 0;
		if (device->mounted) {
			device->file_system = mounts_device(device->path);
			device->spare = mount_spare_make(device->path);
		} else {
			place_remove(device->path);
		}
	}
}

static void fuse_unmount_run(struct worker_job *job)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)job - offsetof(struct fuse_device, job));

	bool there = device->mounted && mounts_device(device->path) == device->file_system;

	device->error = there && umount2(device->path, MNT_DETACH) != 0 ? -errno : 0;
	if (device->mounted) {
		place_remove(device->path);
	}
	if (device->spare >= 0) {
		close(device->spare);
	}
	device->spare = -1;
	device->mounted = false;
}

/* ---- check (worker) ---- */

struct fuse_check {
	struct worker_job job;
	struct gather *gather;
	char reason[VX_REASON_MAX];
	int error;
	size_t count;
	char path[][FUSE_PATH_MAX];
};

static void fuse_check_run(struct worker_job *job)
{
	struct fuse_check *check = (struct fuse_check *)job;

	for (size_t i = 0; i < check->count && check->error == 0; i++) {
		check->error = place_check(path_device_dir(), check->path[i], check->reason);
	}
}

static void fuse_checked(struct worker_job *job)
{
	struct fuse_check *check = (struct fuse_check *)job;
	int error = job->error != 0 ? job->error : check->error;

	gather_end(check->gather, error, job->error != 0 ? "too many jobs wait" : check->reason);
	free(check);
}

/* What is there is a device of this front end, which stays or goes before the next one comes. */
static bool fuse_is_own(const struct fuse_front *front, const char *path)
{
	const struct fuse_device *device;

	LIST_FOREACH(device, &front->devices, link)
	{
		if (device->state != FUSE_BLOCKED && strcmp(device->path, path) == 0) {
			return true;
		}
	}
	return false;
}

static void fuse_check(void *state, const Vx__IodDevices *devices, struct gather *gather)
{
	struct fuse_front *front = state;
	struct fuse_check *check = record_alloc(1, sizeof(*check) + devices->n_volume * sizeof(check->path[0]));

	check->gather = gather;
	for (size_t i = 0; i < devices->n_volume; i++) {
		char *path = check->path[check->count];

		device_path(DEVICE_PATH_FILE, devices->group, devices->volume[i], path,
			    sizeof(check->path[0]));
		check->count += !fuse_is_own(front, path);
	}
	check->job.run = fuse_check_run;
	check->job.done = fuse_checked;
	gather_add(gather);
	worker_submit(front->iod->worker, FUSE_QUEUE, &check->job);
}

/* ---- life (main thread) ---- */

static void fuse_begin(struct fuse_device *device);

static void fuse_gone(struct fuse_device *device)
{
	void (*done)(void *ctx) = device->done;
	void *ctx = device->ctx;

	if (device->server != NULL) {
		fuse_server_free(device->server);
	} else if (device->fd >= 0) {
		close(device->fd);
	}
	opens_remove_all(&device->front->iod->opens, device->volume, front_fuse.name);
	if (done == NULL) { /* V66: only its connection has ended */
		device->server = NULL;
		device->fd = -1;
		fuse_begin(device);
		return;
	}
	LIST_REMOVE(device, link);
	free(device);
	done(ctx);
}

static void fuse_stopped(struct lane_call *call)
{
	fuse_gone((struct fuse_device *)((char *)call - offsetof(struct fuse_device, call)));
}

static void fuse_unmounted(struct worker_job *job)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)job - offsetof(struct fuse_device, job));

	device->error = job->error != 0 ? job->error : device->error;
	if (device->error != 0) {
		log_warning("fuse: %s: cannot unmount: %s", device->path, vx_strerror(device->error));
	}
	if (device->server == NULL) {
		fuse_gone(device);
		return;
	}
	device->call.run = fuse_run_stop;
	device->call.done = fuse_stopped;
	lane_call_send(&device->call);
}

void fuse_unmount(struct fuse_device *device)
{
	device->state = FUSE_ENDING;
	device->job.run = fuse_unmount_run;
	device->job.done = fuse_unmounted;
	worker_submit(device->front->iod->worker, FUSE_QUEUE, &device->job);
}

void fuse_note_present(struct fuse_device *device)
{
	if (device->trouble[0] != '\0') {
		log_notice("dg=%s vol=%s: the device is there now", device->volume->conf->group,
			   device->volume->conf->name);
		device->trouble[0] = '\0';
	}
}

void fuse_note_missing(struct fuse_device *device)
{
	if (strcmp(device->trouble, device->reason) != 0) {
		memcpy(device->trouble, device->reason, sizeof(device->trouble));
		log_err("dg=%s vol=%s: NO DEVICE ON THIS NODE: %s", device->volume->conf->group,
			device->volume->conf->name, device->reason);
	}
}

static void fuse_serving(struct lane_call *call)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)call - offsetof(struct fuse_device, call));

	device->state = FUSE_SERVING;
	fuse_note_present(device);
	if (device->done != NULL) {
		fuse_unmount(device);
	} else if (device->volume->device[FRONT_block] != NULL) { /* V47: is made on this */
		front_block.changed(device->volume->device[FRONT_block]);
	}
	devices_poke(device->front->iod);
}

static void fuse_mounted(struct worker_job *job);

static void fuse_begin(struct fuse_device *device)
{
	device->state = FUSE_MOUNTING;
	device->front->idle = false;
	device->job.run = fuse_mount_run;
	device->job.done = fuse_mounted;
	worker_submit(device->front->iod->worker, FUSE_QUEUE, &device->job);
}

static void fuse_on_retry(void *ctx)
{
	fuse_begin(ctx);
}

/* The volume goes on without its device; what is in the way may go away. */
static void fuse_block(struct fuse_device *device)
{
	fuse_note_missing(device);
	if (device->spare >= 0) {
		close(device->spare);
		device->spare = -1;
	}
	if (device->fd >= 0) {
		close(device->fd); /* a mount that nobody serves is dead with it */
		device->fd = -1;
	}
	device->state = FUSE_BLOCKED;
	if (device->done != NULL) {
		fuse_unmount(device);
	} else {
		loop_timer_set(device->front->iod->loop, &device->timer, VX_DEVICE_RETRY_MS,
			       fuse_on_retry, device);
	}
	devices_poke(device->front->iod);
}

static void fuse_mounted(struct worker_job *job)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)job - offsetof(struct fuse_device, job));

	if (job->error == 0 && device->error == 0) {
		device->error = fuse_server_create(device->volume->vio, device->fd,
						   fuse_on_ask, device, &device->server);
		snprintf(device->reason, sizeof(device->reason), "%s", vx_strerror(device->error));
	} else if (job->error != 0) {
		device->error = job->error;
		snprintf(device->reason, sizeof(device->reason), "too many jobs wait");
	}
	if (device->error != 0) {
		fuse_block(device);
		return;
	}
	device->permissions = device->volume->permissions.current;
	fuse_server_set_permissions(device->server, &device->permissions);
	device->call.lane = device->volume->vio->lane;
	device->call.ctx = device->server;
	device->call.run = fuse_run_start;
	device->call.done = fuse_serving;
	lane_call_send(&device->call);
}

/* V103: this comes before any block device of the volume, also one that a user sets up on its file. */
static void fuse_tell_udev(struct fuse_device *device)
{
	device->is_snapshot = device->volume->conf->is_snapshot;

	int error = volume_facts_set_snapshot(device->name, device->is_snapshot);

	if (error != 0) {
		log_err("%s: udev cannot be told whether it is a snapshot: %s", device->name, vx_strerror(error));
	}
}

static int fuse_add(void *state, struct volume *volume, void **out_device)
{
	struct fuse_front *front = state;
	struct fuse_device *device = record_alloc(1, sizeof(*device));

	device->front = front;
	device->volume = volume;
	device->fd = device->spare = -1;
	device->length = volume->conf->length;
	snprintf(device->name, sizeof(device->name), "%s/%s", volume->conf->group,
		 volume->conf->name);
	fuse_where(front, volume, device->path, sizeof(device->path));
	LIST_INSERT_HEAD(&front->devices, device, link);
	fuse_tell_udev(device);
	fuse_begin(device);
	*out_device = device;
	return 0;
}

static void fuse_changed(void *what)
{
	struct fuse_device *device = what;
	const struct device_permissions *permissions = &device->volume->permissions.current;
	bool same = device_permissions_are_same(&device->permissions, permissions);

	if (device->is_snapshot != device->volume->conf->is_snapshot) {
		fuse_tell_udev(device);
	}
	if (device->server != NULL && !same) { /* otherwise a chown by hand stays */
		device->permissions = *permissions;
		fuse_server_set_permissions(device->server, permissions);
	}
	if (device->server != NULL && device->state != FUSE_ENDING &&
	    (device->length != device->volume->conf->length || !same)) {
		fuse_server_resized(device->server);
	}
	device->length = device->volume->conf->length;
}

static bool fuse_is_busy(void *state)
{
	struct fuse_front *front = state;
	const struct fuse_device *device;

	if (front->idle) {
		return false;
	}
	LIST_FOREACH(device, &front->devices, link)
	{
		if (device->state == FUSE_MOUNTING || device->done != NULL) {
			return true;
		}
	}
	front->idle = true;
	return false;
}

static const char *fuse_trouble(const void *device)
{
	return ((const struct fuse_device *)device)->trouble;
}

bool front_fuse_serves(const struct volume *volume)
{
	const struct fuse_device *device = volume->device[FRONT_fuse];

	return device != NULL && device->state == FUSE_SERVING;
}

static void fuse_remove(void *state, void *what, void (*done)(void *ctx), void *ctx)
{
	struct fuse_device *device = what;

	(void)state;
	device->done = done;
	device->front->idle = false;
	device->ctx = ctx;
	if ((device->state == FUSE_SERVING && !device->looking) || device->state == FUSE_BLOCKED) {
		loop_timer_cancel(&device->timer);
		fuse_unmount(device);
	}
}

const struct front_ops front_fuse = {
	.name = "fuse",
	.start = fuse_start,
	.stop = fuse_stop,
	.check = fuse_check,
	.add = fuse_add,
	.changed = fuse_changed,
	.is_busy = fuse_is_busy,
	.remove = fuse_remove,
	.trouble = fuse_trouble,
	.where = fuse_where,
};
