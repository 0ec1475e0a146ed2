/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the record of a volume says about space that does not hold zeroes yet (V240). Pure. */
#ifndef VX_BASE_MODEL_NEW_SPACE_H
#define VX_BASE_MODEL_NEW_SPACE_H

#include "base/format/map_size.h"

/* Returns NULL if the volume has none, or if that counts no more (V244). */
static inline const Vx__NewSpace *volume_new_space(const Vx__Config *config, const Vx__Vol *vol)
{
	return vol->new_space != NULL && vol->new_space->epoch == config->epoch ? vol->new_space
										: NULL;
}

/* V240: returns true if a pass is still to zero some range of the volume. */
static inline bool volume_awaits_pass(const Vx__Config *config, const Vx__Vol *vol)
{
	return volume_new_space(config, vol) != NULL && vol->new_space->number != 0;
}

/* V242: returns true if the volume has blank space. Nobody reads that of a cache or waits for it.
 */
static inline bool volume_zeroes_on_demand(const Vx__Config *config, const Vx__Vol *vol)
{
	return vol->blank != 0 && vol->store == NULL && volume_has_maps(config, vol);
}

#endif
