/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the lasting damage of disks means for a volume. Only the disks that it needs count. */
#ifndef VX_TESTS_LIFESIM_DAMAGE_H
#define VX_TESTS_LIFESIM_DAMAGE_H

#include "tests/lifesim/model.h"

/* Returns true if no plex of the volume lies on a damaged disk. */
bool damage_spares_disks(const Vx__Config *config, const Vx__Vol *vol);
/* Returns true if each block has a sound copy, and one up-to-date plex takes writes. */
bool damage_spares_volume(const Vx__Config *config, const Vx__Vol *vol);
/* The same for the volume, and for the sources and stores of its link. */
bool damage_spares_link(const Vx__Config *config, const Vx__Vol *vol);
/* Returns true if each volume from which a read may take the block has a sound copy of it. */
bool damage_spares_block(const Vx__Config *config, const Vx__Vol *vol, uint32_t index);
/* Returns true if the link is invalid, or needs a stopped volume or a damaged store (V132, V136).
 */
bool damage_breaks_link(const Vx__Config *config, const Vx__Vol *vol);
/* Returns true if the volume is the source of a restore whose target cannot take the data. */
bool damage_blocks_restore(const Vx__Config *config, const Vx__Vol *vol);
/* Returns true if an up-to-date plex of each part of the volume takes writes. */
bool damage_spares_writes(const Vx__Config *config, const Vx__Vol *vol);
/* Returns true if a linked volume's plexes and store are unharmed, whatever its source is. */
bool damage_spares_target(const Vx__Config *config, const Vx__Vol *vol);
/* Returns true if the volume and all that its links show have a plex that takes writes. */
bool damage_spares_fill(const Vx__Config *config, const Vx__Vol *vol);

#endif
