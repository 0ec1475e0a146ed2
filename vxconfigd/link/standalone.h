/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The membership service of the private disk groups (T21). It stands in for vxclustd, and exchanges
 * the same messages with its client, but its views have one member. Main thread only.
 */
#ifndef VX_VXCONFIGD_LINK_STANDALONE_H
#define VX_VXCONFIGD_LINK_STANDALONE_H

#include <stdint.h>

#include "base/loop.h"
#include "vxha.pb-c.h"

struct standalone;

/* deliver() gets the messages for the client, in order. */
struct standalone *standalone_create(struct loop *loop, const char *host,
				     void (*deliver)(void *ctx, const Vx__Ipc *msg), void *ctx);
/* Handles a message from the client. deliver() is never called before this returns. */
void standalone_receive(struct standalone *service, const Vx__Ipc *msg);

/* The client is a member when this returns, and its first view follows. incarnation is not 0. */
void standalone_join(struct standalone *service, uint64_t incarnation);
/* The client has dropped its groups when this returns. */
void standalone_leave(struct standalone *service);
/* Returns 0 if the client is no member. */
uint64_t standalone_incarnation(const struct standalone *service);

#endif
