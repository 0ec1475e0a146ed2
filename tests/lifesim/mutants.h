/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The mutations of base/mutant.h that this simulator must notice. */
#ifndef VX_TESTS_LIFESIM_MUTANTS_H
#define VX_TESTS_LIFESIM_MUTANTS_H

#include "tests/sim/runner.h"

/* Switches the mutation on, with its faults and actions. Returns false if there is none of that
 * name. */
bool mutant_choose(const char *name, uint32_t *out_kinds);
/* Searches a seed for each mutation, or only for the named one. Returns true if each has one. */
bool mutants_search(const struct runner *runner, const char *only, uint32_t *out_kinds);

#endif
