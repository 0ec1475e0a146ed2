/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Turns a random action into commands for the records that the disk group has. */
#ifndef VX_TESTS_LIFESIM_DRAW_H
#define VX_TESTS_LIFESIM_DRAW_H

#include "tests/lifesim/actions.h"
#include "tests/lifesim/model.h"

struct drawn {
	const struct action *action;
	char script[512];
	struct model_volume *volume, *snapshot; /* what %V and %S stand for, or NULL */
};

/* verb, unless it is NULL, restricts the choice to actions that need no record. */
void draw_action(const Vx__Config *config, const char *verb, struct drawn *out_drawn);

/* NULL, or a pattern of fnmatch(3) for the scripts that are drawn far more often than the others.
 */
extern const char *draw_favours;

#endif
