/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What else a change means for the volumes that it touches, whoever made it. Pure. */
#ifndef VX_VXCONFIGD_FOLLOW_H
#define VX_VXCONFIGD_FOLLOW_H

#include <stdint.h>

#include "vxha.pb-c.h"

/* Changes after accordingly. */
void config_follow(const Vx__Config *before, Vx__Config *after);

#endif
