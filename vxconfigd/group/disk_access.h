/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps the table of which member reaches which disk (reach_table.h). Each member reports what its
 * scans find, and monitor/reach_poll.c has all of them scan at once. Main thread only.
 */
#ifndef VX_VXCONFIGD_DISK_ACCESS_H
#define VX_VXCONFIGD_DISK_ACCESS_H

#include "vxconfigd/group/group.h"
#include "vxconfigd/group/reach_table.h"

struct disk_access {
	struct reach_table table;
	uint64_t epoch;		     /* of the view that the table is for; 0: none */
	Vx__DiskAccess *reported;    /* this node's last report in that view; NULL: none */
	uint64_t first_reported_ms;  /* when its first one was delivered */
	struct node_set unreachable; /* the hosts that this node's vxiod reaches on no link */
};

/* Returns the state for the present view. */
struct disk_access *disk_access_of(struct configd *configd);

/* Sends what the last scan found, if that is new or some member misses a disk. */
void disk_access_report(struct configd *configd);
/* The same, but only if it is new. */
void disk_access_report_change(struct configd *configd);
void disk_access_receive(struct configd *configd, uint32_t from, const Vx__DiskAccess *report);
/* Takes the replies of all members to a scan that was requested at that time. */
void disk_access_take_poll(struct configd *configd, const Vx__Reply *paths, uint64_t asked_ms);
/* The vxconfigd of that member has ended. */
void disk_access_forget(struct configd *configd, uint32_t nodeid);

/* Returns true if each member that has reported on the disk misses it, and one has. */
bool disk_access_is_lost(const struct group *group, const char *diskid);

/* Returns what another member has reported of the disk. */
Vx__PathState disk_access_of_peer(struct configd *configd, const struct peer *peer,
				  const char *diskid);

#endif
