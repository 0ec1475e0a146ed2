// SPDX-License-Identifier: GPL-2.0-or-later
/* The members tell each other which devices they take for the disks (D26). */
#include "vxconfigd/group/disk_ranks.h"

#include "base/proto.h"
#include "vxconfigd/link/clust.h"
#include "vxconfigd/disk/disk.h"

#define RANKS_PER_MESSAGE 256

_Static_assert((DISK_ID_SIZE + UDID_SIZE + 24) * RANKS_PER_MESSAGE < VX_CPG_MSG_MAX,
	       "a report fits into one message");

static bool ranks_is_reported(const struct configd *configd, const Vx__DiskMemory *known, bool all)
{
	if (all && known->rank == IDENTITY_RANK_WWID) {
		const struct disk *disk = disk_by_id(configd->disks, known->diskid);

		return disk == NULL || disk->label.dgid[0] != '\0';
	}
	return known->rank > IDENTITY_RANK_WWID;
}

void disk_ranks_report(struct configd *configd, bool all)
{
	const Vx__DiskMemory *known;
	size_t index = 0;

	do {
		Vx__CfgMsg msg = VX__CFG_MSG__INIT;
		Vx__DiskRanks *ranks = PROTO_NEW(vx__disk_ranks, Vx__DiskRanks);

		do {
			known = disk_set_known_at(configd->disks, index++);
			if (known != NULL && ranks_is_reported(configd, known, all)) {
				PROTO_ADD(ranks->disk, ranks->n_disk, proto_clone(known));
			}
		} while (known != NULL && ranks->n_disk < RANKS_PER_MESSAGE);
		msg.body_case = VX__CFG_MSG__BODY_RANKS;
		msg.ranks = ranks;
		if (configd->cluster.open && ranks->n_disk > 0) {
			(void)clust_send_config(configd->clust,
						&msg); /* the next view repeats it */
		}
		proto_free(ranks);
	} while (known != NULL);
}
