/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The mutations of tests/sim/mutants.h that this simulator must notice. */
#ifndef VX_TESTS_LIFESIM_MUTANTS_H
#define VX_TESTS_LIFESIM_MUTANTS_H

#include "tests/lifesim/script.h"

/* Switches the mutation on. Returns false if there is none of that name. */
bool mutant_choose(const char *name);
/* Returns false if a mutation is on, and the script fails without it too. */
bool mutant_is_to_blame(const struct script *script);
/* Plays the script of each mutation, or only of the named one. Returns true if each notices it. */
bool mutants_check(const char *only);

#endif
