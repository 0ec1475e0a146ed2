/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides which of the devices that carry one label is the disk, and which are clones (D26).
 *
 * Pure: no clock, I/O, thread, randomness or log.
 */
#ifndef VX_VXCONFIGD_DISK_IDENTITY_H
#define VX_VXCONFIGD_DISK_IDENTITY_H

#include <stddef.h>
#include <stdint.h>

#include "vxconfigd/format/disk_label.h"

#define IDENTITY_RANK_WWID 1 /* a higher rank is the generation of a promotion */

enum identity_verdict {
	IDENTITY_ORIGINAL,  /* the device is the disk, or a path to it */
	IDENTITY_MISMATCH,  /* its label records another WWID */
	IDENTITY_UNKNOWN,   /* the node knows the disk on another device */
	IDENTITY_AMBIGUOUS, /* another device has the same label, and nothing tells them apart */
	IDENTITY_DIVERGED,  /* it is the disk, but has another history than its group (D39) */
	IDENTITY_UNPROVEN,  /* it is the disk, and may have another history */
};

struct identity_policy {
	const char *cluster; /* of this node; "" while it is not known */
	bool use_wwid;	     /* a disk has the same WWID on all nodes */
};

/* The device that the node took for the disk so far. */
struct identity_known {
	const char *udid;
	uint64_t rank;
};

struct identity_candidate {
	const char *udid;
	const struct disk_label *label;
	enum identity_verdict verdict; /* set by identity_judge() */
	uint64_t rank;		       /* likewise; the node stores that of an original */
};

/* Judges devices whose labels have one disk id. known is NULL if the node remembers none. */
void identity_judge(const struct identity_policy *policy, const struct identity_known *known,
		    struct identity_candidate *candidates, size_t count);

/*
 * Another node uses the device peer as the disk. Returns true if that proves this node's own choice
 * (known, or NULL) outdated, and then sets what the node stores instead.
 */
bool identity_learn(const struct identity_policy *policy, const struct identity_known *known,
		    const struct identity_known *peer, struct identity_known *out_known);

/* Returns the WWID that a label on a device with this UDID is to record, or "". */
const char *identity_recordable(const struct identity_policy *policy, const char *udid);

#endif
