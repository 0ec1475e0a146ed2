// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * R25: vetoes a shutdown of Corosync, or leaves the cluster first if it is forced. A member that
 * merely vanished would freeze the others until it is fenced.
 */
#include "cpg/node/node_inner.h"

#include "base/log.h"

#define SHUTDOWN_REASON "Corosync was shut down on this node"

/* A volume is still open. An abort needs recovery, but no fencing (R13). */
static void shutdown_on_late(void *ctx)
{
	struct node *node = ctx;

	if (!view_has_let_go(node->core)) {
		node->abort_meant = true;
		node_abort(node, SHUTDOWN_REASON " while shared volumes were in use");
	}
}

void node_shutdown_requested(void *ctx, bool forced)
{
	struct node *node = ctx;
	const struct view_event leave = { .type = VE_LEAVE, .reason = SHUTDOWN_REASON };

	/*
	 * Pacemaker, if it runs, vetoes the same request. Leaving now would then take the node out
	 * of the cluster for a shutdown that does not happen.
	 */
	if (!forced) {
		log_warning("the shutdown of Corosync was vetoed: node %s is in the cluster; run "
			    "\"vxclustadm stopnode\" first",
			    node_self_name(node));
		return;
	}
	if (!node->shutdown_timer.armed) {
		log_notice("Corosync shuts down: node %s leaves the cluster first",
			   node_self_name(node));
		loop_timer_set(node->loop, &node->shutdown_timer, VX_SHUTDOWN_LEAVE_MS,
			       shutdown_on_late, node);
		node_event(node, &leave);
	}
}
