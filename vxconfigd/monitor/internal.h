/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Changes that vxconfigd requests by itself. They go to the master like those of a user, as
 * requests of the tool "vxconfigd" that name a group by its id. Main thread only.
 */
#ifndef VX_VXCONFIGD_INTERNAL_H
#define VX_VXCONFIGD_INTERNAL_H

#include <stddef.h>
#include <stdint.h>

#include "vxconfigd/api/request.h"

struct configd;
struct group;

/* The reply comes exactly once, possibly before the function that submits has returned. */
typedef void internal_answered(void *ctx, const Vx__Reply *reply);

/* The operands are the volume's record id, and at most VX_PLEXES_MAX further numbers. */
void internal_for_volume(struct configd *configd, enum internal_verb verb, const char *dgid,
			 uint64_t vol_rid, const uint64_t *of, size_t count);
/* The same for the disk or volume with that record id and name. */
void internal_for_record(const struct group *group, enum internal_verb verb, uint64_t rid,
			 const char *name, const uint64_t *of, size_t count);
void internal_for_group(const struct group *group, enum internal_verb verb);

/* These are for a caller that needs the reply. text is a last operand, or NULL. */
void internal_submit(const struct group *group, enum internal_verb verb,
		     internal_answered *answered, void *ctx);
void internal_submit_record(const struct group *group, enum internal_verb verb, uint64_t rid,
			    const char *name, const uint64_t *of, size_t count, const char *text,
			    internal_answered *answered, void *ctx);

#endif
