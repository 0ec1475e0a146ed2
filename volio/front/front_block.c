// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The block front end (V47): a loop device on the file of a volume that has block=on.
 *
 *                attach                   detach
 *   add -> OFF -> WORKING -> ON <------> WORKING -> OFF -> remove: gone
 *           ^        |             longer
 *           +--------+ trouble: again 5 s later
 *
 * What is to be done follows from the volume and the node whenever one of them changed, or a job
 * ended (block_next). A node that waits to leave detaches: the kernel then lets go of the file when
 * nobody uses the loop device, so that an open that stays is one that somebody needs. If the leave
 * is cancelled, the same one is attached again.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sysmacros.h>

#include <linux/major.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/timeouts.h"
#include "volio/front/fronts.h"
#include "volio/link/cluster.h"
#include "volio/front/loop_helper.h"
#include "volio/os/users.h"
#include "volio/volume/volume.h"

LIST_HEAD(block_list, block_device);

struct block_front {
	struct iod *iod;
	struct block_list devices;
	struct loop_timer timer; /* a leave waits: for whom? */
};

enum block_state { BLOCK_OFF, BLOCK_WORKING, BLOCK_ON };

struct block_device {
	LIST_ENTRY(block_device) link;
	struct block_front *front;
	struct volume *volume; /* NULL: removed */
	enum block_state state;
	enum block_state next, back; /* WORKING: what it becomes, and with an error */
	enum loop_verb verb;
	bool lost;	     /* somebody else detached it */
	struct loopdev loop; /* WORKING: of the job, but for its opener */
	dev_t device;	     /* its number, also after it was detached; 0: none */
	uint64_t length;     /* that it shows */
	struct worker_job job;
	struct loop_timer timer; /* OFF, trouble: another try */
	int error;
	char reason[VX_REASON_MAX];  /* of error */
	char trouble[VX_REASON_MAX]; /* the last one that was told; "": none */
	void (*done)(void *ctx);     /* of remove */
	void *ctx;
};

void front_block_path(const char *group, const char *volume, char *out, size_t size)
{
	snprintf(out, size, "%s/blk/%s/%s", path_device_dir(), group, volume);
}

static void block_where(void *front, const struct volume *volume, char *out, size_t size)
{
	(void)front;
	front_block_path(volume->conf->group, volume->conf->name, out, size);
}

static bool block_wanted(const struct volume *volume)
{
	return volume->conf->has_block_device;
}

/* ---- jobs (worker) ---- */

static struct block_device *block_of(struct worker_job *job)
{
	return (struct block_device *)((char *)job - offsetof(struct block_device, job));
}

static void block_run(struct worker_job *job)
{
	struct block_device *device = block_of(job);

	device->error = loop_helper_call(device->verb, &device->loop, device->reason);
}

/* ---- life (main thread) ---- */

static void block_next(struct block_device *device);

static void block_on_retry(void *ctx)
{
	block_next(ctx);
}

static void block_tell(struct block_device *device)
{
	if (device->error == 0 && device->trouble[0] != '\0') {
		log_notice("%s: the block device works again", device->loop.path);
		device->trouble[0] = '\0';
	} else if (device->error != 0 && strcmp(device->trouble, device->reason) != 0) {
		memcpy(device->trouble, device->reason, sizeof(device->trouble));
		log_err("%s: TROUBLE WITH THIS BLOCK DEVICE: %s", device->loop.path,
			device->reason);
	}
}

static void block_ended(struct worker_job *job)
{
	struct block_device *device = block_of(job);
	struct iod *iod = device->front->iod;
	bool later;

	if (job->error != 0) {
		device->error = job->error;
		snprintf(device->reason, sizeof(device->reason), "too many jobs wait");
	}
	device->device = device->loop.number >= 0
				 ? makedev(LOOP_MAJOR, (unsigned int)device->loop.number)
				 : 0;
	device->state = device->error == 0 ? device->next : device->back;
	if (device->next == BLOCK_OFF || (device->volume != NULL && !device->volume->leaving)) {
		block_tell(device);
	}
	later = (device->error != 0 || device->lost) &&
		(device->volume != NULL || device->state == BLOCK_ON);
	device->lost = false;
	if (later) {
		device->length = 0; /* not as it should be */
		loop_timer_set(iod->loop, &device->timer, VX_DEVICE_RETRY_MS, block_on_retry, device);
	} else {
		block_next(device);
	}
	devices_poke(iod);
}

static void block_work(struct block_device *device, enum loop_verb verb, enum block_state next)
{
	device->back = device->state;
	device->next = next;
	device->state = BLOCK_WORKING;
	device->error = 0;
	device->verb = verb;
	device->job.run = block_run;
	device->job.done = block_ended;
	worker_submit(device->front->iod->worker, device->loop.path, &device->job);
}

static bool block_is_volume(void *ctx, const struct volume *volume)
{
	return volume == ctx;
}

/* Does the kernel have the file open for it? */
static bool block_is_held(const struct block_device *device)
{
	return opens_has_block(&device->front->iod->opens, block_is_volume, device->volume);
}

/* One for reads only, or not any more, is another one; first nobody must use the old one. */
static void block_attach(struct block_device *device)
{
	const struct volume *volume = device->volume;

	if (device->loop.read_only != volume->vio->read_only && device->loop.number >= 0) {
		if (block_is_held(device)) {
			return; /* front_block_poke() when it ends */
		}
		device->loop.number = -1;
	}
	device->loop.block = volume_block(volume);
	device->loop.read_only = volume->vio->read_only;
	device->length = volume->conf->length;
	block_work(device, LOOP_ATTACH, BLOCK_ON);
}

/* Does this node wait until nobody uses it? */
static bool block_leaves(const struct block_device *device)
{
	return device->volume->group->shared && cluster_is_leaving(device->front->iod->cluster);
}

/* all: those too that wait for another try, which opens their file. */
static void block_each(const struct iod *iod, bool all)
{
	const struct block_front *front = iod->front[FRONT_block];
	struct block_device *device;

	if (front == NULL) {
		return;
	}
	LIST_FOREACH(device, &front->devices, link)
	{
		if (device->volume != NULL && (all || !device->timer.armed)) {
			block_next(device);
		}
	}
}

/* The place may still be that of an older one, which is on its way out. */
static bool block_is_taken(const struct block_device *device)
{
	const struct block_device *other;

	LIST_FOREACH(other, &device->front->devices, link)
	{
		if (other->volume == NULL && strcmp(other->loop.path, device->loop.path) == 0) {
			return true;
		}
	}
	return false;
}

static void block_gone(struct block_device *device)
{
	void (*done)(void *ctx) = device->done;
	void *ctx = device->ctx;
	const struct iod *iod = device->front->iod;

	LIST_REMOVE(device, link);
	free(device);
	block_each(iod, false); /* one may wait for its place */
	done(ctx);
}

static void block_next(struct block_device *device)
{
	const struct volume *volume = device->volume;

	if (device->state == BLOCK_WORKING) {
		return; /* block_ended() */
	}
	loop_timer_cancel(&device->timer);
	if (volume == NULL && device->state == BLOCK_OFF) {
		block_gone(device);
	} else if (device->state == BLOCK_OFF) {
		if (front_fuse_serves(volume) && !block_leaves(device) && !block_is_taken(device)) {
			block_attach(device);
		}
	} else if (volume == NULL || block_leaves(device) ||
		   device->loop.read_only != volume->vio->read_only) {
		block_work(device, LOOP_DETACH, BLOCK_OFF);
	} else if (!block_is_held(device)) { /* losetup -D */
		device->lost = true;
		block_work(device, LOOP_DETACH, BLOCK_OFF);
	} else if (device->length != volume->conf->length) {
		device->length = volume->conf->length;
		block_work(device, LOOP_RESIZE, BLOCK_ON);
	}
}

static int block_add(void *state, struct volume *volume, void **out_device)
{
	struct block_front *front = state;
	struct block_device *device = calloc(1, sizeof(*device));

	if (device == NULL) {
		return -ENOMEM;
	}
	device->front = front;
	device->volume = volume;
	device->loop.number = -1;
	block_where(front, volume, device->loop.path, sizeof(device->loop.path));
	front_table[FRONT_fuse]->where(NULL, volume, device->loop.file, sizeof(device->loop.file));
	LIST_INSERT_HEAD(&front->devices, device, link);
	*out_device = device;
	block_next(device);
	return 0;
}

static void block_changed(void *device)
{
	block_next(device);
}

static bool block_is_busy(const void *state)
{
	const struct block_front *front = state;
	const struct block_device *device;

	LIST_FOREACH(device, &front->devices, link)
	{
		if (device->state == BLOCK_WORKING) {
			return true;
		}
	}
	return false;
}

static const char *block_trouble(const void *device)
{
	return ((const struct block_device *)device)->trouble;
}

static void block_remove(void *state, void *what, void (*done)(void *ctx), void *ctx)
{
	struct block_device *device = what;

	(void)state;
	device->volume = NULL;
	device->done = done;
	device->ctx = ctx;
	block_next(device);
}

/* ---- who uses them ---- */

struct block_look {
	struct worker_job job;
	struct block_front *front;
	struct gather *gather;
	size_t count;
	struct user user[];
};

static void block_look_run(struct worker_job *job)
{
	struct block_look *look = (struct block_look *)job;

	users_find(look->user, look->count);
}

/* The kernel still has the file of one that was detached: somebody uses it. */
static void block_looked(struct worker_job *job)
{
	struct block_look *look = (struct block_look *)job;
	struct opens *opens = &look->front->iod->opens;
	const struct block_device *device;

	LIST_FOREACH(device, &look->front->devices, link)
	{
		for (size_t i = 0; job->error == 0 && i < look->count; i++) {
			const struct user *user = &look->user[i];
			bool hidden = user->who[0] == '\0' && device->state == BLOCK_OFF;

			if (device->volume != NULL && device->device == user->device) {
				opens_use(opens, device->volume, user->pid,
					  hidden ? "its block device is in use" : user->who);
			}
		}
	}
	gather_end(look->gather, job->error, "too many jobs wait");
	free(look);
}

static void block_look(void *state, struct gather *gather)
{
	struct block_front *front = state;
	const struct block_device *device;
	struct block_look *look;
	size_t count = 0;

	LIST_FOREACH(device, &front->devices, link)
	{
		count += device->volume != NULL && device->device != 0;
	}
	if (count == 0) {
		return;
	}
	look = calloc(1, sizeof(*look) + count * sizeof(look->user[0]));
	if (look == NULL) {
		log_bug("out of memory");
	}
	look->front = front;
	look->gather = gather;
	LIST_FOREACH(device, &front->devices, link)
	{
		if (device->volume != NULL && device->device != 0) {
			look->user[look->count++].device = device->device;
		}
	}
	look->job.run = block_look_run;
	look->job.done = block_looked;
	gather_add(gather);
	worker_submit(front->iod->worker, "", &look->job);
}

static void block_on_leave(void *ctx);

static void block_leave_looked(struct gather *gather)
{
	struct block_front *front = gather->ctx;

	free(gather);
	if (cluster_is_leaving(front->iod->cluster)) {
		loop_timer_set(front->iod->loop, &front->timer, VX_BLOCK_LOOK_MS, block_on_leave,
			       front);
	}
}

static void block_on_leave(void *ctx)
{
	struct block_front *front = ctx;
	struct gather *gather = calloc(1, sizeof(*gather));

	if (gather == NULL) {
		log_bug("out of memory");
	}
	gather_begin(gather, block_leave_looked, front);
	block_look(front, gather);
	gather_end(gather, 0, NULL);
}

static void front_block_poke(struct iod *iod)
{
	block_each(iod, false);
}

static void front_block_leave(struct iod *iod)
{
	struct block_front *front = iod->front[FRONT_block];

	block_each(iod, true);
	if (front != NULL) {
		loop_timer_set(iod->loop, &front->timer, VX_BLOCK_LOOK_MS, block_on_leave, front);
	}
}

/* ---- the front end ---- */

static bool block_is_opening(void *ctx, pid_t pid)
{
	const struct iod *iod = ctx;
	const struct block_front *front = iod->front[FRONT_block];
	struct block_device *device;

	LIST_FOREACH(device, &front->devices, link)
	{
		if (atomic_load(&device->loop.opener) == pid) {
			return pid != 0;
		}
	}
	return false;
}

static int block_start(struct iod *iod, void **out_front)
{
	struct block_front *front = calloc(1, sizeof(*front));

	if (front == NULL) {
		return -ENOMEM;
	}
	front->iod = iod;
	LIST_INIT(&front->devices);
	iod->opens.is_block = block_is_opening;
	*out_front = front;
	return 0;
}

static void block_stop(void *state)
{
	struct block_front *front = state;

	loop_timer_cancel(&front->timer);
	free(front);
}

const struct front_ops front_block = {
	.name = "block",
	.start = block_start,
	.stop = block_stop,
	.wanted = block_wanted,
	.add = block_add,
	.changed = block_changed,
	.is_busy = block_is_busy,
	.look = block_look,
	.leaving = front_block_leave,
	.opens_changed = front_block_poke,
	.remove = block_remove,
	.trouble = block_trouble,
	.where = block_where,
};
