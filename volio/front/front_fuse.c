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
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/timeouts.h"
#include "base/volume_facts.h"
#include "volio/front/block_users.h"
#include "volio/front/device_paths.h"
#include "volio/front/fronts.h"
#include "volio/os/file_position.h"
#include "volio/front/fuse_queues.h"
#include "volio/front/fuse_serve.h"
#include "volio/os/killed.h"
#include "volio/os/mount_spare.h"
#include "volio/os/mounts.h"
#include "volio/front/place.h"
#include "volio/os/users.h"
#include "volio/volume/volume.h"

#define FUSE_QUEUE "mount"
#define FUSE_KILLED_QUEUE "killed"
#define FUSE_PATH_MAX 512 /* of those that are checked */

LIST_HEAD(fuse_list, fuse_device);

struct fuse_front {
	struct iod *iod;
	struct fuse_list devices;
	struct loop_timer timer; /* looks at who waits */
	int mount_table;	 /* /proc/self/mountinfo, which reports changes; -1: none */
	bool idle;		 /* no device became busy since fuse_is_busy() last found none */
};

enum fuse_state { FUSE_MOUNTING, FUSE_BLOCKED, FUSE_SERVING, FUSE_ENDING };

struct fuse_device {
	LIST_ENTRY(fuse_device) link;
	struct fuse_front *front;
	struct volume *volume;
	struct fuse_server *server;
	struct fuse_queues *queues;
	enum fuse_state state;
	struct worker_job job;
	struct lane_call call;
	struct loop_timer timer; /* BLOCKED */
	int fd, error;
	bool mounted;
	bool is_snapshot;   /* as udev was told */
	dev_t file_system;  /* of the mount */
	int spare;	    /* mount_spare.h; negative: none */
	uint64_t verify_ms; /* SERVING: when to verify that the mount is there; 0: not due */
	pid_t refused_pid;  /* the last one in the log (V65) */
	uint64_t length; /* that the kernel may remember */
	/* SERVING: who waits at the gate */
	bool looking; /* also while the spare mount is attached */
	struct fuse_waiting waiting;
	struct lane_call waiting_call;
	struct worker_job waiting_job;
	char name[2 * VX_NAME_MAX + 2]; /* GROUP/VOLUME */
	char path[PATH_MAX];
	char link_path[FUSE_PATH_MAX]; /* "": it has no link (V69) */
	char link_reason[VX_REASON_MAX]; /* why that could not be made; "": it could */
	struct device_permissions permissions; /* that the server was given last */
	char reason[VX_REASON_MAX];  /* of error */
	char trouble[VX_REASON_MAX]; /* the last one that was told; "": none */
	void (*done)(void *ctx); /* of remove */
	void *ctx;
};

static void fuse_where(void *front, const struct volume *volume, char *out, size_t size)
{
	(void)front;
	device_path(volume->group->iod, DEVICE_PATH_FILE, volume->conf->group, volume->conf->name, out, size);
}

static void fuse_on_timer(void *ctx);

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
	front = calloc(1, sizeof(*front));
	if (front == NULL) {
		return -ENOMEM;
	}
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
			fuse_queues_free(device->queues); /* of an earlier try */
			device->queues = fuse_queues_open(device->fd, device->path);
			if (device->link_path[0] == '\0' ||
			    place_link(path_device_dir(), device->link_path, device->link_reason) == 0) {
				device->link_reason[0] = '\0';
			}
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
	if (device->link_path[0] != '\0') {
		place_unlink(path_device_dir(), device->link_path);
	}
	if (device->spare >= 0) {
		close(device->spare);
	}
	device->spare = -1;
	device->mounted = false;
}

static void fuse_restore_run(struct worker_job *job)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)job - offsetof(struct fuse_device, job));

	device->error = place_make(path_device_dir(), device->path, device->reason);
	if (device->error == 0) {
		device->error = mount_spare_attach(&device->spare, device->path);
		snprintf(device->reason, sizeof(device->reason), "%.300s: cannot mount: %s",
			 device->path, strerror(-device->error));
	}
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
	struct fuse_check *check = calloc(1, sizeof(*check) + devices->n_volume * sizeof(check->path[0]));

	if (check == NULL) {
		log_bug("out of memory");
	}
	check->gather = gather;
	for (size_t i = 0; i < devices->n_volume; i++) {
		char *path = check->path[check->count];

		device_path(front->iod, DEVICE_PATH_FILE, devices->group, devices->volume[i], path,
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
	fuse_queues_free(device->queues);
	opens_remove_all(&device->front->iod->opens, device->volume, front_fuse.name);
	if (done == NULL) { /* V66: only its connection has ended */
		device->server = NULL;
		device->queues = NULL;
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

static void fuse_unmount(struct fuse_device *device)
{
	device->state = FUSE_ENDING;
	device->job.run = fuse_unmount_run;
	device->job.done = fuse_unmounted;
	worker_submit(device->front->iod->worker, FUSE_QUEUE, &device->job);
}

static void fuse_note_present(struct fuse_device *device)
{
	if (device->trouble[0] != '\0') {
		log_notice("dg=%s vol=%s: the device is there now", device->volume->conf->group,
			   device->volume->conf->name);
		device->trouble[0] = '\0';
	}
}

static void fuse_note_missing(struct fuse_device *device)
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

/* ---- V30: who waits at the gate and is being killed ---- */

static void fuse_look_call(struct fuse_device *device, void (*run)(struct lane_call *call),
			   void (*done)(struct lane_call *call))
{
	device->waiting_call = (struct lane_call){ .lane = device->volume->vio->lane,
						   .ctx = &device->waiting,
						   .run = run,
						   .done = done };
	lane_call_send(&device->waiting_call);
}

static void fuse_look_end(struct lane_call *call)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)call - offsetof(struct fuse_device, waiting_call));

	device->looking = false;
	if (device->done != NULL) {
		fuse_unmount(device);
	}
}

static void fuse_look_run(struct worker_job *job)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)job - offsetof(struct fuse_device, waiting_job));

	for (uint32_t i = 0; i < VX_VOLUME_REQUESTS; i++) {
		struct fuse_waiter *waiter = &device->waiting.of[i];

		waiter->killed =
			waiter->unique != 0 && killed_look(waiter->thread, &waiter->process);
	}
}

static void fuse_looked(struct worker_job *job)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)job - offsetof(struct fuse_device, waiting_job));

	fuse_look_call(device, fuse_run_withdraw, fuse_look_end);
}

static void fuse_listed(struct lane_call *call)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)call - offsetof(struct fuse_device, waiting_call));

	if (device->waiting.count == 0) {
		fuse_look_end(call);
		return;
	}
	device->waiting_job.run = fuse_look_run;
	device->waiting_job.done = fuse_looked;
	worker_submit(device->front->iod->worker, FUSE_KILLED_QUEUE, &device->waiting_job);
}

/* ---- V66: a device that was unmounted comes back ---- */

static void fuse_restored(struct worker_job *job)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)job - offsetof(struct fuse_device, job));

	if (job->error == 0 && device->error == 0) {
		log_warning("%s was unmounted by another program, and is mounted again", device->path);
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
		log_warning("%s was unmounted by force: its open files fail, and it is mounted again",
			    device->path);
		fuse_unmount(device);
	} else if (lost) {
		device->looking = true;
		device->job.run = fuse_restore_run;
		device->job.done = fuse_restored;
		worker_submit(device->front->iod->worker, FUSE_QUEUE, &device->job);
	}
}

static void fuse_on_timer(void *ctx)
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
		if ((device->volume->holds != 0 || device->volume->vio->shown_stranded) &&
		    !device->looking) {
			device->looking = true;
			device->waiting.server = device->server;
			fuse_look_call(device, fuse_run_list, fuse_listed);
		}
	}
	loop_timer_set(front->iod->loop, &front->timer, VX_KILLED_MS, fuse_on_timer, front);
}

static void fuse_opened(struct opening *opening, int error, const char *reason)
{
	struct fuse_ask *ask =
		(struct fuse_ask *)((char *)opening - offsetof(struct fuse_ask, opening));

	(void)reason;
	ask->handle = (uint64_t)(uintptr_t)opening->entry | (opening->of_loop ? FUSE_HANDLE_OF_LOOP : 0);
	ask->result = error;
	ask->file = NULL;
	if (error == 0 && ask->write) {
		ask->file = calloc(1, sizeof(*ask->file));
		if (ask->file == NULL) {
			log_bug("out of memory");
		}
		ask->file->handle = ask->handle;
		ask->file->thread = ask->pid;
		ask->file->of_block_device = opening->of_loop;
	}
	fuse_answer(ask);
}

static void fuse_open_volume(struct fuse_device *device, struct fuse_ask *ask)
{
	if (device->done != NULL) {
		fuse_opened(&ask->opening, -ENODEV, "");
	} else {
		volume_open(device->volume, &ask->opening);
	}
}

/* V69: an open for writing must not reach a file system that is mounted from the volume. */
struct fuse_guard {
	struct worker_job job;
	struct fuse_device *device;
	struct fuse_ask *ask;
	struct user user;
	char anchor[BLOCK_PATH_MAX];
};

static void fuse_guard_run(struct worker_job *job)
{
	struct fuse_guard *guard = (struct fuse_guard *)job;

	users_find_mount(&guard->user, guard->device->path);
	block_users_probe(&guard->user, &guard->anchor, 1);
}

/* Not EBUSY: mount(8) repeats that for ever when it sets up a loop device. */
static void fuse_guard_done(struct worker_job *job)
{
	struct fuse_guard *guard = (struct fuse_guard *)job;
	struct fuse_device *device = guard->device;
	struct fuse_ask *ask = guard->ask;

	if (job->error != 0) {
		fuse_opened(&ask->opening, -EAGAIN, "");
	} else if (guard->user.who[0] != '\0') {
		if (ask->pid != device->refused_pid) {
			log_warning("%s: process %d may not open it for writing: %s", device->path,
				    (int)ask->pid, guard->user.who);
		}
		device->refused_pid = ask->pid;
		fuse_opened(&ask->opening, -ETXTBSY, "");
	} else {
		fuse_open_volume(device, ask);
	}
	free(guard);
}

static void fuse_on_open(struct fuse_device *device, struct fuse_ask *ask)
{
	struct iod *iod = device->front->iod;
	struct fuse_guard *guard;

	ask->opening = (struct opening){
		.pid = ask->pid,
		.how = front_fuse.name,
		.write = ask->write,
		.look = ask->look,
		.of_loop = iod->opens.is_block != NULL && iod->opens.is_block(iod->opens.ctx, ask->pid),
		.done = fuse_opened,
	};
	if (!ask->write || ask->opening.of_loop || device->done != NULL ||
	    (device->volume->block_opens == 0 && !opens_has_of(&iod->opens, device->volume))) {
		fuse_open_volume(device, ask);
		return;
	}
	guard = calloc(1, sizeof(*guard));
	if (guard == NULL) {
		log_bug("out of memory");
	}
	guard->device = device;
	guard->ask = ask;
	guard->user.device = front_block_device(device->volume, guard->anchor);
	guard->job.run = fuse_guard_run;
	guard->job.done = fuse_guard_done;
	worker_submit(iod->worker, "", &guard->job);
}

static void fuse_on_release(struct fuse_device *device, struct fuse_ask *ask)
{
	struct opens *opens = &device->front->iod->opens;
	struct open_entry *entry = (struct open_entry *)(uintptr_t)(ask->handle & ~FUSE_HANDLE_OF_LOOP);

	if (opens_has(opens, entry)) {
		opens_remove(opens, entry);
	}
	free(ask->file);
	ask->result = 0;
	fuse_answer(ask);
}

/* V65. A program that goes on after the error must not fill the log. */
static void fuse_on_refused(struct fuse_device *device, struct fuse_ask *ask)
{
	if (ask->result == -ESPIPE && ask->pid != device->refused_pid) {
		device->refused_pid = ask->pid;
		log_warning("%s: process %d expects zeroes after a truncation, but a volume keeps its data: "
			    "write every byte (cp --sparse=never, dd without conv=sparse), or do not "
			    "truncate (dd conv=notrunc)", device->path, (int)ask->pid);
	}
	fuse_answer(ask);
}

static void fuse_position_run(struct worker_job *job)
{
	struct fuse_ask *ask = (struct fuse_ask *)((char *)job - offsetof(struct fuse_ask, job));
	const struct fuse_device *device = fuse_server_owner(ask->server);

	if (file_position_of_writer(ask->pid, device->file_system) > ask->apparent_size) {
		ask->result = -ESPIPE;
	}
}

static void fuse_position_done(struct worker_job *job)
{
	struct fuse_ask *ask = (struct fuse_ask *)((char *)job - offsetof(struct fuse_ask, job));

	fuse_on_refused(fuse_server_owner(ask->server), ask);
}

static void fuse_on_ask(struct mail *mail)
{
	struct fuse_ask *ask = (struct fuse_ask *)((char *)mail - offsetof(struct fuse_ask, mail));
	struct fuse_device *device = fuse_server_owner(ask->server);

	switch (ask->kind) {
	case FUSE_ASK_OPEN:
		fuse_on_open(device, ask);
		break;
	case FUSE_ASK_RELEASE:
		fuse_on_release(device, ask);
		break;
	case FUSE_ASK_POSITION:
		ask->result = 0;
		ask->job.run = fuse_position_run;
		ask->job.done = fuse_position_done;
		worker_submit(device->front->iod->worker, "", &ask->job);
		break;
	case FUSE_ASK_REFUSED:
		fuse_on_refused(device, ask);
		break;
	}
}

static void fuse_mounted(struct worker_job *job)
{
	struct fuse_device *device =
		(struct fuse_device *)((char *)job - offsetof(struct fuse_device, job));

	if (job->error == 0 && device->error == 0) {
		device->error = fuse_server_create(device->volume->vio, device->fd, device->queues,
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
	if (device->link_reason[0] != '\0') {
		log_warning("%s has no name in rdsk: %s", device->path, device->link_reason);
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
	struct fuse_device *device = calloc(1, sizeof(*device));

	if (device == NULL) {
		return -ENOMEM;
	}
	device->front = front;
	device->volume = volume;
	device->fd = device->spare = -1;
	device->length = volume->conf->length;
	snprintf(device->name, sizeof(device->name), "%s/%s", volume->conf->group,
		 volume->conf->name);
	fuse_where(front, volume, device->path, sizeof(device->path));
	device_path(front->iod, DEVICE_PATH_FILE_LINK, volume->conf->group, volume->conf->name,
		    device->link_path, sizeof(device->link_path));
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
