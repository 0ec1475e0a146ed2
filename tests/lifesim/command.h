/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs an action, and checks that it has done no more harm than it asked for. */
#ifndef VX_TESTS_LIFESIM_COMMAND_H
#define VX_TESTS_LIFESIM_COMMAND_H

#include "tests/lifesim/draw.h"

/* Returns true if its script has succeeded. */
bool command_run(struct host *host, const struct drawn *drawn);

#endif
