/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the administrator may type: at least one action for each verb that changes a disk group. */
#ifndef VX_TESTS_LIFESIM_ACTIONS_H
#define VX_TESTS_LIFESIM_ACTIONS_H

#include <stddef.h>

#define ACTIONS_MAX 192

/* What an action asks for. All else that it does to the data or the redundancy is a failure. */
#define PURPOSE_WORDS "replaces removes returns restores drops-one keeps-two ends-group retakes"
enum action_purpose {
	REPLACES = 1 << 0,     /* other content, or none, for the volume */
	REMOVES = 1 << 1,      /* the end of the volume */
	RETURNS = 1 << 2,      /* the end of the snapshot, whose plexes get the origin's data */
	RESTORES = 1 << 3,     /* the snapshot's data for the origin */
	DROPS_ONE = 1 << 4,    /* one mirror less */
	KEEPS_TWO = 1 << 5,    /* no more than two mirrors */
	ENDS_GROUP = 1 << 6,   /* the end of all volumes */
	RETAKES = 1 << 7,      /* the snapshot again, afterwards */
	IS_RARE = 1 << 8,      /* It seldom succeeds, for instance only after a fault. */
	IS_REFUSED = 1 << 9,   /* It never succeeds. */
	OF_SITES = 1 << 10,    /* It is drawn only with the feature "sites". */
	OF_LOCAL = 1 << 11,    /* It is drawn only with the feature "local". */
	OF_REPAIRS = 1 << 12,  /* It is drawn only with the feature "repairs". */
	OF_RELAYOUT = 1 << 14, /* It is drawn only with the feature "relayout". */
};

/*
 * The script has commands separated by ";". It ends at the first one that fails, unless that
 * begins with "-". {a|b} is a choice, and these stand for a random record:
 *
 *   %V a volume, or the volume of %S, %P, %Q or %U   %S a snapshot   %R a removed volume
 *   %P an attached data plex   %Q a detached plex   %F a dissociated plex
 *   %U a subdisk of a plex     %u a dissociated subdisk
 *   %D, %d two disks           %X a disk that is gone       %E a device in no group
 *   %C a cache      %I an instant snapshot, in place of %S   %v the length of %V
 *   %H, %h two different hosts
 *   %N a new name   %L a length   %l the length of %U   %o an offset on a disk
 */
struct action {
	const char *verbs; /* the verbs of the utilities and of vxconfigd, separated by commas */
	unsigned int weight;
	const char *script;
	unsigned int purpose;
};

extern struct action actions[];
extern size_t action_count;

/*
 * Fills the table. A verb that changes a disk group and has no written action gets one from its
 * row, which may take nothing away. Returns false, after a message, if that is not possible.
 */
bool actions_init(void);

#endif
