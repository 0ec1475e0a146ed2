/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the states of its plexes mean for a volume. Pure. */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_PLEX_STATE_H
#define VX_VXCONFIGD_METADATA_VOLUME_PLEX_STATE_H

#include <stddef.h>

#include "base/model/volume.h"
#include "vxha.pb-c.h"

/* Returns true if the volume, and each of its subvolumes, has a plex with all its data, and no
 * undecided space (V244). */
bool volume_is_startable(const Vx__Config *config, const Vx__Vol *vol);
/* V156: returns true if the volume lacks the data plex without which it cannot start. */
bool volume_is_plexless(const Vx__Config *config, const Vx__Vol *vol);
/* Ends the resync of a volume that a detach has left with one up-to-date plex. */
void volume_lost_plex(const Vx__Config *config, Vx__Vol *vol);
/* Counts the detached data plexes of the volume and of its subvolumes. */
uint32_t volume_detached_plexes(const Vx__Config *config, const Vx__Vol *vol);
/* Returns a disk of the plex that may lose data, which a slow or full one does not; or NULL. */
const Vx__Dm *plex_failing_disk(const Vx__Config *config, const Vx__Plex *plex);

#endif
