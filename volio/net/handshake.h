/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Exchanges the messages of a handshake in the main thread, in the clear or inside TLS. It waits
 * for each for at most VX_HANDSHAKE_MS, so a silent peer holds up nothing but its own connection.
 */
#ifndef VX_VOLIO_NET_HANDSHAKE_H
#define VX_VOLIO_NET_HANDSHAKE_H

#include "base/loop.h"
#include "volio/net/tls.h"

struct connection {
	int fd;		 /* -1: there is none */
	struct tls *tls; /* NULL: it is not encrypted */
};

#define CONNECTION_NONE ((struct connection){ .fd = -1 })

/* It is never called from the function that is given it, and it may free the handshake. */
typedef void handshake_done(void *ctx, int error);

struct handshake {
	struct loop *loop;
	void *ctx;
	struct connection connection;
	struct wire_handshake wire;

	handshake_done *done; /* NULL: it awaits nothing */
	uint8_t *data;	      /* NULL: it awaits the end of the handshake of TLS */
	size_t missing;
	struct loop_timer timer;
};

/* Sends at most TLS_RECORD_BYTES, without waiting. Returns 0 or -errno. */
[[nodiscard]] int handshake_send(struct handshake *handshake, const void *data, size_t length);
void handshake_await(struct handshake *handshake, void *data, size_t length, handshake_done *done);
/* Begins TLS, inside which all further messages go. Returns 0, or -ENOMEM without calling done().
 */
[[nodiscard]] int handshake_encrypt(struct handshake *handshake, bool is_server,
				    const struct wire_key *key, handshake_done *done);
/* Ends the handshake, and returns its connection. */
struct connection handshake_take(struct handshake *handshake);
/* Ends the handshake, and closes its connection if it has one. */
void handshake_cancel(struct handshake *handshake);
/* Fills WIRE_NONCE_BYTES. */
void handshake_nonce(uint8_t *out_nonce);

/* Does nothing if there is no connection. */
void connection_close(struct connection *connection);

#endif
