/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Accessors of a request, and the verbs of the requests that vxconfigd sends itself. Pure. */
#ifndef VX_VXCONFIGD_API_REQUEST_H
#define VX_VXCONFIGD_API_REQUEST_H

#include <stdbool.h>

#include "vxconfigd/api/verb.h"

#define CONFIGD_NAME "vxconfigd"

/* With the operands, which are numbers. */
enum internal_verb {
	INTERNAL_NONE,
	INTERNAL_PLEXERROR, /* volume, plex: that could not be written (V7) */
	INTERNAL_SYNCED,    /* volume, the attaches that are complete */
	INTERNAL_VERIFIED,  /* volume, number of the comparison, differences, 1 if they are repaired */
	INTERNAL_REACHED,   /* volume, sector, the operations that are complete below it (V120) */
	INTERNAL_COPIES,    /* the master looks at the disks, and places the copies anew (D23) */
	INTERNAL_GONE,	    /* what is on disks that no node sees is detached (V58) */
	INTERNAL_SIDE,	    /* the same for the disks that the chosen side cannot reach (T35) */
	INTERNAL_FINISH,    /* the last step of a refresh or restore (V95) */
	INTERNAL_GROUP_MOVE,   /* the next step of a move between groups (T25) */
	INTERNAL_RELAYOUT,  /* volume: the next step of its relayout (V160) */
	INTERNAL_MAPS,	    /* logs get change maps (V117) */
	INTERNAL_FAILING,   /* disk, ailment, 1 if that is over (V97) */
	INTERNAL_UNREADABLE, /* volume, first sector, length: no plex can read them (V98) */
	INTERNAL_REWRITTEN, /* the same: they have new data */
	INTERNAL_HANDOVER,  /* node id: that host is about to leave (T30) */
	INTERNAL_BEFORE_CLOSE, /* the next transaction closes the group (T31) */
	INTERNAL_UNCHANGED,	    /* a plex that has left may have missed no write (T34) */
	INTERNAL_CLOSE,	    /* all members are about to leave (T31) */
	INTERNAL_START,	    /* volumes that have waited for a host (T32) */
	/* monitor/ plans these, from what it has found out (V77, V78). */
	INTERNAL_INSTANT,   /* the fields of a Vx__IodInstant, from vol_rid on */
	INTERNAL_MARK,
	INTERNAL_PROOFS,
	INTERNAL_REATTACH,
	INTERNAL_RELOCATE,
};

/* INTERNAL_NONE: it is no such change. */
enum internal_verb internal_verb(const Vx__Request *request);
const char *internal_verb_name(enum internal_verb verb);

/* Does it make or import a group? */
bool request_creates(const Vx__Request *request);
/* Does it replace, resize or flush disks? That takes a fresh scan. */
bool request_scans_first(const Vx__Request *request);
bool request_is_internal(const Vx__Request *request); /* of vxconfigd itself, not typed */
/* Returns true if vxconfigd has made the change by itself, or if it has no author. */
bool author_is_daemon(const Vx__Author *author);

/* The flag is followed by types, if vxstat -r is to reset only what it selects. */
#define STAT_SELECT_FLAG "reset:"
/* The flag is followed by types, if vxstat shows no objects of other types. */
#define STAT_SHOW_FLAG "show:"

struct flags {
#define FLAG(member, option, word) bool member;
#define FLAG_VALUE(member, option, prefix) const char *member;
#include "vxconfigd/api/flags.def"
};

/* The texts belong to the request. The first of two values counts. */
struct flags request_flags(const Vx__Request *request);
const char *request_attr(const Vx__Request *request, const char *key); /* NULL: not given */

#endif
