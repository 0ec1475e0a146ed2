/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The disks of a group that no node can access, until the records say so (V58). monitor/gone.c
 * finds them. Main thread only.
 */
#ifndef VX_VXCONFIGD_GROUP_FAILED_DISKS_H
#define VX_VXCONFIGD_GROUP_FAILED_DISKS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "vxha.pb-c.h"

struct configd;
struct group;

/* Of a group: the disks that were gone, until the records say so. Zeroes: none. */
struct gone_note {
	char **diskid; /* owned */
	size_t count;
	uint64_t not_before_ms; /* clock_ms(): none is noted earlier; UINT64_MAX while all are away */
};

/* In each view the members tell each other their notes, so that the next master has them. */
void gone_tell(const struct group *group, Vx__GroupState *state);
void gone_hear(struct configd *configd, const Vx__CfgState *state);
/* The master of a new view detaches what lies on the disks that the members have missed. */
void gone_detach_missed(struct configd *configd, Vx__Config *config);
/* setback_open() for a group in which no master writes heartbeats, so that those compare too. */
void gone_detach_stale(struct configd *configd, Vx__Config *config);
/* For plan_gone(), with a note as ctx. */
bool gone_is_trusted(void *ctx, const char *diskid);
/* The group has other records: its note ends if they say all. */
void gone_review(struct group *group);
void gone_forget(struct gone_note *note);
void gone_add(struct gone_note *note, const char *diskid);
/* Would anything of it be detached for the disks that are not seen? */
bool gone_matters(const struct group *group, bool (*is_seen)(void *ctx, const char *diskid), void *ctx);

/* paths: the answer to "vxdisk path". Has some node said that it sees the disk? */
bool gone_is_reached(const Vx__Reply *paths, const char *diskid);
/* The same for the report of one node, which may be NULL. */
bool report_has_path(const Vx__IodReport *report, const char *diskid);

#endif
