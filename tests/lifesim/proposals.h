/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Follows the transactions of the utilities that were cut off, and checks WITHDRAWN (T36). */
#ifndef VX_TESTS_LIFESIM_PROPOSALS_H
#define VX_TESTS_LIFESIM_PROPOSALS_H

#include "tests/lifesim/world.h"

/* The utility has been killed. */
void proposals_on_cut_off(const struct process *utility);
/* Returns true if a master has proposed a request of the utility, and has not answered it. */
bool proposals_are_open(const struct process *utility);

#endif
