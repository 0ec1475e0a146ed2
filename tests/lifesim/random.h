/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The random generators of a run. A draw from one of them does not shift the others. */
#ifndef VX_TESTS_LIFESIM_RANDOM_H
#define VX_TESTS_LIFESIM_RANDOM_H

#include <stdint.h>

enum generator {
	FOR_DELAYS,	  /* of disks, messages and timers */
	FOR_IDS,	  /* what the programs get from getrandom() */
	FOR_APPLICATIONS, /* the I/O in the background */
	FOR_CHOICES,	  /* within a compound step, whose line has the seed */
	FOR_COMMANDS,	  /* Only the story uses the last two, to draw lines. */
	FOR_FAULTS,
	GENERATOR_COUNT
};

void random_seed(enum generator generator, uint64_t seed);
uint64_t random_below(enum generator generator, uint64_t limit);
bool random_chance(enum generator generator, unsigned int percent);
/* Returns a number that is mostly near low. */
uint64_t random_skewed(enum generator generator, uint64_t low, uint64_t high);

#endif
