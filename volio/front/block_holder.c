// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V230: follows the users of the block devices whose lease this node has.
 *
 * The kernel reports the changes of vxiod's own mount table, and the opens of its own nodes. Any
 * other use shows by its I/O, and its end only by searching again.
 */
#include "volio/front/block_device.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/proto.h"
#include "volio/front/block_users.h"

#define MOUNT_TABLE "/proc/self/mountinfo"
#define TICK_MS 250
#define PAUSE_MS 1000				/* between two searches that read all of /proc */
#define UNTIL_UNMOUNTED (UINT64_MAX - PAUSE_MS) /* as reported_ms: all I/O is explained */

struct subject {
	struct user user;
	enum users_depth depth;
	char anchor[BLOCK_PATH_MAX]; /* "": the device is not probed for a claim */
};

struct use_search {
	struct worker_job job;
	struct block_front *front; /* NULL: it has stopped */
	struct subject *subject;
	size_t count;
	struct gather **waiting;
	size_t waiting_count;
};

static bool device_needs_lease(const struct block_device *device)
{
	return device->volume != NULL && device->volume->vio->lease.required &&
	       !volume_is_leaving(device->volume) && device->nodes.device != 0;
}

static bool user_is_mount(const struct user *user)
{
	return user->part == USERS_OWN_MOUNTS || user->part == USERS_MOUNTS;
}

static bool user_is_hidden(const struct volume *volume)
{
	return volume->holder.is_found && strcmp(volume->holder.who, BLOCK_USER_HIDDEN) == 0;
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

	if (device != NULL) {
		device->use.reported_ms = clock_ms();
	}
	if ((job->error != 0 || unmount->error != 0) && !volume->holder.is_found &&
	    device != NULL && block_lease_is_held(volume)) {
		holder_set_found(volume, BLOCK_USER_HIDDEN);
	}
	volume_busy_end(volume);
	free(unmount);
}

/* A file system that was detached lazily holds the volume again. */
static void unmount_await(struct block_device *device)
{
	struct unmount *unmount = record_alloc(1, sizeof(*unmount));

	*unmount = (struct unmount){ .job = { .run = unmount_run, .done = unmount_on_done },
				     .volume = device->volume };
	memcpy(unmount->anchor, device->nodes.anchor, BLOCK_PATH_MAX);
	volume_busy_begin(device->volume);
	worker_submit(device->front->iod->worker, "", &unmount->job);
}

/* ---- one search ---- */

static void search_run(struct worker_job *job)
{
	struct use_search *search = (struct use_search *)job;
	struct users users = { 0 };

	for (struct subject *at = search->subject; at < search->subject + search->count; at++) {
		users_look_up(&users, at->depth, nullptr, &at->user);
		block_users_probe(&at->user, &at->anchor, 1);
	}
	users_free(&users);
}

static void search_on_tick(void *ctx);

static void device_take(struct block_device *device, const struct subject *subject)
{
	struct volume *volume = device->volume;
	struct block_use *use = &device->use;
	const struct user *user = &subject->user;
	const bool has_unmounted = user_is_mount(&use->user) && user->who[0] == '\0';
	/* A search has not looked for a hidden user that was found after it began. */
	const bool has_looked = subject->depth == USERS_OPENS &&
				(subject->anchor[0] != '\0' || !user_is_hidden(volume));

	if (user->pid != use->user.pid) {
		use->counts_ms = clock_ms() + HOLDER_OPEN_MS;
	}
	use->user = *user;
	use->was_claimed &= user->who[0] != '\0';
	use->due_ms = user->pid != 0 ? 0 : use->due_ms;
	if (user->who[0] == '\0' || !block_lease_is_held(volume)) {
		if ((has_looked || has_unmounted) && !block_lease_is_asking(volume)) {
			holder_set_found(volume, "");
		}
	} else if (strcmp(user->who, BLOCK_USER_HIDDEN) == 0 && !volume->holder.is_found &&
		   !use->was_claimed) {
		/* A mount or an unmount under way has claimed it too, so a second probe decides. */
		use->was_claimed = use->is_stirred = true;
		use->used_ms = clock_ms();
	} else if (user->pid == 0 || volume->holder.is_found || clock_ms() >= use->counts_ms) {
		holder_set_found(volume, user->who);
	} else { /* A process counts once it has had the device for HOLDER_OPEN_MS. */
		use->is_stirred = true;
		use->due_ms = use->counts_ms;
		loop_timer_set(device->front->iod->loop, &device->front->search.timer,
			       use->counts_ms - clock_ms(), search_on_tick, device->front);
	}
	if (has_unmounted) {
		use->is_stirred = true; /* A process may have it open too. */
		use->reported_ms = UNTIL_UNMOUNTED;
		unmount_await(device);
	}
}

static void search_begin(struct block_front *front);

static void search_on_done(struct worker_job *job)
{
	struct use_search *search = (struct use_search *)job;
	struct block_front *front = search->front;

	for (struct block_device *at =
		     front != NULL && job->error == 0 ? LIST_FIRST(&front->devices) : NULL;
	     at != NULL; at = LIST_NEXT(at, link)) {
		if (at->use.subject != 0 && device_needs_lease(at) &&
		    at->use.subject <= search->count &&
		    search->subject[at->use.subject - 1].user.device == at->nodes.device) {
			device_take(at, &search->subject[at->use.subject - 1]);
		}
		at->use.subject = 0;
	}
	for (size_t i = 0; i < search->waiting_count; i++) {
		gather_end(search->waiting[i], 0, NULL);
	}
	if (front != NULL) {
		front->search.running = NULL;
		front->search.needs_mounts |= job->error != 0;
	}
	if (front != NULL && job->error == 0 &&
	    (front->search.needs_mounts || front->search.is_stirred)) {
		search_begin(front);
	}
	free(search->waiting);
	free(search->subject);
	free(search);
}

/* Returns how far to search for the device's user now. */
static enum users_depth device_depth(struct block_device *device)
{
	const struct volume *volume = device->volume;
	struct block_use *use = &device->use;

	if (atomic_exchange(&volume->vio->lease.was_used, false)) {
		use->is_stirred = true;
		use->used_ms = clock_ms();
	}
	use->was_claimed &= !device->front->search.needs_mounts && block_lease_is_held(volume);

	const bool may_have_user =
		volume->holder.is_found || (use->is_stirred && block_lease_is_held(volume));
	/* The last search may have met a mount that was under way. */
	const bool has_changed = device->front->search.needs_mounts &&
				 (may_have_user || clock_ms() < use->due_ms + PAUSE_MS);
	const bool is_due = may_have_user && clock_ms() >= use->due_ms;

	if (user_is_mount(&use->user)) {
		return has_changed || (is_due && use->user.part != USERS_OWN_MOUNTS) ? USERS_MOUNTS
										     : USERS_NONE;
	}
	/* V234: a user that is no process can be a mount that came and went between two searches.
	 */
	return is_due || (has_changed && volume->holder.is_found) ? USERS_OPENS
	       : has_changed					  ? USERS_MOUNTS
								  : USERS_NONE;
}

/* A probe makes a mount at the same instant fail. So it is only for I/O that nothing explains. */
static void search_add(struct use_search *search, struct block_device *device,
		       enum users_depth depth)
{
	struct block_use *use = &device->use;
	struct subject subject = { .user = { .device = device->nodes.device, .pid = use->user.pid },
				   .depth = depth };

	if (depth == USERS_OPENS &&
	    (user_is_hidden(device->volume) || use->used_ms > use->reported_ms + PAUSE_MS)) {
		memcpy(subject.anchor, device->nodes.anchor, BLOCK_PATH_MAX);
	}
	if (depth == USERS_OPENS || user_is_mount(&use->user)) {
		use->is_stirred = false;
		use->used_ms = 0;
		use->due_ms = clock_ms() + PAUSE_MS - TICK_MS / 2;
	}
	PROTO_ADD(search->subject, search->count, subject);
	use->subject = search->count;
}

static void search_begin(struct block_front *front)
{
	struct use_search search = { .job = { .run = search_run, .done = search_on_done },
				     .front = front,
				     .waiting = front->search.waiting,
				     .waiting_count = front->search.waiting_count };

	front->search.is_stirred = front->search.running != NULL;
	if (front->search.running != NULL) {
		return;
	}
	for (struct block_device *at = LIST_FIRST(&front->devices); at != NULL;
	     at = LIST_NEXT(at, link)) {
		const enum users_depth depth =
			device_needs_lease(at) ? device_depth(at) : USERS_NONE;

		if (depth != USERS_NONE) {
			search_add(&search, at, depth);
		} else if (!device_needs_lease(at)) {
			at->use = (struct block_use){ .is_stirred = true };
		}
	}
	front->search.needs_mounts = false;
	if (search.count > 0 || search.waiting_count > 0) {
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
	if (device_needs_lease(device)) {
		device->use.is_stirred = true;
		device->use.due_ms = 0;
		device->use.reported_ms = MAX(device->use.reported_ms, clock_ms());
		search_begin(device->front);
	}
}

static void search_on_mount_table(void *ctx, int)
{
	struct block_front *front = ctx;

	front->search.needs_mounts = true;
	search_begin(front);
}

void block_find_mounts(void *device, struct gather *gather)
{
	struct block_front *front = ((struct block_device *)device)->front;

	gather_add(gather);
	PROTO_ADD(front->search.waiting, front->search.waiting_count, gather);
	search_on_mount_table(front, 0);
}

static void search_on_tick(void *ctx)
{
	struct block_front *front = ctx;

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
