/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A move of subdisks in the records (V82). Pure.
 *
 * The new subdisks lie in a temporary plex, whose moves_for names the plex that will get them. For
 * data, the temporary plex has holes wherever nothing moves, and is attached like a mirror. For a
 * log, it is a further log.
 */
#ifndef VX_VXCONFIGD_METADATA_MOVES_H
#define VX_VXCONFIGD_METADATA_MOVES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "vxha.pb-c.h"

/* Returns the rid of the plex that this one is a future part of, or else its own. */
uint64_t move_owner_rid(const Vx__Plex *plex);
/* Returns the temporary plex that has subdisks in place of sd, or NULL. */
Vx__Plex *move_of_subdisk(const Vx__Config *config, const Vx__Sd *sd);
/* Returns true for a temporary plex that has nothing left to copy: a log, or one that failed. */
bool move_is_over(const Vx__Plex *plex);

/*
 * Removes the temporary plex. With success, its subdisks first replace the old ones, which are
 * removed. The volume must be suspended.
 */
void move_end(Vx__Config *config, Vx__Plex *temporary, bool success);
/* Removes each temporary plex that has left its volume, or whose real plex has. */
void moves_follow(Vx__Config *config);
/* Returns true if the subdisks, sorted by column and offset, and the state fit a temporary plex. */
bool move_is_valid(const Vx__Plex *temporary, Vx__Sd *const *sd, size_t count);

#endif
