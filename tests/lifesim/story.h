/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One run: an administrator works with a disk group while things go wrong. */
#ifndef VX_TESTS_LIFESIM_STORY_H
#define VX_TESTS_LIFESIM_STORY_H

#include <stdatomic.h>
#include <stdint.h>

#include "tests/lifesim/actions.h"

/* All runs add to it. */
struct story_tally {
	atomic_uint drawn[ACTIONS_MAX], succeeded[ACTIONS_MAX];
};

/* Returns if all invariants have held. kinds has a bit for each kind of fault that it may have. */
void story_run(uint32_t kinds, struct story_tally *tally);

#endif
