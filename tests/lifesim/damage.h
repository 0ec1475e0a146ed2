/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the lasting damage of disks means for a volume. Only the disks that it needs count. */
#ifndef VX_TESTS_LIFESIM_DAMAGE_H
#define VX_TESTS_LIFESIM_DAMAGE_H

#include "tests/lifesim/model.h"

/* Returns true if the plex lies on no damaged disk. */
bool damage_spares_plex(const Vx__Config *config, const Vx__Plex *plex);
/* Returns true if no plex of the volume lies on a damaged disk. */
bool damage_spares_disks(const Vx__Config *config, const Vx__Vol *vol);
/* Returns true if each block has a sound copy, and one up-to-date plex takes writes. */
bool damage_spares_volume(const Vx__Config *config, const Vx__Vol *vol);
/* The same for the volume, and for the sources and stores of its link. */
bool damage_spares_link(const Vx__Config *config, const Vx__Vol *vol);
/* Returns true if each volume from which a read may take the block has a sound copy of it. */
bool damage_spares_block(const Vx__Config *config, const Vx__Vol *vol, uint32_t index);
/*
 * Returns true if the link needs a stopped volume or a damaged store (V132, V136), or is invalid.
 * links.c has ended the run unless there was a reason for that.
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

/* ---- what the loss of some disks would mean; disks has a bit for each ---- */

/* Returns true if it takes each up-to-date plex of the volume, or of one of its subvolumes. */
bool damage_takes_plexes(const Vx__Config *config, const Vx__Vol *vol, unsigned int disks);
/* The same for the store of its link, or of a link behind that one. */
bool damage_takes_store(const Vx__Config *config, const Vx__Vol *vol, unsigned int disks);
/* The same for any volume that a read may need: itself, the sources and the stores. */
bool damage_takes_data(const Vx__Config *config, const Vx__Vol *vol, unsigned int disks);
/* Returns true if it takes at least half of the configuration copies. */
bool damage_takes_config(const Vx__Config *config, unsigned int disks);
/* Returns the disks of all plexes and logs of the volume. */
unsigned int damage_used_disks(const Vx__Config *config, const Vx__Vol *vol);
/* The same for the volume, its origin, the linked snapshots of both, and their stores. */
unsigned int damage_family_disks(const Vx__Config *config, const Vx__Vol *vol);

#endif
