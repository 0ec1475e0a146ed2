/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the volumes of a group have lost: with disks that are not there any more (T14), and from
 * one configuration to the next, in words for the log.
 */
#ifndef VX_VXCONFIGD_LOSSES_H
#define VX_VXCONFIGD_LOSSES_H

#include <stdbool.h>

#include "vxha.pb-c.h"

/* As after a write error. The plex has a volume. */
void losses_detach(Vx__Config *config, Vx__Plex *plex);
/* Not started: its plexes keep their states. */
void losses_stop(Vx__Config *config, Vx__Vol *vol);

/*
 * Detaches, as after a write error, what has a part on a disk that is not seen: log plexes, and
 * plexes that another one stands in for. A volume that has none left is not started, and its plexes
 * stay as they are, for the day when the disk is back; if somebody runs it (in_use), it is left
 * alone. Pure. True if anything was changed.
 */
bool losses_leave_out(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx,
		      bool in_use);

/*
 * V58: all that has a part on a disk that is not seen becomes IOFAIL, also if it is detached already or its volume is
 * stopped. What is still in a volume without a complete plex elsewhere stays as it is. Pure. True if anything was changed.
 */
bool losses_distrust(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx);

/* Logs what is worse in after. before: NULL if nothing is known. */
void losses_tell(const Vx__Config *before, const Vx__Config *after);

#endif
