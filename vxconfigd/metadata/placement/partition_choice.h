/* SPDX-License-Identifier: GPL-2.0-or-later */
/* T35: which members go on when some cannot reach the exported disks of others. Pure. */
#ifndef VX_VXCONFIGD_METADATA_PARTITION_CHOICE_H
#define VX_VXCONFIGD_METADATA_PARTITION_CHOICE_H

#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"
#include "vxha.pb-c.h"

/* Each set of nodes has a bit for each index of member. */
struct partition_facts {
	struct partition_member {
		const char *name;
		uint32_t unreachable;
		uint32_t idle_ms; /* since the last write of an application */
		bool is_master;
	} member[VX_NODES_MAX];
	size_t count;
	/* Returns true for a disk that no member can access. */
	bool (*has_failed)(const void *ctx, const char *diskid);
	const void *ctx;
};

struct partition {
	uint32_t lost_hosts; /* The partition gives up their disks. */
	uint32_t members;    /* They reach all other hosts. 0: there is no partition. */
};

/* Returns no partition if none has half of the configuration copies of any of these groups. */
struct partition partition_choose(const struct partition_facts *facts,
				  const Vx__Config *const *config, size_t config_count,
				  struct partition before);
/* Returns true if the disk lies in one of these hosts. */
bool partition_has_disk(const struct partition_facts *facts, uint32_t hosts, const Vx__Dm *dm);
/* Returns true if the partition can use the disk. */
bool partition_keeps_disk(const struct partition_facts *facts, struct partition partition,
			  const Vx__Dm *dm);
/* Returns a disk of an unreachable host that the member lacks for a volume which the partition
 * serves.
 */
const Vx__Dm *partition_find_need(const struct partition_facts *facts, struct partition partition,
				  size_t member, const Vx__Config *config);

#endif
