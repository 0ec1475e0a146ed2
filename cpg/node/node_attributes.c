// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps the node attributes vxclust-role and vxclust-state in Pacemaker. */
#include "cpg/node/node_inner.h"

static void attributes_send(struct node *node)
{
	(void)pacemaker_attr_set(node->pacemaker, "vxclust-role", node->attributes.role);
	(void)pacemaker_attr_set(node->pacemaker, "vxclust-state", node->attributes.state);
}

void node_attributes_set(struct node *node, const char *role, const char *state)
{
	node->attributes.role = role;
	node->attributes.state = state;
	attributes_send(node);
}

static void attributes_on_timer(void *ctx)
{
	struct node *node = ctx;
	struct node_attributes *attributes = &node->attributes;

	attributes_send(node);
	attributes->delay_ms *= 2;
	if (attributes->delay_ms <= VX_ATTRIBUTES_AGAIN_MAX_MS) {
		loop_timer_set(node->loop, &attributes->timer, attributes->delay_ms,
			       attributes_on_timer, node);
	}
}

/*
 * The fencer is back before Pacemaker's attribute manager is, and Pacemaker erases the transient
 * attributes of a node while that node rejoins. Nothing reports the end of that, so the attributes
 * are sent several times.
 */
void node_attributes_restore(void *ctx)
{
	struct node *node = ctx;

	if (node->attributes.role != NULL) {
		node->attributes.delay_ms = VX_ATTRIBUTES_AGAIN_MS;
		loop_timer_set(node->loop, &node->attributes.timer, VX_ATTRIBUTES_AGAIN_MS,
			       attributes_on_timer, node);
	}
}
