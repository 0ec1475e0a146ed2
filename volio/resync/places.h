/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where the plexes of a volume differ, as a comparison comes along it: runs of blocks, the first of them kept. Pure. */
#ifndef VX_VOLIO_PLACES_H
#define VX_VOLIO_PLACES_H

#include <stdint.h>

#include "base/limits.h"

struct place {
	uint64_t offset, length; /* bytes */
	uint32_t plexes;	 /* a bit set */
};

struct places {
	struct place place[VX_PLACES_MAX];
	struct place last; /* to be gone on with */
	uint64_t count;	   /* also of those that are not kept */
	uint64_t bytes;	   /* of all */
};

/* differs: for each VX_BLOCK of [offset, offset + length) the plexes that differ there. Behind what was
 * added before. */
void places_add(struct places *places, uint64_t offset, uint64_t length, const uint32_t *differs);

#endif
