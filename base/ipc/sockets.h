/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The stream sockets that carry the I/O of exported disks. Only this module makes their system
 * calls, so the life simulator can replace it. Any thread may call it.
 *
 * A function that returns an int returns a descriptor or 0, or else -errno.
 */
#ifndef VX_BASE_IPC_SOCKETS_H
#define VX_BASE_IPC_SOCKETS_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#define SOCKET_ADDRESS_SIZE 64 /* of a numeric IPv4 or IPv6 address, with its NUL */

[[nodiscard]] int socket_listen_tcp(const char *address, uint16_t port);
/* Only the owner of the process can connect. An old file at the path is replaced. */
[[nodiscard]] int socket_listen_local(const char *path);
/* Returns -EAGAIN if no connection waits. */
[[nodiscard]] int socket_accept(int listener);

/*
 * Does not wait: a failure shows at the first receive. The connection ends with -ETIMEDOUT when the
 * other host has not answered for VX_PATH_SILENT_MS. own_address may be "".
 */
[[nodiscard]] int socket_connect_tcp(const char *own_address, const char *address, uint16_t port);
[[nodiscard]] int socket_connect_local(const char *path);
/* Gives the numeric address of the other end, or "" if the connection has ended. */
void socket_peer_address(int fd, char out_address[SOCKET_ADDRESS_SIZE]);
/* Limits the send buffer, and with it the bytes that the connection has in the network. */
void socket_limit(int fd, uint32_t bytes);

/* Returns the bytes that have arrived, -EAGAIN if there are none, and -ECONNRESET at the end. */
[[nodiscard]] ssize_t socket_receive(int fd, void *data, size_t length);
/* Waits until it has all the bytes. */
[[nodiscard]] int socket_receive_all(int fd, void *data, size_t length);
/* Sends a short message on a connection that has nothing else to send. It does not wait. */
[[nodiscard]] int socket_send(int fd, const void *data, size_t length);

/* Returns true if the other end has closed the connection, even if data is still to be read. */
bool socket_has_hung_up(int fd);
/* Ends the transfers that wait on the socket. */
void socket_shutdown(int fd);
void socket_close(int fd);

#endif
