/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The master writes the heartbeats of one disk group's disks, and remembers them (V78). */
#ifndef VX_VXCONFIGD_MONITOR_HEARTBEATS_H
#define VX_VXCONFIGD_MONITOR_HEARTBEATS_H

#include <sys/queue.h>

#include "vxconfigd/group/group.h"
#include "vxconfigd/monitor/proof_policy.h"

LIST_HEAD(heartbeat_list, heartbeat_disk);

/* Writes a heartbeat to each accessible disk with a mirror of a started volume that has a log. */
void heartbeats_write(struct heartbeat_list *list, const struct group *group, bool to_all_disks);
/* V193: a slave reads the heartbeats of the disks that the master exports, and keeps all histories.
 */
void heartbeats_watch(struct heartbeat_list *list, const struct group *group);
/* Closes the disks and forgets their histories. */
void heartbeats_stop(struct heartbeat_list *list);
/* Returns NULL for a disk that gets no heartbeats. */
const struct heartbeat_history *heartbeats_history(const struct heartbeat_list *list,
						   const char *diskid);

#endif
