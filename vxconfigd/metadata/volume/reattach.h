/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the records say about reattaching a plex: whether that may happen without a command (V77),
 * and what proves that FastResync is enough for it (V78). Pure.
 */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_REATTACH_H
#define VX_VXCONFIGD_METADATA_VOLUME_REATTACH_H

#include <stdint.h>

#include "vxconfigd/format/heartbeat.h"
#include "vxha.pb-c.h"

/* Returns true if a failure detached the plex from its volume, and no command keeps it detached. */
bool plex_has_failed(const Vx__Plex *plex);

/* Returns true if the group may have a plex that a command detached and that does not say so. */
bool detaches_need_marks(const Vx__Config *config);
/* Sets detached_by_command on every such plex. */
void detaches_mark(Vx__Config *config);

/* Returns the heartbeat that the last scan read from a disk, or none. */
typedef struct heartbeat heartbeat_of_disk(void *ctx, const char *diskid);

/* Returns true if the records name a heartbeat for each subdisk of the plex. */
bool plex_has_proof(const Vx__Config *config, const Vx__Plex *plex);
/* Returns true if each of its disks also shows that heartbeat. heartbeat_of may be NULL. */
bool plex_is_proven(const Vx__Config *config, const Vx__Plex *plex, heartbeat_of_disk *heartbeat_of,
		    void *ctx);
bool config_has_proofs(const Vx__Config *config);
/* Returns known, raised to the highest count of its series that the records name. */
struct heartbeat proofs_raise(const Vx__Config *config, struct heartbeat known);

/* Clears detached_by_command on attached plexes, and the proofs of those without a generation. */
void reattach_follow(Vx__Config *config);

#endif
