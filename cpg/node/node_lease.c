// SPDX-License-Identifier: GPL-2.0-or-later
/* R40: probes Corosync, and gives vxiod the lease of this node's membership. */
#include "cpg/node/node_inner.h"

#include "base/log.h"
#include "base/mutant.h"

static void lease_follow(struct node *node, uint64_t before_ms, bool probes)
{
	struct node_lease *lease = &node->lease;
	Vx__MemberLease grant = VX__MEMBER_LEASE__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	if (before_ms != 0 && lease->core.until_ms == 0) {
		log_warning("this node or its Corosync was paused: I/O in shared groups waits "
			    "until the "
			    "node is known to be a member");
	}
	grant.until_ms = lease->core.until_ms;
	msg.body_case = VX__IPC__BODY_MEMBER_LEASE;
	msg.member_lease = &grant;
	if (node->client[NODE_IOD] != NULL && !LIFE_MUTANT(R40_PAUSE)) {
		node_client_tell(node, NODE_IOD, &msg);
	}
	if (probes) {
		lease->serial = node_port_probe(node);
	}
}

static void lease_on_tick(void *ctx)
{
	struct node *node = ctx;
	struct node_lease *lease = &node->lease;
	const uint64_t before_ms = lease->core.until_ms;

	lease->core.stall_ms = node->stall_ms;
	lease->core.vote_ms = node->vote_ms;
	loop_timer_set(node->loop, &lease->timer, member_lease_tick_ms(&lease->core), lease_on_tick,
		       node);
	lease_follow(node, before_ms, member_lease_on_tick(&lease->core, clock_ms()));
}

void node_lease_on_view(struct node *node)
{
	lease_on_tick(node);
}

void node_lease_delivered(struct node *node, uint64_t serial)
{
	struct node_lease *lease = &node->lease;
	const uint64_t before_ms = lease->core.until_ms;

	if (serial == lease->serial && lease->core.probes > 0) {
		lease_follow(
			node, before_ms,
			member_lease_on_probe(&lease->core, clock_ms(), view_is_open(node->core)));
	}
}

void node_lease_end(struct node *node)
{
	loop_timer_cancel(&node->lease.timer);
	node->lease.core = (struct member_lease){ 0 };
}
