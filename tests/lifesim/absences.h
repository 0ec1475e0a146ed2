/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The mirrors that are away, and what is copied to them (RESYNC). */
#ifndef VX_TESTS_LIFESIM_ABSENCES_H
#define VX_TESTS_LIFESIM_ABSENCES_H

#include "vxha.pb-c.h"

/* The model follows a new configuration. before is NULL for the first one. */
void absences_on_change(const Vx__Config *before, const Vx__Config *after);

#endif
