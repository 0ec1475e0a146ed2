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
struct group;

/* Zeroes: nothing is suspected. */
struct gone {
	struct loop_timer timer;
	bool looking; /* the timer runs, or the look that it begins */
	size_t seen;  /* disks, at the look before; 0: there was none */
};

/* Of a group: the disks that were gone, until the records say so. Zeroes: none. */
struct gone_note {
	char **diskid; /* owned */
	size_t count;
	uint64_t not_before_ms; /* clock_ms(): none is noted earlier; UINT64_MAX while all are away */
};

/* One may be gone: I/O has failed. Does nothing on a slave. */
void gone_suspect(struct configd *configd);
/* The disks have just been looked at. */
void gone_looked(struct configd *configd);

/* In each view the members tell each other their notes, so that the next master has them. */
void gone_tell(const struct group *group, Vx__GroupState *state);
void gone_hear(struct configd *configd, const Vx__CfgState *state);
/* For plan_gone(), with a note as ctx. */
bool gone_is_trusted(void *ctx, const char *diskid);
/* The group has other records: its note ends if they say all. */
void gone_review(struct group *group);
void gone_forget(struct gone_note *note);

/* paths: the answer to "vxdisk path". Has some node said that it sees the disk? */
bool gone_is_reached(const Vx__Reply *paths, const char *diskid);

#endif
