/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V77: when the plexes of a failed disk are reattached or relocated. Pure, by clock_ms(). */
#ifndef VX_VXCONFIGD_MONITOR_HEAL_POLICY_H
#define VX_VXCONFIGD_MONITOR_HEAL_POLICY_H

#include <stdint.h>

#include "vxconfigd/group/reach_table.h"
#include "vxha.pb-c.h"

/* The recent history of one disk. Zeroes: it has none. */
struct heal_disk {
	enum disk_reach reach;
	uint64_t reach_since_ms;
	uint32_t reattaches; /* recent ones, which the back-off counts */
	uint64_t reattached_ms;
	Vx__FailingReason failing_reason;
	uint64_t failing_since_ms;
};

/* The disk holds a failed plex, and these nodes can access it. */
void heal_disk_observe(struct heal_disk *disk, enum disk_reach reach, uint64_t now_ms);
/* The same by the table, which also knows of a break between two calls. */
void heal_disk_follow(struct heal_disk *disk, const struct reach_table *table, const char *diskid,
		      uint64_t now_ms);
/* The disk holds no failed plex. */
void heal_disk_set_healthy(struct heal_disk *disk, uint64_t now_ms);
/* Takes over from the disk's record whether and why it is failing (V97). */
void heal_disk_set_failing(struct heal_disk *disk, Vx__FailingReason reason, uint64_t now_ms);
/* The master has tried to reattach its plexes. */
void heal_disk_reattached(struct heal_disk *disk, uint64_t now_ms);

/* Returns for how long all nodes must access the disk without a break before its next reattach. */
uint64_t heal_backoff_ms(const struct heal_disk *disk);
bool heal_may_reattach(const struct heal_disk *disk, uint64_t now_ms);
bool heal_may_relocate(const struct heal_disk *disk, uint64_t now_ms, uint64_t delay_ms);

#endif
