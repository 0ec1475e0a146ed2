/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A pending move between two disk groups: its next step, and what it forbids (T25 to T27). Pure. */
#ifndef VX_VXCONFIGD_METADATA_TRANSIT_H
#define VX_VXCONFIGD_METADATA_TRANSIT_H

#include <stdbool.h>

#include "base/limits.h"
#include "vxha.pb-c.h"

struct transit_side {
	bool is_imported;
	const Vx__Config *config; /* NULL: it is disabled, or not imported */
};

/* What the master knows of a move. The counts are of the moving disks, by a fresh scan. */
struct transit_facts {
	const Vx__Transit *transit; /* as either group has it */
	struct transit_side source, target;
	size_t of_source, of_target; /* the groups that their labels name */
	size_t unreadable;
	const char *missing;  /* a disk that cannot be written, or has left both groups; or NULL */
	const char *locked;   /* one whose label names another owner, or NULL */
	bool target_was_used; /* of a split: this node or a label shows that it has been imported */
	bool target_is_unproven;   /* Nothing shows that the target has ever had a configuration. */
	bool fits;		   /* the records can be packed, and the target can take them */
	bool force, clean, remove; /* of vxdg recover */
};

/* Returns true and the next step, or false and what the move waits for (VX_REASON_MAX bytes). */
bool transit_next(const struct transit_facts *facts, Vx__TransitAction *out_action,
		  char *out_reason);

/* Returns the group's record of this move, or NULL. config may be NULL. */
const Vx__Transit *transit_of(const Vx__Config *config, const Vx__Transit *transit);
/* Returns the id of the group in which the step is a transaction, and that of the other group. */
const char *transit_step_group(const Vx__TransitStep *step);
const char *transit_step_peer(const Vx__TransitStep *step);
/* Returns the id of the group from which the step takes labels, or NULL. */
const char *transit_step_takes_from(const Vx__TransitStep *step);
/* Returns true if the disk's record is in the group's parcel. config may be NULL. */
bool transit_holds_disk(const Vx__Config *config, const char *diskid);
/* T26: returns true if the move keeps a user from this change of the group with that id. */
bool transit_forbids(const Vx__Transit *transit, const char *dgid, const Vx__Request *request);
/* Returns "split", "join" or "move". */
const char *transit_word(const Vx__Transit *transit);
/* Returns what the step does, for the log and for a dry run. */
const char *transit_action_text(Vx__TransitAction action);

#endif
