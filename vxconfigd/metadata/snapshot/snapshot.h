/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the records say about snapshots and snapshot mirrors (V84 to V86). Pure. */
#ifndef VX_VXCONFIGD_METADATA_SNAPSHOT_SNAPSHOT_H
#define VX_VXCONFIGD_METADATA_SNAPSHOT_SNAPSHOT_H

#include "vxha.pb-c.h"

/* Returns the volume of which vol is a snapshot, or NULL. */
Vx__Vol *snapshot_origin(const Vx__Config *config, const Vx__Vol *vol);
/* Returns the oldest snapshot of the volume, or NULL. */
Vx__Vol *snapshot_first(const Vx__Config *config, const Vx__Vol *origin);
/* V85: returns true if the logs of vol and of its origin cover every difference between the two. */
bool snapshot_is_tracked(const Vx__Config *config, const Vx__Vol *vol);
/* Returns true if the change takes a snapshot of the volume with this record id. */
bool snapshot_is_taken(const Vx__Config *before, const Vx__Config *after, uint64_t origin_rid);
/* Returns true for a data plex of the volume that is meant to become a snapshot. */
bool plex_is_snapshot_mirror(const Vx__Vol *vol, const Vx__Plex *plex);
/* V86: returns true if the change restores the origin from several plexes of this snapshot. */
bool snapshot_mirrors_are_restored(const Vx__Config *before, const Vx__Config *after,
				   const Vx__Vol *vol);
/* V95: returns true if a refresh or restore moved the plex from that snapshot to that origin. */
bool plex_has_returned(const Vx__Plex *plex, uint64_t origin_rid, const char *snapshot_name);
/* V95: clears the plex's record of the last step of a refresh or restore. */
void plex_forget_return(Vx__Plex *plex);

/* Sets out_used[i] if config->dm[i] has data of the volume outside its snapshot mirrors. */
void volume_data_disks(const Vx__Config *config, const Vx__Vol *vol, bool *out_used);
/*
 * V94: sets out_relative[i] to the origin or a snapshot of the volume that has such data on disk
 * config->dm[i], or to NULL. Returns true if there is any. vol may be NULL.
 */
bool snapshot_relatives(const Vx__Config *config, const Vx__Vol *vol, const Vx__Vol **out_relative);

/* Makes the snapshot an ordinary volume. */
void snapshot_dissociate(Vx__Vol *vol);
/*
 * Dissociates the snapshots whose origin the change removes, and ends the tracking where the change
 * gives a stopped volume other data, as vxmend does.
 */
void snapshot_follow(const Vx__Config *before, Vx__Config *after);
/* Clears the generations in the records of snapshots that are no longer tracked. */
void snapshot_forget_untracked(Vx__Config *config);
/* Ends the tracking of the volume's snapshots, and of the volume itself if it is one. */
void snapshot_end_tracking(Vx__Config *config, const Vx__Vol *vol);
/*
 * V85: an import into the view of this epoch keeps the generations that snapshots depend on, if
 * trusted is true. Detached plexes of these volumes drop theirs, as after any import.
 */
void snapshot_import(Vx__Config *config, uint64_t epoch, bool trusted);

/* Returns true if the plex now counts as up to date although nothing was copied to it. */
bool plex_was_chosen(const Vx__Config *before, const Vx__Vol *vol, const Vx__Plex *plex);

#endif
