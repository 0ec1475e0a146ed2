// SPDX-License-Identifier: GPL-2.0-or-later
/* The lease of a block device, in the main thread (V68). */
#include "volio/volume/block_lease.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/id.h"
#include "base/proto.h"
#include "volio/volume/volume.h"

#define LEASE_TRIES 20
#define LEASE_PAUSE_MS 50

#define VOLUME_OF(member, pointer) \
	((struct volume *)((char *)(pointer) - offsetof(struct volume, lease.member)))

bool block_lease_is_held(const struct volume *volume)
{
	return volume->lease.state == LEASE_HELD || volume->lease.state == LEASE_CHECKING;
}

/* ---- asking ---- */

static void lease_on_answered(struct lane_call *call)
{
	(void)call;
}

/* The waiting requests keep the volume alive until the I/O thread has this call. */
static void lease_answer(struct volume *volume, int error)
{
	struct block_lease *lease = &volume->lease;
	const struct iod *iod = volume->group->iod;
	bool granted = error == 0 && volume->conf->exclusive;

	lease->state = granted ? LEASE_HELD : LEASE_NONE;
	lease->answer_call = (struct lane_call){ .lane = volume->vio->lane,
						 .vio = volume->vio,
						 .bits = granted,
						 .result = error,
						 .run = lease_run_answer,
						 .done = lease_on_answered };
	lane_call_send(&lease->answer_call);
	for (enum front_id id = 0; granted && id < FRONT_COUNT; id++) {
		if (volume->device[id] != NULL && iod->front_table[id]->leased != NULL) {
			iod->front_table[id]->leased(volume->device[id]);
		}
	}
}

static void lease_ask(void *ctx);

/* udev reads a new device on all nodes at once, so a node that is only asking too is waited for. */
static void lease_on_opened(struct opening *opening, int error, const char *reason)
{
	struct volume *volume = VOLUME_OF(opening, opening);
	struct block_lease *lease = &volume->lease;

	if (error == -EBUSY && strstr(reason, OPENING_UNDER_WAY) != NULL &&
	    ++lease->tries < LEASE_TRIES) {
		loop_timer_set(volume->group->iod->loop, &lease->timer,
			       1 + id_make_u64() % LEASE_PAUSE_MS, lease_ask, volume);
	} else {
		lease_answer(volume, error == 0 ? 0 : -EIO);
	}
}

static void lease_ask(void *ctx)
{
	struct volume *volume = ctx;

	volume->lease.opening =
		(struct opening){ .how = "block", .lease = true, .done = lease_on_opened };
	volume_open(volume, &volume->lease.opening);
}

/* The I/O thread posts this mail only without the lease, and after the end of the call that took
 * it. */
static void lease_on_wanted(struct mail *mail)
{
	const struct vio *vio = (struct vio *)((char *)mail - offsetof(struct vio, lease.wanted));
	struct volume *volume = vio->owner;

	volume->lease.state = LEASE_ASKING;
	volume->lease.tries = 0;
	lease_ask(volume);
}

/* ---- giving it up ---- */

static void lease_check_end(struct volume *volume, enum block_lease_state state)
{
	struct block_lease *lease = &volume->lease;

	lease->state = state;
	for (size_t i = 0; i < lease->asker_count; i++) {
		opening_reply(volume->group->iod, volume->group->dgid, volume->conf->rid,
			      lease->asker[i].nodeid, lease->asker[i].serial);
	}
	lease->asker_count = 0;
	volume_busy_end(volume);
}

static void lease_check(void *ctx);

static void lease_on_yielded(struct lane_call *call)
{
	struct volume *volume = VOLUME_OF(yield_call, call);
	struct block_lease *lease = &volume->lease;

	if (call->result == 0) {
		lease_check_end(volume, LEASE_NONE);
	} else if (++lease->tries < LEASE_TRIES && !volume->leaving) { /* udev, or a new user */
		loop_timer_set(volume->group->iod->loop, &lease->timer, LEASE_PAUSE_MS, lease_check,
			       volume);
	} else {
		lease_check_end(volume, LEASE_HELD);
	}
}

static void lease_on_checked(struct gather *gather)
{
	struct volume *volume = VOLUME_OF(check, gather);
	struct block_lease *lease = &volume->lease;
	char users[VX_REASON_MAX];

	if (gather->error != 0 || volume->leaving ||
	    opens_text_of(&volume->group->iod->opens, volume, users, sizeof(users)) > 0) {
		lease_check_end(volume, LEASE_HELD);
		return;
	}
	lease->yield_call = (struct lane_call){ .lane = volume->vio->lane,
						.vio = volume->vio,
						.bits = lease->admitted,
						.run = lease_run_yield,
						.done = lease_on_yielded };
	lane_call_send(&lease->yield_call);
}

static void lease_check(void *ctx)
{
	struct volume *volume = ctx;
	struct block_lease *lease = &volume->lease;
	const struct iod *iod = volume->group->iod;

	lease->admitted = atomic_load(&volume->vio->lease.admitted);
	gather_begin(&lease->check, lease_on_checked, NULL);
	for (enum front_id id = 0; id < FRONT_COUNT; id++) {
		if (volume->device[id] != NULL && iod->front_table[id]->find_user != NULL) {
			iod->front_table[id]->find_user(volume->device[id], &lease->check);
		}
	}
	gather_end(&lease->check, 0, NULL);
}

bool block_lease_defers(struct volume *volume, uint32_t nodeid, uint64_t serial)
{
	struct block_lease *lease = &volume->lease;
	const struct block_lease_asker asker = { nodeid, serial };

	if (!block_lease_is_held(volume) || volume->leaving ||
	    opens_has_of(&volume->group->iod->opens, volume)) {
		return false;
	}
	PROTO_ADD(lease->asker, lease->asker_count, asker);
	if (lease->state == LEASE_HELD) {
		lease->state = LEASE_CHECKING;
		lease->tries = 0;
		volume_busy_begin(volume);
		lease_check(volume);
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
	free(volume->lease.asker);
}
