/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The membership service of the private disk groups (T21). It stands in for vxclustd, and exchanges
 * the same messages with its client, but its views have one member. Main thread only.
 */
#ifndef VX_VXCONFIGD_LINK_SOLO_H
#define VX_VXCONFIGD_LINK_SOLO_H

#include <stdint.h>

#include "base/loop.h"
#include "vxha.pb-c.h"

struct solo;

/* deliver() gets the messages for the client, in order. */
struct solo *solo_create(struct loop *loop, const char *host,
			 void (*deliver)(void *ctx, const Vx__Ipc *msg), void *ctx);
/* Takes a message of the client. It never calls deliver() itself. */
void solo_receive(struct solo *solo, const Vx__Ipc *msg);

/* The client is a member when this returns, and its first view follows. incarnation is not 0. */
void solo_join(struct solo *solo, uint64_t incarnation);
/* The client has dropped its groups when this returns. */
void solo_leave(struct solo *solo);
/* Returns 0 if the client is no member. */
uint64_t solo_incarnation(const struct solo *solo);

#endif
