// SPDX-License-Identifier: GPL-2.0-or-later
/* The stream sockets that carry the I/O of exported disks. */
#include "base/ipc/sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <linux/pkt_sched.h>

#include "base/timeouts.h"

static int socket_fail(int fd)
{
	const int error = -errno;

	if (fd >= 0) {
		close(fd);
	}
	return error;
}

static int option_set(int fd, int level, int name, int value)
{
	return setsockopt(fd, level, name, &value, sizeof(value));
}

static int name_parse(const char *address, uint16_t port, struct sockaddr_storage *out_name,
		      socklen_t *out_length)
{
	const struct addrinfo hints = { .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV,
					.ai_socktype = SOCK_STREAM };
	struct addrinfo *found = NULL;
	char service[8];

	snprintf(service, sizeof(service), "%u", port);
	if (getaddrinfo(address, service, &hints, &found) != 0) {
		errno = EADDRNOTAVAIL;
		return -1;
	}
	memcpy(out_name, found->ai_addr, found->ai_addrlen);
	*out_length = found->ai_addrlen;
	freeaddrinfo(found);
	return 0;
}

/* An accepted socket inherits these options from its listener. */
static int tcp_create(const char *address, uint16_t port, struct sockaddr_storage *out_name,
		      socklen_t *out_length)
{
	if (name_parse(address, port, out_name, out_length) != 0) {
		return -EADDRNOTAVAIL;
	}

	const int fd = socket(out_name->ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

	if (fd < 0 || option_set(fd, IPPROTO_TCP, TCP_NODELAY, 1) != 0 ||
	    option_set(fd, SOL_SOCKET, SO_KEEPALIVE, 1) != 0 ||
	    option_set(fd, IPPROTO_TCP, TCP_KEEPIDLE, 1) != 0 ||
	    option_set(fd, IPPROTO_TCP, TCP_KEEPINTVL, 1) != 0 ||
	    option_set(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, VX_PATH_SILENT_MS) != 0) {
		return socket_fail(fd);
	}
	return fd;
}

int socket_listen_tcp(const char *address, uint16_t port)
{
	struct sockaddr_storage name;
	socklen_t length = 0;
	const int fd = tcp_create(address, port, &name, &length);

	if (fd >= 0 &&
	    (option_set(fd, SOL_SOCKET, SO_REUSEADDR, 1) != 0 ||
	     bind(fd, (struct sockaddr *)&name, length) != 0 || listen(fd, SOMAXCONN) != 0)) {
		return socket_fail(fd);
	}
	return fd;
}

/* The connect chooses the port, so that connections to different hosts can share one. */
static int source_bind(int fd, const char *address)
{
	struct sockaddr_storage name;
	socklen_t length = 0;

	if (address[0] == '\0') {
		return 0;
	}
	(void)option_set(fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 1);
	return name_parse(address, 0, &name, &length) ?: bind(fd, (struct sockaddr *)&name, length);
}

/* Some kernels give io_uring EAGAIN for a socket with O_NONBLOCK, so only the connect has it. */
int socket_connect_tcp(const char *own_address, const char *address, uint16_t port)
{
	const struct linger drop_unsent = { .l_onoff = 1 };
	struct sockaddr_storage name;
	socklen_t length = 0;
	const int fd = tcp_create(address, port, &name, &length);

	if (fd >= 0 &&
	    (setsockopt(fd, SOL_SOCKET, SO_LINGER, &drop_unsent, sizeof(drop_unsent)) != 0 ||
	     source_bind(fd, own_address) != 0 ||
	     (connect(fd, (struct sockaddr *)&name, length) != 0 && errno != EINPROGRESS) ||
	     fcntl(fd, F_SETFL, 0) != 0)) {
		return socket_fail(fd);
	}
	return fd;
}

static int local_create(const char *path, int flags, struct sockaddr_un *out_name)
{
	*out_name = (struct sockaddr_un){ .sun_family = AF_UNIX };
	if (strlen(path) >= sizeof(out_name->sun_path)) {
		return -ENAMETOOLONG;
	}
	memcpy(out_name->sun_path, path, strlen(path) + 1);

	const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | flags, 0);

	return fd >= 0 ? fd : -errno;
}

int socket_listen_local(const char *path)
{
	struct sockaddr_un name;
	const int fd = local_create(path, SOCK_NONBLOCK, &name);

	(void)unlink(path);
	if (fd >= 0 && (bind(fd, (struct sockaddr *)&name, sizeof(name)) != 0 ||
			chmod(path, 0600) != 0 || listen(fd, SOMAXCONN) != 0)) {
		return socket_fail(fd);
	}
	return fd;
}

int socket_connect_local(const char *path)
{
	struct sockaddr_un name;
	const int fd = local_create(path, 0, &name);

	if (fd >= 0 && connect(fd, (struct sockaddr *)&name, sizeof(name)) != 0) {
		return socket_fail(fd);
	}
	return fd;
}

int socket_accept(int listener)
{
	const int fd = accept4(listener, NULL, NULL, SOCK_CLOEXEC);

	return fd >= 0 ? fd : -errno;
}

void socket_peer_address(int fd, char out_address[SOCKET_ADDRESS_SIZE])
{
	struct sockaddr_storage name;
	socklen_t length = sizeof(name);

	if (getpeername(fd, (struct sockaddr *)&name, &length) != 0 ||
	    getnameinfo((struct sockaddr *)&name, length, out_address, SOCKET_ADDRESS_SIZE, NULL, 0,
			NI_NUMERICHOST) != 0) {
		out_address[0] = '\0';
	}
}

void socket_limit(int fd, uint32_t bytes)
{
	(void)option_set(fd, SOL_SOCKET, SO_SNDBUF, (int)bytes);
	(void)option_set(fd, SOL_SOCKET, SO_PRIORITY, TC_PRIO_BULK);
}

static ssize_t receive_with(int fd, void *data, size_t length, int flags)
{
	const ssize_t received = recv(fd, data, length, flags);

	if (received < 0) {
		return errno == EINTR ? -EAGAIN : -errno;
	}
	return received > 0 ? received : -ECONNRESET;
}

ssize_t socket_receive(int fd, void *data, size_t length)
{
	return receive_with(fd, data, length, MSG_DONTWAIT);
}

int socket_receive_all(int fd, void *data, size_t length)
{
	for (size_t done = 0; done < length;) {
		const ssize_t received = receive_with(fd, (char *)data + done, length - done, 0);

		if (received < 0 && received != -EAGAIN) {
			return (int)received;
		}
		done += received > 0 ? (size_t)received : 0;
	}
	return 0;
}

int socket_send(int fd, const void *data, size_t length)
{
	const ssize_t sent = send(fd, data, length, MSG_DONTWAIT | MSG_NOSIGNAL);

	if (sent < 0) {
		return -errno;
	}
	return (size_t)sent == length ? 0 : -ENOBUFS;
}

bool socket_has_hung_up(int fd)
{
	struct pollfd wanted = { .fd = fd, .events = POLLRDHUP };

	return poll(&wanted, 1, 0) > 0;
}

void socket_shutdown(int fd)
{
	(void)shutdown(fd, SHUT_RDWR);
}

void socket_close(int fd)
{
	close(fd);
}
