/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Counts what the runs have really tested. */
#ifndef VX_TESTS_LIFESIM_TALLY_H
#define VX_TESTS_LIFESIM_TALLY_H

#include "tests/lifesim/actions.h"

/* All runs add to the counts. With a file, other simulators that use it add to them too. */
bool tally_open(const char *file);
void tally_action(const struct action *action, bool has_succeeded);
/* The run has passed. */
void tally_end_run(void);
void tally_print_progress(void);
/* Prints a result for each requirement on the counts. Returns true if all are met. */
bool tally_judge(void);

#endif
