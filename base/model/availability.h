/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V141: what the data of a volume depends on, and whether it can be read. Pure. */
#ifndef VX_BASE_MODEL_AVAILABILITY_H
#define VX_BASE_MODEL_AVAILABILITY_H

#include <stddef.h>
#include <stdint.h>

#include "vxha.pb-c.h"

/* The longest chain is a restore from a snapshot that has a link itself. */
#define VOLUME_LINKS_MAX 2

/* The volumes whose plexes a read may touch: the volume itself, then each store and source. */
struct dependencies {
	size_t count;
	size_t index[1 + 2 * VOLUME_LINKS_MAX]; /* in config->vol */
};

enum volume_condition {
	VOLUME_READABLE,
	VOLUME_STOPPED,	  /* A volume that it depends on is stopped. */
	VOLUME_NO_MIRROR, /* Such a volume has no up-to-date plex on the available disks. */
	VOLUME_INVALID,	  /* Its link is invalid, so no repair of a disk brings the data back. */
};

struct availability {
	enum volume_condition condition;
	const Vx__Vol *cause; /* the volume that has this condition itself */
	/* The up-to-date, available mirrors of the dependency that has the fewest. */
	unsigned int mirrors;
	const Vx__Vol *weakest;
};

struct dependencies volume_dependencies(const Vx__Config *config, const Vx__Vol *vol);

/*
 * Returns one entry for each volume, in the order of config->vol. The caller frees the list.
 * is_missing has an entry for each disk of config->dm, or is NULL if all disks are available.
 */
struct availability *availability_of_volumes(const Vx__Config *config, const bool *is_missing);

/*
 * Returns true if the records give the volume an up-to-date plex, but each is on a missing disk.
 * recorded is its availability with all disks.
 */
static inline bool availability_lacks_disks(const Vx__Vol *vol, const struct availability *now,
					    const struct availability *recorded)
{
	return now->condition == VOLUME_NO_MIRROR && now->cause == vol &&
	       recorded->condition < VOLUME_NO_MIRROR;
}

/* Returns how many disks may fail without loss of data. Mirrors share no disk (V80). */
static inline unsigned int availability_failures_tolerated(const struct availability *availability)
{
	return availability->mirrors > 0 ? availability->mirrors - 1 : 0;
}

/*
 * Returns true if the records prove that the plex was still up to date when its group gave out that
 * record id, such as the id of a link.
 */
bool plex_was_current_at(const Vx__Vol *vol, const Vx__Plex *plex, uint64_t id);

#endif
