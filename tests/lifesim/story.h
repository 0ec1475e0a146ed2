/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The story of a seed. It only draws lines and has them played, so its script replays it. */
#ifndef VX_TESTS_LIFESIM_STORY_H
#define VX_TESTS_LIFESIM_STORY_H

#include "tests/lifesim/script.h"

struct story_options {
	uint32_t kinds;	   /* a bit for each kind of fault that the seed may choose */
	uint64_t features; /* those that the story has, whatever the seed chooses */
};

/* Draws the head of the script. */
void story_begin(uint64_t seed, const struct story_options *options, struct script *out_script);
/* Draws the steps. It reads the state of the run, and changes it only through play(). */
void story_draw(void);

#endif
