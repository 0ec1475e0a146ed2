// SPDX-License-Identifier: GPL-2.0-or-later
/* The owners of plexes and subdisks. */
#include "vxconfigd/metadata/record/owner_index.h"

#include <stdlib.h>

#include "base/proto.h"
#include "vxconfigd/metadata/record/revision.h"

void owner_index_update(struct owner_index *index, const Vx__Config *before,
			const Vx__Config *after)
{
	if (before != NULL && revision_is_local(after, before)) {
		return;
	}
	owner_index_free(index);
	index->vol_rid = record_alloc(after->n_plex, sizeof(uint64_t));
	index->plex_rid = record_alloc(after->n_sd, sizeof(uint64_t));
	for (size_t i = 0; i < after->n_plex; i++) {
		index->vol_rid[i] = after->plex[i]->vol_rid;
	}
	for (size_t i = 0; i < after->n_sd; i++) {
		index->plex_rid[i] = after->sd[i]->plex_rid;
	}
}

void owner_index_free(struct owner_index *index)
{
	free(index->vol_rid);
	free(index->plex_rid);
	*index = (struct owner_index){ 0 };
}
