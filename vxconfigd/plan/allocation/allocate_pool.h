/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The free space of the disks while plexes are placed. For the files of allocate.h only. */
#ifndef VX_VXCONFIGD_PLAN_ALLOCATE_POOL_H
#define VX_VXCONFIGD_PLAN_ALLOCATE_POOL_H

#include "vxconfigd/plan/allocation/allocate.h"
#include "vxconfigd/plan/allocation/mirror_rule.h"

/* One disk while a volume is placed. */
struct pool_disk {
	const Vx__Dm *dm;
	size_t index;			/* in the configuration */
	struct allocate_extent *extent; /* its free extents */
	size_t extent_count;
	uint64_t free;		/* their sum */
	bool has_data, has_log; /* of the volume that is being placed */
	bool only_log, no_log;	/* by logdisk= */
	bool has_relative;	/* V94: data of the volume's origin or of a snapshot */
	bool is_away;		/* V196 */
};

struct pool {
	struct allocate_extent *extent; /* of all disks */
	struct pool_disk disk[VX_DISKS_MAX];
	size_t disk_count;
};

/* Returns true if the failure domains of the wish are a rule that nothing may break. */
bool want_is_across(const struct allocate_want *want);
bool want_allows(const struct allocate_want *want, const Vx__Dm *dm);
/* Returns the rule for a new plex of that kind. */
struct mirror_rule want_rule(const struct allocate_want *want, bool is_log);
/* Sets out_bar for the disks of the configuration, for a new plex of that kind. */
void want_bars(const Vx__Config *config, const struct allocate_want *want, bool is_log,
	       enum mirror_bar *out_bar);
/* V246: returns true if the column has space that the wish would rather spare. */
bool column_takes_freed(const Vx__Config *config, const struct allocate_want *want,
			const struct allocate_column *column);
struct pool *disk_pool_create(const Vx__Config *config, const struct allocate_want *want);
void disk_pool_free(struct pool *pool);
void pool_note_relatives(struct pool *pool, const Vx__Config *config, uint64_t vol_rid,
			 bool avoids_them);
/* Returns the smallest free extent of the disk that holds len, or else the largest. */
struct allocate_extent *disk_best_extent(struct pool_disk *disk, uint64_t len);
void column_add(struct allocate_column *column, struct allocate_extent part);
/* Takes up to len sectors of disk for a column of plex; returns how many it got. */
uint64_t plex_take(struct allocate_plex *plex, size_t index, struct pool_disk *disk, uint64_t len);

/* allocate_shortage.c */
/* Describes the request and the free space of each disk, as far as VX_REASON_MAX allows. */
void tell_shortage(const Vx__Config *config, const struct allocate_want *want, char *out_reason);
/* Lists the values of the tag with their free space, and names a disk that lacks the tag. */
void tell_shortage_across(const Vx__Config *config, const struct allocate_want *want,
			  const enum mirror_bar *bar, char *out_reason);

#endif
