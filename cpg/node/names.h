/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The names of nodes (R24). The protocol knows nodes by their Corosync id, and Pacemaker's fencer
 * knows them by name, so a fencing counts only if this mapping is Pacemaker's. Pure.
 */
#ifndef VX_CPG_NAMES_H
#define VX_CPG_NAMES_H

#include <stddef.h>
#include <stdint.h>

#include "agent/pacemaker/cib.h"
#include "cpg/corosync/corosync_cmap.h"

/* The two sources are borrowed, and may change between calls. */
struct names {
	const struct cluster_info *corosync;
	const struct cib *pacemaker;
	struct cib_node former[4 * VX_NODES_MAX]; /* the oldest entry gives way */
	size_t former_next;
};

/* Records the name that a node had, for the time when neither source lists it any more. */
void names_add_former(struct names *names, uint32_t nodeid, const char *name);
/*
 * The name in the CIB; else the one in corosync.conf, or the address there; else the remembered
 * one, unless another node has it now; else "nodeid-N". It is "" only for node id 0.
 */
const char *names_of(struct names *names, uint32_t nodeid);
/* The node with this name (in any case), address or "nodeid-N". 0: there is none. */
uint32_t names_find(struct names *names, const char *name);
/* True if Corosync or Pacemaker still lists the node. */
bool names_is_listed(const struct names *names, uint32_t nodeid);
/* True if the node has only an address here, so Pacemaker may fence it under an unknown name. */
bool names_is_unresolved(const struct names *names, uint32_t nodeid);

#endif
