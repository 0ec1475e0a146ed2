/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V230: the holder of an exclusive volume is the node that uses it. Each node announces its own
 * uses, so that the others can make their block devices read-only. Main thread only.
 */
#ifndef VX_VOLIO_VOLUME_HOLDER_H
#define VX_VOLIO_VOLUME_HOLDER_H

#include <stdint.h>

#include "base/gather.h"
#include "base/loop.h"
#include "volio/engine/lane.h"
#include "volio/os/users.h"
#include "vxha.pb-c.h"

/* V230: an open counts after this time, so that short commands can follow each other on two nodes.
 */
#define HOLDER_OPEN_MS 100

struct iod;
struct volume;

struct holder {
	uint32_t nodeid; /* as agreed; 0: none */

	/* this node's part */
	bool is_found; /* The block front end has found a user. */
	char who[USERS_WHO_MAX];
	const char *opener;  /* of the file or the export; only while the uses are announced */
	bool is_asked;	     /* Another node wants the volume; only while the uses are announced */
	bool is_told;	     /* Its last announcement was that of a use. */
	uint64_t told_epoch; /* 0: it has never announced a use */
	bool is_protected;   /* Its block device is read-only, or still has refused pages. */

	/* V234: this node's announcement, and the flushes that wait for it */
	uint64_t serial;
	size_t unconfirmed; /* nodes */
	bool is_searching, flush_waits;
	struct gather search;
	struct loop_timer timer;
	struct lane_call call;

	/* the announcement that this node has yet to confirm */
	uint32_t confirms_to;
	uint64_t confirms_serial;
};

void holder_init(struct volume *volume);

/* Returns true if another node holds the volume, so that the block device is to be read-only. */
bool holder_is_other(const struct volume *volume);

/* Returns true until the read-only flag of the block device is as it should be. */
bool holder_device_is_changing(const struct volume *volume);

/* The block front end reports its user ("": none), and the state of its device. */
void holder_set_found(struct volume *volume, const char *who);
void holder_set_protected(struct volume *volume, bool is_protected);
/* The volume's settings may have changed. */
void holder_follow(struct volume *volume);

/* Announces the uses that have changed: now, or from the event loop. */
void holders_announce(struct iod *iod);
void holders_poke(struct iod *iod);
void holders_hear(struct iod *iod, uint32_t from, const Vx__ClaimAnswer *answer);
/* That node's vxiod has left, and the node may be about to be fenced. */
void holders_on_loss(struct iod *iod, uint32_t nodeid);
/* The gate opens in a new view, whose members have all loaded the volumes. */
void holders_on_resume(struct iod *iod);

#endif
