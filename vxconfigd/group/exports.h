/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Keeps vxiod and vxclustd informed of the disks that this node exports. */
#ifndef VX_VXCONFIGD_GROUP_EXPORTS_H
#define VX_VXCONFIGD_GROUP_EXPORTS_H

#include "vxconfigd/group/configd.h"

/* After a scan: sends the list if it has changed. */
void exports_update(struct configd *configd);
/* Sends the list in any case, unless the node has never had one. done() may be called from here. */
void exports_send(struct configd *configd, void (*done)(void *ctx, int error, const char *reason),
		  void *ctx);
/* R36: exports again the local disks that the records give to this node. Returns true if there were
 * any. */
bool exports_reclaim(struct configd *configd, const Vx__Config *config);
/* T32, T33: see handover_open(). The version is that with which the group was last in use. */
void exports_open_group(const struct configd *configd, const Vx__Config *found, uint64_t epoch,
			uint64_t seq, Vx__Config *config);
/* Returns true if a disk of the group is exported by another node than its record names. */
bool exports_have_moved(const struct configd *configd, const Vx__Config *config);
/* Records which node exports each disk now. */
void exports_record_hosts(const struct configd *configd, Vx__Config *config);

#endif
