/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The states of volumes that are made from a description or a backup (V83). Pure.
 *
 * Nothing shows that their mirrors are still in sync, or that their logs are intact. So each volume
 * is stopped and EMPTY: its start writes the log anew and resynchronizes all of it.
 */
#ifndef VX_VXCONFIGD_METADATA_RECREATE_H
#define VX_VXCONFIGD_METADATA_RECREATE_H

#include <stdint.h>

#include "vxha.pb-c.h"

/* Resets the volumes from first_rid on with their plexes, and such dissociated plexes. */
void recreate_records(Vx__Config *config, uint64_t first_rid);

/* Makes a data plex of a stopped volume stale. The start of the volume copies all of it. */
void recreate_as_stale(Vx__Config *config, Vx__Plex *plex);

/* V100: makes each volume with several data plexes wait for a comparison or a choice. */
void recreate_as_undecided(Vx__Config *config);

/* V138: makes the links of those volumes invalid, and their stores ordinary volumes. */
void recreate_links(Vx__Config *config, uint64_t first_rid);

#endif
