/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Change maps in the records (V110). volume_has_maps() is in base/format/map_size.h. Pure. */
#ifndef VX_VXCONFIGD_METADATA_SNAPSHOT_MAPS_H
#define VX_VXCONFIGD_METADATA_SNAPSHOT_MAPS_H

#include "base/format/map_size.h"

/* V110: returns a new id, which is valid until a node may have written without keeping maps. */
uint64_t maps_trusted_id(Vx__Config *config);
/*
 * Gives the volume change maps. The caller has made its logs long enough, and initializes them. All
 * of the volume counts as written, and its FastResync generation continues.
 */
void maps_begin(Vx__Config *config, Vx__Vol *vol);
/* Takes the change maps from the volume. config_follow() then ends its generations. */
void maps_end(Vx__Vol *vol);
/* V116: records that the volume's space from that sector on is new. */
void maps_add_blank(Vx__Config *config, Vx__Vol *vol, uint64_t from);
/* Begins another FastResync generation of a volume with maps, and returns it. */
uint64_t maps_next_generation(Vx__Config *config, Vx__Vol *vol);
/* V175: makes all grains of the volume count as written, but not as changed. */
void maps_distrust_unwritten(Vx__Config *config, Vx__Vol *vol);

/* Returns true if the volume's logs say what was written since that generation began. */
bool volume_tracks(const Vx__Config *config, const Vx__Vol *vol, uint64_t since);

/* Ends the maps that the change makes unreliable, and notes the lengths that it changes. */
void maps_follow(const Vx__Config *before, Vx__Config *after);
/* Carries the maps into a new epoch. Call it before the epoch changes, or the maps end. */
void maps_carry(Vx__Config *config, uint64_t epoch, bool is_trusted);

#endif
