// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The client's side of a handshake.
 *
 *   connect -> greeting -> (TLS) -> hello -> verdict -> (the large message of a probe, and its
 * echo)
 */
#include "volio/net/dial.h"

#include <errno.h>

#include "base/mutant.h"
#include "volio/net/context.h"

static void dial_end(struct dial *dial, int error, enum wire_verdict verdict)
{
	if (error == -ENOPROTOOPT) {
		network_log_tls_failure(dial->network, &dial->handshake, dial->terms.address);
	}
	if (error != 0) {
		handshake_cancel(&dial->handshake);
	}
	dial->done(dial->ctx, error, verdict);
}

static void dial_fail_on(struct dial *dial, int error)
{
	if (error != 0) {
		dial_end(dial, error, WIRE_REFUSED);
	}
}

/* The small packets of the handshake have just passed. */
static void dial_on_echo(void *ctx, int error)
{
	dial_end(ctx, error == -ETIMEDOUT ? -EMSGSIZE : error, WIRE_NO_DISK);
}

static void dial_on_verdict(void *ctx, int error)
{
	struct dial *dial = ctx;
	struct network *network = dial->network;
	enum wire_verdict verdict = WIRE_REFUSED;

	error = error ?: wire_verdict_decode(&dial->handshake.wire, &network->key, &verdict);
	if (error != 0 || !wire_hello_is_probe(&dial->hello) ||
	    (dial->flags & WIRE_KNOWS_TLS) == 0 || LIFE_MUTANT(V197_LARGE)) {
		dial_end(dial, error, verdict);
		return;
	}
	error = network_send_probe(&dial->handshake);
	if (error == 0) {
		handshake_await(&dial->handshake, network->probe_sink, WIRE_PROBE_BYTES,
				dial_on_echo);
	}
	dial_fail_on(dial, error);
}

static void dial_say_hello(void *ctx, int error)
{
	struct dial *dial = ctx;
	const struct network *network = dial->network;
	const Vx__View *view = network->env.view(network->env.ctx);
	struct wire_handshake *wire = &dial->handshake.wire;
	uint8_t nonce[WIRE_NONCE_BYTES];

	dial->hello.epoch = view != NULL ? view->epoch : 0;
	handshake_nonce(nonce);
	error = error ?: wire_hello_encode(wire, &network->key, nonce, &dial->hello);
	error = error ?: handshake_send(&dial->handshake, wire->hello, sizeof(wire->hello));
	if (error == 0) {
		handshake_await(&dial->handshake, wire->verdict, sizeof(wire->verdict),
				dial_on_verdict);
	}
	dial_fail_on(dial, error);
}

/* V199: the greeting can raise what this node wants, and never lower it. */
static void dial_on_greeting(void *ctx, int error)
{
	struct dial *dial = ctx;

	error = error ?: wire_greeting_decode(&dial->handshake.wire, &dial->flags);
	dial->terms.is_encrypted |= error == 0 && (dial->flags & WIRE_WANTS_TLS) != 0;
	if (error != 0 || !dial->terms.is_encrypted) {
		dial_say_hello(dial, error);
		return;
	}
	error = (dial->flags & WIRE_KNOWS_TLS) != 0 ? 0 : -EPROTONOSUPPORT;
	error = error ?: handshake_send(&dial->handshake, WIRE_START_TLS, WIRE_START_TLS_BYTES);
	dial_fail_on(dial, error
				   ?: handshake_encrypt(&dial->handshake, false,
							&dial->network->key, dial_say_hello));
}

void dial_init(struct dial *dial, struct network *network, void *ctx,
	       void (*done)(void *ctx, int error, enum wire_verdict verdict))
{
	*dial = (struct dial){ .network = network,
			       .ctx = ctx,
			       .done = done,
			       .handshake = { .loop = network->env.loop,
					      .ctx = dial,
					      .connection = CONNECTION_NONE } };
}

int dial_start(struct dial *dial, uint32_t nodeid, const char *address)
{
	const struct network *network = dial->network;
	const Vx__Peer *host = network_peer(network, nodeid);
	struct wire_handshake *wire = &dial->handshake.wire;

	dial->hello.client = network->peers->self;
	dial->hello.server = nodeid;
	dial->terms = terms_now(network, host, address);
	if (!network->has_key) {
		return -ENOKEY;
	}

	const int fd = socket_connect_tcp(terms_own_address(network, host, address), address,
					  (uint16_t)host->exports->port);

	if (fd < 0) {
		return fd;
	}
	terms_apply(network, &dial->terms, fd);
	dial->handshake.connection.fd = fd;
	handshake_await(&dial->handshake, wire->greeting, sizeof(wire->greeting), dial_on_greeting);
	return 0;
}
