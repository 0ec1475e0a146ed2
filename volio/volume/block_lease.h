/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V68: the lease of an exclusive volume's block device, in the main thread. An open or the first
 * I/O of the device asks the other nodes as an open of the file does (V46). The node keeps the
 * lease until another node asks, and then gives it up if the device has no user.
 *
 *        open or I/O           no node has it           another node asks
 *   NONE -----------> ASKING -----------------> HELD <-------------------> CHECKING
 *    ^                 |  |                     ^  ^       it has a user       |
 *    |    refused: EIO |  | V101          clean |  +---------------+           |
 *    |                 |  +-------> INSPECTING -+-- dirty --> PURGING          |
 *    +-----------------+----------------------------------------- it has none -+
 *
 * V101: the page cache is inspected if it may have been written while another node had the volume.
 * All requests fail during the purge, so the dirty pages reach no disk.
 */
#ifndef VX_VOLIO_VOLUME_BLOCK_LEASE_H
#define VX_VOLIO_VOLUME_BLOCK_LEASE_H

#include <stddef.h>
#include <stdint.h>

#include "base/gather.h"
#include "base/loop.h"
#include "volio/engine/lane.h"
#include "volio/volume/opening.h"

enum block_lease_state {
	LEASE_NONE,
	LEASE_ASKING,
	LEASE_INSPECTING,
	LEASE_PURGING,
	LEASE_HELD,
	LEASE_CHECKING
};

/* An open of another node that waits for the check. */
struct remote_open {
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
	struct remote_open *remote;
	size_t remote_count;

	/* V101 */
	struct lane_call want_call;
	bool want_is_sent, yield_is_sent;
	bool is_wanted;	    /* the I/O thread waits for an answer */
	bool awaits_device; /* V234: it is granted, but the device is still read-only */
	bool fails_early;   /* V237: a mount may have fallen back to read-only */
	bool is_opened;	    /* an open was reported since the last answer */
	bool is_suspect;    /* the device was in use while another node may have had the volume */
	struct {
		struct gather gather;
		struct loop_timer timer;
		bool is_running;
		bool is_outdated; /* something has happened since it began */
		bool may_ask;	  /* a user that it finds counts as a reported open */
		uint32_t tries;
	} search; /* looks for users while this node has no lease */
	struct {
		struct gather gather;
		bool is_running, is_outdated;
		bool is_dirty; /* only during the replies */
	} look;		       /* without the lease, at the cache, before a reply */
};

void block_lease_init(struct volume *volume);
/* The volume is about to be freed. */
void block_lease_forget(struct volume *volume);

/* The volume has become, or has ceased to be, an exclusive one of a shared group. */
void block_lease_require(struct volume *volume, bool required);
/* V101: from now on the opens of the block device are reported. It may have a user already. */
void block_lease_watched(struct volume *volume);
/* V101: a program has opened or closed the block device. */
void block_lease_opened(struct volume *volume);
void block_lease_closed(struct volume *volume);
/* V101: this node tells another one that it does not have the volume. */
void block_lease_passed(struct volume *volume);

/* V232: an open of the block device waits for as long as block_lease_is_asking(). */
void block_lease_ask_for_open(struct volume *volume);
bool block_lease_is_asking(const struct volume *volume);
/* The holder has changed, or the device has followed it. */
void block_lease_follow(struct volume *volume);
/* This node is about to ask, so it replies to those that have asked before. */
void block_lease_end_look(struct volume *volume);

/* Returns true if the volume is this node's because of its block device. */
bool block_lease_is_held(const struct volume *volume);
/*
 * Another node wants to open the volume. Returns true if this node first has to find out whether it
 * can give its lease up; opening_reply() is called after that.
 */
bool block_lease_defers(struct volume *volume, uint32_t nodeid, uint64_t serial);

#endif
