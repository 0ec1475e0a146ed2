/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The configuration that vxiod runs, put together from what vxconfigd loads into it. */
#ifndef VX_TESTS_LIFESIM_LOADS_H
#define VX_TESTS_LIFESIM_LOADS_H

#include "vxha.pb-c.h"

/* Returns base with the volumes of the change replaced (V45). It shares records with base. */
const Vx__Config *loads_apply_change(const Vx__Config *base, const Vx__IodChange *change);

#endif
