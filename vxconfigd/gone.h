/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disks that no node sees any more: the master detaches all that is on them (V58). Main thread only. */
#ifndef VX_VXCONFIGD_GONE_H
#define VX_VXCONFIGD_GONE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/loop.h"
#include "vxha.pb-c.h"

struct configd;

/* Zeroes: nothing is suspected. */
struct gone {
	struct loop_timer timer;
	bool looking; /* the timer runs, or the look that it begins */
	size_t seen;  /* disks, at the look before; 0: there was none */
	Vx__Reply *paths; /* what all nodes saw when they were asked last; owned. NULL: not known */
	uint64_t epoch;	  /* of the view in which they were asked: it counts in no other */
};

/* One may be gone: I/O has failed. Does nothing on a slave. */
void gone_suspect(struct configd *configd);
/* The same, when a look that has just ended missed one. */
void gone_looked(struct configd *configd);

/* For plan_gone(), with the configd as ctx: false only if neither this node nor any other sees it, and it does not hang. */
bool gone_is_seen(void *ctx, const char *diskid);

/* paths: the answer to "vxdisk path". Has some node said that it sees the disk? */
bool gone_is_reached(const Vx__Reply *paths, const char *diskid);

#endif
