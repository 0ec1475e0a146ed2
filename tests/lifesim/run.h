/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Plays a seed or a script in a process of its own, so that a crash is one more failure. */
#ifndef VX_TESTS_LIFESIM_RUN_H
#define VX_TESTS_LIFESIM_RUN_H

#include "tests/lifesim/story.h"

struct outcome {
	char failure[FAILURE_SIZE]; /* It begins with the invariant's name. "": the run has passed.
				     */
	unsigned int line;	    /* of the step that has failed, or 0 */
	bool is_void;
	uint64_t delays;	 /* the seed of the delays */
	char script[256 * 1024]; /* what a seed has drawn */
};

/* The outcome is valid until the next run. */
const struct outcome *run_seed(uint64_t seed, const struct story_options *options);
/* Plays the script with each of its seeds of delays, until one fails. */
const struct outcome *run_script(const struct script *script);

/* Plays the head and the steps of the script, and then calls draw. */
const struct outcome *run_drawn(struct script *script, void (*draw)(void));
/* Within a run: calls fn in a copy of the run, which then ends. This one goes on as it was. */
const struct outcome *run_branch(void (*fn)(void *ctx), void *ctx);
/* Forgets the outcome of a branch, before this run goes on by itself. */
void run_resume(void);
/* Ends the run as passed, or as void if what follows cannot happen in it. */
[[noreturn]] void run_end(bool is_void);

static inline bool run_has_failed(const struct outcome *outcome)
{
	return outcome->failure[0] != '\0';
}

#endif
