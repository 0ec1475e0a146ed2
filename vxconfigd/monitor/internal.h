/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Changes that vxconfigd itself wants. They go to the master as those that are typed do, as requests of the
 * tool "vxconfigd" for the id of a group; nobody waits for the answer. Main thread only.
 */
#ifndef VX_VXCONFIGD_INTERNAL_H
#define VX_VXCONFIGD_INTERNAL_H

#include <stddef.h>
#include <stdint.h>

#include "vxha.pb-c.h"

struct configd;
struct group;

/* With the operands, which are numbers. */
enum internal_verb {
	INTERNAL_NONE,
	INTERNAL_PLEXERROR, /* volume, plex: that could not be written (V7) */
	INTERNAL_SYNCED,    /* volume, the attaches that are complete */
	INTERNAL_VERIFIED,  /* volume, number of the comparison */
	INTERNAL_COPIES,    /* the master looks at the disks, and places the copies anew (D23) */
	INTERNAL_GONE,	    /* what is on disks that no node sees is detached (V58) */
};

/* INTERNAL_NONE: it is no such change. */
enum internal_verb internal_verb(const Vx__Request *request);

/* of: the operands that follow the volume, at most VX_PLEXES_MAX. */
void internal_for_volume(struct configd *configd, enum internal_verb verb, const char *dgid, uint64_t vol_rid,
			 const uint64_t *of, size_t count);
void internal_for_group(const struct group *group, enum internal_verb verb);

#endif
