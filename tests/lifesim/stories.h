/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Plays the stories of enumerate.h, and compares their results with the known failures. */
#ifndef VX_TESTS_LIFESIM_STORIES_H
#define VX_TESTS_LIFESIM_STORIES_H

#include <stdint.h>

struct stories_options {
	const char *name;  /* of the one story to play and print, or NULL */
	uint64_t troubles; /* 1: the singles; 2: the pairs too; 3: a sample of the triples */
	const char *match; /* a shell pattern for the names, or NULL */
	const char *part;  /* "K/N", or NULL */
	int jobs;
};

/* Returns the exit status. */
int stories_play(const struct stories_options *options);

#endif
