/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Waits in the main thread for the next message of a handshake, for at most VX_HANDSHAKE_MS. So a
 * silent peer holds up nothing but its own connection.
 */
#ifndef VX_VOLIO_NET_HANDSHAKE_H
#define VX_VOLIO_NET_HANDSHAKE_H

#include "base/loop.h"
#include "volio/net/wire.h"

struct handshake {
	struct loop *loop;
	void *ctx;
	int fd; /* -1: none is under way */
	struct wire_handshake wire;

	uint8_t *data; /* NULL: it awaits nothing */
	size_t missing;
	struct loop_timer timer;
	void (*done)(void *ctx, int error);
};

/* done() is never called from here, and may free the handshake. */
void handshake_await(struct handshake *handshake, void *data, size_t length,
		     void (*done)(void *ctx, int error));
/* Ends the handshake, and returns its socket. */
int handshake_take(struct handshake *handshake);
/* Ends the handshake, and closes its socket if it has one. */
void handshake_cancel(struct handshake *handshake);
/* Fills WIRE_NONCE_BYTES. */
void handshake_nonce(uint8_t *out_nonce);

#endif
