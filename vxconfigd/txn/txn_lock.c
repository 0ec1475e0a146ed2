// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Takes the lock of a disk group for an import (T22).
 *
 * Disks have no atomic test-and-set, so this is Fischer's protocol: write the labels, wait for the
 * writes of a host that read them before that, and read them back.
 */
#include "vxconfigd/txn/txn_lock.h"

#include <stdlib.h>

#include "base/errors.h"
#include "base/loop.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/metadata/group/group_move.h"

struct lock {
	struct txn_job *job;
	void (*done)(void *job, int error, const char *reason);
	struct loop_timer settle;
	uint64_t began_ms;
};

static void lock_end(struct lock *lock, int error, const char *reason)
{
	lock->done(lock->job, error, reason);
	free(lock);
}

static void lock_on_released(void *ctx, int, const char *)
{
	lock_end(ctx, -VX_E_OWNER, "another host imported the group at the same time");
}

/* Returns false if no label is written, and done is not called. */
[[nodiscard]] static bool lock_write(struct lock *lock, const struct group *group,
				     enum disk_relabel_kind kind,
				     void (*done)(void *ctx, int error, const char *reason))
{
	const Vx__Propose *propose = group->pending.propose;
	struct group_labels labels;

	group_labels_init(&labels, group->configd);
	labels.always = kind == DISK_CONFIRM;
	labels.from_dgid = group_move_step_takes_from(propose->step);
	for (size_t i = 0; i < propose->n_need_disk; i++) {
		if (kind == DISK_RELEASE) {
			group_labels_give_up(&labels, kind, group->dgid, propose->need_disk[i]);
		} else if (kind != DISK_CONFIRM ||
			   !disk_is_seen(group->configd->disks, propose->need_disk[i]) ||
			   disk_is_writable(group->configd->disks, propose->need_disk[i])) {
			group_labels_own_disk(&labels, group->pending.after, propose->need_disk[i]);
		}
	}
	for (size_t i = 0; i < labels.count; i++) {
		labels.relabel[i].kind = kind;
	}
	return group_labels_write(&labels, done, lock);
}

/* The loser releases its labels first, because the next view would take the group for its own. */
static void lock_finish(void *ctx, int error, const char *reason)
{
	struct lock *lock = ctx;
	const struct group *group = txn_job_group(lock->job);

	if (error != -VX_E_OWNER || group == NULL || group->pending.propose->step != NULL ||
	    !lock_write(lock, group, DISK_RELEASE, lock_on_released)) {
		lock_end(lock, error, reason);
	}
}

static void lock_on_settled(void *ctx)
{
	struct lock *lock = ctx;
	const struct group *group = txn_job_group(lock->job);

	if (group == NULL || !lock_write(lock, group, DISK_CONFIRM, lock_finish)) {
		lock_end(lock, 0, "");
	}
}

/* The wait assumes that the other host's write is at most twice as slow as this host's. */
static void lock_on_written(void *ctx, int error, const char *reason)
{
	struct lock *lock = ctx;
	uint64_t slowness_ms = 2 * (clock_ms() - lock->began_ms);

	if (error != 0) {
		lock_finish(lock, error, reason);
		return;
	}
	if (slowness_ms > VX_LOCK_SETTLE_MAX_MS) {
		slowness_ms = VX_LOCK_SETTLE_MAX_MS;
	}
	loop_timer_set(lock->job->configd->loop, &lock->settle, VX_LOCK_SETTLE_MS + slowness_ms,
		       lock_on_settled, lock);
}

void txn_lock_take(struct txn_job *job, struct group *group,
		   void (*done)(void *job, int error, const char *reason))
{
	struct lock *lock = proto_grow(NULL, 0, sizeof(*lock));

	*lock = (struct lock){ .job = job, .done = done, .began_ms = clock_ms() };
	if (!lock_write(lock, group, group->found_unlocked ? DISK_LOCK : DISK_TAKE,
			lock_on_written)) {
		lock_end(lock, 0, "");
	}
}
