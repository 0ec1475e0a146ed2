/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V67: turns the owner and group in a volume's record into this node's numbers. A worker does the
 * lookup, since a name service can hang. Main thread only.
 */
#ifndef VX_VOLIO_VOLUME_PERMISSIONS_H
#define VX_VOLIO_VOLUME_PERMISSIONS_H

#include <sys/types.h>

#include "base/loop.h"
#include "volio/config/volconf.h"

struct volume;
struct permissions_lookup;

struct device_permissions {
	uid_t uid;
	gid_t gid;
	mode_t mode;
};

/* Of a volume. All zeroes: nothing was looked up yet. */
struct permissions {
	struct device_permissions current; /* what its devices are to have */
	struct volconf_permissions wanted; /* of the last lookup */
	struct permissions_lookup *lookup; /* under way; NULL: none */
	struct loop_timer retry_timer;
	bool unknown; /* a name was not found, and that is in the log */
};

/* Follows the volume's configuration. When a lookup ends, it calls devices_update(). */
void permissions_update(struct volume *volume);
/* The volume is about to be freed. */
void permissions_forget(struct volume *volume);

static inline bool device_permissions_are_same(const struct device_permissions *a,
					       const struct device_permissions *b)
{
	return a->uid == b->uid && a->gid == b->gid && a->mode == b->mode;
}

#endif
