/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The owner of each plex and subdisk of one configuration, in dense arrays. A search for the parts
 * of a volume reads these instead of every record, which would cost a cache miss each. Pure.
 */
#ifndef VX_VXCONFIGD_METADATA_RECORD_OWNER_INDEX_H
#define VX_VXCONFIGD_METADATA_RECORD_OWNER_INDEX_H

#include <stdint.h>

#include "vxha.pb-c.h"

/* A zeroed index is allowed wherever one is passed: the search then reads the records. */
struct owner_index {
	uint64_t *vol_rid;  /* of each plex, in the order of the configuration's list */
	uint64_t *plex_rid; /* of each subdisk */
};

/* Turns the index of before (NULL: a zeroed index) into that of after. */
void owner_index_update(struct owner_index *index, const Vx__Config *before,
			const Vx__Config *after);
void owner_index_free(struct owner_index *index);

#endif
