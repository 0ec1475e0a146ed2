/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The heartbeat of a disk: a counter in blocks 6 and 7 of its private region (D31). Pure.
 *
 * Within a series the count only rises. So a disk that shows a heartbeat holds at least what it
 * held when any earlier heartbeat of that series was written.
 */
#ifndef VX_VXCONFIGD_FORMAT_HEARTBEAT_H
#define VX_VXCONFIGD_FORMAT_HEARTBEAT_H

#include <stddef.h>
#include <stdint.h>

#include "vxconfigd/format/disk_label.h"

#define HEARTBEAT_BLOCK 6
#define HEARTBEAT_BLOCKS 2

struct heartbeat {
	uint64_t series; /* a random number; 0: there is no heartbeat */
	uint64_t count;
};

#define HEARTBEAT_PEERS_MAX 32

/* D31: the latest heartbeats that the master had written to other disks of the group. */
struct heartbeat_peers {
	uint64_t epoch; /* of the configuration */
	size_t count;
	struct {
		uint64_t dm_rid;
		struct heartbeat beat;
	} peer[HEARTBEAT_PEERS_MAX];
};

/* Returns false if the label gives the heartbeat's blocks to something else. */
bool heartbeat_fits(const struct private_layout *layout);

/* Returns the newer heartbeat, or none unless the blocks have two consecutive ones of the disk. */
struct heartbeat heartbeat_decode(const uint8_t *blocks, const char *diskid);
/* Puts this heartbeat into the block count % 2, and its predecessor into the other one. peers may
 * be NULL. */
void heartbeat_encode(struct heartbeat beat, const struct heartbeat_peers *peers,
		      const char *diskid, uint8_t *out_blocks);
/* Reads the list beside the heartbeat that heartbeat_decode() returns. */
void heartbeat_decode_peers(const uint8_t *blocks, const char *diskid,
			    struct heartbeat_peers *out_peers);

/* Returns true if found is wanted, or a later heartbeat of the same series. */
bool heartbeat_reaches(struct heartbeat found, struct heartbeat wanted);
/*
 * Returns the heartbeat that follows found. If found does not reach the highest one that is known
 * to have been written, a new series begins, so that the disk can never count up to that one again.
 */
struct heartbeat heartbeat_next(struct heartbeat found, struct heartbeat known, uint64_t random);
/* Returns true if other is a later heartbeat of the same disk, also in another series. */
bool heartbeat_is_behind(struct heartbeat found, struct heartbeat other);

#endif
