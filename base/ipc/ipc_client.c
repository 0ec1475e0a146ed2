// SPDX-License-Identifier: GPL-2.0-or-later
/* The client's ends of the local IPC: a daemon's (never blocks) and a utility's (blocking). */
#include "base/ipc/ipc.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include <qb/qbipcc.h>

#include "base/errors.h"
#include "base/ipc/ipc_frame.h"
#include "base/ipc/ipc_socket.h"
#include "base/limits.h"
#include "base/log.h"
#include "base/proto.h"
#include "base/timeouts.h"

#define IPC_FLUSH_MS 2
#define IPC_LOOK_MS 100
#define IPC_PLACE_MS 50

struct ipc_client {
	struct loop *loop;
	const char *name;
	const struct ipc_client_ops *ops;
	void *ctx;
	qb_ipcc_connection_t *connection;
	int fd;	    /* in the loop; -1: none */
	bool ready; /* the connection is complete */
	bool lost;
	int refused; /* why the last try failed: told once */
	struct ipc_in in;
	struct ipc_out out;
	struct loop_timer retry_timer, flush_timer;
	uint8_t buffer[IPC_QB_BYTES];
};

struct ipc_call {
	qb_ipcc_connection_t *connection; /* NULL: the call uses the socket file */
	int fd;				  /* of the socket file */
	struct ipc_in in;
	struct ipc_out out;
	uint8_t buffer[IPC_QB_BYTES];
};

static ssize_t ipc_send_frame(void *ctx, const struct ipc_frame *frame)
{
	return qb_ipcc_send(ctx, &frame->head, frame->length);
}

/* Why a connection did not come about: nobody is there (any more), or what libqb says, perhaps for the server. */
static int ipc_refused(int error)
{
	switch (error) {
	case ENOENT:
	case ECONNREFUSED:
	case ECONNRESET:
	case ENOTCONN:
	case ESHUTDOWN:
	case EPIPE:
		return -VX_E_NODAEMON;
	case EAGAIN:
		return -VX_E_TIMEOUT;
	case EPERM:
		return -EACCES;
	case ENOSPC:
		return -VX_E_NOSHM;
	default:
		return -error;
	}
}

/*
 * Begins a connection, as qb_ipcc_connect_async() does. Any user can take a free name of libqb, so
 * the server must be root or the caller's own user. Else the result is NULL with errno
 * VX_E_UNTRUSTED, before the client has mapped any memory of that server.
 */
static qb_ipcc_connection_t *ipc_connect(const char *name, int *out_fd)
{
	qb_ipcc_connection_t *connection = qb_ipcc_connect_async(name, IPC_QB_BYTES, out_fd);
	struct ucred server;
	socklen_t length = sizeof(server);
	char unread[4096];

	if (connection == NULL) {
		return NULL;
	}
	if (getsockopt(*out_fd, SOL_SOCKET, SO_PEERCRED, &server, &length) == 0 &&
	    (server.uid == 0 || server.uid == geteuid())) {
		return connection;
	}
	/* libqb closes the socket of an unfinished connection only when its handshake fails. */
	shutdown(*out_fd, SHUT_RDWR);
	while (recv(*out_fd, unread, sizeof(unread), MSG_DONTWAIT) > 0) {
	}
	if (qb_ipcc_connect_continue(connection) == 0) {
		qb_ipcc_disconnect(connection);
	}
	errno = VX_E_UNTRUSTED;
	return NULL;
}

/* ---- a daemon's connection ---- */

static void ipc_client_try(void *ctx);

static void ipc_client_refused(struct ipc_client *client, int error)
{
	int refused = ipc_refused(error);

	if (refused != client->refused && refused != -VX_E_NODAEMON) {
		log_warning("ipc: no connection to %s, it is tried again: %s", client->name,
			    vx_strerror(refused));
	}
	client->refused = refused;
}

static void ipc_client_lose(struct ipc_client *client)
{
	bool was_ready = client->ready;

	if (client->fd >= 0) {
		loop_fd_del(client->loop, client->fd);
		client->fd = -1;
	}
	if (client->connection != NULL) {
		qb_ipcc_disconnect(client->connection);
		client->connection = NULL;
	}
	client->ready = false;
	client->lost = false;
	loop_timer_cancel(&client->flush_timer);
	ipc_in_clear(&client->in);
	ipc_out_clear(&client->out);
	loop_timer_set(client->loop, &client->retry_timer, VX_IPC_RETRY_MS, ipc_client_try, client);
	if (was_ready && client->ops->closed != NULL) {
		client->ops->closed(client->ctx);
	}
}

static void ipc_client_receive(struct ipc_client *client)
{
	for (;;) {
		ssize_t size = qb_ipcc_event_recv(client->connection, client->buffer,
						  sizeof(client->buffer), 0);
		Vx__Ipc *msg = NULL;

		if (size == -EAGAIN || size == -ETIMEDOUT) {
			return;
		}
		if (size < 0) {
			client->lost = true;
			return;
		}

		int rc = ipc_in_add(&client->in, client->buffer, (size_t)size, &msg);

		if (rc < 0) {
			log_err("ipc: bad packet of %s", client->name);
			client->lost = true;
			return;
		}
		if (rc > 0) {
			client->ops->message(client->ctx, msg);
			vx__ipc__free_unpacked(msg, NULL);
		}
	}
}

static void ipc_client_on_fd(void *ctx, int revents)
{
	struct ipc_client *client = ctx;

	if (!client->ready) {
		int rc = qb_ipcc_connect_continue(client->connection);

		if (rc != 0) {
			client->connection = NULL; /* freed by libqb */
			ipc_client_refused(client, -rc);
			ipc_client_lose(client);
			return;
		}

		int fd;

		qb_ipcc_fd_get(client->connection, &fd);
		if (fd != client->fd) {
			loop_fd_del(client->loop, client->fd);
			client->fd = fd;
			if (loop_fd_add(client->loop, fd, POLLIN, ipc_client_on_fd, client) != 0) {
				ipc_client_lose(client); /* It would never hear the server, so it connects again. */
				return;
			}
		}
		client->ready = true;
		client->refused = 0;
		client->ops->connected(client->ctx);
		return;
	}
	ipc_client_receive(client);
	if (client->lost || (revents & (POLLHUP | POLLERR | POLLNVAL)) != 0) {
		ipc_client_lose(client);
	}
}

static void ipc_client_try(void *ctx)
{
	struct ipc_client *client = ctx;
	int fd = -1;

	client->connection = ipc_connect(client->name, &fd);
	if (client->connection == NULL) {
		ipc_client_refused(client, errno);
		loop_timer_set(client->loop, &client->retry_timer, VX_IPC_RETRY_MS, ipc_client_try,
			       client);
		return;
	}
	client->fd = fd;
	if (loop_fd_add(client->loop, fd, POLLIN, ipc_client_on_fd, client) != 0) {
		client->fd = -1;
		ipc_client_lose(client);
	}
}

int ipc_client_create(struct loop *loop, const char *name, const struct ipc_client_ops *ops,
		      void *ctx, struct ipc_client **out_client)
{
	struct ipc_client *client = record_alloc(1, sizeof(*client));

	client->loop = loop;
	client->name = name;
	client->ops = ops;
	client->ctx = ctx;
	client->fd = -1;
	STAILQ_INIT(&client->out.queue);
	*out_client = client;
	loop_timer_set(loop, &client->retry_timer, 0, ipc_client_try, client);
	return 0;
}

void ipc_client_destroy(struct ipc_client *client)
{
	if (client == NULL) {
		return;
	}
	client->ready = false; /* no closed() for what we end ourselves */
	ipc_client_lose(client);
	loop_timer_cancel(&client->retry_timer);
	free(client);
}

static void ipc_client_flush(void *ctx)
{
	struct ipc_client *client = ctx;
	int rc = ipc_out_flush(&client->out, ipc_send_frame, client->connection);

	if (rc == -EAGAIN) {
		loop_timer_set(client->loop, &client->flush_timer, IPC_FLUSH_MS, ipc_client_flush,
			       client);
	}
	/* any other error: the descriptor hangs up and the loop tells */
}

int ipc_client_send(struct ipc_client *client, const Vx__Ipc *msg)
{
	if (!client->ready) {
		return -ENOTCONN;
	}

	int rc = ipc_out_add(&client->out, msg);

	if (rc == 0 && !client->flush_timer.armed) {
		ipc_client_flush(client);
	}
	return rc;
}

bool ipc_client_is_connected(const struct ipc_client *client)
{
	return client->ready;
}

/* ---- a utility's connection ---- */

/* In two steps, because libqb's own one waits for ever for a server that is stopped. When so many
 * wait for it that the kernel takes no more, this is told at once: we wait for our place as well.
 */
static int ipc_call_connect(struct ipc_call *call, const char *name, int (*look)(void *ctx),
			    void *ctx)
{
	uint64_t end = clock_ms() + VX_IPC_CONNECT_MS;
	struct pollfd poll_fd = { .events = POLLIN };
	int rc;

	while ((call->connection = ipc_connect(name, &poll_fd.fd)) == NULL && errno == EAGAIN &&
	       clock_ms() < end) {
		rc = look != NULL ? look(ctx) : 0;
		if (rc != 0) {
			return rc;
		}
		poll(NULL, 0, IPC_PLACE_MS);
	}
	if (call->connection == NULL) {
		return ipc_refused(errno);
	}
	while ((rc = poll(&poll_fd, 1, IPC_LOOK_MS)) <= 0) {
		rc = look != NULL ? look(ctx) : 0;
		if (rc != 0 || clock_ms() >= end) {
			qb_ipcc_disconnect(call->connection);
			return rc != 0 ? rc : -VX_E_TIMEOUT;
		}
	}
	rc = qb_ipcc_connect_continue(call->connection); /* frees the connection when it fails */
	return rc == 0 ? 0 : ipc_refused(-rc);
}

/* The same through the socket file, which is also found from another network namespace. */
static int ipc_call_connect_file(struct ipc_call *call, const char *name, int (*look)(void *ctx),
				 void *ctx)
{
	uint64_t end = clock_ms() + VX_IPC_CONNECT_MS;
	struct pollfd poll_fd = { .fd = ipc_socket_connect(name), .events = POLLIN };
	int rc = 0;

	call->connection = NULL;
	/* poll() ignores a negative descriptor, so it also is the pause before the next attempt. */
	while (rc == 0 && (poll_fd.fd >= 0 || poll_fd.fd == -EAGAIN) &&
	       poll(&poll_fd, 1, IPC_LOOK_MS) <= 0) {
		rc = look != NULL ? look(ctx) : 0;
		if (rc == 0 && clock_ms() >= end) {
			rc = -VX_E_TIMEOUT;
		}
		if (rc == 0 && poll_fd.fd < 0) {
			poll_fd.fd = ipc_socket_connect(name);
		}
	}
	if (rc == 0) {
		rc = poll_fd.fd < 0 ? poll_fd.fd : ipc_socket_receive_verdict(poll_fd.fd);
		rc = rc == 0 ? 0 : ipc_refused(-rc);
	}
	if (rc == 0) {
		call->fd = poll_fd.fd;
	} else if (poll_fd.fd >= 0) {
		close(poll_fd.fd);
	}
	return rc;
}

static ssize_t ipc_call_send_frame(void *ctx, const struct ipc_frame *frame)
{
	const struct ipc_call *call = ctx;

	return call->connection != NULL ? ipc_send_frame(call->connection, frame)
					: ipc_socket_send(call->fd, frame);
}

static ssize_t ipc_call_receive_frame(struct ipc_call *call, int timeout_ms)
{
	if (call->connection == NULL) {
		return ipc_socket_receive(call->fd, call->buffer, sizeof(call->buffer), timeout_ms);
	}
	return qb_ipcc_event_recv(call->connection, call->buffer, sizeof(call->buffer), timeout_ms);
}

int ipc_call_open(const char *name, struct ipc_call **out_call)
{
	return ipc_call_open_look(name, NULL, NULL, out_call);
}

int ipc_call_open_look(const char *name, int (*look)(void *ctx), void *ctx,
		       struct ipc_call **out_call)
{
	struct ipc_call *call = record_alloc(1, sizeof(*call));
	int rc;

	STAILQ_INIT(&call->out.queue);
	rc = ipc_call_connect(call, name, look, ctx);
	if (rc == -VX_E_NODAEMON) {
		rc = ipc_call_connect_file(call, name, look, ctx);
	}
	if (rc != 0) {
		free(call);
		return rc;
	}
	*out_call = call;
	return 0;
}

void ipc_call_close(struct ipc_call *call)
{
	if (call != NULL) {
		if (call->connection != NULL) {
			qb_ipcc_disconnect(call->connection);
		} else {
			close(call->fd);
		}
		ipc_in_clear(&call->in);
		ipc_out_clear(&call->out);
		free(call);
	}
}

int ipc_call_send(struct ipc_call *call, const Vx__Ipc *msg)
{
	int rc = ipc_out_add(&call->out, msg);

	for (uint64_t end = clock_ms() + VX_IPC_CALL_MS; rc == 0 || rc == -EAGAIN;) {
		rc = ipc_out_flush(&call->out, ipc_call_send_frame, call);
		if (rc == 0) {
			return 0;
		}
		if (rc != -EAGAIN || clock_ms() > end) {
			return rc == -EAGAIN ? -VX_E_TIMEOUT : -VX_E_IPC;
		}
		poll(NULL, 0, IPC_FLUSH_MS);
	}
	return rc;
}

int ipc_call_receive(struct ipc_call *call, int timeout_ms, Vx__Ipc **out_msg)
{
	for (;;) {
		ssize_t size = ipc_call_receive_frame(call, timeout_ms);

		if (size == -EAGAIN || size == -ETIMEDOUT) {
			return -VX_E_TIMEOUT;
		}
		if (size < 0) {
			return size == -EINTR ? -EINTR : -VX_E_IPC;
		}

		int rc = ipc_in_add(&call->in, call->buffer, (size_t)size, out_msg);

		if (rc < 0) {
			return rc;
		}
		if (rc > 0) {
			return 0;
		}
	}
}

int ipc_call_ask(struct ipc_call *call, Vx__Ipc *question, int timeout_ms, Vx__Ipc **out_answer)
{
	int rc;

	question->cookie = 1;
	rc = ipc_call_send(call, question);
	while (rc == 0 && (rc = ipc_call_receive(call, timeout_ms, out_answer)) == 0) {
		const Vx__Ipc *answer = *out_answer;
		bool progress = answer->body_case == VX__IPC__BODY_REPLY && answer->reply->progress;

		if (answer->cookie == question->cookie && !progress) {
			return 0;
		}
		vx__ipc__free_unpacked(*out_answer, NULL);
	}
	return rc;
}
