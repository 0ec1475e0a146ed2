/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V98: the unreadable sectors in the records of plexes. Pure. */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_UNREADABLE_H
#define VX_VXCONFIGD_METADATA_VOLUME_UNREADABLE_H

#include "base/format/sector_ranges.h"
#include "vxha.pb-c.h"

/*
 * Lists the range in every plex of the volume that takes I/O, or takes it off their lists. Returns
 * 0, -VX_E_STALE if nothing changes, or -VX_E_FULL.
 */
[[nodiscard]] int unreadable_change(Vx__Config *config, uint64_t vol_rid, struct sector_range range,
				    bool lists);
/* A plex that is being attached gets the list of its source, and no list outgrows its plex. */
void unreadable_follow(Vx__Config *config);
/* Returns true, and its first sector, if the change lists a further block in the volume. */
bool unreadable_is_added(const Vx__Config *before, const Vx__Config *after, uint64_t vol_rid,
			 uint64_t *out_sector);

#endif
