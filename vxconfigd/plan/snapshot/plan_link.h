/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for the links of instant snapshots (V130), and for their caches and map volumes. */
#ifndef VX_VXCONFIGD_PLAN_SNAPSHOT_PLAN_LINK_H
#define VX_VXCONFIGD_PLAN_SNAPSHOT_PLAN_LINK_H

#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/plan/allocation/plan_layout.h"

/* Unless they return nothing, these functions return 0 or the error of a message. */

/* ---- plan_link.c ---- */

/* Gives the volume a new link of that kind in place of its old one. It gets no store yet. */
void plan_link_add(struct plan_work *work, Vx__Vol *vol, Vx__LinkKind kind, const Vx__Vol *source);
void plan_link_remove(struct plan_work *work, Vx__Vol *vol);
/* Refuses a volume that has a link, and says what to do about that. */
[[nodiscard]] int plan_check_unlinked(struct plan_work *work, const Vx__Vol *vol);
[[nodiscard]] int plan_check_valid(struct plan_work *work, const Vx__Vol *vol);
/*
 * Call this after a planner. It refuses what no option may do to a link (V138), removes the stores
 * that no link uses, and keeps Vol.linked.
 */
[[nodiscard]] int plan_links_finish(struct plan_work *work);
/* V138: refuses a plan that loses a link or stops what it needs. Call it after config_follow(). */
[[nodiscard]] int plan_links_guard(struct plan_work *work, const Vx__Config *before,
				   bool is_forced);

/* ---- plan_store.c ---- */

struct store_want {
	const Vx__Vol *owner;
	const char *base_name; /* The volume gets this name with a number. */
	uint64_t len;
	bool is_cache;
	unsigned int mirrors; /* 0: as many as the owner has, or as many as fit */
	const char *disks;    /* as alloc= names them, or NULL */
};

/* Makes the volume of a store, which is not formatted yet. */
[[nodiscard]] int plan_store_add(struct plan_work *work, const struct store_want *want,
				 Vx__Vol **out_vol);
/* Makes the map volume of the volume's link. */
[[nodiscard]] int plan_link_add_map(struct plan_work *work, Vx__Vol *vol);
/* Makes the volume a store, or empties its table. */
void plan_store_format(struct plan_work *work, Vx__Vol *vol);

/* ---- plan_cache.c ---- */

[[nodiscard]] int plan_find_cache(struct plan_work *work, const char *name, Vx__Vol **out_vol);
/* Makes a cache for one snapshot, with a new volume. */
[[nodiscard]] int plan_cache_add_implicit(struct plan_work *work, const char *snapshot,
					  struct store_want want, Vx__Vol **out_vol);

/* ---- plan_instant.c ---- */

/* The fields of an operand of vxsnap make; NULL: not given. */
struct tuple {
	const char *typed;
	char *source, *newvol, *plex, *nmirror;
	char *snapvol, *cache, *cachesize, *autogrow, *ncachemirror, *syncing, *alloc;
};

[[nodiscard]] int plan_instant_make(struct plan_work *work, const struct tuple *tuple);
[[nodiscard]] int plan_instant_restore(struct plan_work *work, Vx__Vol *origin, Vx__Vol *snapshot);
/* vxsnap dis of a volume that has a link. */
[[nodiscard]] int plan_instant_dissociate(struct plan_work *work, Vx__Vol *vol);

#endif
