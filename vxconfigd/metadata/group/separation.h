/* SPDX-License-Identifier: GPL-2.0-or-later */
/* D53: a snapshot whose origin is in another disk group. Pure. */
#ifndef VX_VXCONFIGD_METADATA_GROUP_SEPARATION_H
#define VX_VXCONFIGD_METADATA_GROUP_SEPARATION_H

#include "vxha.pb-c.h"

/* Dissociates vol, a snapshot of config or a copy of one, and records in it what its origin is. */
void separation_begin(const Vx__Config *config, Vx__Vol *vol);
/* Associates each separated snapshot with its origin again, if that is in the configuration. */
void separation_end_all(Vx__Config *config);
void separation_forget(Vx__Vol *vol);

#endif
