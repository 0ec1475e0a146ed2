// SPDX-License-Identifier: GPL-2.0-or-later
/* Exchanges the messages of a handshake in the main thread. */
#include "volio/net/handshake.h"

#include <errno.h>
#include <poll.h>
#include <sys/random.h>

#include "base/ipc/sockets.h"
#include "base/log.h"
#include "base/timeouts.h"

void connection_close(struct connection *connection)
{
	if (connection->fd >= 0) {
		socket_close(connection->fd);
		tls_free(connection->tls);
		*connection = CONNECTION_NONE;
	}
}

/* ---- sending ---- */

[[nodiscard]] static int connection_flush(const struct connection *connection)
{
	const struct iovec output = tls_output(connection->tls);
	const int error = output.iov_len > 0
				  ? socket_send(connection->fd, output.iov_base, output.iov_len)
				  : 0;

	tls_sent(connection->tls, output.iov_len);
	return error;
}

int handshake_send(struct handshake *handshake, const void *data, size_t length)
{
	const struct connection *connection = &handshake->connection;

	if (connection->tls == NULL) {
		return socket_send(connection->fd, data, length);
	}
	return tls_write(connection->tls, data, length) ?: connection_flush(connection);
}

/* ---- receiving ---- */

static int connection_fill(const struct connection *connection)
{
	const struct iovec input = tls_input(connection->tls);
	const ssize_t length = socket_receive(connection->fd, input.iov_base, input.iov_len);

	if (length < 0) {
		return (int)length;
	}
	tls_received(connection->tls, (size_t)length);
	return 0;
}

static int connection_negotiate(const struct connection *connection)
{
	for (;;) {
		const int result = tls_handshake(connection->tls);
		int error = connection_flush(connection);

		if (result != -EAGAIN) {
			return result ?: error;
		}
		error = error ?: connection_fill(connection);
		if (error != 0) {
			return error;
		}
	}
}

static ssize_t connection_receive(const struct connection *connection, void *data, size_t length)
{
	if (connection->tls == NULL) {
		return socket_receive(connection->fd, data, length);
	}
	for (;;) {
		const ssize_t result = tls_read(connection->tls, data, length);
		const int error = result == -EAGAIN ? connection_fill(connection) : 0;

		if (result != -EAGAIN || error != 0) {
			return error ?: result;
		}
	}
}

static void handshake_stop(struct handshake *handshake)
{
	if (handshake->done != NULL) {
		handshake->done = NULL;
		loop_fd_del(handshake->loop, handshake->connection.fd);
		loop_timer_cancel(&handshake->timer);
	}
}

static void handshake_end(struct handshake *handshake, int error)
{
	handshake_done *done = handshake->done;

	handshake_stop(handshake);
	done(handshake->ctx, error);
}

/* Returns false while the message is incomplete. */
static bool handshake_read(struct handshake *handshake)
{
	int error = handshake->data == NULL ? connection_negotiate(&handshake->connection) : 0;

	while (error == 0 && handshake->missing > 0) {
		const ssize_t length = connection_receive(&handshake->connection, handshake->data,
							  handshake->missing);

		if (length < 0) {
			error = (int)length;
		} else {
			handshake->data += length;
			handshake->missing -= (size_t)length;
		}
	}
	if (error != -EAGAIN) {
		handshake_end(handshake, error);
	}
	return error != -EAGAIN;
}

static void handshake_on_readable(void *ctx, int)
{
	(void)handshake_read(ctx);
}

/* After a pause of this process, the message may have arrived long ago. */
static void handshake_on_timeout(void *ctx)
{
	if (!handshake_read(ctx)) {
		handshake_end(ctx, -ETIMEDOUT);
	}
}

/* TLS may have something to send first, or have the message in its buffer already. */
static void handshake_on_begin(void *ctx)
{
	struct handshake *handshake = ctx;

	if (!handshake_read(handshake)) {
		loop_timer_set(handshake->loop, &handshake->timer, VX_HANDSHAKE_MS,
			       handshake_on_timeout, handshake);
	}
}

void handshake_await(struct handshake *handshake, void *data, size_t length, handshake_done *done)
{
	const int error = loop_fd_add(handshake->loop, handshake->connection.fd, POLLIN,
				      handshake_on_readable, handshake);

	handshake->data = data;
	handshake->missing = length;
	handshake->done = done;
	if (error == 0 && handshake->connection.tls != NULL) {
		loop_timer_set(handshake->loop, &handshake->timer, 0, handshake_on_begin,
			       handshake);
	} else {
		loop_timer_set(handshake->loop, &handshake->timer, error == 0 ? VX_HANDSHAKE_MS : 0,
			       handshake_on_timeout, handshake);
	}
}

int handshake_encrypt(struct handshake *handshake, bool is_server, const struct wire_key *key,
		      handshake_done *done)
{
	handshake->connection.tls = tls_create(is_server, key);
	if (handshake->connection.tls == NULL) {
		return -ENOMEM;
	}
	handshake_await(handshake, NULL, 0, done);
	return 0;
}

struct connection handshake_take(struct handshake *handshake)
{
	const struct connection connection = handshake->connection;

	handshake_stop(handshake);
	handshake->connection = CONNECTION_NONE;
	return connection;
}

void handshake_cancel(struct handshake *handshake)
{
	handshake_stop(handshake);
	connection_close(&handshake->connection);
}

void handshake_nonce(uint8_t *out_nonce)
{
	if (getrandom(out_nonce, WIRE_NONCE_BYTES, 0) != WIRE_NONCE_BYTES) {
		log_bug("the kernel gives no random bytes");
	}
}
