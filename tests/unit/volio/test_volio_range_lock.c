// SPDX-License-Identifier: GPL-2.0-or-later
/* The range lock (V5, V20): against a plain list as a model, and its cost. */
#include <check.h>
#include <stdlib.h>

#include "base/limits.h"
#include "tests/unit/lib/suite.h"
#include "volio/engine/range_lock.h"

#define LOCKS (VX_VOLUME_REQUESTS + 1) /* and a window */

static struct range_set set;
static struct range_lock lock[LOCKS];

/* The model: the locks in order of asking. One is free if no earlier one overlaps it. */
static struct range_lock *model[LOCKS];
static size_t model_count;

static bool model_is_free(size_t index)
{
	for (size_t i = 0; i < index; i++) {
		if (model[i]->start < model[index]->end && model[index]->start < model[i]->end) {
			return false;
		}
	}
	return true;
}

static void model_remove(const struct range_lock *leaving)
{
	size_t kept = 0;

	for (size_t i = 0; i < model_count; i++) {
		if (model[i] != leaving) {
			model[kept++] = model[i];
		}
	}
	model_count = kept;
}

static uint64_t random_below(uint64_t limit)
{
	return ((uint64_t)random() << 31 | (uint64_t)random()) % limit;
}

static void ask_at_random(struct range_lock *one, uint64_t base, unsigned int space_bits)
{
	uint64_t longest = random() % 16 == 0 ? space_bits : (space_bits < 18 ? space_bits : 18);
	uint64_t length = UINT64_C(1) << random_below(longest + 1);
	uint64_t start = base + random_below(UINT64_C(1) << space_bits);
	bool held;

	if (random() % 2 == 0) {
		length = 1 + random_below(length);
	} else {
		start -= start % length;
	}
	held = range_ask(&set, one, start, start + length);
	model[model_count++] = one;
	ck_assert(held == model_is_free(model_count - 1));
}

TEST_CASE("range lock", .timeout_s = 60);

START_LOOP_TEST(locks_are_granted_as_by_the_list, 0, 32)
{
	static const unsigned int space_bits[] = { 7, 14, 20, 24, 27, 32, 44, 62 };
	size_t locks = _i / 8 % 3 == 0 ? 12 : LOCKS;
	uint64_t base = _i / 8 % 2 == 0 ? 0 : UINT64_C(1) << 62;

	srandom((unsigned int)_i);
	range_set_init(&set);
	for (int step = 0; step < 3000; step++) {
		struct range_lock *one = &lock[random_below(locks)];

		if (!one->queued) {
			ask_at_random(one, base, space_bits[_i % 8]);
			continue;
		}
		range_leave(&set, one);
		model_remove(one);
		if (random() % 4 == 0) {
			continue; /* callers ask and leave before they have taken every grant */
		}
		while ((one = range_next(&set)) != NULL) {
			ck_assert(one->held);
		}
		for (size_t i = 0; i < model_count; i++) {
			ck_assert(model[i]->held == model_is_free(i));
		}
	}
}
END_TEST

enum pattern { SEQUENTIAL, STRIDED, RANDOM, ONE_BLOCK, PATTERNS };

/* Returns the steps for 100 writes of 4 KiB, of which `depth` are in flight and end in order. */
static uint64_t cost_at_depth(enum pattern pattern, uint64_t depth)
{
	const uint64_t writes = 10000;

	range_set_init(&set);
	for (uint64_t i = 0; i < writes + depth; i++) {
		const uint64_t block[] = { [SEQUENTIAL] = i,
					   [STRIDED] = i << 8,
					   [RANDOM] = random_below(1 << 20),
					   [ONE_BLOCK] = 7 };
		struct range_lock *one = &lock[i % depth];

		if (one->queued) {
			ck_assert(one->held);
			range_leave(&set, one);
			while (range_next(&set) != NULL) {
			}
		}
		if (i < writes) {
			(void)range_ask(&set, one, block[pattern] << 12,
					(block[pattern] + 1) << 12);
		}
	}
	return set.steps * 100 / writes;
}

/* A list takes as many steps as there are locks. */
START_LOOP_TEST(a_write_costs_a_few_steps_at_any_depth, 0, PATTERNS)
{
	for (uint64_t depth = 1; depth <= VX_VOLUME_REQUESTS; depth *= 4) {
		ck_assert_uint_le(cost_at_depth((enum pattern)_i, depth), 600);
	}
}
END_TEST
