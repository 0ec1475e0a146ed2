/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the records say about instant snapshots, their links and their stores (V130). Pure. */
#ifndef VX_VXCONFIGD_METADATA_SNAPSHOT_INSTANT_H
#define VX_VXCONFIGD_METADATA_SNAPSHOT_INSTANT_H

#include "base/format/cow_size.h"

/* Returns the cache volume of the cache with that name, or NULL. */
Vx__Vol *config_cache(const Vx__Config *config, const char *name);

/* Returns the length to which a cache can grow by itself, if each mirror finds that much room. */
uint64_t cache_limit(const Vx__Vol *vol, uint64_t room);

bool volume_is_restoring(const Vx__Vol *vol);
/* Returns true if refresh and restore use links for this snapshot. */
bool snapshot_is_instant(const Vx__Vol *vol);
/* Returns true if a restore must use a link, as it must to keep the origin's instant snapshots. */
bool restore_is_instant(const Vx__Vol *origin, const Vx__Vol *snapshot);
/* Returns true if the volume's link is valid, or if a restore still reads through it. */
bool link_is_retained(const Vx__Config *config, const Vx__Vol *vol);
/* Returns the first volume after `after`, or NULL, whose link has this source or store. */
Vx__Vol *link_next_user(const Vx__Config *config, const Vx__Vol *used, const Vx__Vol *after);
/* Returns true if the change makes a link that has this source. */
bool link_is_made_from(const Vx__Config *before, const Vx__Config *after, uint64_t source_rid);

/* These return why a link is invalid, and what the administrator can do about it. */
const char *link_fault_text(const Vx__Link *link);
const char *link_remedy_text(const Vx__Link *link);

/* V142: what a change that uses a detached site does to a volume, or to its subvolumes. */
struct site_return {
	bool goes_back; /* A part gets older data. */
	bool predates;	/* That data may be older than the id in question. */
	bool is_whole;	/* Every part has the point in time of the site. */
};

struct site_return volume_site_return(const Vx__Config *before, const Vx__Config *after,
				      uint64_t rid, uint64_t id);

/* V138: the volume's data changes without a write, so the links that depend on it are lost. */
void instant_lose(Vx__Config *config, const Vx__Vol *vol);
/* Does that for each volume to which the change gives other data, or which it removes. */
void instant_follow(const Vx__Config *before, Vx__Config *after);

#endif
