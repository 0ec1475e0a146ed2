/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A pending move between two disk groups: its next step, and what it forbids (T25 to T27). Pure. */
#ifndef VX_VXCONFIGD_METADATA_GROUP_GROUP_MOVE_H
#define VX_VXCONFIGD_METADATA_GROUP_GROUP_MOVE_H

#include "base/limits.h"
#include "vxha.pb-c.h"

struct group_move_side {
	bool is_imported;
	const Vx__Config *config; /* NULL: it is disabled, or not imported */
};

/* What the master knows of a move. The counts are of the moving disks, after a new scan. */
struct group_move_facts {
	const Vx__GroupMove *move; /* as either group has it */
	struct group_move_side source, target;
	size_t of_source, of_target; /* the groups that their labels name */
	size_t unreadable;
	const char *missing; /* a disk that cannot be written, or has left both groups; or NULL */
	const char *locked;  /* one whose label names another owner, or NULL */
	/* Both are true if the only sign of an import is a target's label that is not locked. */
	bool target_was_used;	 /* A split's target may have been imported, so it is not remade. */
	bool target_is_unproven; /* Nothing proves that the target ever had a configuration. */
	bool fits;		 /* the records can be packed, and the target can take them */
	bool force, clean, remove; /* of vxdg recover */
};

/* Returns true and the next step, or false and what the move waits for (VX_REASON_MAX bytes). */
bool group_move_next(const struct group_move_facts *facts, Vx__GroupMoveAction *out_action,
		     char *out_reason);

/* Returns the group's record of this move, or NULL. config may be NULL. */
const Vx__GroupMove *group_move_of(const Vx__Config *config, const Vx__GroupMove *move);
/* Returns the id of the group in which the step is a transaction. */
const char *group_move_step_group(const Vx__GroupMoveStep *step);
/* Returns the id of the group from which the step takes labels, or NULL. */
const char *group_move_step_takes_from(const Vx__GroupMoveStep *step);
/* Returns true if the disk is among the group's staged records. config may be NULL. */
bool group_move_holds_disk(const Vx__Config *config, const char *diskid);
/* T26: returns true if the pending move forbids this request in the group with that id. */
bool group_move_forbids(const Vx__GroupMove *move, const char *dgid, const Vx__Request *request);
/* Returns "split", "join" or "move". */
const char *group_move_word(const Vx__GroupMove *move);
/* Returns what the step does, for the log and for a dry run. */
const char *group_move_action_text(Vx__GroupMoveAction action);

#endif
