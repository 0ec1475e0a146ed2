/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The part of the story with repairs in which the group has a temporary name (D55). */
#ifndef VX_TESTS_LIFESIM_TEMPORARY_H
#define VX_TESTS_LIFESIM_TEMPORARY_H

#include "tests/lifesim/world.h"

/* Sometimes deports the group from the host, and uses it under a temporary name on any host. */
void temporary_step(struct host *host);
/* Deports the group wherever it may still have the temporary name. */
void temporary_end(void);

#endif
