/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V100: a backup cannot know which mirror is current. vxconfigd and the utilities share this
 * reading of a volume that waits for a comparison of its plexes, or for the administrator's choice.
 */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_UNDECIDED_H
#define VX_VXCONFIGD_METADATA_VOLUME_UNDECIDED_H

#include "base/limits.h"
#include "base/model/volume.h"

#define UNDECIDED_NAMES_SIZE ((size_t)VX_PLEXES_MAX * (VX_NAME_MAX + 2))

/* Returns true if the plex may have become the volume's only current one after a backup. */
bool plex_is_candidate(const Vx__Vol *vol, const Vx__Plex *plex);
/* Detaches an up-to-date plex. An older release reads these states as a detach by command. */
void plex_set_undecided(Vx__Plex *plex);
/* Returns true if the backup showed the plex as up to date, and it is unchanged since. */
bool plex_awaits_comparison(const Vx__Plex *plex);
bool volume_is_undecided(const Vx__Config *config, const Vx__Vol *vol);
/* Returns true if part is vol or one of its subvolumes, and is undecided. */
bool part_is_undecided(const Vx__Config *config, const Vx__Vol *vol, const Vx__Vol *part);
/* Lists the plexes between which the administrator chooses. Returns out_names. */
const char *undecided_names(const Vx__Config *config, const Vx__Vol *vol,
			    char out_names[UNDECIDED_NAMES_SIZE]);

#endif
