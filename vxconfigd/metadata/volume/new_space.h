/* SPDX-License-Identifier: GPL-2.0-or-later */
/* New space in the records: how it follows changes, views and imports (V241, V244). Pure. */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_NEW_SPACE_H
#define VX_VXCONFIGD_METADATA_VOLUME_NEW_SPACE_H

#include "base/model/new_space.h"

void new_space_end(Vx__Vol *vol);
/* The pass with this number has come to that sector. Returns false if that is no news. */
bool new_space_advance(const Vx__Config *config, Vx__Vol *vol, uint64_t number, uint64_t sector);
void new_space_follow(const Vx__Config *before, Vx__Config *after);
/* The configuration is about to get that epoch. Call this before maps_carry(). */
void new_space_carry(Vx__Config *config, uint64_t epoch, bool is_trusted);

/* V243: returns true if the plex is the last log of a volume with blank space. */
bool new_space_needs_log(const Vx__Config *config, const Vx__Plex *plex);

/* V244: makes the volume undecided from that sector on. */
void new_space_doubt(const Vx__Config *config, Vx__Vol *vol, uint64_t first);
/* Does that for all space that still awaits its zeroes. */
void new_space_distrust(Vx__Config *config);
/* Returns true if the volume or one of its subvolumes has undecided space. */
bool new_space_is_undecided(const Vx__Config *config, const Vx__Vol *vol);
void new_space_stop_undecided(Vx__Config *config);

#endif
