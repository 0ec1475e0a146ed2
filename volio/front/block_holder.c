// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V230: finds the shared volumes that this node has in use alone through their block devices.
 *
 * The kernel reports the changes of vxiod's own mount table, and the opens of its own nodes. Any
 * other use shows by its I/O, and its end only by searching again.
 */
#include "volio/front/block_device.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/device/file_systems.h"
#include "base/proto.h"
#include "volio/front/block_mounts.h"
#include "volio/front/block_users.h"

#define MOUNT_TABLE "/proc/self/mountinfo"
#define TICK_MS 250
#define IN_USE_MS 1000 /* between two searches for a user that is no process */
#define PAUSE_MAX_MS 8000
#define QUIET_MS 2000

struct subject {
	dev_t device;
	char name[BLOCK_NAME_MAX], anchor[BLOCK_PATH_MAX];
	bool needs_user, was_hidden;
	pid_t pid;
	/* the result */
	const struct file_system *fs;
	const struct user *user;
};

struct use_search {
	struct worker_job job;
	struct block_front *front; /* NULL: it has stopped */
	bool needs_mounts;
	struct file_systems mounts;
	struct subject *subject;
	struct user *user;
	size_t count;
	struct gather **waiting;
	size_t waiting_count;
};

static bool device_is_shared(const struct block_device *device)
{
	return device->volume != NULL && device->volume->group->shared &&
	       !volume_is_leaving(device->volume) && device->nodes.device != 0;
}

static bool user_is_hidden(const struct volume *volume)
{
	return volume->holder.found != VX__USE_KIND__USE_NONE &&
	       strcmp(volume->holder.who, BLOCK_USER_HIDDEN) == 0;
}

static struct block_device *device_find(const struct block_front *front, dev_t number)
{
	struct block_device *device = LIST_FIRST(&front->devices);

	while (device != NULL && (!device_is_shared(device) || device->nodes.device != number)) {
		device = LIST_NEXT(device, link);
	}
	return device;
}

/* ---- the end of an unmount ---- */

struct unmount {
	struct worker_job job;
	struct volume *volume;
	char anchor[BLOCK_PATH_MAX];
	int error;
};

static void unmount_run(struct worker_job *job)
{
	struct unmount *unmount = (struct unmount *)job;

	unmount->error = block_users_call(unmount->anchor, LOOP_AWAIT_UNMOUNT);
}

static void unmount_on_done(struct worker_job *job)
{
	struct unmount *unmount = (struct unmount *)job;
	struct volume *volume = unmount->volume;
	struct block_device *device = volume->device[FRONT_block];
	const bool stays = job->error != 0 || unmount->error != 0;

	if (device != NULL) {
		device->use.is_unmounting = false;
	}
	if (device != NULL && !device->use.is_mounted &&
	    (volume->conf->exclusive ? stays && block_lease_is_held(volume)
				     : volume->holder.found != VX__USE_KIND__USE_NONE)) {
		holder_set_found(volume, stays ? VX__USE_KIND__USE_HELD : VX__USE_KIND__USE_NONE,
				 BLOCK_USER_HIDDEN);
	}
	volume_busy_end(volume);
	free(unmount);
}

static void unmount_await(struct block_device *device)
{
	if (device->use.is_unmounting) {
		return;
	}

	struct unmount *unmount = record_alloc(1, sizeof(*unmount));

	*unmount = (struct unmount){ .job = { .run = unmount_run, .done = unmount_on_done },
				     .volume = device->volume };
	memcpy(unmount->anchor, device->nodes.anchor, BLOCK_PATH_MAX);
	device->use.is_unmounting = true;
	volume_busy_begin(device->volume);
	worker_submit(device->front->iod->worker, "", &unmount->job);
}

/* ---- one search ---- */

static void search_run(struct worker_job *job)
{
	struct use_search *search = (struct use_search *)job;
	size_t users = 0;

	if (search->needs_mounts) {
		file_systems_find(&search->mounts);
	}
	for (struct subject *at = search->subject; at < search->subject + search->count; at++) {
		for (size_t i = 0; at->fs == NULL && i < search->mounts.count; i++) {
			const struct file_system *fs = &search->mounts.found[i];

			at->fs = file_system_is_on(fs, at->device, at->name) ? fs : NULL;
		}
		if (at->fs == NULL && at->needs_user) {
			search->user[users] = (struct user){ .device = at->device, .pid = at->pid };
			at->user = &search->user[users++];
		}
	}
	users_find(search->user, users);
	for (struct subject *at = search->subject; at < search->subject + search->count; at++) {
		if (at->user != NULL && at->was_hidden) {
			block_users_probe((struct user *)at->user, &at->anchor, 1);
		}
	}
}

/* Other nodes may use other partitions. */
static bool file_system_takes_volume(const struct file_system *fs)
{
	return fs->start_sectors == 0 && !file_system_is_for_clusters(fs->type);
}

static void device_take_mount(struct block_device *device, const struct file_system *fs)
{
	struct volume *volume = device->volume;
	const bool is_sole = volume->conf->exclusive
				     ? block_lease_is_held(volume)
				     : file_system_takes_volume(fs) && !fs->is_read_only;
	char who[USERS_WHO_MAX];

	snprintf(who, sizeof(who), "mounted at %.100s", fs->point);
	holder_set_found(volume, is_sole ? VX__USE_KIND__USE_HELD : VX__USE_KIND__USE_NONE, who);
}

static void search_on_tick(void *ctx);

/* A process counts once it has had the device for HOLDER_OPEN_MS. */
static void device_take_user(struct block_device *device, const struct subject *subject)
{
	struct block_use *use = &device->use;

	if (subject->user->pid != subject->pid) {
		use->counts_ms = clock_ms() + HOLDER_OPEN_MS;
	}
	if (device->volume->holder.found != VX__USE_KIND__USE_NONE ||
	    clock_ms() >= use->counts_ms) {
		holder_set_found(device->volume, VX__USE_KIND__USE_HELD, subject->user->who);
		return;
	}
	use->is_stirred = true;
	use->due_ms = use->counts_ms;
	loop_timer_set(device->front->iod->loop, &device->front->search.timer,
		       use->counts_ms - clock_ms(), search_on_tick, device->front);
}

static void device_take(struct block_device *device, const struct subject *subject, bool has_mounts)
{
	struct volume *volume = device->volume;
	const bool was_mounted = device->use.is_mounted;

	if (has_mounts) {
		device->use.is_mounted = subject->fs != NULL;
		device->use.is_mounted_here = subject->fs != NULL && subject->fs->is_here;
		holder_set_reader(volume, subject->fs != NULL && subject->fs->is_read_only &&
						  file_system_takes_volume(subject->fs));
	}
	device->use.pid = subject->user != NULL ? subject->user->pid : 0;
	if (subject->fs != NULL) {
		device_take_mount(device, subject->fs);
	} else if (subject->user != NULL && subject->user->who[0] != '\0' &&
		   block_lease_is_held(volume)) {
		device_take_user(device, subject);
	} else if (volume->conf->exclusive) {
		/* A search has not looked for a hidden user that was found after it began. */
		const bool has_looked =
			subject->user != NULL && (subject->was_hidden || !user_is_hidden(volume));

		device->use.is_stirred |= was_mounted; /* A process may have it open too. */
		if ((has_looked || was_mounted) && !block_lease_is_asking(volume)) {
			holder_set_found(volume, VX__USE_KIND__USE_NONE, "");
		}
		if (was_mounted) {
			unmount_await(device);
		}
	} else if (has_mounts && volume->holder.found != VX__USE_KIND__USE_NONE) {
		if (was_mounted) {
			holder_set_found(volume, VX__USE_KIND__USE_ENDING, "");
		}
		unmount_await(device);
	}
}

static void search_begin(struct block_front *front);

static void search_on_done(struct worker_job *job)
{
	struct use_search *search = (struct use_search *)job;
	struct block_front *front = search->front;

	for (size_t i = 0; front != NULL && job->error == 0 && i < search->count; i++) {
		struct block_device *device = device_find(front, search->subject[i].device);

		if (device != NULL) {
			device_take(device, &search->subject[i], search->needs_mounts);
		}
	}
	for (size_t i = 0; i < search->waiting_count; i++) {
		gather_end(search->waiting[i], 0, NULL);
	}
	if (front != NULL) {
		front->search.running = NULL;
		front->search.needs_mounts |= job->error != 0;
	}
	if (front != NULL && job->error == 0) {
		search_begin(front);
	}
	free(search->waiting);
	free(search->mounts.found);
	free(search->subject);
	free(search->user);
	free(search);
}

static bool device_is_due(const struct block_device *device)
{
	const struct volume *volume = device->volume;

	if (device->use.is_mounted_here || clock_ms() < device->use.due_ms) {
		return false;
	}
	return volume->holder.found != VX__USE_KIND__USE_NONE || device->use.is_mounted ||
	       (device->use.is_stirred &&
		(!volume->conf->exclusive || block_lease_is_held(volume)));
}

/* V234: a user that is no process can be a mount that came and went between two searches. */
static bool device_has_unknown_user(const struct block_device *device)
{
	return device->volume->holder.found != VX__USE_KIND__USE_NONE && !device->use.is_mounted &&
	       device->use.pid == 0;
}

/* Raw sharing never has a holder, so the searches for one become rare. */
static void device_plan_next(struct block_device *device)
{
	struct block_use *use = &device->use;

	use->is_stirred = false;
	use->pause_ms = MIN(MAX(2 * use->pause_ms, TICK_MS / 2), PAUSE_MAX_MS);
	if (device->volume->holder.found != VX__USE_KIND__USE_NONE) {
		use->pause_ms = use->pid != 0 ? TICK_MS / 2 : IN_USE_MS - TICK_MS / 2;
	}
	use->due_ms = clock_ms() + use->pause_ms;
}

static void search_add(struct use_search *search, struct block_device *device, bool is_due)
{
	const struct volume *volume = device->volume;
	struct subject subject = {
		.device = device->nodes.device,
		.needs_user = is_due && volume->conf->exclusive && !device->use.is_mounted,
		.was_hidden = user_is_hidden(volume),
		.pid = device->use.pid,
	};

	snprintf(subject.name, sizeof(subject.name), "%s/%s", volume->conf->group,
		 volume->conf->name);
	memcpy(subject.anchor, device->nodes.anchor, BLOCK_PATH_MAX);
	PROTO_ADD(search->subject, search->count, subject);
	if (is_due) {
		search->needs_mounts |= subject.pid == 0;
		device_plan_next(device);
	}
}

static void search_begin(struct block_front *front)
{
	struct use_search search = { .job = { .run = search_run, .done = search_on_done },
				     .front = front,
				     .needs_mounts = front->search.needs_mounts,
				     .waiting = front->search.waiting,
				     .waiting_count = front->search.waiting_count };

	if (front->search.running != NULL) {
		return;
	}
	for (struct block_device *at = LIST_FIRST(&front->devices); at != NULL;
	     at = LIST_NEXT(at, link)) {
		if (device_is_shared(at) && (front->search.needs_mounts || device_is_due(at))) {
			search_add(&search, at, device_is_due(at) || device_has_unknown_user(at));
		}
	}
	front->search.needs_mounts = false;
	if (search.count > 0 || search.waiting_count > 0) {
		search.user = record_alloc(search.count + 1, sizeof(*search.user));
		front->search.waiting = NULL;
		front->search.waiting_count = 0;
		front->search.running = record_alloc(1, sizeof(search));
		*front->search.running = search;
		worker_submit(front->iod->worker, "", &front->search.running->job);
	}
}

/* ---- when to search ---- */

void block_search_stir(struct block_device *device)
{
	if (device_is_shared(device) && device->volume->conf->exclusive) {
		device->use.is_stirred = true;
		device->use.due_ms = device->use.pause_ms = 0;
		search_begin(device->front);
	}
}

void block_find_mounts(void *device, struct gather *gather)
{
	struct block_front *front = ((struct block_device *)device)->front;

	gather_add(gather);
	PROTO_ADD(front->search.waiting, front->search.waiting_count, gather);
	front->search.needs_mounts = true;
	search_begin(front);
}

static void search_on_mount_table(void *ctx, int)
{
	struct block_front *front = ctx;

	front->search.needs_mounts = true;
	search_begin(front);
}

static void search_on_tick(void *ctx)
{
	struct block_front *front = ctx;

	for (struct block_device *at = LIST_FIRST(&front->devices); at != NULL;
	     at = LIST_NEXT(at, link)) {
		if (device_is_shared(at) &&
		    atomic_exchange(&at->volume->vio->lease.was_used, false)) {
			if (clock_ms() - at->use.stirred_ms >= QUIET_MS) {
				at->use.due_ms = at->use.pause_ms = 0;
			}
			at->use.is_stirred = true;
			at->use.stirred_ms = clock_ms();
		}
	}
	search_begin(front);
	loop_timer_set(front->iod->loop, &front->search.timer, TICK_MS, search_on_tick, front);
}

int block_search_start(struct block_front *front)
{
	front->search.mount_table = open(MOUNT_TABLE, O_RDONLY | O_CLOEXEC);
	if (front->search.mount_table < 0) {
		return -errno;
	}

	const int rc = loop_fd_add(front->iod->loop, front->search.mount_table, POLLPRI,
				   search_on_mount_table, front);

	if (rc != 0) {
		return rc;
	}
	for (unsigned int i = 0; i < front->iod->lanes; i++) { /* They end with the process. */
		front->iod->lane[i]->mount_table = MAX(open(MOUNT_TABLE, O_RDONLY | O_CLOEXEC), 0);
	}
	search_on_tick(front);
	return 0;
}

void block_search_stop(struct block_front *front)
{
	if (front->search.running != NULL) {
		front->search.running->front = NULL;
	}
	loop_timer_cancel(&front->search.timer);
	(void)loop_fd_del(front->iod->loop, front->search.mount_table);
	close(front->search.mount_table);
}
