/* SPDX-License-Identifier: GPL-2.0-or-later */
/* D74: decides whether a volume can be read from its plexes alone, and from which. Pure. */
#ifndef VX_CMD_RESCUE_MIRRORS_H
#define VX_CMD_RESCUE_MIRRORS_H

#include "vxconfigd/cmd/rescue/rescue_disks.h"

#define MIRROR_UP_TO_DATE "up to date"

/* The plexes of a volume or subvolume, in the order in which a read tries them. */
struct mirror_choice {
	const Vx__Plex *plex[VX_PLEXES_MAX];
	size_t count;
};

/* Returns MIRROR_UP_TO_DATE, or why the data plex is not. */
const char *mirror_state(const struct rescue_group *group, const Vx__Plex *plex);
/* Returns true if the plex has subdisks with data of the whole volume, or of a subvolume of it. */
bool mirror_is_of(const Vx__Config *config, const Vx__Plex *plex, const Vx__Vol *whole);
/* named is a list of plexes, separated by blanks. Those of the part replace its up-to-date ones. */
struct mirror_choice mirrors_choose(const struct rescue_group *group, const Vx__Vol *part,
				    const char *named);
/* Returns why the volume cannot be copied, which may be out_reason, or NULL. */
const char *mirrors_obstacle(const struct rescue_group *group, const Vx__Vol *vol,
			     const char *named, bool takes_old_bytes,
			     char out_reason[VX_REASON_MAX]);

#endif
