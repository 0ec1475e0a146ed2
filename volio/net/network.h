/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vxiod as the server of this node's exported disks, and as the client of those of other nodes
 * (docs/design/LOCAL-DISKS.md). Main thread only. While no node exports a disk, it opens no socket
 * and sets no timer.
 */
#ifndef VX_VOLIO_NET_NETWORK_H
#define VX_VOLIO_NET_NETWORK_H

#include "base/gather.h"
#include "base/loop.h"
#include "base/worker.h"
#include "volio/config/iodisk.h"
#include "volio/engine/lane.h"
#include "vxha.pb-c.h"

struct network;

struct network_env {
	struct loop *loop;
	struct worker *worker;
	struct lane *const *lane;
	unsigned int lane_count;
	struct iodisk_set *disks;

	void *ctx;
	/* Returns the last view of this node, or NULL. */
	const Vx__View *(*view)(void *ctx);
	/* Returns false once the node has begun to abort, or has removed its volumes to leave. */
	bool (*is_member)(void *ctx);
	/* Sends a message to the vxiods of the view, unless that is closed. */
	void (*send)(void *ctx, const Vx__IodMsg *msg);
	/* network_is_drained() may have become true. */
	void (*drained)(void *ctx);
	/* The state of the data links has changed. */
	void (*links_changed)(void *ctx, const Vx__DataLinks *links);
};

struct network *network_create(const struct network_env *env);
/* The I/O threads must have stopped. */
void network_free(struct network *network);

/* Replaces the disks that this node serves. The gather waits until they are open. */
void network_set_exports(struct network *network, const Vx__Exports *exports,
			 struct gather *gather);
/* Replaces the nodes of the cluster. NULL: this node has none any more. */
void network_set_peers(struct network *network, const Vx__Peers *peers);
/* Returns a disk for the path of a disk that another node exports, or NULL for another path. */
struct iodisk *network_open(struct network *network, const Vx__DiskPath *path);

/* R11: returns true if a disk inside this host does not answer, and all shared disks do. */
bool network_own_disk_hangs(const struct network *network);

/* Returns the state of the data links, which the caller frees. */
Vx__DataLinks *network_describe(const struct network *network);
/* Connects anew on each link. The gather waits for the results. */
void network_probe(struct network *network, struct gather *gather);

/* R31: the view is closed, or this node aborts. */
void network_stop(struct network *network);
/* R31: all members of a new view have stopped, so nothing that they sent before may land later. */
void network_begin_view(struct network *network);
/* The steps of a view have ended. */
void network_resume(struct network *network);
/* Returns true if no transfer of a connection that was cut can overtake a later one (R33). */
bool network_is_drained(const struct network *network);

void network_on_cut(struct network *network, uint32_t from, const Vx__ChannelCut *cut);

#endif
