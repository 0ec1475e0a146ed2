/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V242: the nodes ask the owner of a resync for the chunks of blank space that their requests wait
 * for, and the owner tells all nodes what it has zeroed. Main thread only.
 */
#ifndef VX_VOLIO_RESYNC_ZERO_DEMAND_H
#define VX_VOLIO_RESYNC_ZERO_DEMAND_H

#include "volio/resync/resync.h"
#include "vxha.pb-c.h"

struct iod;
struct volume;

/* The owner's side, for one resync. */
struct zero_demand {
	uint64_t start; /* of the range that the core has */
	uint64_t bytes; /* so much is zeroed at once where no chunk is in the way */
};

/* Asks for the chunks that the volume's I/O thread has noted. */
void zero_demand_ask(struct volume *volume);
void zero_demand_receive(struct iod *iod, const Vx__Blank *blank);

/* Returns true if some node has asked this one for a chunk. */
bool zero_demand_is_pending(const struct volume *volume);
/* Gives the core the next range that is wanted, unless it has one. */
void zero_demand_feed(struct zero_demand *demand, const struct volume *volume, struct resync *core);
/* The core has zeroed a window of that range in so much time. */
void zero_demand_on_zeroed(struct zero_demand *demand, struct volume *volume,
			   const struct resync *core, uint64_t ms);

#endif
