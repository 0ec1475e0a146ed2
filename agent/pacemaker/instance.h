/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds in a CIB the resource ocf:vxha:vxclust that runs on a node (R50). Pure. */
#ifndef VX_AGENT_PACEMAKER_INSTANCE_H
#define VX_AGENT_PACEMAKER_INSTANCE_H

#include <libxml/tree.h>

enum instance_state {
	INSTANCE_NONE, /* It is stopped or stopping, or Pacemaker knows that it has failed. */
	INSTANCE_STARTING,
	INSTANCE_RUNNING,
};

struct instance {
	enum instance_state state;
	/* These two point into the CIB, and are NULL with INSTANCE_NONE. */
	const char *id; /* as the node's executor knows it */
	const xmlNode *primitive;
};

struct instance instance_find(const xmlNode *cib, const char *node);

#endif
