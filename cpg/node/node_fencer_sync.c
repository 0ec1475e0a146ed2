// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * R6: checks that Corosync kept delivering while the fencer asked its peers for their history.
 *
 * Nothing reports when the peers have replied, so the fencer gets VX_FENCE_APART_MS for it. That
 * proves nothing if Corosync stalls meanwhile. This node therefore sends one probe at the start and
 * a second one at half time. The query counts only if the first probe came back before the second
 * was sent, and the second one before the reply: the token then has visited every node in between.
 */
#include "cpg/node/node_inner.h"

#define SYNC_PROBES 2

static void sync_on_timer(void *ctx)
{
	struct node *node = ctx;
	struct node_fencer_sync *sync = &node->fencer_sync;

	if (sync->returned != sync->sent) {
		return;
	}
	sync->sent++;
	sync->serial = node_port_probe(node);
	if (sync->sent < SYNC_PROBES) {
		loop_timer_set(node->loop, &sync->timer, VX_FENCE_APART_MS / 2, sync_on_timer,
			       node);
	}
}

void node_fencer_sync_begin(struct node *node, uint64_t token)
{
	struct node_fencer_sync *sync = &node->fencer_sync;

	sync->token = token;
	sync->serial = 0;
	sync->sent = 0;
	sync->returned = 0;
	/* from the loop: a joining node connects to Corosync only after the event that led here */
	loop_timer_set(node->loop, &sync->timer, 0, sync_on_timer, node);
}

void node_fencer_sync_delivered(struct node *node, uint64_t serial)
{
	if (serial == node->fencer_sync.serial) {
		node->fencer_sync.returned = node->fencer_sync.sent;
	}
}

bool node_fencer_sync_stalled(const struct node *node, uint64_t token)
{
	return token == node->fencer_sync.token && node->fencer_sync.returned < SYNC_PROBES;
}
