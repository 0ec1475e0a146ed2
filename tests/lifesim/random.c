// SPDX-License-Identifier: GPL-2.0-or-later
/* The random generators of a run. */
#include "tests/lifesim/random.h"

#include "tests/sim/chance.h"

static uint64_t state[GENERATOR_COUNT];

void random_seed(enum generator generator, uint64_t seed)
{
	uint64_t mixed = seed * GENERATOR_COUNT + generator;

	state[generator] = chance_next(&mixed);
}

uint64_t random_below(enum generator generator, uint64_t limit)
{
	return chance_below(&state[generator], limit);
}

bool random_chance(enum generator generator, unsigned int percent)
{
	return random_below(generator, 100) < percent;
}

uint64_t random_skewed(enum generator generator, uint64_t low, uint64_t high)
{
	const uint64_t range = random_chance(generator, 10) ? high - low : (high - low) / 16;

	return low + random_below(generator, range + 1);
}
