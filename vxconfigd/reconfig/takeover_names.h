/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides which of several disk groups with one name a new view takes over (D30).
 *
 * Pure. Only the master of the view runs it.
 */
#ifndef VX_VXCONFIGD_TAKEOVER_NAMES_H
#define VX_VXCONFIGD_TAKEOVER_NAMES_H

#include <stddef.h>
#include <stdint.h>

/* What the members say about one group that the view could take over. */
struct name_claim {
	const char *name;
	bool in_use;	      /* a member has it imported, or is importing it */
	uint64_t epoch;	      /* the last in which any member used the group; 0: none */
	uint64_t rival_epoch; /* the last in which a member used its namesake instead */
};

enum name_verdict {
	NAME_GRANTED,
	NAME_TAKEN,	 /* another group of this name is in use */
	NAME_SUPERSEDED, /* another group of this name was in use later */
	NAME_CONTESTED,	 /* nothing tells which group of this name was in use last */
};

enum name_verdict takeover_name_verdict(const struct name_claim *claims, size_t count,
					size_t index);

#endif
