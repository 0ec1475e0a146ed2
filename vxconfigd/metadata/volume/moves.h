/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A move of subdisks in the records (V82). Pure.
 *
 * The new subdisks lie in a temporary plex, whose moves_for names the plex that will get them. For
 * data, the temporary plex has holes wherever nothing moves, and is attached like a mirror. For a
 * log, it is a further log.
 */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_MOVES_H
#define VX_VXCONFIGD_METADATA_VOLUME_MOVES_H

#include <stddef.h>
#include <stdint.h>

#include "vxha.pb-c.h"

/* Returns the rid of the plex that this one is a future part of, or else its own. */
uint64_t move_owner_rid(const Vx__Plex *plex);

/*
 * Ends the moves of the volume whose attaches are among these, and those of its logs: the new
 * subdisks replace the old ones. Returns true if any ended; the volume must then be suspended.
 */
bool moves_finish(Vx__Config *config, uint64_t vol_rid, const uint64_t *attach, size_t count);
/* Drops each move whose temporary plex has failed, or whose plexes a command has taken away. */
void moves_follow(Vx__Config *config);

#endif
