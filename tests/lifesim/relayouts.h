/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What must hold while layouts change (docs/design/RELAYOUT.md). */
#ifndef VX_TESTS_LIFESIM_RELAYOUTS_H
#define VX_TESTS_LIFESIM_RELAYOUTS_H

#include "vxha.pb-c.h"

/* Checks a committed change. before may be NULL. */
void relayouts_on_change(const Vx__Config *before, const Vx__Config *after);
/* Returns a volume whose relayout is neither complete nor has a reason to wait, or NULL. */
const Vx__Vol *relayouts_find_unfinished(const Vx__Config *config);

#endif
