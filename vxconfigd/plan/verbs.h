/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verbs that change a disk group: the words that each takes, and its planner. */
#ifndef VX_VXCONFIGD_PLAN_VERBS_H
#define VX_VXCONFIGD_PLAN_VERBS_H

#include "vxconfigd/plan/plan_work.h"

#define MANY VX_OPERANDS_MAX
#define PACE_FLAGS "o:slow o:slow= o:iosize=" /* of what begins a resync */
#define ATTACH_FLAGS "o:fmr o:nofmr " PACE_FLAGS

enum verb_kind {
	VERB_CHANGE,	/* planned here */
	VERB_ELSEWHERE, /* a change that vxconfigd plans from what is on the disks */
	VERB_QUERY,
};

struct verb {
	const char *tool, *name;
	enum verb_kind kind;
	int (*plan)(struct plan_work *work);
	size_t min, max;   /* operands */
	const char *attrs; /* known ones, separated by blanks; NULL: any */
	const char *flags; /* ... beside those of every verb; KEY= : with a value */
	const char *usage;
	bool operand_is_group; /* the first one, instead of -g */
};

/* Each table ends with a row without a tool. */
extern const struct verb group_verbs[], disk_verbs[], assist_verbs[], volume_verbs[];

#endif
