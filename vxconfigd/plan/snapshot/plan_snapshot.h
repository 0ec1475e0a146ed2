/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Planners of third-mirror snapshots (V84 to V86), for vxassist and vxsnap.
 *
 *   snapstart, addmir          all is copied           snapshot, make
 *   ----------------> SNAPATT --------------> SNAPDONE --------------> a volume of its own
 *                        ^                                                |     |
 *                        +---------- snapback, reattach: the changes -----+     | snapclear, dis
 *                                    of both volumes are copied                 v
 *                                                                        an ordinary volume
 */
#ifndef VX_VXCONFIGD_PLAN_SNAPSHOT_H
#define VX_VXCONFIGD_PLAN_SNAPSHOT_H

#include "vxconfigd/plan/work/plan_work.h"

/* plan_snapshot_finish.c: returns a plex for which the last step of V95 is due, or NULL. */
const Vx__Plex *snapshot_find_unfinished(const Vx__Config *config);
/* Returns the request for that step, or NULL. The caller frees it. */
Vx__Request *snapshot_last_step(const Vx__Config *config);

/* Finds a volume that can have snapshots. Returns 0 or a message's error. */
[[nodiscard]] int plan_snapshot_find(struct plan_work *work, const char *name, Vx__Vol **out_vol);
/*
 * Adds up to count log plexes to the volume, on the named disks if they have room, and else on
 * any. Returns false if there is no room for a log.
 */
bool plan_snapshot_add_logs(struct plan_work *work, Vx__Vol *vol, unsigned int count, char **disk,
			    size_t disk_count);
/* Gives a new snapshot the settings that the command names, and else those of its origin. */
[[nodiscard]] int plan_snapshot_settings(struct plan_work *work, Vx__Vol *vol,
					 const Vx__Vol *origin);
/* Removes the log plexes that were added for snapshots. */
void plan_snapshot_remove_logs(struct plan_work *work, Vx__Vol *vol);
/* Adds the warning that bringing a snapshot of the volume back will copy all of it. */
void plan_snapshot_warn_untracked(struct plan_work *work, const Vx__Vol *vol, const char *why);

#endif
