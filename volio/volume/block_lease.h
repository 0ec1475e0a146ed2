/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V68: the lease of an exclusive volume's block device, in the main thread. The first I/O of the
 * device asks the other nodes as an open does (V46). The node keeps the lease until another node
 * asks, and then gives it up if the device has no user.
 *
 *         first I/O           no node has it            another node asks
 *   NONE -----------> ASKING ----------------> HELD --------------------> CHECKING
 *    ^                   |                      ^                            |
 *    |                   | refused: EIO         +------ it has a user -------+
 *    +-------------------+------------------------------ it has none --------+
 */
#ifndef VX_VOLIO_VOLUME_BLOCK_LEASE_H
#define VX_VOLIO_VOLUME_BLOCK_LEASE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/gather.h"
#include "base/loop.h"
#include "volio/engine/lane.h"
#include "volio/volume/opening.h"

enum block_lease_state { LEASE_NONE, LEASE_ASKING, LEASE_HELD, LEASE_CHECKING };

/* An open of another node that waits for the check. */
struct block_lease_asker {
	uint32_t nodeid;
	uint64_t serial;
};

struct block_lease {
	enum block_lease_state state;
	struct opening opening;
	struct lane_call answer_call, yield_call;
	struct gather check;
	struct loop_timer timer;
	uint32_t tries;
	uint32_t admitted; /* the count of the I/O thread when the check began */
	struct block_lease_asker *asker;
	size_t asker_count;
};

void block_lease_init(struct volume *volume);
/* The volume is about to be freed. */
void block_lease_forget(struct volume *volume);

/* Returns true if the block device on this node may do I/O. */
bool block_lease_is_held(const struct volume *volume);
/*
 * Another node wants to open the volume. Returns true if this node first has to find out whether it
 * can give its lease up; opening_reply() is called after that.
 */
bool block_lease_defers(struct volume *volume, uint32_t nodeid, uint64_t serial);

#endif
