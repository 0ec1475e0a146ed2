// SPDX-License-Identifier: GPL-2.0-or-later
/* The socket file of an IPC service. */
#include "base/ipc/ipc_socket.h"

#include <errno.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/limits.h"
#include "base/paths.h"

/* Returns an unbound socket or -errno. */
static int socket_open(const char *name, struct sockaddr_un *out_address)
{
	*out_address = (struct sockaddr_un){ .sun_family = AF_UNIX };
	if (snprintf(out_address->sun_path, sizeof(out_address->sun_path), "%s/%s.sock",
		     path_run_dir(), name) >= (int)sizeof(out_address->sun_path)) {
		return -ENAMETOOLONG;
	}

	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

	return fd >= 0 ? fd : -errno;
}

static int socket_fail(int fd, int error)
{
	close(fd);
	return error;
}

static int socket_peer(int fd, struct ucred *out_peer)
{
	socklen_t length = sizeof(*out_peer);

	return getsockopt(fd, SOL_SOCKET, SO_PEERCRED, out_peer, &length) == 0 ? 0 : -errno;
}

/* ---- the server ---- */

int ipc_socket_listen(const char *name)
{
	struct sockaddr_un address;
	int fd = socket_open(name, &address);

	if (fd < 0) {
		return fd;
	}
	(void)unlink(address.sun_path);
	/* Any user may connect, as to libqb's socket. The server checks the credentials. */
	if (bind(fd, (struct sockaddr *)&address, sizeof(address)) != 0 ||
	    chmod(address.sun_path, 0666) != 0 || listen(fd, VX_IPC_PEERS_MAX) != 0) {
		return socket_fail(fd, -errno);
	}
	return fd;
}

void ipc_socket_withdraw(int fd)
{
	struct sockaddr_un address = { 0 };
	socklen_t length = sizeof(address);

	if (getsockname(fd, (struct sockaddr *)&address, &length) == 0) {
		(void)unlink(address.sun_path);
	}
	close(fd);
}

int ipc_socket_accept(int listen_fd, struct ucred *out_client)
{
	int fd = accept4(listen_fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);

	if (fd < 0) {
		return -errno;
	}

	int rc = socket_peer(fd, out_client);

	return rc == 0 ? fd : socket_fail(fd, rc);
}

bool ipc_socket_has_group(int fd, gid_t group)
{
	socklen_t bytes = 0;
	gid_t none;
	bool found = false;

	/* The first call fails and returns the size, unless the list is empty. */
	(void)getsockopt(fd, SOL_SOCKET, SO_PEERGROUPS, &none, &bytes);

	gid_t *groups = bytes > 0 ? calloc(1, bytes) : NULL;

	if (groups != NULL && getsockopt(fd, SOL_SOCKET, SO_PEERGROUPS, groups, &bytes) == 0) {
		for (size_t i = 0; i < bytes / sizeof(*groups) && !found; i++) {
			found = groups[i] == group;
		}
	}
	free(groups);
	return found;
}

void ipc_socket_send_verdict(int fd, int verdict)
{
	const int32_t message = verdict;

	(void)send(fd, &message, sizeof(message), MSG_NOSIGNAL);
}

/* ---- the client ---- */

int ipc_socket_connect(const char *name)
{
	struct sockaddr_un address;
	struct ucred server;
	int fd = socket_open(name, &address);

	if (fd < 0) {
		return fd == -ENAMETOOLONG ? -ENOENT : fd; /* no server can have such a file */
	}
	if (connect(fd, (struct sockaddr *)&address, sizeof(address)) != 0) {
		return socket_fail(fd, errno == ENOTDIR ? -ENOENT : -errno);
	}
	if (socket_peer(fd, &server) != 0 || (server.uid != 0 && server.uid != geteuid())) {
		return socket_fail(fd, -VX_E_UNTRUSTED);
	}
	return fd;
}

int ipc_socket_receive_verdict(int fd)
{
	int32_t verdict = 0;
	ssize_t size = ipc_socket_receive(fd, &verdict, sizeof(verdict), 0);

	if (size < 0) {
		return (int)size;
	}
	return size == sizeof(verdict) && verdict <= 0 ? verdict : -VX_E_PROTO;
}

/* ---- both ends ---- */

ssize_t ipc_socket_send(int fd, const struct ipc_frame *frame)
{
	ssize_t size = send(fd, &frame->head, frame->length, MSG_NOSIGNAL);

	return size >= 0 ? size : -errno;
}

ssize_t ipc_socket_receive(int fd, void *buffer, size_t size, int timeout_ms)
{
	struct pollfd readable = { .fd = fd, .events = POLLIN };

	if (timeout_ms != 0 && poll(&readable, 1, timeout_ms) < 0) {
		return -errno;
	}

	ssize_t length = recv(fd, buffer, size, MSG_TRUNC);

	if (length <= 0) {
		return length == 0 ? -ENOTCONN : -errno;
	}
	return (size_t)length <= size ? length : -EMSGSIZE;
}
