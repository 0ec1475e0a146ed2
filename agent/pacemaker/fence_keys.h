/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the SCSI-3 key that fence_scsi or fence_mpath gives to a node (R26). Pure. */
#ifndef VX_AGENT_FENCE_KEYS_H
#define VX_AGENT_FENCE_KEYS_H

#include <stddef.h>
#include <stdint.h>

enum key_scheme {
	KEYS_BY_POSITION, /* fence_scsi by default: from the node's place in Corosync's list */
	KEYS_BY_HASH,	  /* fence_scsi with key_value=hash: from the node's name */
	KEYS_BY_MAP,	  /* fence_mpath: pcmk_host_map names them */
	KEYS_FIXED,	  /* The device has the parameter key, and serves one node. */
};

/* The parameters of one fence device. No text is NULL. */
struct fence_keys {
	enum key_scheme scheme;
	char *host_map, *host_list, *key;
};

/* Corosync's settings. */
struct fence_cluster {
	char *name;
	char **node; /* in the order of the node list */
	size_t node_count;
};

/* Returns 0 if the device has no key for that node. */
uint64_t fence_key_of(const struct fence_keys *keys, const struct fence_cluster *cluster,
		      const char *node);

#endif
