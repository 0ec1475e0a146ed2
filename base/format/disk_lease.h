/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The two lease blocks of a disk (D41), which vxiod writes and both daemons read. Pure. */
#ifndef VX_BASE_FORMAT_DISK_LEASE_H
#define VX_BASE_FORMAT_DISK_LEASE_H

#include <stdint.h>

#include "base/limits.h"

#define LEASE_BLOCKS 2
#define LEASE_ID_SIZE 64

enum lease_phase : uint32_t { LEASE_NO_PHASE, LEASE_BID, LEASE_KEPT, LEASE_RELEASED };

/* Identifies the host that holds the leases of a disk group, or bids for them. */
struct lease_claim {
	uint64_t holder;     /* a random number for one boot of one host */
	uint64_t generation; /* each new owner takes a higher one */
};

/* The content of one block. It is all zeroes if the block has no valid record. */
struct lease_record {
	struct lease_claim claim;
	enum lease_phase phase;
	uint32_t home; /* the block in which the holder renews the lease */
	uint64_t count;
	char host[VX_NODENAME_MAX + 1];
};

struct lease_pair {
	struct lease_record block[LEASE_BLOCKS];
};

void lease_encode(const struct lease_record *record, const char *diskid, const char *dgid,
		  uint8_t *out_block);
/* A block that is damaged, or that belongs to another disk or disk group, decodes to zeroes. */
void lease_decode(const uint8_t *blocks, const char *diskid, const char *dgid,
		  struct lease_pair *out_pair);

/* Returns the record of the highest generation. Within a generation, a lease beats a bid. */
const struct lease_record *lease_newest(const struct lease_pair *pair);
/* Returns true if another holder than this one may still be using the disk. */
bool lease_is_occupied(const struct lease_pair *pair, uint64_t holder);
/* Returns true if another holder has taken the disk, or is taking it, from this claim. */
bool lease_is_superseded(const struct lease_pair *pair, struct lease_claim claim);
/* Returns true if another holder than this one has written between the two reads. */
bool lease_has_advanced(const struct lease_pair *before, const struct lease_pair *after,
			uint64_t holder);

#endif
