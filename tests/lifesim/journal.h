/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The log of a run: commands, faults, and the lines of the daemons. Steps can wait for a line. */
#ifndef VX_TESTS_LIFESIM_JOURNAL_H
#define VX_TESTS_LIFESIM_JOURNAL_H

#include "tests/lifesim/script.h"

/* Keeps the lines from now on. That costs time, so only a run that needs them asks for it. */
void journal_start(void);
/* Returns a line since the last mark that matches, or NULL. */
const char *journal_find(const regex_t *pattern);
/* Calls fn with the step when its key "on" has matched as many lines as "times" says. */
void journal_arm(struct step *step, event_fn *fn);
/* Ends the run if a step still waits for its line. */
void journal_check_triggers(void);

#endif
