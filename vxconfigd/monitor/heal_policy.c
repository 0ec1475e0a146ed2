// SPDX-License-Identifier: GPL-2.0-or-later
/* When the plexes of a failed disk are reattached or relocated. */
#include "vxconfigd/monitor/heal_policy.h"

#include "base/timeouts.h"

void heal_disk_observe(struct heal_disk *disk, enum disk_reach reach, uint64_t now_ms)
{
	if (reach != REACH_UNKNOWN && reach != disk->reach) {
		disk->reach = reach;
		disk->reach_since_ms = now_ms;
	}
}

void heal_disk_follow(struct heal_disk *disk, const struct reach_table *table, const char *diskid,
		      uint64_t now_ms)
{
	const uint64_t since_ms = reach_since_ms(table, diskid);

	heal_disk_observe(disk, reach_of_disk(table, diskid), now_ms);
	disk->reach_since_ms = since_ms > disk->reach_since_ms ? since_ms : disk->reach_since_ms;
}

void heal_disk_set_healthy(struct heal_disk *disk, uint64_t now_ms)
{
	disk->reach = REACH_UNKNOWN;
	if (now_ms - disk->reattached_ms >= VX_REATTACH_FORGET_MS) {
		disk->reattaches = 0;
	}
}

void heal_disk_set_failing(struct heal_disk *disk, Vx__FailingReason reason, uint64_t now_ms)
{
	if (disk->failing_reason < VX__FAILING_REASON__FAILING_ERRORS) {
		disk->failing_since_ms = now_ms;
	}
	if (disk->failing_reason == VX__FAILING_REASON__FAILING_WRITES &&
	    reason == VX__FAILING_REASON__FAILING_NONE) {
		disk->reattaches = 0; /* They failed because the disk refused writes. */
	}
	disk->failing_reason = reason;
}

void heal_disk_reattached(struct heal_disk *disk, uint64_t now_ms)
{
	disk->reach = REACH_UNKNOWN;
	disk->reattaches++;
	disk->reattached_ms = now_ms;
}

uint64_t heal_backoff_ms(const struct heal_disk *disk)
{
	uint64_t wait_ms = disk->reattaches > 0 ? VX_REATTACH_BACKOFF_MS : 0;

	for (uint32_t i = 1; i < disk->reattaches && wait_ms < VX_REATTACH_BACKOFF_MAX_MS; i++) {
		wait_ms *= 2;
	}
	return wait_ms < VX_REATTACH_BACKOFF_MAX_MS ? wait_ms : VX_REATTACH_BACKOFF_MAX_MS;
}

bool heal_may_reattach(const struct heal_disk *disk, uint64_t now_ms)
{
	return disk->reach == REACH_ALL &&
	       disk->failing_reason != VX__FAILING_REASON__FAILING_WRITES &&
	       now_ms - disk->reach_since_ms >= heal_backoff_ms(disk);
}

bool heal_may_relocate(const struct heal_disk *disk, uint64_t now_ms, uint64_t delay_ms)
{
	bool takes_no_plex = disk->failing_reason == VX__FAILING_REASON__FAILING_WRITES ||
			     (disk->failing_reason >= VX__FAILING_REASON__FAILING_ERRORS &&
			      disk->reattaches > 0);

	if (disk->reach == REACH_ALL && takes_no_plex) {
		return now_ms - disk->failing_since_ms >= delay_ms;
	}
	return disk->reach == REACH_NONE && now_ms - disk->reach_since_ms >= delay_ms;
}
