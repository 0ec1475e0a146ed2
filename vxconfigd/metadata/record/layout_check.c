// SPDX-License-Identifier: GPL-2.0-or-later
/* What config_check() asks of a subdisk move and of a relayout. */
#include "vxconfigd/metadata/record/layout_check.h"

#include "base/limits.h"
#include "base/model/volume.h"

bool move_is_valid(const Vx__Plex *temporary, Vx__Sd *const *sd, size_t count)
{
	uint32_t columns = temporary->columns > 1 ? temporary->columns : 1;
	uint64_t column_len = temporary->len / columns;

	for (size_t i = 0; i < count; i++) {
		bool overlaps = i > 0 && sd[i - 1]->column == sd[i]->column &&
				sd[i - 1]->plex_offset + sd[i - 1]->len > sd[i]->plex_offset;

		if (overlaps || sd[i]->column >= columns || sd[i]->len > column_len ||
		    sd[i]->plex_offset > column_len - sd[i]->len) {
			return false;
		}
	}
	return count > 0 && temporary->moves_for < temporary->rid &&
	       (plex_is_new(temporary) || plex_is_stale(temporary) || plex_is_iofail(temporary));
}

static bool geometry_is_valid(const Vx__Geometry *geometry)
{
	return geometry != NULL && geometry->columns >= 1 && geometry->columns <= VX_SUBDISKS_MAX &&
	       (geometry->columns > 1) == (geometry->stripe_width != 0) &&
	       geometry->stripe_width <= VX_SECTORS_MAX;
}

bool relayout_is_valid(const Vx__Vol *vol)
{
	const Vx__Relayout *relayout = vol->relayout;

	return relayout == NULL || (vol->upper_rid == 0 && geometry_is_valid(relayout->from) &&
				    geometry_is_valid(relayout->to));
}
