/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Plays a seed or a script in a process of its own, so that a crash is one more failure. */
#ifndef VX_TESTS_LIFESIM_RUN_H
#define VX_TESTS_LIFESIM_RUN_H

#include "tests/lifesim/story.h"

struct outcome {
	char failure[FAILURE_SIZE]; /* It begins with the invariant's name. "": the run has passed.
				     */
	unsigned int line;	    /* of the step that has failed, or 0 */
	uint64_t delays;	    /* the seed of the delays */
	char script[256 * 1024];    /* what a seed has drawn */
};

/* The outcome is valid until the next run. */
const struct outcome *run_seed(uint64_t seed, const struct story_options *options);
/* Plays the script with each of its seeds of delays, until one fails. */
const struct outcome *run_script(const struct script *script);

static inline bool run_has_failed(const struct outcome *outcome)
{
	return outcome->failure[0] != '\0';
}

#endif
