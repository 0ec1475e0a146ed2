/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The data link between the hosts, and the sockets of base/ipc/sockets.h. */
#ifndef VX_TESTS_LIFESIM_NETWORK_H
#define VX_TESTS_LIFESIM_NETWORK_H

#include "tests/lifesim/world.h"

/* Descriptors from this number on are simulated sockets. */
enum { TOKEN_LINK, DATA_LINK, LINK_COUNT };

enum loss {
	LOSS_ALL,
	LOSS_LARGE, /* of the packets beyond an MTU of 1500 */
	LOSS_CALLS, /* of all packets of the connections that the sender has opened */
	LOSS_COUNT,
};

#define SOCKET_FIRST 10000000

/* Calls fn in the running process while the socket is readable. NULL ends that. */
void network_watch(int fd, void (*fn)(void *ctx, int revents), void *ctx);
/* Calls done once with the result of socket_receive(), when that is not -EAGAIN. */
void network_receive(int fd, void *data, size_t length, void (*done)(void *ctx, int result),
		     void *ctx);
/* Closes the sockets of a process that has ended. */
void network_drop(const struct process *process);
/* Data from one host to the other on a link begin or cease to be lost in that way. */
void network_cut(const struct host *from, const struct host *to, unsigned int link, enum loss loss,
		 bool is_cut);
/* Returns true if the client can use the server's disks on some link. */
bool network_connects(const struct host *client, const struct host *server);
/* Counts the working connections on a link that were opened before that time. */
size_t network_count_connections(unsigned int link, uint64_t before_us);
/* Fills SOCKET_ADDRESS_SIZE. */
void network_address(const struct host *host, unsigned int link, char *out_address);

#endif
