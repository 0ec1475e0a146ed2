/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Derives the script of an action (actions.h) from the row of a verb. */
#ifndef VX_TESTS_LIFESIM_DERIVE_H
#define VX_TESTS_LIFESIM_DERIVE_H

#include "vxconfigd/api/verb.h"

/* Returns false if the verb needs an operand for which no letter stands. */
bool derive_script(const struct verb *verb, char *out, size_t size);

#endif
