/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state that is private to this directory. */
#ifndef VX_VXCONFIGD_MONITOR_CONTEXT_H
#define VX_VXCONFIGD_MONITOR_CONTEXT_H

#include "vxconfigd/group/configd.h"
#include "vxconfigd/monitor/gone.h"

struct background_chain {
	unsigned int requests; /* those that await their reply */
	bool has_progressed;   /* One of the last requests has succeeded. */
	uint64_t again_ms;     /* Requests that have all failed are not repeated before then. */
	struct loop_timer timer;
};

struct monitor_context {
	struct gone gone;
	struct heal *heal; /* heal.c; NULL: healing is switched off */

	/* lookout.c */
	struct loop_timer lookout_timer;
	char (*noted_disk)[DISK_ID_SIZE]; /* the disks that the last scan found */
	size_t noted_disks;
	uint64_t bid_again_ms; /* a bid for leases that has failed is not repeated before then */

	/* sight.c: the node that this master has proposed in its place; itself or 0 means none. */
	uint32_t asked_master;

	/* partitions.c */
	struct loop_timer partition_timer;
	bool partition_is_querying, partition_is_scanning;
	uint64_t partition_asked_ms; /* when another master was last asked for */
	size_t partition_turn;

	struct background_chain chain; /* background.c */

	/* undeclared.c */
	bool is_examining;
	struct loop_timer examination_timer;
	uint64_t mounts_again_ms; /* The mounts are not listed before then. */
	size_t mounts_turn;

	/* outage.c */
	uint64_t outage_next_ms; /* the nodes are not asked for their disks before then (V55) */
	uint64_t outage_told_ms; /* when the outage was logged last */
	struct loop_timer outage_timer;

	/* iod_events.c */
	uint64_t looked_ms; /* when the master was last asked for a scan */
};

#endif
