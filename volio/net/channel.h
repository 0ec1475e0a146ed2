/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The transfers of one I/O thread to one disk of another node. The channel outlives its
 * connections: the main thread makes those (link.h), and tells the channel what to do without one.
 *
 *                 a connection takes it        the server replies
 *   submitted --> QUEUED --------------> SENT --------------------> done
 *                 |    ^                   |
 *   link is down  |    +-------------------+  the connection ends; a write is then *in doubt*
 *                 +--> fails, unless it is in doubt (V189)
 */
#ifndef VX_VOLIO_NET_CHANNEL_H
#define VX_VOLIO_NET_CHANNEL_H

#include "volio/config/disk_transfer.h"
#include "volio/engine/lane.h"
#include "volio/net/handshake.h"

struct channel;

/* The records of the transfers of all channels of one I/O thread. */
struct channel_pool;

enum channel_order {
	CHANNEL_WAIT,		   /* Without a connection, transfers wait for the next one. */
	CHANNEL_FAIL,		   /* Without a connection, they fail unless they are in doubt. */
	CHANNEL_DISCONNECT,	   /* The connection ends, and its transfers are queued again. */
	CHANNEL_ABANDON,	   /* The connection ends, and all present transfers fail. */
	CHANNEL_ABANDON_IF_SILENT, /* The same, if a transfer has had no reply since the last such
				      order. */
};

/* The connection has ended, and the main thread closes its socket. */
typedef void channel_ended(void *ctx, int error, bool has_doubts, bool was_busy);

/* ---- main thread; a channel is freed only when its I/O thread has stopped ---- */

struct channel_pool *channel_pool_create(void);
void channel_pool_free(struct channel_pool *pool);
/* A new channel fails its transfers. */
struct channel *channel_create(struct lane *lane, struct channel_pool *pool, channel_ended *ended,
			       void *ctx);
void channel_free(struct channel *channel);
/* The server has confirmed that no earlier write of the channel can land. Implies CHANNEL_WAIT. */
void channel_connect(struct channel *channel, struct connection connection);
void channel_order(struct channel *channel, enum channel_order order);

/* ---- the channel's I/O thread ---- */

void channel_submit(struct channel *channel, struct ring_op *op,
		    const struct disk_transfer *transfer);

#endif
