// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The block front end (V47): a driver makes the kernel's device of a volume, and this file decides when,
 * and gives it its nodes.
 *
 *   add -> attach -> make nodes -> (resize, update nodes) -> remove nodes -> detach -> remove: gone
 *            ^                                                                 |
 *            +-----------------------------------------------------------------+
 *
 * What is to be done follows from the volume and the node whenever one of them changed, or a step
 * ended (block_next). A step that failed is tried again 5 s later. A node that waits to leave detaches:
 * the device then ends when nobody uses it, so that an open that stays is one that somebody needs. If the
 * leave is cancelled, the same one is attached again.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/device/sysfs.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/front/block_device.h"
#include "volio/front/block_users.h"
#include "volio/front/device/device_paths.h"
#include "volio/front/fronts.h"
#include "volio/link/cluster.h"
#include "volio/front/device/place.h"
#include "volio/os/users.h"

#define BLOCK_OF(member, pointer) \
	((struct block_device *)((char *)(pointer) - offsetof(struct block_device, member)))

static void block_where(void *front, const struct volume *volume, char *out, size_t size)
{
	(void)front;
	device_path(DEVICE_PATH_BLOCK, volume->conf->group, volume->conf->name, out, size);
}

static bool block_wanted(const struct volume *volume)
{
	return !volume->conf->awaits_image;
}

dev_t front_block_device(const struct volume *volume, char *out_anchor)
{
	const struct block_device *device = volume->device[FRONT_block];

	if (device == NULL || volume->block_opens == 0 || device->nodes.device == 0) {
		out_anchor[0] = '\0';
		return 0;
	}
	memcpy(out_anchor, device->nodes.anchor, BLOCK_PATH_MAX);
	return device->nodes.device;
}

/* The first striped plex gives the preferred sizes. */
static struct block_geometry block_geometry_of(const struct volume *volume)
{
	const struct volconf *conf = volume->conf;
	struct block_geometry geometry = { .length = conf->length,
				     .logical_block = volume_block(volume),
				     .physical_block = volume_physical_block(volume),
				     .read_only = volume->vio->read_only,
				     .writes_through = volume_writes_through(volume) };

	for (uint32_t i = 0; i < conf->plexes && geometry.optimal_io == 0; i++) {
		const struct layout *layout = &conf->plex[i].layout;

		if (layout->columns > 1 && layout->stripe * layout->columns <= UINT32_MAX) {
			geometry.minimum_io = (uint32_t)layout->stripe;
			geometry.optimal_io = geometry.minimum_io * layout->columns;
		}
	}
	return geometry;
}

/* ---- steps ---- */

static void block_next(struct block_device *device);

static void block_on_retry(void *ctx)
{
	block_next(ctx);
}

static void block_tell(struct block_device *device)
{
	const char *path = device->nodes.path;

	if (device->step.error == 0 && device->trouble[0] != '\0') {
		log_notice("%s: the block device works again", path);
		device->trouble[0] = '\0';
	} else if (device->step.error != 0 && strcmp(device->trouble, device->step.reason) != 0) {
		memcpy(device->trouble, device->step.reason, sizeof(device->trouble));
		log_err("%s: TROUBLE WITH THIS BLOCK DEVICE: %s", path, device->step.reason);
	}
}

/* The device works without discards, so a failure is no trouble. Returns true if it is worth another try. */
static bool block_take_discards(struct block_device *device)
{
	const bool is_mounted = device->step.error == -EBUSY;

	if (device->step.error != 0 && !device->lost_discards) {
		log_warning("%s: the kernel has turned the discards of this loop device off under a snapshot, and they stay off until %s",
			    device->nodes.path,
			    is_mounted ? "it is unmounted" : "the volume is started again");
	}
	device->lost_discards = device->step.error != 0;
	device->step.error = 0;
	device->was_linked = is_mounted;
	return is_mounted && device->volume != NULL;
}

/* Takes the result of the step over. Returns true if the next step has to wait a while. */
static bool block_take(struct block_device *device, enum block_work work)
{
	struct block_step *step = &device->step;

	if (work == BLOCK_RESUME_DISCARDS) {
		return block_take_discards(device);
	}
	if (work == BLOCK_UNPROTECT && step->error == -ESTALE) {
		log_warning("%s: cached writes are discarded, because another node had the volume when they were made",
			    device->nodes.path);
		step->error = 0;
	}
	if ((work == BLOCK_PROTECT || work == BLOCK_UNPROTECT) && step->error == 0) {
		device->is_protected = work == BLOCK_PROTECT;
		device->is_new = false;
		if (device->volume != NULL) {
			holder_set_protected(device->volume, device->is_protected);
		}
	}
	if (work == BLOCK_RESIZE && step->error == -EOPNOTSUPP) {
		device->fixed_length = true;
		step->error = 0;
		return false;
	}
	if (work == BLOCK_NODES_UPDATE) {
		device->nodes_failed = step->error != 0;
		device->opens.guard_starts = 0;
		device->watch = device->nodes.wanted && step->error == 0 ?
					block_watcher_add(&device->front->watcher, device->nodes.path) : -1;
		if (device->volume != NULL && device->watch >= 0) {
			device->kernel_watch = block_watcher_add_kernel_node(&device->front->watcher, device->nodes.device);
			block_lease_watched(device->volume);
		}
		if (device->nodes.wanted) {
			block_uevent_change(device->nodes.device); /* V103: systemd learns of the nodes */
		}
	}
	if (step->error != 0) {
		return device->volume != NULL || device->attached;
	}
	if (work == BLOCK_ATTACH || work == BLOCK_RESIZE) {
		device->attached = true;
		device->is_new |= work == BLOCK_ATTACH;
		device->nodes.device = step->device;
		device->geometry = device->next_geometry;
	} else if (work == BLOCK_DETACH) {
		bool lost = device->lost;

		device->attached = device->replace = device->lost = false;
		return lost && device->volume != NULL;
	}
	return work == BLOCK_FIND_USER && !device->replace && device->volume != NULL;
}

static void block_ended(struct block_step *step)
{
	struct block_device *device = BLOCK_OF(step, step);
	struct iod *iod = device->front->iod;
	enum block_work work = device->work;
	bool later = block_take(device, work);

	device->work = BLOCK_IDLE;
	if (work == BLOCK_ATTACH || work == BLOCK_DETACH) {
		loop_sweeper_kick(device->front->sweeper);
	}
	if (work == BLOCK_DETACH || (device->volume != NULL && !volume_is_leaving(device->volume))) {
		block_tell(device);
	}
	if (later) {
		block_opens_follow(device);
		loop_timer_set(iod->loop, &device->timer, step->error != 0 || work != BLOCK_FIND_USER ?
			       VX_DEVICE_RETRY_MS : VX_BLOCK_LOOK_MS, block_on_retry, device);
	} else {
		block_next(device);
	}
	devices_poke(iod);
}

static struct block_step *block_begin(struct block_device *device, enum block_work work)
{
	device->work = work;
	device->front->idle = false;
	device->step.error = 0;
	device->step.done = block_ended;
	return &device->step;
}

static void block_job_run(struct worker_job *job)
{
	struct block_device *device = BLOCK_OF(job, job);
	struct user user = { .device = device->nodes.device };

	if (device->work == BLOCK_NODES_UPDATE) {
		device->step.error = block_nodes_update(&device->nodes, device->step.reason);
	} else if (device->work == BLOCK_PROTECT || device->work == BLOCK_UNPROTECT) {
		device->step.error = block_users_call(device->nodes.anchor, device->work == BLOCK_PROTECT ? LOOP_PROTECT : LOOP_UNPROTECT);
		snprintf(device->step.reason, sizeof(device->step.reason), "its read-only flag cannot be changed: %s",
			 vx_strerror(device->step.error));
	} else if (device->work == BLOCK_FIND_USER) {
		users_find(&user, 1, USERS_OPENS, nullptr);
		block_users_probe(&user, &device->nodes.anchor, 1);
		device->replace = user.who[0] == '\0';
	} else {
		block_nodes_remove(&device->nodes);
	}
}

static void block_job_done(struct worker_job *job)
{
	struct block_device *device = BLOCK_OF(job, job);

	if (job->error != 0) {
		device->step.error = job->error;
		snprintf(device->step.reason, sizeof(device->step.reason), "too many jobs wait");
	}
	block_ended(&device->step);
}

/* One queue for all devices: they share directories, which come and go with them. */
static void block_job(struct block_device *device, enum block_work work, void (*done)(struct worker_job *job))
{
	block_begin(device, work);
	device->job.run = block_job_run;
	device->job.done = done;
	worker_submit(device->front->iod->worker, work == BLOCK_NODES_UPDATE || work == BLOCK_DESTROY ? "block nodes" : "",
		      &device->job);
}

/* ---- what comes next ---- */

/* One for reads only, or not any more, is another one; first nobody must use the old one. */
static void block_attach(struct block_device *device)
{
	device->next_geometry = block_geometry_of(device->volume);
	if (block_is_held(device) && device->geometry.read_only != device->next_geometry.read_only) {
		return; /* front_block_poke() when it ends */
	}
	if (block_is_held(device) && device->fixed_length) {
		device->next_geometry.length = device->geometry.length;
	}
	if (block_is_held(device)) {
		device->next_geometry.writes_through = device->geometry.writes_through;
	}
	/* V182: the writes become durable before the cache is hidden, and stay so while that device exists. */
	device->volume->vio->block_writes_through = device->next_geometry.writes_through;
	device->front->driver->attach(device->state, &device->next_geometry, block_begin(device, BLOCK_ATTACH));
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

	if (device->front->going == 0) {
		return false;
	}
	LIST_FOREACH(other, &device->front->devices, link)
	{
		if (other->volume == NULL && strcmp(other->nodes.anchor, device->nodes.anchor) == 0) {
			return true;
		}
	}
	return false;
}

static void block_gone(struct worker_job *job)
{
	struct block_device *device = BLOCK_OF(job, job);
	void (*done)(void *ctx) = device->done;
	void *ctx = device->ctx;
	const struct iod *iod = device->front->iod;

	device->front->going--;
	loop_sweeper_kick(device->front->sweeper);
	LIST_REMOVE(device, link);
	free(device);
	block_each(iod, false); /* one may wait for its place */
	done(ctx);
}

static void block_destroyed(void *device)
{
	block_job(device, BLOCK_DESTROY, block_gone);
}

/* Returns true if it has begun to change the nodes. */
static bool block_update_nodes(struct block_device *device, bool shown)
{
	struct block_nodes *nodes = &device->nodes;

	nodes->set_permissions = shown && (device->nodes_failed ||
		!device_permissions_are_same(&nodes->permissions, &device->volume->permissions.current));
	if (!nodes->set_permissions && nodes->wanted == shown && !device->nodes_touched) {
		return false;
	}
	device->nodes_touched = false;
	nodes->wanted = shown;
	if (shown) {
		nodes->permissions = device->volume->permissions.current;
	}
	block_job(device, BLOCK_NODES_UPDATE, block_job_done);
	return true;
}

static bool block_lacks_discards(struct block_device *device)
{
	char dir[PATH_MAX];

	if (device->volume->conf->linked != 0 || !device->was_linked || device->front->driver->resume_discards == NULL) {
		return false;
	}
	device->was_linked = sysfs_block_dir(device->nodes.device, dir) == 0 && !sysfs_takes_discards(dir);
	device->lost_discards &= device->was_linked;
	return device->was_linked;
}

static void block_next_attached(struct block_device *device)
{
	const struct block_driver *driver = device->front->driver;
	const struct volume *volume = device->volume;
	bool stays;

	device->lost = device->lost || (volume != NULL && !block_is_held(device)); /* losetup -D */
	stays = volume != NULL && !device->lost && !device->replace && !block_leaves(device) &&
		(device->geometry.read_only || !volume->vio->read_only);
	if (block_update_nodes(device, stays)) {
		return;
	}
	if (!stays) {
		driver->detach(device->state, block_begin(device, BLOCK_DETACH));
	} else if (device->is_protected != holder_is_other(volume) || (device->is_protected && device->is_new)) {
		block_job(device, holder_is_other(volume) ? BLOCK_PROTECT : BLOCK_UNPROTECT, block_job_done);
	} else if (device->geometry.length != volume->conf->length && !device->fixed_length) {
		device->next_geometry = device->geometry;
		device->next_geometry.length = volume->conf->length;
		driver->resize(device->state, &device->next_geometry, block_begin(device, BLOCK_RESIZE));
	} else if (device->geometry.length != volume->conf->length || device->geometry.read_only != volume->vio->read_only) {
		block_job(device, BLOCK_FIND_USER, block_job_done);
	} else if (block_lacks_discards(device)) {
		driver->resume_discards(device->state, block_begin(device, BLOCK_RESUME_DISCARDS));
	}
}

static void block_next(struct block_device *device)
{
	const struct block_driver *driver = device->front->driver;

	device->was_linked |= device->volume != NULL && device->volume->conf->linked != 0;
	block_opens_follow(device);
	if (device->work != BLOCK_IDLE) {
		return; /* block_ended() */
	}
	loop_timer_cancel(&device->timer);
	if (device->attached) {
		block_next_attached(device);
	} else if (device->volume == NULL && driver == NULL) {
		block_destroyed(device);
	} else if (device->volume == NULL) {
		device->work = BLOCK_DESTROY;
		device->front->idle = false;
		driver->destroy(device->state, block_destroyed, device);
	} else if (driver != NULL && (driver->is_ready == NULL || driver->is_ready(device->state)) &&
		   !block_leaves(device) && !block_is_taken(device)) {
		block_attach(device);
	}
}

static int block_add(void *state, struct volume *volume, void **out_device)
{
	struct block_front *front = state;
	struct block_device *device = record_alloc(1, sizeof(*device));
	const char *group = volume->conf->group, *name = volume->conf->name;

	device->front = front;
	device->volume = volume;
	device->is_snapshot = volume->conf->is_snapshot;
	device_path(DEVICE_PATH_ANCHOR, group, name, device->nodes.anchor, BLOCK_PATH_MAX);
	device_path(DEVICE_PATH_BLOCK, group, name, device->nodes.path, BLOCK_PATH_MAX);
	if (front->driver == NULL) {
		memcpy(device->trouble, front->trouble, sizeof(device->trouble));
	} else if ((device->state = front->driver->create(volume, device->nodes.anchor)) == NULL) {
		free(device);
		return -ENOMEM;
	}
	LIST_INSERT_HEAD(&front->devices, device, link);
	*out_device = device;
	block_next(device);
	return 0;
}

static void block_changed(void *what)
{
	struct block_device *device = what;

	if (device->volume != NULL && device->is_snapshot != device->volume->conf->is_snapshot) {
		device->is_snapshot = device->volume->conf->is_snapshot;
		block_uevent_change(device->nodes.device);
	}
	block_next(device);
}

static void block_follow_holder(void *what)
{
	struct block_device *device = what;

	if (device->is_protected != holder_is_other(device->volume) && device->attached) {
		block_next(device);
	} else {
		block_opens_follow(device);
	}
}

static bool block_is_busy(void *state)
{
	struct block_front *front = state;
	const struct block_device *device;

	if (front->idle) {
		return false;
	}
	LIST_FOREACH(device, &front->devices, link)
	{
		if (device->work != BLOCK_IDLE) {
			return true;
		}
	}
	front->idle = true;
	return false;
}

static dev_t block_device_number(const void *what)
{
	const struct block_device *device = what;

	return block_is_held(device) ? device->nodes.device : 0;
}

static bool block_has_lost_discards(const void *device)
{
	return ((const struct block_device *)device)->lost_discards;
}

static uint64_t block_length(const void *what)
{
	const struct block_device *device = what;

	return device->geometry.length;
}

static const char *block_trouble(const void *device)
{
	return ((const struct block_device *)device)->trouble;
}

static void block_remove(void *state, void *what, void (*done)(void *ctx), void *ctx)
{
	struct block_device *device = what;
	struct volume *volume = device->volume;

	(void)state;
	device->front->going++;
	device->volume = NULL;
	holder_set_found(volume, "");
	holder_set_protected(volume, false);
	device->done = done;
	device->ctx = ctx;
	block_next(device);
}

/* ---- is the way free? ---- */

struct block_check {
	struct worker_job job;
	struct gather *gather;
	char reason[VX_REASON_MAX];
	int error;
	size_t count;
	char path[][BLOCK_PATH_MAX];
};

static void block_check_run(struct worker_job *job)
{
	struct block_check *check = (struct block_check *)job;

	for (size_t i = 0; i < check->count && check->error == 0; i++) {
		check->error = place_check_loop(path_device_dir(), check->path[i], false, check->reason);
	}
}

static void block_checked(struct worker_job *job)
{
	struct block_check *check = (struct block_check *)job;

	gather_end(check->gather, job->error != 0 ? job->error : check->error,
		   job->error != 0 ? "too many jobs wait" : check->reason);
	free(check);
}

/* A node of this front end stays, or goes before the next one comes. */
static void block_check_add(const struct block_front *front, struct block_check *check,
			    const char *group, const char *volume)
{
	char *path = check->path[check->count];
	const struct block_device *device;

	device_path(DEVICE_PATH_BLOCK, group, volume, path, BLOCK_PATH_MAX);
	LIST_FOREACH(device, &front->devices, link)
	{
		if (device->nodes.wanted && !device->nodes_failed && strcmp(device->nodes.path, path) == 0) {
			return;
		}
	}
	check->count++;
}

static void block_check(void *state, const Vx__IodDevices *devices, struct gather *gather)
{
	const struct block_front *front = state;
	struct block_check *check = record_alloc(1, sizeof(*check) + devices->n_volume * BLOCK_PATH_MAX);

	for (size_t i = 0; i < devices->n_volume; i++) {
		block_check_add(front, check, devices->group, devices->volume[i]);
	}
	if (check->count == 0) {
		free(check);
		return;
	}
	check->gather = gather;
	check->job.run = block_check_run;
	check->job.done = block_checked;
	gather_add(gather);
	worker_submit(front->iod->worker, "block nodes", &check->job);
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

/* ---- opens, and udev ---- */

static void block_on_event(void *ctx, int watch, enum block_event event)
{
	const struct block_front *front = ctx;
	struct block_device *device;

	LIST_FOREACH(device, &front->devices, link)
	{
		bool own_node = device->watch == watch;

		if (own_node && device->attached && event == BLOCK_WRITTEN) {
			block_uevent_change(device->nodes.device);
		}
		if (device->volume == NULL || (!own_node && device->kernel_watch != watch)) {
			continue;
		}
		if (event == BLOCK_TOUCHED) {
			device->nodes_touched |= own_node;
			block_next(device);
			continue;
		}
		if (event == BLOCK_OPENED) {
			block_lease_opened(device->volume);
		} else {
			block_lease_closed(device->volume);
		}
		block_search_stir(device);
	}
}

static void block_report_opens(void *device)
{
	block_watcher_read(&((struct block_device *)device)->front->watcher);
}

/* udev could not read the device while another node had it. */
static void block_leased(void *what)
{
	const struct block_device *device = what;

	if (device->attached) {
		block_uevent_change(device->nodes.device);
	}
}

/* ---- the front end ---- */

static bool block_is_opening(void *ctx, pid_t pid)
{
	const struct iod *iod = ctx;
	const struct block_front *front = iod->front[FRONT_block];
	const struct block_device *device;

	LIST_FOREACH(device, &front->devices, link)
	{
		if (device->work == BLOCK_ATTACH && loop_driver_is_opening(device->state, pid)) {
			return true;
		}
	}
	return false;
}

static struct front_driver block_describe_driver(const void *state)
{
	const struct block_front *front = state;

	if (front->driver == NULL) {
		return (struct front_driver){ "", front->trouble, false };
	}
	return (struct front_driver){ front->driver->name, front->fallback, front->grows_in_use };
}

static void block_stop(void *state);

static int block_start(struct iod *iod, void **out_front)
{
	struct block_front *front = record_alloc(1, sizeof(*front));
	const char *name = conf_get(iod->conf, CONF_block_driver);
	char reason[VX_REASON_MAX];


	int rc = loop_sweeper_start(iod->loop, &front->sweeper);

	if (rc != 0) {
		log_err("volumes get no block devices: cannot start a thread: %s", vx_strerror(rc));
		free(front);
		return rc;
	}
	front->iod = iod;
	front->driver = block_driver_choose(name, iod->ring_kind == RING_IO_URING, reason);
	if (front->driver == NULL) {
		snprintf(front->trouble, sizeof(front->trouble), "vxha.conf says block_driver = %s, but %.300s", name, reason);
		log_err("volumes get no block devices: %s", front->trouble);
	} else {
		snprintf(front->fallback, sizeof(front->fallback), "%s", reason);
		front->grows_in_use = front->driver->can_resize == NULL || front->driver->can_resize();
		log_info("block devices are made by %s%s%s", front->driver->name,
			 reason[0] != '\0' ? ", because " : "", reason);
	}
	if (front->driver == &block_driver_loop) {
		iod->opens.is_block = block_is_opening;
	}
	rc = device_paths_link_blk();
	if (rc != 0) {
		log_warning("%s/blk cannot be made a link to dsk: %s", path_device_dir(), vx_strerror(rc));
	}
	LIST_INIT(&front->devices);
	block_watcher_start(&front->watcher, iod->loop, block_on_event, front);
	front->guard = (struct open_guard){ .loop = iod->loop, .opened = block_opens_on_open, .ctx = front };
	rc = block_search_start(front);
	if (rc != 0) { /* V230: no mount would be noticed. */
		log_err("volumes get no block devices: cannot watch the mount table: %s", vx_strerror(rc));
		block_stop(front);
		return rc;
	}
	*out_front = front;
	return 0;
}

static void block_stop(void *state)
{
	struct block_front *front = state;

	loop_sweeper_stop(front->sweeper);
	block_watcher_stop(&front->watcher);
	open_guard_stop(&front->guard);
	block_search_stop(front);
	loop_timer_cancel(&front->timer);
	free(front);
}

const struct front_ops front_block = {
	.name = "block",
	.start = block_start,
	.stop = block_stop,
	.check = block_check,
	.wanted = block_wanted,
	.add = block_add,
	.changed = block_changed,
	.is_busy = block_is_busy,
	.look = block_look,
	.list_mounts = block_list_mounts,
	.find_user = block_find_user,
	.cache = block_cache,
	.report_opens = block_report_opens,
	.leased = block_leased,
	.find_mounts = block_find_mounts,
	.follow_holder = block_follow_holder,
	.is_changing = block_is_changing,
	.device_number = block_device_number,
	.length = block_length,
	.driver = block_describe_driver,
	.leaving = front_block_leave,
	.opens_changed = front_block_poke,
	.remove = block_remove,
	.trouble = block_trouble,
	.has_lost_discards = block_has_lost_discards,
	.where = block_where,
};
