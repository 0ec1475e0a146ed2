/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The nodes of a volume's block device (V47). They are real nodes and no links, so that df and the
 * mount table show their names. A private node, the anchor, has the same device number. After vxiod
 * was killed, it tells which nodes were vxiod's, whatever their owner and mode have become.
 *
 * The functions may block. They never open the device.
 */
#ifndef VX_VOLIO_FRONT_BLOCK_NODES_H
#define VX_VOLIO_FRONT_BLOCK_NODES_H

#include <limits.h>
#include <sys/types.h>

#include "volio/volume/permissions.h"

#define BLOCK_PATH_MAX 512

struct block_nodes {
	char anchor[BLOCK_PATH_MAX];
	char path[BLOCK_PATH_MAX];
	bool wanted;
	dev_t device;
	struct device_permissions permissions;
	bool set_permissions; /* also on nodes that exist, where a chown by hand stays otherwise */
};

/* Makes the nodes, or removes the public one if it is not wanted. Returns 0, or an error and its
 * reason. */
[[nodiscard]] int block_nodes_update(const struct block_nodes *nodes, char *out_reason);
/* Removes all nodes, the anchor too. */
void block_nodes_remove(const struct block_nodes *nodes);
/* Removes the public nodes that a killed vxiod has left. */
void block_nodes_cleanup(void);
/* Removes the anchors, which the drivers need for their own cleanup first. */
void block_anchors_cleanup(void);

#endif
