/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Counts what the runs have really tested. */
#ifndef VX_TESTS_LIFESIM_TALLY_H
#define VX_TESTS_LIFESIM_TALLY_H

#include "tests/lifesim/actions.h"

enum counter {
#define INVARIANT(name, least, what) INVARIANT_##name,
#include "tests/lifesim/invariants.def"
#undef INVARIANT
#define EXEMPTION(name, most, what) EXEMPTION_##name,
#include "tests/lifesim/exemptions.def"
#undef EXEMPTION
	COUNTER_COUNT
};

void tally_count(enum counter counter);

static inline bool tally_count_if(enum counter counter, bool condition)
{
	if (condition) {
		tally_count(counter);
	}
	return condition;
}

/* Both count the case if the condition holds, and return the condition. */
#define evaluates(name, condition) tally_count_if(INVARIANT_##name, condition)
#define exempts(name, condition) tally_count_if(EXEMPTION_##name, condition)

/* All runs add to the counts. With a file, other simulators that use it add to them too. */
bool tally_open(const char *file);
/* Lets a run fail when it uses this exemption. Returns false if there is none of that name. */
bool tally_fail_at(const char *exemption);
void tally_action(const struct action *action, bool has_succeeded);
/* The run has passed. */
void tally_end_run(void);
void tally_print_progress(void);
void tally_print(void);
/* Prints a result for each requirement on the counts. Returns true if all are met. */
bool tally_judge(void);

#endif
