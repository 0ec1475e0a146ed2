/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes a failing script short. */
#ifndef VX_TESTS_LIFESIM_SHRINK_H
#define VX_TESTS_LIFESIM_SHRINK_H

#include "tests/lifesim/script.h"

/*
 * Drops steps while the script fails in the same way. With a mutation, the script must also
 * still pass without it.
 */
void shrink(struct script *script, const char *failure);

#endif
