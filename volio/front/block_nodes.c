// SPDX-License-Identifier: GPL-2.0-or-later
/* The nodes of a volume's block device (V47). */
#include "volio/front/block_nodes.h"

#include <errno.h>
#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/paths.h"
#include "base/device/volume_facts.h"
#include "volio/front/device/place.h"

static void node_remove(const char *path, dev_t device)
{
	if (device != 0 && volume_facts_node_device(path) == device && unlink(path) == 0) {
		place_remove(path); /* its directory */
	}
}

static int node_fail(const char *path, char *out_reason)
{
	int error = errno;

	snprintf(out_reason, VX_REASON_MAX, "%.300s: %s", path, strerror(error));
	return -error;
}

static int node_make(const char *path, dev_t device, const struct device_permissions *permissions,
		     bool set_permissions, char *out_reason)
{
	if (volume_facts_node_device(path) != device) {
		int rc = place_check_loop(path_device_dir(), path, true, out_reason);

		if (rc != 0) {
			return rc;
		}
		(void)unlink(path); /* a node that an older vxiod has left */
		if (mknod(path, S_IFBLK | 0600, device) != 0) {
			return node_fail(path, out_reason);
		}
	} else if (!set_permissions) {
		return 0;
	}
	if (lchown(path, permissions->uid, permissions->gid) != 0 ||
	    chmod(path, permissions->mode) != 0) {
		return node_fail(path, out_reason);
	}
	return 0;
}

int block_nodes_update(const struct block_nodes *nodes, char *out_reason)
{
	static const struct device_permissions private = { .mode = 0600 };

	if (!nodes->wanted) {
		node_remove(nodes->path, nodes->device);
		return 0;
	}
	if (volume_facts_node_device(nodes->anchor) != nodes->device) {
		(void)unlink(nodes->anchor);
	}
	return node_make(nodes->anchor, nodes->device, &private, false, out_reason)
		       ?: node_make(nodes->path, nodes->device, &nodes->permissions,
				    nodes->set_permissions, out_reason);
}

void block_nodes_remove(const struct block_nodes *nodes)
{
	node_remove(nodes->path, nodes->device);
	node_remove(nodes->anchor, volume_facts_node_device(nodes->anchor));
}

/* name is /GROUP/VOLUME. */
static void anchors_each(void (*fn)(const char *anchor, const char *name))
{
	char pattern[PATH_MAX];
	size_t prefix =
		(size_t)snprintf(pattern, sizeof(pattern), "%s/.block/*/*", path_device_dir()) -
		strlen("/*/*");
	glob_t found;

	if (glob(pattern, GLOB_NOSORT, NULL, &found) == 0) {
		for (size_t i = 0; i < found.gl_pathc; i++) {
			fn(found.gl_pathv[i], found.gl_pathv[i] + prefix);
		}
		globfree(&found);
	}
}

static void nodes_cleanup(const char *anchor, const char *name)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/dsk%s", path_device_dir(), name);
	node_remove(path, volume_facts_node_device(anchor));
}

static void anchor_cleanup(const char *anchor, const char *)
{
	node_remove(anchor, volume_facts_node_device(anchor));
}

void block_nodes_cleanup(void)
{
	anchors_each(nodes_cleanup);
}

void block_anchors_cleanup(void)
{
	anchors_each(anchor_cleanup);
}
