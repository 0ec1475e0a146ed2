/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verbs of all utilities, as verbs.def declares them. Pure. */
#ifndef VX_VXCONFIGD_API_VERB_H
#define VX_VXCONFIGD_API_VERB_H

#include <stddef.h>

#include "vxconfigd/api/feature.h"

enum verb_id {
#define VERB(tool, name, ...) VERB_##tool##_##name,
#include "vxconfigd/api/verbs.def"
	VERB_COUNT,
};

enum group_need { GROUP_UNUSED, GROUP_OPTIONAL, GROUP_NEEDED };

/* V93: what a verb exists for. A verb without a purpose may do none of this. */
enum plan_purpose {
	PURPOSE_FEWER_MIRRORS = 1 << 0,
	PURPOSE_NO_COPY = 1 << 1,  /* Its planner decides whether the last copy may be set aside. */
	PURPOSE_ANY_DATA = 1 << 2, /* It declares plexes good, whatever they hold. */
	PURPOSE_FAILING_DISKS = 1 << 3, /* It may leave a volume only on disks that are failing. */
	PURPOSE_LOST_SECTORS = 1 << 4, /* It may overwrite data from a source that lacks sectors. */
	PURPOSE_LOST_LINKS = 1 << 5,   /* It may invalidate instant snapshots. */
	PURPOSE_MISSING_DISKS = 1 << 6, /* It may set the last accessible plex aside. */
	PURPOSE_UNDECIDED = 1 << 7,	/* It may take a plex that could be the newest (V100). */
	/* This is what -f allows to every verb. None of it takes the last copy of a volume. */
	PURPOSE_FORCED = PURPOSE_FEWER_MIRRORS | PURPOSE_ANY_DATA | PURPOSE_FAILING_DISKS |
			 PURPOSE_LOST_SECTORS | PURPOSE_LOST_LINKS,
};

/* V250: what a verb can do to the data of its target. */
enum harm_kind {
	HARM_NONE,
	HARM_OVERWRITE, /* The verb's name does not say so. */
	HARM_CUT,
	HARM_REPLACE, /* The names of these two say that the data goes. */
	HARM_REMOVE,
};

struct verb_harm {
	enum harm_kind kind;
	const char *target; /* the operand as help shows it, or "ATTRIBUTE=" */
};

/* Which long operations belong to a verb (metadata/operation.h). */
enum verb_awaits {
	AWAITS_NOTHING,
	AWAITS_MIRRORS,		 /* the attaches that it begins in the first operand */
	AWAITS_SNAPSHOT_MIRRORS, /* the same, with the messages of snapshots */
	AWAITS_RETURN,		 /* the same in the origin of each operand */
	AWAITS_NAMED_PLEXES,	 /* the copies to the plexes that follow the first operand */
	AWAITS_RECOVERY,	 /* each attach and resync of the operands, even if not its own */
	AWAITS_NEW_VOLUME,	 /* the first synchronization of a volume, or its zeroing */
	AWAITS_GROWTH,		 /* the synchronization of the new space */
	AWAITS_MOVES,		 /* the moves of the subdisks that it selects */
};

/* Each list is one text, with blanks between its words. NULL is an empty list. */
struct verb {
	enum verb_id id;
	const char *tool, *name;
	struct verb_harm harm;
	enum group_need group;
	const char *operands;  /* as help shows them */
	unsigned int min, max; /* their number */
	const char *help;      /* NULL: the verb cannot be typed, and only programs send it */

	const char *options; /* by their long names; every verb takes --group and --verbose */
	const char *words;   /* of -o, as in "rm slow[=MS] iosize=SIZE"; "bg" is the same as -b */
	const char *attrs;
	bool has_pairs;	  /* A word NAME=VALUE is an operand, unless NAME is in attrs. */
	bool has_disks;	  /* The last operands are disks, to which the utility adds alloc=. */
	bool names_group; /* The first operand is the disk group, in place of -g. */

	/* Some utilities rewrite the command before they send it. */
	const char *typed_attrs; /* further attributes, which vxconfigd never gets */
	struct {
		bool differs;
		unsigned int min, max;
		const char *attrs; /* "*": any */
	} sent;

	bool changes;	 /* It changes a disk group, so the utility must learn the outcome. */
	bool on_master;	 /* The master's queue carries it out. */
	bool is_audited; /* It changes something else, so vxconfigd records who typed it. */
	bool any_verb;	 /* vxconfigd takes every other verb of the utility for this one. */
	/* Its planner needs only the volumes that so many operands name, and their relatives. */
	unsigned int confined;
	enum feature needs;
	bool scans_first; /* It replaces, resizes or flushes disks, so the master scans them first.
			   */
	unsigned int purpose;
	unsigned int forced; /* the purposes that -f adds to PURPOSE_FORCED */
	enum verb_awaits awaits;
};

extern const struct verb verb_table[VERB_COUNT];

/* Returns the utility's next verb that can be typed, the first one after NULL, or NULL. */
const struct verb *verb_next(const char *tool, const struct verb *verb);
/* Returns true if its utility has no other verb, so that this one is not typed. */
bool verb_is_only(const struct verb *verb);
/* Returns NULL if the request has no known verb. */
const struct verb *request_verb(const Vx__Request *request);
bool request_is(const Vx__Request *request, enum verb_id id);
/* These two are for a request that does not own its texts. */
void request_set_verb(Vx__Request *request, enum verb_id id);
Vx__Request request_of_verb(enum verb_id id);

/* Returns the first flag of the request that the verb does not take, or NULL. */
const char *verb_unknown_flag(const struct verb *verb, const Vx__Request *request);
/* Writes "vxdg [-s] init GROUP [NAME=]DEVICE ..." to out, or the same without the options. */
const char *verb_usage(const struct verb *verb, bool with_options, char *out, size_t size);
/* Writes all the attributes that can be typed to out. */
const char *verb_typed_attrs(const struct verb *verb, char *out, size_t size);
/* Returns how the option with this long name is sent, or NULL. */
const char *flag_of_option(const char *option);

#endif
