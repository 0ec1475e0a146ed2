// SPDX-License-Identifier: GPL-2.0-or-later
/* Locks on ranges of a volume. */
#include "volio/engine/range_lock.h"

#include <assert.h>
#include <stddef.h>

#include "base/limits.h"
#include "base/mutant.h"

#define RANGE_FIRST_CELL_BITS 12

void range_set_init(struct range_set *set)
{
	*set = (struct range_set){ 0 };
	TAILQ_INIT(&set->all);
	TAILQ_INIT(&set->unblocked);
	for (size_t i = 0; i < VX_COUNT_OF(set->bucket); i++) {
		TAILQ_INIT(&set->bucket[i]);
	}
}

static unsigned int range_cell_bits(unsigned int level)
{
	return RANGE_FIRST_CELL_BITS + 2 * level;
}

static uint8_t range_level(uint64_t length)
{
	uint8_t level = 0;

	while (level < RANGE_LEVELS - 1 && (length - 1) >> range_cell_bits(level) != 0) {
		level++;
	}
	return level;
}

/* Multiplying by the golden ratio spreads sequential and strided cells alike. */
static struct range_list *range_bucket(struct range_set *set, unsigned int level, uint64_t cell)
{
	uint64_t hash = (cell + ((uint64_t)level << 52)) * UINT64_C(0x9e3779b97f4a7c15);

	return &set->bucket[hash >> (64 - RANGE_BUCKET_BITS)];
}

static struct range_list *range_home(struct range_set *set, const struct range_lock *lock)
{
	return range_bucket(set, lock->level, lock->start >> range_cell_bits(lock->level));
}

/*
 * Returns an earlier lock in a bucket, or in the list of all, that overlaps this one. A new lock
 * searches from the newest end, so that writes to one block form a chain and each wakes only the
 * next. A queued lock searches from the oldest end, so that it need not pass those behind it.
 */
static struct range_lock *range_search(struct range_set *set, struct range_list *list,
				       const struct range_lock *lock)
{
	struct range_lock *other = lock->queued ? TAILQ_FIRST(list) : TAILQ_LAST(list, range_list);

	set->steps++;
	while (other != NULL && other->number < lock->number) {
		set->steps++;
		if (other->start < lock->end && lock->start < other->end) {
			return other;
		}
		if (list == &set->all) {
			other = lock->queued ? TAILQ_NEXT(other, link) :
					       TAILQ_PREV(other, range_list, link);
		} else {
			other = lock->queued ? TAILQ_NEXT(other, bucket_link) :
					       TAILQ_PREV(other, range_list, bucket_link);
		}
	}
	return NULL;
}

static struct range_lock *range_find_blocker(struct range_set *set, const struct range_lock *lock)
{
	for (uint32_t left = set->levels; left != 0 && !MUTANT(V5_OVERLAP); left &= left - 1) {
		unsigned int level = (unsigned int)__builtin_ctz(left);
		unsigned int bits = range_cell_bits(level);
		uint64_t first = lock->start >> bits, last = (lock->end - 1) >> bits;

		/* A lock that starts in the cell before may reach into the first one. */
		first -= first > 0;
		if (last - first >= set->count || level == RANGE_LEVELS - 1) {
			return range_search(set, &set->all, lock);
		}
		for (uint64_t cell = first; cell <= last; cell++) {
			struct range_lock *blocker =
				range_search(set, range_bucket(set, level, cell), lock);

			if (blocker != NULL) {
				return blocker;
			}
		}
	}
	return NULL;
}

static void range_wait_in(struct range_lock *lock, struct range_list *list)
{
	if (lock->waits_in != NULL) {
		TAILQ_REMOVE(lock->waits_in, lock, wait_link);
	}
	lock->waits_in = list;
	if (list != NULL) {
		TAILQ_INSERT_TAIL(list, lock, wait_link);
	}
}

/* Grants the lock, or queues it at a lock that blocks it. */
static bool range_try(struct range_set *set, struct range_lock *lock)
{
	struct range_lock *blocker = range_find_blocker(set, lock);

	range_wait_in(lock, blocker != NULL ? &blocker->waiters : NULL);
	lock->held = blocker == NULL;
	return lock->held;
}

bool range_ask(struct range_set *set, struct range_lock *lock, uint64_t start, uint64_t end)
{
	struct range_list *home;

	assert(!lock->queued && lock->waits_in == NULL && start < end);
	lock->start = start;
	lock->end = end;
	lock->number = set->asked++;
	lock->level = range_level(end - start);
	TAILQ_INIT(&lock->waiters);
	(void)range_try(set, lock);
	lock->queued = true;
	home = range_home(set, lock);
	TAILQ_INSERT_TAIL(home, lock, bucket_link);
	TAILQ_INSERT_TAIL(&set->all, lock, link);
	set->count++;
	set->level_count[lock->level]++;
	set->levels |= 1u << lock->level;
	return lock->held;
}

void range_leave(struct range_set *set, struct range_lock *lock)
{
	struct range_list *home = range_home(set, lock);

	assert(lock->queued);
	range_wait_in(lock, NULL);
	while (!TAILQ_EMPTY(&lock->waiters)) {
		range_wait_in(TAILQ_FIRST(&lock->waiters), &set->unblocked);
	}
	TAILQ_REMOVE(home, lock, bucket_link);
	TAILQ_REMOVE(&set->all, lock, link);
	set->count--;
	if (--set->level_count[lock->level] == 0) {
		set->levels &= ~(1u << lock->level);
	}
	lock->queued = false;
	lock->held = false;
}

struct range_lock *range_next(struct range_set *set)
{
	struct range_lock *lock;

	while ((lock = TAILQ_FIRST(&set->unblocked)) != NULL) {
		if (range_try(set, lock)) {
			return lock;
		}
	}
	return NULL;
}
