/* SPDX-License-Identifier: GPL-2.0-or-later */
/* D53: a snapshot whose origin is in another disk group. Pure. */
#ifndef VX_VXCONFIGD_METADATA_GROUP_SEPARATION_H
#define VX_VXCONFIGD_METADATA_GROUP_SEPARATION_H

#include "vxha.pb-c.h"

/* Unties vol, a copy of a snapshot of config, and lets it remember its origin. */
void separation_begin(const Vx__Config *config, Vx__Vol *vol);
/* Ties each snapshot that finds its origin in the configuration again. */
void separation_end_all(Vx__Config *config);
void separation_forget(Vx__Vol *vol);

#endif
