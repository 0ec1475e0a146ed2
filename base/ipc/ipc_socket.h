/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The socket file of an IPC service: NAME.sock in the run directory. For base/ipc*.c only.
 *
 * libqb listens on an abstract socket, which exists in one network namespace only, and passes its
 * messages through /dev/shm. The socket file needs neither. It has the type SOCK_SEQPACKET. The
 * server's first message is its verdict on the client: 0 or -errno, as an int32_t. Each later
 * message is one frame of base/ipc/ipc_frame.h. All descriptors are non-blocking.
 */
#ifndef VX_BASE_IPC_IPC_SOCKET_H
#define VX_BASE_IPC_IPC_SOCKET_H

#include <stddef.h>
#include <sys/socket.h>
#include <sys/types.h>

#include "base/ipc/ipc_frame.h"

/* Replaces the file that a killed server has left. Returns a descriptor or -errno. */
[[nodiscard]] int ipc_socket_listen(const char *name);
/* Removes the file of a listening socket, and closes the socket. */
void ipc_socket_withdraw(int fd);

/* Returns a descriptor or -errno. */
[[nodiscard]] int ipc_socket_accept(int listen_fd, struct ucred *out_client);
/* Returns true if the client had that supplementary group when it connected. */
bool ipc_socket_has_group(int fd, gid_t group);
void ipc_socket_send_verdict(int fd, int verdict);

/*
 * Returns a descriptor or -errno: -EAGAIN if the server's backlog is full, and -VX_E_UNTRUSTED if
 * the server is neither root nor the caller's own user.
 */
[[nodiscard]] int ipc_socket_connect(const char *name);
/* Call this when the descriptor is readable. Returns the verdict, or the error of the socket. */
[[nodiscard]] int ipc_socket_receive_verdict(int fd);

/* Returns the number of bytes, -EAGAIN, or another -errno. */
[[nodiscard]] ssize_t ipc_socket_send(int fd, const struct ipc_frame *frame);
/*
 * Waits for one message, for ever if timeout_ms is negative. Returns the number of bytes, -EAGAIN
 * after the time-out, -ENOTCONN if the peer has closed the socket, or another -errno.
 */
[[nodiscard]] ssize_t ipc_socket_receive(int fd, void *buffer, size_t size, int timeout_ms);

#endif
