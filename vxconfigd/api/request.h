/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Accessors of a request, and the verbs of the requests that vxconfigd sends itself. Pure. */
#ifndef VX_VXCONFIGD_API_REQUEST_H
#define VX_VXCONFIGD_API_REQUEST_H

#include "vxconfigd/api/verb.h"

#define CONFIGD_NAME "vxconfigd"

enum internal_verb {
	INTERNAL_NONE,
#define INTERNAL(name, ...) INTERNAL_##name,
#include "vxconfigd/api/internal_verbs.def"
};

enum internal_trait {
	TRAIT_ALONE = 1 << 0,		  /* It shares no transaction with other requests (T15). */
	TRAIT_SCANS_FIRST = 1 << 1,	  /* It is planned after a scan of the disks. */
	TRAIT_NEEDS_DISKS = 1 << 2,	  /* Its planner gets the master's disks, */
	TRAIT_NEEDS_STALE_DISKS = 1 << 3, /* ... and learns which of them are stale. */
	TRAIT_ENDS_TASK = 1 << 4,	  /* It must reach the records, but only once (V45). */
};

/* INTERNAL_NONE: it is no such change. */
enum internal_verb internal_verb(const Vx__Request *request);
const char *internal_verb_name(enum internal_verb verb);
/* Returns false for a typed request. */
bool request_has_trait(const Vx__Request *request, enum internal_trait trait);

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
