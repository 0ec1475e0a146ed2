/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state and the functions that the main thread's files of net/ share. */
#ifndef VX_VOLIO_NET_CONTEXT_H
#define VX_VOLIO_NET_CONTEXT_H

#include "volio/net/channel.h"
#include "volio/net/dial.h"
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
	uint64_t key_serial; /* counts its changes */
	bool is_stopped;     /* from a stop until the next view begins */
	struct loop_timer stop_timer, change_timer;
	Vx__DataLinks *reported; /* NULL: nothing yet */
	uint8_t probe_sink[WIRE_PROBE_BYTES];

	/* the server */
	LIST_HEAD(, export) exports;
	struct listener tcp[VX_LINKS_MAX], local; /* by the number of the link */
	struct loop_timer listen_timer, drain_timer;
	TAILQ_HEAD(, client) clients; /* the oldest first */
	LIST_HEAD(, cut_request) cut_requests;
	size_t session_count, handshake_count;
	unsigned int next_lane;
	uint64_t refusal_logged_ms;

	/* the client */
	LIST_HEAD(, route) routes;
	LIST_HEAD(, probe_waiter) probe_waiters;
	LIST_HEAD(, remote_disk) remote_disks;
	struct channel_pool *pool[VX_LANES_MAX];
};

/* ---- network.c ---- */

/* Each returns NULL if there is none. */
const Vx__Peer *network_peer(const struct network *network, uint32_t nodeid);
const Vx__Export *peer_export(const Vx__Peer *peer, const char *diskid);
void network_send_cut(const struct network *network, const Vx__ChannelCut *cut);
/* Sends the large message of a probe. Returns 0 or -errno. */
[[nodiscard]] int network_send_probe(struct handshake *handshake);
/* Returns true at most once a minute. A refused connection is tried again much more often. */
bool network_may_log_refusal(struct network *network);
void network_log_tls_failure(struct network *network, const struct handshake *handshake,
			     const char *address);
/* A path or a channel has changed its state. The channels and the daemons follow soon. */
void network_note_change(struct network *network);

/* ---- terms.c; a peer may be NULL ---- */

/* Returns the peer's link with that address, or NULL. */
const Vx__PeerLink *peer_link_at(const Vx__Peer *peer, const char *address);
/* Returns this node's address on the link on which the peer has that one, or "". */
const char *terms_own_address(const struct network *network, const Vx__Peer *peer,
			      const char *address);
struct connection_terms terms_now(const struct network *network, const Vx__Peer *peer,
				  const char *address);
bool terms_hold(const struct network *network, const Vx__Peer *peer,
		const struct connection_terms *terms);
void terms_apply(const struct network *network, const struct connection_terms *terms, int fd);

/* ---- listener.c ---- */

void listeners_init(struct network *network);
/* Opens and closes them as the peers say. */
void listeners_update(struct network *network);
void listeners_describe(const struct network *network, Vx__DataLinks *links);
void listeners_free(struct network *network);

/* ---- route.c ---- */

/* Follows the peers, and frees all routes if there are none. */
void routes_update(struct network *network);
/* Returns the address at which the node is to be reached, or NULL and why no path works. */
const char *route_address(const struct network *network, uint32_t nodeid, int *out_error);
/* A connection to that address has failed. */
void route_note_error(struct network *network, uint32_t nodeid, const char *address, int error);
void routes_describe(const struct network *network, Vx__DataLinks *links);

/* ---- exports.c ---- */

/* Returns the open disk and its layout, or NULL. */
struct iodisk *exports_find(const struct network *network, const char *diskid,
			    struct session_layout *out_layout);
void exports_free(struct network *network);

/* ---- server.c ---- */

void server_on_connection(struct network *network, int fd, bool is_local);
/* Cuts the clients that may not stay. */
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
/* V200: marks the disks of the members that this node cannot reach, and adds those to links. */
void remote_disks_find_cuts(const struct network *network, Vx__DataLinks *links);
void remote_disks_free(struct network *network);

/* ---- link.c ---- */

/* diskid must outlive the link. */
struct link *link_create(struct network *network, unsigned int lane, const char *diskid);
void link_free(struct link *link);
struct channel *link_channel(const struct link *link);
/* Follows the host of the disk. NULL: it has left. */
void link_set_host(struct link *link, const Vx__Peer *host);
bool link_is_dialling(const struct link *link);
bool link_is_up(const struct link *link);
/* These four are for remote_disks_each_link(). The last one takes the server's Vx__ChannelCut. */
void link_on_route(struct link *link, const void *ctx);
void link_on_stop(struct link *link, const void *ctx);
void link_on_stop_timer(struct link *link, const void *ctx);
void link_on_cut_done(struct link *link, const void *ctx);

#endif
