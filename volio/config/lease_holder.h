/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * D42, D43: how a host takes, keeps and releases the lease of one disk. Pure.
 *
 * The caller reads both lease blocks, calls lease_holder_on_read(), writes the block that it is
 * told to, and begins again when the next read is due.
 *
 *     UNREAD -> MARKED -> CROSSED -> (WAITING ->) KEEPING        any stage -> LOST
 */
#ifndef VX_VOLIO_CONFIG_LEASE_HOLDER_H
#define VX_VOLIO_CONFIG_LEASE_HOLDER_H

#include <stddef.h>

#include "base/format/disk_lease.h"

enum holder_stage {
	HOLDER_UNREAD,
	HOLDER_MARKED,	/* the bid is in the home block */
	HOLDER_CROSSED, /* the bid is in both blocks */
	HOLDER_WAITING, /* the bid has won, and the former holder may still write */
	HOLDER_KEEPING,
	HOLDER_LOST,
};

struct lease_holder {
	struct lease_record record; /* what the host writes */
	enum holder_stage stage;
	struct lease_claim former; /* what the other block said before the bid */
	bool must_wait;
	uint64_t wait_until_ms;
	uint64_t read_began_ms;
	uint64_t read_until_ms, write_until_ms; /* for so long the host may use the disk */
};

#define HOLDER_NO_WRITE (-1)

/* Begins a bid. A lease that the host has with a lower generation lasts until it expires. */
void lease_holder_bid(struct lease_holder *holder, struct lease_claim claim, const char *host);
/* Returns the block to which holder->record is to be written, or HOLDER_NO_WRITE. */
[[nodiscard]] int lease_holder_on_read(struct lease_holder *holder, const struct lease_pair *pair,
				       uint64_t began_ms, uint64_t now_ms);
/* The same for a host that has no I/O to the disk any more. It ends the lease. */
[[nodiscard]] int lease_holder_release(struct lease_holder *holder, const struct lease_pair *pair);
void lease_holder_on_write_error(struct lease_holder *holder);
/* Returns when the next read is due, if the last read and write have succeeded. */
uint64_t lease_holder_due_ms(const struct lease_holder *holder);

/* What the leases of the disks with configuration copies say about the whole group. */
struct lease_quorum {
	uint64_t until_ms; /* for so long the host has at least half of them */
	bool is_lost;	   /* other hosts have taken more than half */
};

struct lease_quorum lease_quorum_of(const struct lease_holder *const *copy, size_t count);

#endif
