/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Packets for a local client that can wait for others (R23): what every member answers in one round
 * is handed over together, so that the client wakes up once and not once for each member.
 *
 * Pure. Whoever has anything else for the client takes what is kept here first: the order stays that of the stream.
 */
#ifndef VX_CPG_ROUND_H
#define VX_CPG_ROUND_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"
#include "vxha.pb-c.h"

/* A zeroed one keeps nothing. */
struct round_keeper {
	struct {
		uint64_t number;
		uint64_t answered; /* places in Corosync's node list */
	} round[VX_GROUPS_MAX]; /* the last ones, kept or not */
	size_t next;		/* the oldest of them */
	Vx__PortIn *first;	/* what is kept, in the order of the stream: the others are in its list; NULL: nothing */
};

/*
 * Keeps a copy of in: the answer of the node at place in the round number (not 0). True: nothing is
 * to be waited for any more, take it. able: the places of those that can answer.
 */
bool round_keep(struct round_keeper *keeper, uint64_t number, uint32_t place, uint64_t able,
		const Vx__PortIn *in);
/* All that is kept, as one packet that the caller frees (proto_free); NULL: nothing. */
Vx__PortIn *round_take(struct round_keeper *keeper);

#endif
