/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state and the functions that the main thread's files of net/ share. */
#ifndef VX_VOLIO_NET_CONTEXT_H
#define VX_VOLIO_NET_CONTEXT_H

#include "volio/net/channel.h"
#include "volio/net/network.h"
#include "volio/net/session.h"
#include "volio/net/wire.h"

struct export;
struct link;
struct remote_disk;

struct listener {
	struct network *network;
	int fd;	   /* -1: it is closed */
	int error; /* of the last attempt to open it */
	char name[PATH_MAX];
};

struct network {
	struct network_env env;
	Vx__Peers *peers; /* NULL: this node is in no cluster that has exported disks */
	struct wire_key key;
	bool has_key;
	bool is_stopped; /* from a stop until the next view begins */
	struct loop_timer stop_timer;

	/* the server */
	LIST_HEAD(, export) exports;
	struct listener tcp, local;
	struct loop_timer listen_timer, drain_timer;
	TAILQ_HEAD(, client) clients; /* the oldest first */
	LIST_HEAD(, cut_request) cut_requests;
	size_t session_count, handshake_count;
	unsigned int next_lane;

	/* the client */
	LIST_HEAD(, remote_disk) remote_disks;
	struct channel_pool *pool[VX_LANES_MAX];
};

/* ---- network.c ---- */

/* Each returns NULL if there is none. */
const Vx__Peer *network_peer(const struct network *network, uint32_t nodeid);
const Vx__Export *peer_export(const Vx__Peer *peer, const char *diskid);
void network_send_cut(const struct network *network, const Vx__ChannelCut *cut);

/* ---- exports.c ---- */

/* Returns the open disk and its layout, or NULL. */
struct iodisk *exports_find(const struct network *network, const char *diskid,
			    struct session_layout *out_layout);
void exports_free(struct network *network);

/* ---- server.c ---- */

/* Cuts the clients that may not stay, and opens or closes the listeners. */
void server_update(struct network *network);
/* Cuts the connections of a vxconfigd that has ended, and with all_nodes those of other nodes. */
void server_cut(struct network *network, bool all_nodes);
void server_on_cut_request(struct network *network, uint32_t from, const Vx__ChannelCut *cut);
void server_free(struct network *network);

/* ---- remote_disk.c ---- */

/* Connects the disks that the peers export, and gives up those whose host has left. */
void remote_disks_update(struct network *network);
/* Returns the disk at that path and what its host says about it, or NULL. */
struct iodisk *remote_disks_find(const struct network *network, const char *path,
				 const Vx__Export **out_export);
void remote_disks_each_link(const struct network *network,
			    void (*fn)(struct link *link, const void *ctx), const void *ctx);
void remote_disks_free(struct network *network);

/* ---- link.c ---- */

/* diskid must outlive the link. */
struct link *link_create(struct network *network, unsigned int lane, const char *diskid);
void link_free(struct link *link);
struct channel *link_channel(const struct link *link);
/* Follows the host of the disk. NULL: it has left. */
void link_set_host(struct link *link, const Vx__Peer *host);
/* These three are for remote_disks_each_link(). The last one takes the server's Vx__ChannelCut. */
void link_on_stop(struct link *link, const void *ctx);
void link_on_stop_timer(struct link *link, const void *ctx);
void link_on_cut_done(struct link *link, const void *ctx);

#endif
