/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What every member knows of the nodes that are about to leave. Main thread only. */
#ifndef VX_VXCONFIGD_GROUP_LEAVING_H
#define VX_VXCONFIGD_GROUP_LEAVING_H

#include "vxconfigd/group/configd.h"

struct leaving {
	char closed[VX_GROUPS_MAX][DISK_ID_SIZE];
	size_t closed_count;
	struct loop_timer timer;
	size_t members; /* when the timer was set */
	struct leaving_wait {
		uint32_t nodeid;
		uint64_t until_ms;
		char reason[VX_REASON_MAX];
	} wait[VX_NODES_MAX];
};

/*
 * T31: the group was closed because all members leave. This node leaves it alone in the next views,
 * until it has left, no member has left for VX_LEAVE_PERMIT_MS, or another node wants the group.
 */
void leaving_keep_closed(struct configd *configd, const char *dgid);
bool leaving_keeps_closed(struct configd *configd, const char *dgid);
bool leaving_has_closed(const struct configd *configd);
void leaving_forget_closed(struct configd *configd);

/* R32: the master tells all members what a node waits for. They log it, and keep it for vxstatus.
 */
void leaving_announce_wait(struct configd *configd, uint32_t nodeid, const char *reason);
void leaving_on_wait(struct configd *configd, const Vx__LeaveWait *message);
void leaving_report_waits(const struct configd *configd, Vx__Reply *reply);

#endif
