/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Changes that vxconfigd itself wants. They go to the master as those that are typed do, as
 * requests of the tool "vxconfigd" for the id of a group; nobody waits for the answer. Main thread
 * only.
 */
#ifndef VX_VXCONFIGD_INTERNAL_H
#define VX_VXCONFIGD_INTERNAL_H

#include <stddef.h>
#include <stdint.h>

#include "vxconfigd/api/request.h"

struct configd;
struct group;

/* of: the operands that follow the volume, at most VX_PLEXES_MAX. */
void internal_for_volume(struct configd *configd, enum internal_verb verb, const char *dgid,
			 uint64_t vol_rid, const uint64_t *of, size_t count);
/* The same for the disk or volume with that record id and name. */
void internal_for_record(const struct group *group, enum internal_verb verb, uint64_t rid,
			 const char *name, const uint64_t *of, size_t count);
void internal_for_group(const struct group *group, enum internal_verb verb);
/* The same for a caller that needs the reply. answered is called once, possibly before this
 * returns. */
typedef void internal_answered(void *ctx, const Vx__Reply *reply);
void internal_submit(const struct group *group, enum internal_verb verb,
		     internal_answered *answered, void *ctx);
/* Asks for the next step of the volume's relayout, or with an obstacle only for a record of that.
 */
void internal_for_relayout(const struct group *group, const Vx__Vol *vol, const char *obstacle,
			   internal_answered *answered, void *ctx);

#endif
