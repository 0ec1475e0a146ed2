// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The queue of hole punches and zeroings. Each I/O thread keeps its own in order. A disk gives its
 * turn to one thread at a time, and the other threads poll for it.
 */
#include "volio/engine/holes.h"

#include <errno.h>
#include <sys/param.h>

#include "base/container.h"
#include "base/mutant.h"
#include "base/timeouts.h"
#include "volio/engine/overdue.h"

static bool turn_take(struct hole *hole)
{
	struct iodisk_holes *holes = &hole->disk->holes;
	const void *lane = hole->vio->lane, *holder = NULL;

	hole->has_turn = atomic_compare_exchange_strong(&holes->holder, &holder, lane) ||
			 LIFE_MUTANT(V173_TURNS);
	if (hole->has_turn) {
		holes->is_wanted = false;
	} else if (holder != lane) {
		holes->is_wanted = true;
	}
	return hole->has_turn;
}

/* Only the time in which the disk finishes no hole counts, so a long queue detaches nothing. */
static bool hole_has_timed_out(struct hole *hole)
{
	uint32_t turns = hole->disk->holes.turns;

	hole->waited_ms = turns == hole->turns ? hole->waited_ms + VX_HOLE_POLL_MS : 0;
	hole->turns = turns;
	return hole->waited_ms > 0 && hole->waited_ms % VX_DISK_SCAN_MS == 0 &&
	       overdue_gives_up(hole->vio, hole->disk, hole->waited_ms);
}

static void holes_poll_later(struct lane *lane);

/* go() may add holes to the queue, but takes none off it. */
static void holes_poll(struct ring_op *op, int)
{
	struct lane *lane = container_of(op, struct lane, holes_op);
	struct hole *next = NULL;

	lane->polls_holes = false;
	for (struct hole *hole = TAILQ_FIRST(&lane->holes); hole != NULL; hole = next) {
		next = TAILQ_NEXT(hole, entry);
		if (turn_take(hole) || hole_has_timed_out(hole)) {
			TAILQ_REMOVE(&lane->holes, hole, entry);
			hole->go(hole, hole->has_turn ? 0 : -ETIMEDOUT);
		}
	}
	holes_poll_later(lane);
}

static void holes_poll_later(struct lane *lane)
{
	if (!lane->polls_holes && !TAILQ_EMPTY(&lane->holes)) {
		lane->polls_holes = true;
		lane->holes_op.done = holes_poll;
		ring_after(lane->ring, &lane->holes_op, VX_HOLE_POLL_MS);
	}
}

bool hole_take_turn(struct hole *hole)
{
	struct lane *lane = hole->vio->lane;

	if (hole->has_turn || (!hole->disk->holes.is_wanted && turn_take(hole))) {
		return true;
	}
	hole->turns = hole->disk->holes.turns;
	hole->waited_ms = 0;
	TAILQ_INSERT_TAIL(&lane->holes, hole, entry);
	holes_poll_later(lane);
	return false;
}

void hole_end_turn(struct hole *hole)
{
	struct lane *lane = hole->vio->lane;
	struct iodisk *disk = hole->disk;
	struct hole *next = TAILQ_FIRST(&lane->holes);

	hole->has_turn = false;
	disk->holes.turns++;
	disk->holes.holder = NULL;
	while (next != NULL && next->disk != disk) {
		next = TAILQ_NEXT(next, entry);
	}
	if (next != NULL && !disk->holes.is_wanted && turn_take(next)) {
		TAILQ_REMOVE(&lane->holes, next, entry);
		next->go(next, 0);
	}
}

static uint64_t hole_bytes(const struct iodisk *disk)
{
	return (uint64_t)VX_HOLE_BYTES << disk->holes.doublings;
}

/* The cuts lie at multiples of the length, so they split none of the array's allocation units. */
uint64_t hole_cut(const struct iodisk *disk, uint64_t offset, uint64_t length)
{
	uint64_t most = hole_bytes(disk);

	return length <= most ? length : most - offset % most;
}

void hole_measure(struct iodisk *disk, uint64_t length, uint64_t took_ms)
{
	uint32_t doublings = disk->holes.doublings;

	if (length == hole_bytes(disk) && took_ms < VX_HOLE_MS / 2) {
		doublings = MIN(doublings + 1, VX_HOLE_DOUBLINGS);
	}
	while (took_ms > VX_HOLE_MS && doublings > 0 &&
	       ((uint64_t)VX_HOLE_BYTES << doublings) * took_ms > length * VX_HOLE_MS) {
		doublings--;
	}
	disk->holes.doublings = doublings;
}
