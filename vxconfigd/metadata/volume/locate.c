// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds where the sectors of a plex lie. */
#include "vxconfigd/metadata/volume/locate.h"

#include <sys/param.h>

#include "vxconfigd/metadata/record/record.h"

struct plex_position plex_position_of(const Vx__Plex *plex, uint64_t offset_sectors)
{
	if (plex->layout != VX__LAYOUT__LAYOUT_STRIPE) {
		return (struct plex_position){ 0, offset_sectors, UINT64_MAX };
	}

	uint64_t width = plex->stripe_width;
	uint64_t unit = offset_sectors / width, within = offset_sectors % width;

	return (struct plex_position){ (uint32_t)(unit % plex->columns),
				       unit / plex->columns * width + within, width - within };
}

struct subdisk_range plex_locate(const Vx__Config *config, const Vx__Plex *plex,
				 uint64_t offset_sectors)
{
	const struct plex_position position = plex_position_of(plex, offset_sectors);

	for_each_subdisk_of (sd, config, plex) {
		const uint64_t within = position.offset_sectors - sd->plex_offset;

		if (sd->column == position.column && sd->plex_offset <= position.offset_sectors &&
		    within < sd->len) {
			return (struct subdisk_range){
				sd, within, MIN(position.length_sectors, sd->len - within)
			};
		}
	}
	return (struct subdisk_range){ 0 };
}
