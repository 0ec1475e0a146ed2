// SPDX-License-Identifier: GPL-2.0-or-later
/* Looks for a way through another node before an I/O error is reported to the master. */
#include "vxconfigd/monitor/shipping.h"

#include <errno.h>
#include <stdlib.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/group/exports.h"
#include "vxconfigd/group/group.h"

struct held_error {
	struct configd *configd;
	Vx__IodPlexError *event;
	uint64_t received_ms;
	shipping_report *report;
};

/* vxiod repeats the report of a request that goes on failing, so one that is dropped is not lost.
 */
static void shipping_on_scanned(void *ctx)
{
	struct held_error *held = ctx;
	struct group *group = group_find(held->configd, held->event->dgid);

	exports_update(held->configd);
	if (group != NULL) {
		group_find_disks(group);
	}
	/* During a reconfiguration or a transaction, vxiod gets the new paths only afterwards. */
	if (group == NULL || (held->received_ms > group->rerouted_ms + VX_SHIP_SETTLE_MS &&
			      !group_has_new_paths(group))) {
		held->report(held->configd, held->event);
	}
	proto_free(held->event);
	free(held);
}

void shipping_filter_error(struct configd *configd, const Vx__IodPlexError *event,
			   shipping_report *report)
{
	const struct group *group = group_find(configd, event->dgid);

	if (group == NULL || group->config == NULL || !group->config->dg->ioship ||
	    configd->is_private || event->error == -ETIMEDOUT || event->error == -EBADE ||
	    event->error == -ENOSPC || LIFE_MUTANT(V194_SCAN)) {
		report(configd, event);
		return;
	}

	struct held_error *held = record_alloc(1, sizeof(*held));

	*held = (struct held_error){ configd, proto_clone(event), clock_ms(), report };
	disk_scan(configd->disks, shipping_on_scanned, held);
}
