// SPDX-License-Identifier: GPL-2.0-or-later
/* Where the plexes of a volume differ. */
#include "volio/resync/places.h"

static void places_add_block(struct places *places, uint64_t offset, uint64_t length,
			     uint32_t plexes)
{
	struct place *last = &places->last;

	if (places->count > 0 && last->plexes == plexes && last->offset + last->length == offset) {
		last->length += length;
	} else {
		places->count++;
		*last = (struct place){ offset, length, plexes };
	}
	places->bytes += length;
	if (places->count <= VX_PLACES_MAX) {
		places->place[places->count - 1] = *last;
	}
}

void places_add(struct places *places, uint64_t offset, uint64_t length, const uint32_t *differs)
{
	for (uint64_t at = 0; at < length; at += VX_BLOCK) {
		if (differs[at / VX_BLOCK] != 0) {
			places_add_block(places, offset + at,
					 length - at < VX_BLOCK ? length - at : VX_BLOCK,
					 differs[at / VX_BLOCK]);
		}
	}
}
