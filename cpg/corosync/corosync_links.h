/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The links that Corosync is using, with the addresses that it has resolved. These calls block
 * while Corosync hangs, and do not log, so a worker thread may make them.
 */
#ifndef VX_CPG_COROSYNC_LINKS_H
#define VX_CPG_COROSYNC_LINKS_H

#include "cpg/corosync/corosync_cmap.h"

#define COROSYNC_ADDRESS_SIZE 64

struct corosync_link {
	char address[COROSYNC_ADDRESS_SIZE]; /* numeric; "": the node has no such link */
	bool is_connected;		     /* to this node */
};

/* The index of a link is its number. Equal states have equal bytes. */
struct corosync_links {
	bool uses_all;		/* link_mode is active or rr, so the token is on every link */
	bool reload_has_failed; /* Corosync has not taken the key that its file has now. */
	uint8_t priority[VX_LINKS_MAX];
	size_t count;
	struct corosync_node_links {
		uint32_t nodeid;
		struct corosync_link link[VX_LINKS_MAX];
	} node[VX_NODES_MAX];
};

/* The connections to Corosync, for one thread at a time. */
struct corosync_reader;

/* Returns 0, -ENOMEM, -VX_E_AGAIN or -VX_E_NODAEMON. */
[[nodiscard]] int corosync_reader_create(struct corosync_reader **out_reader);
void corosync_reader_destroy(struct corosync_reader *reader);
/* Reads the links of the listed nodes. Returns 0, or -VX_E_AGAIN if Corosync has not answered. */
[[nodiscard]] int corosync_links_read(struct corosync_reader *reader,
				      const struct cluster_info *info,
				      struct corosync_links *out_links);
/* Does what corosync_cmap_key() does, without a new connection, which only one thread may open. */
size_t corosync_reader_key(struct corosync_reader *reader, uint8_t out_key[COROSYNC_KEY_MAX]);

#endif
