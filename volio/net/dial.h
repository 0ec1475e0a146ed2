/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The client's side of a handshake, for a channel or for a probe. Main thread only. */
#ifndef VX_VOLIO_NET_DIAL_H
#define VX_VOLIO_NET_DIAL_H

#include "base/ipc/sockets.h"
#include "volio/net/handshake.h"

struct network;

/* What a connection was made with. Either end closes it when that no longer holds. */
struct connection_terms {
	char address[SOCKET_ADDRESS_SIZE]; /* of the other node */
	uint64_t key_serial;
	bool has_token, is_encrypted;
};

struct dial {
	struct network *network;
	void *ctx;
	/* With the error 0 the host has given a verdict, and the handshake has the connection. */
	void (*done)(void *ctx, int error, enum wire_verdict verdict);

	struct handshake handshake;
	struct wire_hello hello;
	struct connection_terms terms;
	uint32_t flags; /* of the greeting */
};

void dial_init(struct dial *dial, struct network *network, void *ctx,
	       void (*done)(void *ctx, int error, enum wire_verdict verdict));
/*
 * Connects to the host at that address, for the disk and the channel of dial->hello. Without a disk
 * it is a probe, which also exchanges large packets. Returns 0, or -errno without calling done().
 */
[[nodiscard]] int dial_start(struct dial *dial, uint32_t nodeid, const char *address);

static inline bool dial_is_running(const struct dial *dial)
{
	return dial->handshake.connection.fd >= 0;
}

#endif
