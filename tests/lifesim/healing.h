/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What vxconfigd must repair by itself (V77, V81, V153). */
#ifndef VX_TESTS_LIFESIM_HEALING_H
#define VX_TESTS_LIFESIM_HEALING_H

#include "tests/lifesim/model.h"

/* Returns a plex that is out of date although it could be repaired, or NULL. */
const Vx__Plex *healing_find_due(const Vx__Config *config);

#endif
