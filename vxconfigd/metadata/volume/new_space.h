/* SPDX-License-Identifier: GPL-2.0-or-later */
/* New space in the records: how it follows changes, views and imports (V241, V244). Pure. */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_NEW_SPACE_H
#define VX_VXCONFIGD_METADATA_VOLUME_NEW_SPACE_H

#include "base/model/new_space.h"

void new_space_end(Vx__Vol *vol);
/* The pass with this number has come to that sector. Returns false if that is no news. */
bool new_space_advance(const Vx__Config *config, Vx__Vol *vol, uint64_t number, uint64_t sector);
void new_space_follow(const Vx__Config *before, Vx__Config *after);
/* The configuration is about to get that epoch, in a cluster of that protocol. */
void new_space_carry(Vx__Config *config, uint64_t epoch, bool is_trusted);

#endif
