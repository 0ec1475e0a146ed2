// SPDX-License-Identifier: GPL-2.0-or-later
/* The condition and the back-off for rewriting a config copy. */
#include "vxconfigd/group/copy_repair.h"

#include "base/model/records.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/shelf.h"

#define PAUSE_MAX_MS (64 * VX_LOOKOUT_MS)

bool copy_repair_is_due(const struct group *group)
{
	const struct configd *configd = group->configd;
	const struct copies *copies = shelf_find(configd->shelf, group->dgid);
	size_t count = 0;

	if (group->state != GROUP_ENABLED || configd->cluster.view == NULL || copies == NULL ||
	    !copies_lack_one(copies) || clock_ms() < group->copy_repair.not_before_ms) {
		return false;
	}
	for_each_disk (dm, group->config) {
		if (dm->nconfig && !disk_is_seen(configd->disks, dm->diskid)) {
			return false;
		}
		count += dm->nconfig;
	}
	/* With fewer current copies the write could not succeed. */
	return 2 * copies_count_current(copies) >= count;
}

void copy_repair_note_attempt(struct copy_repair *repair, uint64_t now_ms)
{
	if (repair->pause_ms == 0 || now_ms > repair->not_before_ms + PAUSE_MAX_MS) {
		repair->pause_ms = VX_LOOKOUT_MS / 2; /* so that the next periodic scan may retry */
	} else if (repair->pause_ms < PAUSE_MAX_MS) {
		repair->pause_ms *= 2;
	}
	repair->not_before_ms = now_ms + repair->pause_ms;
}
