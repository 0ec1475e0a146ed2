/* SPDX-License-Identifier: GPL-2.0-or-later */
/* libcmap: what Corosync knows of the cluster (names, node ids, addresses, time-outs). */
#ifndef VX_CPG_COROSYNC_CMAP_H
#define VX_CPG_COROSYNC_CMAP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"
#include "base/loop.h"

struct cluster_node {
	uint32_t nodeid;
	char name[VX_NODENAME_MAX + 1], addr[64];
};

struct cluster_info {
	char name[VX_CLUSTERNAME_MAX + 1]; /* totem.cluster_name */
	uint32_t self;
	bool two_node; /* quorum.two_node: each of two has quorum alone */
	size_t count;
	struct cluster_node
		node[VX_NODES_MAX]; /* in order of node id: the index is a node's place */
};

/* 0; -VX_E_NODAEMON; -VX_E_AGAIN; -VX_E_INVAL with a text in out_reason (VX_REASON_MAX): no node
 * list, more than VX_NODES_MAX nodes, a name that cluster_name_check() refuses. */
int corosync_cmap_read(struct cluster_info *out_info, char *out_reason);
#define COROSYNC_KEY_MAX 4096
/* Reads the key of totem.keyfile, of totem.key, or of the standard file. Returns its length, or 0 if there is none. */
size_t corosync_cmap_key(uint8_t out_key[COROSYNC_KEY_MAX]);
/* The name of a cluster says in labels whose a disk is. 0; -VX_E_INVAL: none, or too long, with a text. */
int cluster_name_check(const char *name, char *out_reason);
const struct cluster_node *cluster_node_find(const struct cluster_info *info, uint32_t nodeid);
/* Place of a node in the list, VX_NODES_MAX if it is not there. */
uint32_t cluster_node_place(const struct cluster_info *info, uint32_t nodeid);

#define COROSYNC_HOST_SIZE 256

/* The settings of the links that Corosync runs with (R37). */
struct corosync_settings {
	uint64_t handle;
	bool is_known, is_knet, uses_all, reload_has_failed;
	uint8_t priority[VX_LINKS_MAX];
};

/* Returns 0, -VX_E_AGAIN or -VX_E_NODAEMON. */
int corosync_settings_open(struct corosync_settings *settings);
void corosync_settings_close(struct corosync_settings *settings);
/* Returns 0, or -VX_E_AGAIN and changes nothing. */
int corosync_settings_read(struct corosync_settings *settings);
/* Does what corosync_cmap_key() does, through this connection. */
size_t corosync_settings_read_key(const struct corosync_settings *settings, uint8_t out_key[COROSYNC_KEY_MAX]);
/* Reads the node's ringX_addr of each link: an address, a host name, or "". Returns 0 or -VX_E_AGAIN. */
int corosync_settings_read_hosts(const struct corosync_settings *settings, uint32_t nodeid,
				 char out_host[VX_LINKS_MAX][COROSYNC_HOST_SIZE]);

/*
 * Follows the token and consensus time-outs that Corosync runs with, and the sync_timeout of its quorum
 * device. They change with a reload of corosync.conf, also when only the number of nodes changes
 * (token_coefficient).
 */
struct corosync_timing;

/* changed() is called from the loop and must not destroy. 0, -VX_E_AGAIN, -VX_E_NODAEMON or -errno. */
int corosync_timing_create(struct loop *loop, void (*changed)(void *ctx), void *ctx,
			   struct corosync_timing **out_timing);
void corosync_timing_destroy(struct corosync_timing *timing);
/*
 * Corosync may deliver nothing for this long: token plus consensus until it has a new ring, and then
 * sync_timeout while it waits for the vote of a quorum device.
 */
uint32_t corosync_timing_stall_ms(const struct corosync_timing *timing);
/* Returns the part of the stall that is the wait for that vote. */
uint32_t corosync_timing_vote_ms(const struct corosync_timing *timing);
/* Returns how many reloads of corosync.conf have ended. changed() is called for them too. */
uint32_t corosync_timing_reloads(const struct corosync_timing *timing);

#endif
