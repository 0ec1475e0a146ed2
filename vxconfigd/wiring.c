// SPDX-License-Identifier: GPL-2.0-or-later
/* Connects the directories of vxconfigd with each other. */
#include "vxconfigd/wiring.h"

#include "vxconfigd/monitor/copies_keep.h"
#include "vxconfigd/monitor/gone.h"
#include "vxconfigd/monitor/heal.h"
#include "vxconfigd/monitor/lookout.h"
#include "vxconfigd/protocol/endings.h"
#include "vxconfigd/reconfig/cfg_steps.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/server/server.h"

static void wiring_disks_released(struct configd *configd)
{
	server_disk_look_again(configd);
	if (configd->sibling != NULL) {
		server_disk_look_again(configd->sibling);
	}
}

static const struct configd_ops configd_ops = {
	.group_loaded = server_on_loaded,
	.label_written = steps_on_written,
	.disks_released = wiring_disks_released,
	.txn_finished = request_ended,
	.txn_deferred = request_aside,
	.txn_is_withdrawn = server_has_withdrawn,
	.txn_progressed = steps_moved,
	.txn_quiesced = steps_quiet,
	.txn_idle = request_kick,
	.group_removed = request_refuse_all,
	.copy_failed = copies_keep_soon,
	.between_transactions = steps_serve_joins,
	.disk_suspected = gone_suspect,
	.plan_healing = heal_plan,
	.disks_rescanned = lookout_use,
};

int configd_wire(struct configd *configd)
{
	int rc = request_context_create(configd);

	configd->ops = &configd_ops;
	group_context_create(configd);
	server_create(configd);
	monitor_context_create(configd);
	rc = rc != 0 ? rc : endings_create(&configd->endings);
	return rc != 0 ? rc : steps_create(configd);
}
