// SPDX-License-Identifier: GPL-2.0-or-later
/* A lane, whoever turns it: its rounds, calls and mails. */
#include "volio/engine/lane.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/mman.h>

#include "base/limits.h"
#include "base/loop.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/engine/distrust.h"
#include "volio/engine/engine.h"
#include "volio/engine/overdue.h"
#include "volio/engine/stranded.h"
#include "volio/engine/zero_wait.h"

#define LANE_RING_ENTRIES 1024
#define LANE_FEW_LEGS 4 /* at one time: who works so waits for one request after the other */
#define LANE_LONE_TICKS 2
#define LANE_OF(member, pointer) ((struct lane *)((char *)(pointer)-offsetof(struct lane, member)))

static void lane_on_tick(struct ring_op *op, int result)
{
	struct lane *lane = LANE_OF(tick_op, op);
	struct vio *vio;

	(void)result;
	ring_after(lane->ring, &lane->tick_op, VX_DRL_TICK_MS);
	lane->was_deep = lane->most_legs > LANE_FEW_LEGS;
	lane->most_legs = 0;
	lane->lone_ticks += lane->lone_ticks < LANE_LONE_TICKS;
	pool_tick(lane->pool);
	LIST_FOREACH(vio, &lane->volumes, link)
	{
		vio_tick(vio);
		vio_log_tick(vio);
		distrust_tick(vio);
		io_expire_parked(vio);
		copy_tick(vio);
		stranded_tick(vio);
		zero_wait_tick(vio);
	}
}

void lane_at_end(struct lane *lane, struct lane_end *end)
{
	if (!end->queued) {
		end->queued = true;
		TAILQ_INSERT_TAIL(&lane->ends, end, link);
	}
}

void lane_not_at_end(struct lane *lane, struct lane_end *end)
{
	if (end->queued) {
		end->queued = false;
		TAILQ_REMOVE(&lane->ends, end, link);
	}
}

void lane_end_round(struct lane *lane)
{
	struct lane_end *end;

	while ((end = TAILQ_FIRST(&lane->ends)) != NULL) {
		lane_not_at_end(lane, end);
		end->run(end);
	}
}

int lane_create(struct mailbox *main_box, struct pool_budget *budget, struct lane **out_lane)
{
	struct lane *lane = record_alloc(1, sizeof(*lane));
	int rc;

	lane->main = main_box;
	lane->budget = budget;
	lane->now_us = clock_us();
	lane->lease_until_us = UINT64_MAX;
	TAILQ_INIT(&lane->ends);
	LIST_INIT(&lane->volumes);
	SLIST_INIT(&lane->legs);
	TAILQ_INIT(&lane->leg_waiters);
	rc = mailbox_open(&lane->in);
	if (rc != 0) {
		free(lane);
		return rc;
	}
	*out_lane = lane;
	return 0;
}

void lane_free(struct lane *lane)
{
	mailbox_close(&lane->in);
	free(lane);
}

int lane_begin(struct lane *lane)
{
	void *zeroes = mmap(NULL, VX_IO_BYTES, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	int rc = zeroes == MAP_FAILED ? -errno : ring_create(lane->ring_kind, LANE_RING_ENTRIES, &lane->ring);

	lane->zeroes = zeroes == MAP_FAILED ? NULL : zeroes;
	if (rc == 0) {
		rc = legs_start(lane);
	}
	if (rc == 0) {
		rc = overdue_start(lane);
	}
	if (rc == 0) {
		rc = copy_start(lane);
	}
	if (rc == 0) {
		rc = pool_create(lane->budget, lane->ring, &lane->pool);
	}
	if (rc == 0) {
		lane->tick_op.done = lane_on_tick;
		mailbox_listen(&lane->in, lane->ring);
		ring_after(lane->ring, &lane->tick_op, VX_DRL_TICK_MS);
	}
	return rc;
}

bool lane_is_shallow(const struct lane *lane)
{
	return !lane->was_deep && lane->most_legs <= LANE_FEW_LEGS;
}

uint32_t lane_lone_legs(const struct lane *lane)
{
	return lane->lone_ticks == LANE_LONE_TICKS && !lane->has_streams ? VX_LANE_LEGS - lane->legs_free : 0;
}

/* R40 */
static void lane_follow_lease(struct lane *lane)
{
	const bool lacks_lease = lane->now_us >= atomic_load_explicit(&lane->lease_until_us, memory_order_relaxed);
	struct vio *vio;

	if (lacks_lease != lane->lacks_lease) {
		lane->lacks_lease = lacks_lease;
		LIST_FOREACH(vio, &lane->volumes, link)
		{
			gate_follow_lease(vio);
		}
	}
}

void lane_round(struct lane *lane)
{
	lane->now_us = clock_us();
	lane_follow_lease(lane);
	ring_dispatch(lane->ring);
	lane_end_round(lane);
}

void lane_finish(struct lane *lane)
{
	copy_stop(lane);
	overdue_stop(lane);
	legs_stop(lane);
	ring_destroy(lane->ring);
	pool_destroy(lane->pool);
	if (lane->zeroes != NULL) {
		munmap((void *)(uintptr_t)lane->zeroes, VX_IO_BYTES);
	}
}

static void lane_call_arrived(struct mail *mail)
{
	struct lane_call *call =
		(struct lane_call *)((char *)mail - offsetof(struct lane_call, mail));

	call->run(call);
}

static void lane_call_back(struct mail *mail)
{
	struct lane_call *call =
		(struct lane_call *)((char *)mail - offsetof(struct lane_call, mail));

	call->done(call);
}

void lane_call_send(struct lane_call *call)
{
	call->mail.fn = lane_call_arrived;
	mailbox_post(&call->lane->in, &call->mail);
}

void lane_call_end(struct lane_call *call, int result)
{
	call->result = result;
	call->mail.fn = lane_call_back;
	mailbox_post(call->lane->main, &call->mail);
}
