/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Change maps in the records (V110). volume_has_maps() is in base/format/map_size.h. Pure. */
#ifndef VX_VXCONFIGD_METADATA_SNAPSHOT_MAPS_H
#define VX_VXCONFIGD_METADATA_SNAPSHOT_MAPS_H

#include "base/format/map_size.h"

/* Returns a new id that counts until somebody may have written past the records (V110). */
uint64_t maps_trusted_id(Vx__Config *config);
/*
 * The volume's logs are long enough, and the transaction initializes them. All that the volume
 * holds counts as written, and a FastResync generation that it has goes on.
 */
void maps_begin(Vx__Config *config, Vx__Vol *vol);
/* Nothing relies on the maps from now on: config_follow() ends the generations. */
void maps_end(Vx__Vol *vol);
/* V116: the volume's space from that sector on is new. */
void maps_add_blank(Vx__Config *config, Vx__Vol *vol, uint64_t from);
/* Begins another FastResync generation of a volume with maps, and returns it. */
uint64_t maps_next_generation(Vx__Config *config, Vx__Vol *vol);
/* V175: all grains of the volume count as written, but not as changed. */
void maps_distrust_unwritten(Vx__Config *config, Vx__Vol *vol, uint32_t protocol);

/* Returns true if the volume's logs say what was written since that generation began. */
bool volume_tracks(const Vx__Config *config, const Vx__Vol *vol, uint64_t since);

/* Ends the maps that the change makes unreliable, and notes the lengths that it changes. */
void maps_follow(const Vx__Config *before, Vx__Config *after);
/*
 * The configuration goes on in that epoch, under that cluster protocol. Call this while it has the
 * old epoch. Without the call the maps end.
 */
void maps_carry(Vx__Config *config, uint64_t epoch, uint32_t protocol, bool is_trusted);

#endif
