// SPDX-License-Identifier: GPL-2.0-or-later
/* The lease of a block device, in the main thread (V68, V101). */
#include "volio/volume/block_lease.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/container.h"
#include "base/id.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/link/cluster.h"
#include "volio/volume/volume.h"

#define LEASE_TRIES 20
#define LEASE_PAUSE_MS 50

bool block_lease_is_held(const struct volume *volume)
{
	return volume->lease.state != LEASE_NONE && volume->lease.state != LEASE_ASKING;
}

/* Calls an operation of the volume's block device, if it has one. */
#define DEVICE_CALL(volume, operation, ...) \
	do { \
		void *device_ = (volume)->device[FRONT_block]; \
		const struct iod *iod_ = (volume)->group->iod; \
\
		if (device_ != NULL && iod_->front_table[FRONT_block]->operation != NULL) { \
			iod_->front_table[FRONT_block]->operation(device_ __VA_OPT__(, ) \
									  __VA_ARGS__); \
		} \
	} while (false)

static void lease_cache_step(struct volume *volume, enum front_cache_step step,
			     struct gather *gather, void (*done)(struct gather *gather))
{
	gather_begin(gather, done, NULL);
	DEVICE_CALL(volume, cache, step, gather);
	gather_end(gather, 0, NULL);
}

static void lease_tell_fronts(const struct volume *volume)
{
	DEVICE_CALL(volume, follow_holder);
}

/* ---- V101: opens, and users without the lease ---- */

/* The event loop may serve a request or a message before the report of an earlier open. */
static void lease_collect_opens(const struct volume *volume)
{
	DEVICE_CALL(volume, report_opens);
}

static void lease_on_want_sent(struct lane_call *call)
{
	struct volume *volume = VOLUME_OF(lease.want_call, call);

	volume->lease.want_is_sent = false;
	lease_tell_fronts(volume);
	volume_busy_end(volume);
}

/* The request goes through the I/O thread, so that only one is under way at a time. */
static void lease_want(struct volume *volume)
{
	struct block_lease *lease = &volume->lease;

	if (lease->want_is_sent || volume_is_leaving(volume)) {
		return;
	}
	lease->want_is_sent = true;
	volume_busy_begin(volume);
	volume_send(volume, &lease->want_call, lease_run_want, lease_on_want_sent);
}

void block_lease_opened(struct volume *volume)
{
	struct block_lease *lease = &volume->lease;

	if (!volume->vio->lease.required) {
		return;
	}
	if (lease->state == LEASE_CHECKING) { /* The search for users may have missed it. */
		atomic_fetch_add(&volume->vio->lease.admitted, 1);
		lease->is_opened = true;
	} else if (!block_lease_is_held(volume)) {
		lease->is_opened = true;
		lease_want(volume);
	}
}

static void search_begin(void *ctx);

static void search_on_done(struct gather *gather)
{
	struct volume *volume = VOLUME_OF(lease.search.gather, gather);
	struct block_lease *lease = &volume->lease;
	bool used = opens_block_user(&volume->group->iod->opens, volume) != NULL;
	bool dirty = gather->error != 0 && gather->error != -ENOSYS;

	lease->search.is_running = false;
	if (lease->search.is_outdated) {
		search_begin(volume);
	} else if (lease->search.may_ask) {
		lease->search.may_ask = false;
		if (used) {
			block_lease_opened(volume);
		}
	} else if (lease->state == LEASE_NONE && !used && !dirty) {
		lease->is_suspect = false;
	}
	/* A mount that was refused ends without a report. */
	if (lease->is_suspect && !lease->search.is_running && !volume_is_leaving(volume) &&
	    ++lease->search.tries < LEASE_TRIES) {
		loop_timer_set(volume->group->iod->loop, &lease->search.timer, LEASE_PAUSE_MS,
			       search_begin, volume);
	}
	volume_busy_end(volume);
}

static void search_begin(void *ctx)
{
	struct volume *volume = ctx;
	struct block_lease *lease = &volume->lease;

	lease->search.is_outdated = lease->search.is_running;
	if (lease->search.is_running || volume_is_leaving(volume) || block_lease_is_held(volume)) {
		return;
	}
	loop_timer_cancel(&lease->search.timer);
	lease->search.is_running = true;
	volume_busy_begin(volume);
	lease_cache_step(volume, lease->is_suspect ? FRONT_CACHE_INSPECT : FRONT_CACHE_USERS,
			 &lease->search.gather, search_on_done);
}

/* The suspicion ends when the users are gone, so that the next program's writes are not purged. */
void block_lease_closed(struct volume *volume)
{
	if (volume->lease.is_suspect) {
		volume->lease.search.tries = 0;
		search_begin(volume);
	}
}

/* A device that is made read-only is purged before it becomes writable again (V231). */
static void lease_suspect(struct volume *volume)
{
	volume->lease.is_suspect = !holder_is_other(volume);
	block_lease_closed(volume);
}

void block_lease_watched(struct volume *volume)
{
	if (volume->vio->lease.required && !block_lease_is_held(volume)) {
		volume->lease.search.may_ask = true;
		search_begin(volume);
	}
}

void block_lease_require(struct volume *volume, bool required)
{
	bool begins = required && !volume->vio->lease.required;

	volume->vio->lease.required = required;
	if (begins && volume->is_kept && volume->lease.state == LEASE_NONE &&
	    !LIFE_MUTANT(V236_KEEP)) {
		volume->lease.state = LEASE_HELD;
	} else if (begins && volume->block_opens > 0) {
		block_lease_watched(volume);
	}
}

void block_lease_passed(struct volume *volume)
{
	lease_collect_opens(volume);
	if (volume->lease.is_opened) {
		lease_suspect(volume);
	}
}

/* ---- asking ---- */

static void lease_on_answered(struct lane_call *)
{
}

static void lease_answer(struct volume *volume, int error)
{
	struct block_lease *lease = &volume->lease;
	const uint32_t bits = (block_lease_is_held(volume) ? ANSWER_GRANTED : 0) |
			      (lease->fails_early ? ANSWER_FAILS_EARLY : 0);

	lease->is_wanted = lease->fails_early = false;
	lease->answer_call.bits = bits;
	lease->answer_call.result = error;
	volume_send(volume, &lease->answer_call, lease_run_answer, lease_on_answered);
}

static void lease_check_begin(struct volume *volume);
static void lease_reply_all(struct volume *volume);

/* Ends what lease_on_wanted() began. */
static void lease_decide(struct volume *volume, int error)
{
	struct block_lease *lease = &volume->lease;
	bool granted = error == 0 && volume->conf->exclusive;

	lease->state = granted ? LEASE_HELD : LEASE_NONE;
	lease->is_opened = lease->is_suspect = lease->search.may_ask = false;
	if (lease->is_wanted) {
		lease_answer(volume, error);
	}
	if (granted) {
		DEVICE_CALL(volume, leased);
	}
	if (error != 0) {
		lease_suspect(volume);
		holder_set_found(volume, "");
	}
	if (granted && lease->remote_count > 0) {
		lease_check_begin(volume);
	} else {
		lease_reply_all(volume);
	}
	lease_tell_fronts(volume);
	volume_busy_end(volume);
}

static void lease_on_purged(struct gather *gather)
{
	lease_decide(VOLUME_OF(lease.check, gather), gather->error != 0 ? -EIO : 0);
}

static void lease_fail_requests(void *ctx)
{
	struct volume *volume = ctx;

	log_warning(
		"dg=%s vol=%s: cached writes to its block device are discarded, because another "
		"node may have had the volume when they were made",
		volume->conf->group, volume->conf->name);
	volume->lease.state = LEASE_PURGING;
	lease_answer(volume, -EIO);
}

/* A kernel before 6.5 does not count dirty pages, so the first request and the users must tell. */
static bool lease_cache_is_dirty(struct volume *volume, int error)
{
	const struct open_entry *user = opens_block_user(&volume->group->iod->opens, volume);

	if (error != -ENOSYS) {
		return error != 0;
	}
	return atomic_load(&volume->vio->lease.write_waits) || (user != NULL && user->pid != 0);
}

static void lease_on_inspected(struct gather *gather)
{
	struct volume *volume = VOLUME_OF(lease.check, gather);
	struct block_lease *lease = &volume->lease;

	loop_timer_cancel(&lease->timer);
	if (lease->state == LEASE_INSPECTING && lease_cache_is_dirty(volume, gather->error)) {
		lease_fail_requests(volume);
	}
	if (lease->state == LEASE_PURGING) {
		lease_cache_step(volume, FRONT_CACHE_PURGE, &lease->check, lease_on_purged);
	} else {
		lease_decide(volume, 0);
	}
}

static void lease_inspect(struct volume *volume)
{
	struct block_lease *lease = &volume->lease;

	lease_collect_opens(volume);
	if ((!lease->is_suspect && !LIFE_MUTANT(V101_KEEP)) || !volume->conf->exclusive) {
		lease_decide(volume, 0);
		return;
	}
	lease->state = LEASE_INSPECTING;
	/* The inspection opens the device, and that can wait for a last close that writes back. */
	loop_timer_set(volume->group->iod->loop, &lease->timer, VX_CACHE_INSPECT_MS,
		       lease_fail_requests, volume);
	lease_cache_step(volume, FRONT_CACHE_INSPECT, &lease->check, lease_on_inspected);
}

static void lease_on_probed(struct gather *gather)
{
	struct volume *volume = VOLUME_OF(lease.check, gather);

	volume->lease.fails_early = gather->error != 0;
	lease_inspect(volume);
}

/*
 * No other node has the volume, and none gets it before this node has decided.
 *
 * V237: a read that has met the read-only device may be that of a mount which has fallen back to
 * read-only. Such a mount has claimed the device.
 */
static void lease_on_granted(void *ctx)
{
	struct volume *volume = ctx;
	struct block_lease *lease = &volume->lease;

	loop_timer_cancel(&lease->timer);
	lease->awaits_device = false;
	if (volume->vio->lease.last_early == nullptr || LIFE_MUTANT(V237_FALLBACK)) {
		lease_inspect(volume);
		return;
	}
	lease->state = LEASE_INSPECTING;
	lease_cache_step(volume, FRONT_CACHE_CLAIM, &lease->check, lease_on_probed);
}

static void lease_ask(void *ctx);

/* udev reads a new device on all nodes at once, so this retries if another node is only asking. */
static void lease_on_opened(struct opening *opening, int error, const char *reason)
{
	struct volume *volume = VOLUME_OF(lease.opening, opening);
	struct block_lease *lease = &volume->lease;

	if (error == -EBUSY && strstr(reason, OPENING_UNDER_WAY) != NULL &&
	    ++lease->tries < LEASE_TRIES) {
		loop_timer_set(volume->group->iod->loop, &lease->timer,
			       1 + id_make_u64() % LEASE_PAUSE_MS, lease_ask, volume);
	} else if (error != 0) {
		lease_decide(volume, -EIO);
	} else if (holder_device_is_changing(volume) && !LIFE_MUTANT(V234_READ)) {
		lease->state = LEASE_INSPECTING; /* Other nodes wait for the decision. */
		lease->awaits_device = true;
		loop_timer_set(volume->group->iod->loop, &lease->timer, VX_CACHE_INSPECT_MS,
			       lease_on_granted, volume);
	} else {
		lease_on_granted(volume);
	}
}

static void lease_ask(void *ctx)
{
	struct volume *volume = ctx;

	volume->lease.opening =
		(struct opening){ .how = "block", .lease = true, .done = lease_on_opened };
	volume_open(volume, &volume->lease.opening);
}

static void lease_ask_begin(struct volume *volume)
{
	volume->lease.state = LEASE_ASKING;
	volume->lease.tries = 0;
	volume_busy_begin(volume);
	lease_ask(volume);
}

/* The I/O thread posts this mail only without the lease. During a yield, its end answers. */
static void lease_on_wanted(struct mail *mail)
{
	const struct vio *vio = container_of(mail, struct vio, lease.wanted);
	struct volume *volume = vio->owner;
	struct block_lease *lease = &volume->lease;

	lease->is_wanted = true;
	if (volume_is_leaving(volume) || lease->state == LEASE_PURGING) {
		lease_answer(volume, -EIO);
	} else if (!volume->conf->exclusive) {
		block_lease_follow(volume);
	} else if (lease->state == LEASE_NONE) {
		block_lease_end_look(volume);
		lease_ask_begin(volume);
	} else if (!lease->yield_is_sent) { /* The purge has ended. */
		lease_answer(volume, 0);
	}
}

/* ---- V232: opens that wait ---- */

void block_lease_ask_for_open(struct volume *volume)
{
	if (cluster_all_hear(volume->group->iod->cluster) && !LIFE_MUTANT(V232_ASK)) {
		block_lease_opened(volume);
	}
}

bool block_lease_is_asking(const struct volume *volume)
{
	const struct block_lease *lease = &volume->lease;

	return lease->want_is_sent || (lease->state != LEASE_NONE && lease->state != LEASE_HELD);
}

void block_lease_follow(struct volume *volume)
{
	struct block_lease *lease = &volume->lease;
	const bool is_idle = lease->state == LEASE_NONE || lease->state == LEASE_HELD;

	if (lease->is_wanted && is_idle && !volume->conf->exclusive) {
		lease_answer(volume, volume_is_leaving(volume) ? -EIO : 0);
	}
	if (volume->holder.is_protected) {
		lease->is_suspect = false;
	}
	lease_tell_fronts(volume);
	if (lease->awaits_device && !holder_device_is_changing(volume)) {
		loop_timer_set(volume->group->iod->loop, &lease->timer, 0, lease_on_granted,
			       volume);
	}
}

/* ---- giving it up ---- */

static void lease_reply_all(struct volume *volume)
{
	struct block_lease *lease = &volume->lease;

	for (size_t i = 0; i < lease->remote_count; i++) {
		opening_reply(volume->group->iod, volume->group->dgid, volume->conf->rid,
			      lease->remote[i].nodeid, lease->remote[i].serial);
	}
	lease->remote_count = 0;
}

static void lease_check_end(struct volume *volume, enum block_lease_state state)
{
	struct block_lease *lease = &volume->lease;

	lease->state = state;
	lease->is_opened = lease->is_opened && state == LEASE_NONE;
	if (state == LEASE_NONE) {
		holder_set_found(volume, "");
	}
	lease_reply_all(volume);
	if (lease->is_wanted && volume_is_leaving(volume)) {
		lease_answer(volume, -EIO);
	} else if (lease->is_wanted) {
		lease_ask_begin(volume);
	} else if (lease->is_opened) {
		lease_want(volume);
	}
	lease_tell_fronts(volume);
	volume_busy_end(volume);
}

static void lease_check(void *ctx);

static void lease_on_yielded(struct lane_call *call)
{
	struct volume *volume = VOLUME_OF(lease.yield_call, call);
	struct block_lease *lease = &volume->lease;

	lease->yield_is_sent = false;
	if (call->result != 0 && lease->is_wanted) {
		lease_answer(volume, 0);
	}
	if (call->result == 0) {
		lease_check_end(volume, LEASE_NONE);
	} else if (++lease->tries < LEASE_TRIES &&
		   !volume_is_leaving(volume)) { /* udev, or a new user */
		loop_timer_set(volume->group->iod->loop, &lease->timer, LEASE_PAUSE_MS, lease_check,
			       volume);
	} else {
		lease_check_end(volume, LEASE_HELD);
	}
}

static void lease_on_checked(struct gather *gather)
{
	struct volume *volume = VOLUME_OF(lease.check, gather);
	struct block_lease *lease = &volume->lease;
	char users[VX_REASON_MAX];

	if (gather->error != 0 || volume_is_leaving(volume) ||
	    opens_text_of(&volume->group->iod->opens, volume, users, sizeof(users)) > 0) {
		if (opens_block_user(&volume->group->iod->opens, volume) != NULL) {
			holder_set_found(
				volume,
				opens_block_user(&volume->group->iod->opens, volume)->command);
		}
		lease_check_end(volume, LEASE_HELD);
		return;
	}
	lease->yield_call.bits = lease->admitted;
	lease->yield_is_sent = true;
	volume_send(volume, &lease->yield_call, lease_run_yield, lease_on_yielded);
}

static void lease_check(void *ctx)
{
	struct volume *volume = ctx;
	struct block_lease *lease = &volume->lease;

	lease->is_opened = false;
	lease->admitted = atomic_load(&volume->vio->lease.admitted);
	gather_begin(&lease->check, lease_on_checked, NULL);
	DEVICE_CALL(volume, find_user, &lease->check);
	gather_end(&lease->check, 0, NULL);
}

static void lease_check_begin(struct volume *volume)
{
	volume->lease.state = LEASE_CHECKING;
	volume->lease.tries = 0;
	volume_busy_begin(volume);
	lease_check(volume);
}

/* ---- the look before a reply ---- */

/* V101: pages that a program has written here come first, so this node asks for the lease. */
static void look_reply(struct volume *volume, bool is_dirty)
{
	struct block_lease *lease = &volume->lease;

	if (lease->remote_count == 0 || (volume->conf->exclusive && lease->state != LEASE_NONE)) {
		return;
	}
	if (is_dirty) {
		holder_set_found(volume, "it has cached writes");
		lease_want(volume);
	}
	lease->look.is_dirty = is_dirty;
	lease_reply_all(volume);
	lease->look.is_dirty = false;
}

void block_lease_end_look(struct volume *volume)
{
	if (volume->lease.look.is_running) {
		look_reply(volume, volume->conf->exclusive && volume->vio->lease.write_waits);
	}
}

static void look_begin(struct volume *volume);

static void look_on_done(struct gather *gather)
{
	struct volume *volume = VOLUME_OF(lease.look.gather, gather);

	volume->lease.look.is_running = false;
	if (volume->lease.look.is_outdated && !volume_is_leaving(volume)) {
		look_begin(volume);
	} else {
		look_reply(volume, gather->error == -ESTALE && !holder_is_other(volume));
	}
	volume_busy_end(volume);
}

static void look_begin(struct volume *volume)
{
	struct block_lease *lease = &volume->lease;

	lease->look.is_outdated = lease->look.is_running;
	if (lease->look.is_running) {
		return;
	}
	lease->look.is_running = true;
	volume_busy_begin(volume);
	lease_cache_step(volume, FRONT_CACHE_DIRTY, &lease->look.gather, look_on_done);
}

/* A program that has a device node of its own writes to the cache unnoticed. */
static bool look_is_needed(const struct volume *volume)
{
	return volume->lease.state == LEASE_NONE && volume->exclusive.state == EXCLUSIVE_IDLE &&
	       volume->block_opens > 0 && !volume->lease.is_suspect && !holder_is_other(volume) &&
	       !volume->holder.is_protected && !LIFE_MUTANT(V101_DIRTY);
}

bool block_lease_defers(struct volume *volume, uint32_t nodeid, uint64_t serial)
{
	struct block_lease *lease = &volume->lease;
	const struct remote_open remote = { nodeid, serial };
	const bool is_held = block_lease_is_held(volume);

	if (!volume->conf->exclusive || volume_is_leaving(volume) ||
	    !(is_held || look_is_needed(volume)) ||
	    opens_has_of(&volume->group->iod->opens, volume)) {
		return false;
	}
	PROTO_ADD(lease->remote, lease->remote_count, remote);
	if (!is_held) {
		look_begin(volume);
	} else if (lease->state == LEASE_HELD) {
		lease_check_begin(volume);
	}
	return true;
}

void block_lease_init(struct volume *volume)
{
	volume->vio->lease.wanted.fn = lease_on_wanted;
}

void block_lease_forget(struct volume *volume)
{
	loop_timer_cancel(&volume->lease.timer);
	loop_timer_cancel(&volume->lease.search.timer);
	free(volume->lease.remote);
}
