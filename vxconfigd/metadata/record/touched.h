/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The volumes that differ between two contents of a group: all that vxiod is told of a change
 * (DESIGN.md V45). Pure.
 */
#ifndef VX_VXCONFIGD_TOUCHED_H
#define VX_VXCONFIGD_TOUCHED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "vxconfigd/metadata/record/owner_index.h"
#include "vxha.pb-c.h"

#define TOUCHED_MAX 64 /* with more of them it is the whole group */

/* A zeroed one: nothing was touched. */
struct touched {
	bool all; /* the group's record, a disk, or too many volumes */
	uint64_t vol_rid[TOUCHED_MAX];
	size_t count;
};

/* What after has otherwise than before (NULL: all of it), on top of what was touched already. */
void touched_add(struct touched *touched, const Vx__Config *before, const Vx__Config *after);
/* The records of config that these volumes are made of, as a configuration whose lists the caller frees with
 * touched_free(); the records stay config's. *out_gone: those of them that config has no more, from malloc. */
void touched_pick_indexed(const struct touched *touched, const Vx__Config *config,
			  const struct owner_index *index, Vx__Config *out_part, uint64_t **out_gone,
			  size_t *out_gone_count);
/*
 * Like touched_pick_indexed(), but the excerpt also has all disks and next_rid, and its volumes are in order
 * of rid. So config_check() and the planners accept it as a disk group of only these volumes.
 */
void touched_excerpt(const struct touched *touched, const Vx__Config *config,
		     const struct owner_index *index, Vx__Config *out_excerpt);
/* Returns true if the volume is listed, whatever "all" says. */
bool touched_has(const struct touched *touched, uint64_t vol_rid);
/* Adds one volume. */
void touched_volume(struct touched *touched, uint64_t vol_rid);
/*
 * Adds the origins, snapshots and stores of the volumes, and theirs in turn. Sets "all" if one of them has layers.
 * V85, V138: what a plan makes of a volume may depend on each of these.
 */
void touched_add_relatives(struct touched *touched, const Vx__Config *config);
void touched_free(Vx__Config *part);

/* Orders record ids, for qsort(). */
int touched_compare_rids(const void *a, const void *b);

#endif
