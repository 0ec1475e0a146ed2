/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Locks on ranges of a volume: overlapping writes of this node run one after the other (V5), and
 * the window of a resync excludes writes (V20). Pure; no allocation: a lock lives in its owner.
 *
 * The locks are fair: a lock waits for every earlier one that it overlaps, held or not, so that
 * writes cannot starve a window.
 *
 * A lock belongs to the first level whose cells (4 KiB, 16 KiB, 64 KiB ...) are at least as long
 * as the lock, and is hashed by the cell in which it starts. A search probes the cells near its
 * range on each level in use, so its cost depends on the lengths of the locks and not on their
 * number. A range with more cells than there are locks walks the list of all locks instead.
 * A waiting lock is queued at one lock that blocks it, and searches again when that one leaves.
 */
#ifndef VX_VOLIO_RANGE_LOCK_H
#define VX_VOLIO_RANGE_LOCK_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#define RANGE_BUCKET_BITS 8
#define RANGE_LEVELS 26 /* the cells of the last one have 2^62 bytes */

TAILQ_HEAD(range_list, range_lock);

struct range_lock {
	uint64_t start, end;
	uint64_t number; /* in order of asking */
	TAILQ_ENTRY(range_lock) bucket_link;
	TAILQ_ENTRY(range_lock) link;
	TAILQ_ENTRY(range_lock) wait_link;
	struct range_list *waits_in; /* a blocker's waiters, or the set's unblocked; NULL: held */
	struct range_list waiters;
	uint8_t level;
	bool held;   /* in the set and granted */
	bool queued; /* in the set */
};

struct range_set {
	struct range_list all;	     /* in order of asking, as is each bucket */
	struct range_list unblocked; /* their blocker has left; there may be another one */
	uint64_t asked;
	uint64_t steps; /* cells and locks that searches have visited; tests measure the cost by it */
	uint32_t count;
	uint32_t levels; /* bit set: levels that have locks */
	uint32_t level_count[RANGE_LEVELS];
	struct range_list bucket[1 << RANGE_BUCKET_BITS];
};

void range_set_init(struct range_set *set);
/* Asks for [start, end). true: held. false: it waits in the set until range_next() grants it. */
bool range_ask(struct range_set *set, struct range_lock *lock, uint64_t start, uint64_t end);
/* Gives a lock back, held or not. */
void range_leave(struct range_set *set, struct range_lock *lock);
/* The next lock that can be granted now (it is then held), NULL if none. Call until NULL after
 * range_leave(). */
struct range_lock *range_next(struct range_set *set);

#endif
