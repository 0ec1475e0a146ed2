// SPDX-License-Identifier: GPL-2.0-or-later
/* The members report to each other which device they use for each disk (D26). */
#include "vxconfigd/group/identity_report.h"

#include "base/proto.h"
#include "vxconfigd/disk/disk.h"
#include "vxconfigd/link/clust.h"

#define DISKS_PER_MESSAGE 256

static_assert((DISK_ID_SIZE + UDID_SIZE + 24) * DISKS_PER_MESSAGE < VX_CPG_MSG_MAX,
	      "a report fits into one message");

static bool disk_is_reported(const struct configd *configd, const Vx__DiskMemory *known, bool all)
{
	if (all && known->rank == IDENTITY_RANK_WWID) {
		const struct disk *disk = disk_by_id(configd->disks, known->diskid);

		return disk == NULL || disk->label.dgid[0] != '\0';
	}
	return known->rank > IDENTITY_RANK_WWID;
}

void identity_report_send(struct configd *configd, bool all)
{
	const Vx__DiskMemory *known;
	size_t index = 0;

	do {
		Vx__CfgMsg msg = VX__CFG_MSG__INIT;
		Vx__DiskRanks *report = PROTO_NEW(vx__disk_ranks, Vx__DiskRanks);

		do {
			known = disk_set_known_at(configd->disks, index++);
			if (known != NULL && disk_is_reported(configd, known, all)) {
				PROTO_ADD(report->disk, report->n_disk, proto_clone(known));
			}
		} while (known != NULL && report->n_disk < DISKS_PER_MESSAGE);
		msg.body_case = VX__CFG_MSG__BODY_RANKS;
		msg.ranks = report;
		if (configd->cluster.open && report->n_disk > 0) {
			/* If this fails, the next view repeats the report. */
			(void)clust_send_config(configd->clust, &msg);
		}
		proto_free(report);
	} while (known != NULL);
}
