/* SPDX-License-Identifier: GPL-2.0-or-later */
/* No link of a snapshot or a restore becomes invalid without a reason (INVALID, LIMIT, LOST). */
#ifndef VX_TESTS_LIFESIM_LINKS_H
#define VX_TESTS_LIFESIM_LINKS_H

#include "tests/lifesim/model.h"

/* A utility has begun with that command line. */
void links_on_command(const char *line, const struct process *utility);
/* The model is about to follow the configuration, in which the volume has that link or NULL. */
void links_on_change(const struct model_volume *volume, const Vx__Config *config,
		     const Vx__Link *link);

#endif
