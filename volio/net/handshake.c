// SPDX-License-Identifier: GPL-2.0-or-later
/* Waits in the main thread for the next message of a handshake. */
#include "volio/net/handshake.h"

#include <errno.h>
#include <poll.h>
#include <sys/random.h>

#include "base/ipc/sockets.h"
#include "base/log.h"
#include "base/timeouts.h"

static void handshake_stop(struct handshake *handshake)
{
	if (handshake->data != NULL) {
		handshake->data = NULL;
		loop_fd_del(handshake->loop, handshake->fd);
		loop_timer_cancel(&handshake->timer);
	}
}

/* Returns false while the message is incomplete. */
static bool handshake_read(struct handshake *handshake)
{
	const ssize_t length = socket_receive(handshake->fd, handshake->data, handshake->missing);

	if (length > 0) {
		handshake->data += length;
		handshake->missing -= (size_t)length;
	}
	if (length == -EAGAIN || (length > 0 && handshake->missing > 0)) {
		return false;
	}
	handshake_stop(handshake);
	handshake->done(handshake->ctx, length < 0 ? (int)length : 0);
	return true;
}

static void handshake_on_readable(void *ctx, int revents)
{
	(void)revents;
	(void)handshake_read(ctx);
}

/* After a pause of this process, the message may have arrived long ago. */
static void handshake_on_timeout(void *ctx)
{
	struct handshake *handshake = ctx;

	if (!handshake_read(handshake)) {
		handshake_stop(handshake);
		handshake->done(handshake->ctx, -ETIMEDOUT);
	}
}

void handshake_await(struct handshake *handshake, void *data, size_t length,
		     void (*done)(void *ctx, int error))
{
	const int error = loop_fd_add(handshake->loop, handshake->fd, POLLIN, handshake_on_readable,
				      handshake);

	handshake->data = data;
	handshake->missing = length;
	handshake->done = done;
	loop_timer_set(handshake->loop, &handshake->timer, error == 0 ? VX_HANDSHAKE_MS : 0,
		       handshake_on_timeout, handshake);
}

int handshake_take(struct handshake *handshake)
{
	const int fd = handshake->fd;

	handshake_stop(handshake);
	handshake->fd = -1;
	return fd;
}

void handshake_cancel(struct handshake *handshake)
{
	if (handshake->fd >= 0) {
		socket_close(handshake_take(handshake));
	}
}

void handshake_nonce(uint8_t *out_nonce)
{
	if (getrandom(out_nonce, WIRE_NONCE_BYTES, 0) != WIRE_NONCE_BYTES) {
		log_bug("the kernel gives no random bytes");
	}
}
