/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The data link between the hosts, and the sockets of base/ipc/sockets.h. */
#ifndef VX_TESTS_LIFESIM_NETWORK_H
#define VX_TESTS_LIFESIM_NETWORK_H

#include "tests/lifesim/world.h"

/* Descriptors from this number on are simulated sockets. */
#define SOCKET_FIRST 10000000

/* Calls fn in the running process while the socket is readable. NULL ends that. */
void network_watch(int fd, void (*fn)(void *ctx, int revents), void *ctx);
/* Calls done once with the result of socket_receive(), when that is not -EAGAIN. */
void network_receive(int fd, void *data, size_t length, void (*done)(void *ctx, int result),
		     void *ctx);
/* Closes the sockets of a process that has ended. */
void network_drop(const struct process *process);
/* Cuts or restores the host's data link. What is sent meanwhile arrives late, or never. */
void network_cut(struct host *host, bool is_cut);

#endif
