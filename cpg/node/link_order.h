/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V197: which of Corosync's links carry the data of exported disks, and in which order. Pure. */
#ifndef VX_CPG_NODE_LINK_ORDER_H
#define VX_CPG_NODE_LINK_ORDER_H

#include "cpg/corosync/corosync_links.h"
#include "vxha.pb-c.h"

#define LINK_ORDER_AUTO (-1)

struct link_order {
	uint32_t number[VX_LINKS_MAX]; /* the preferred link first */
	size_t count;
	bool is_unknown; /* data_link names a link that Corosync does not have */
};

/* Returns "" if the node has no such link. */
const char *link_address(const struct corosync_links *links, uint32_t nodeid, uint32_t number);
/* Returns the links on which this node serves. place is the setting data_link. */
struct link_order link_order_own(const struct corosync_links *links, uint32_t self, int place);
/* Adds the links to a peer that has its node id and its exports. own is this node's order. */
void link_order_describe(const struct corosync_links *links, uint32_t self,
			 const struct link_order *own, Vx__Peer *peer);

#endif
