/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V100: a backup cannot know which mirror is current. vxconfigd and the utilities share this
 * reading of a volume that waits for a comparison of its plexes, or for the administrator's choice.
 */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_UNDECIDED_H
#define VX_VXCONFIGD_METADATA_VOLUME_UNDECIDED_H

#include <stdio.h>

#include "base/limits.h"
#include "base/model/volume.h"

#define UNDECIDED_NAMES_SIZE ((size_t)VX_PLEXES_MAX * (VX_NAME_MAX + 2))

/* Returns true if the plex may have become the volume's only current one after a backup. */
static inline bool plex_is_candidate(const Vx__Vol *vol, const Vx__Plex *plex)
{
	return plex->vol_rid == vol->rid && !plex->is_log && plex->moves_for == 0;
}

/* Detaches an up-to-date plex. An older release reads these states as a detach by command. */
static inline void plex_set_undecided(Vx__Plex *plex)
{
	plex->undecided = true;
	plex_change(plex, PLEX_DETACH);
	plex->detached_by_command = true;
}

/* Returns true if the backup showed the plex as up to date, and nothing has happened to it since.
 */
static inline bool plex_awaits_comparison(const Vx__Plex *plex)
{
	return plex->undecided && plex_is_stale(plex) && plex_is_detached(plex);
}

/* A master of an older release does not clear Plex.undecided, so the states decide too. */
static inline bool volume_is_undecided(const Vx__Config *config, const Vx__Vol *vol)
{
	bool marked = false;

	for (size_t i = 0; volume_is_empty(vol) && i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];

		if (plex_is_candidate(vol, plex)) {
			if (plex_content(vol, plex) == PLEX_HOLDS_CURRENT) {
				return false;
			}
			marked = marked || plex->undecided;
		}
	}
	return marked;
}

/* Returns true if part is vol or one of its subvolumes, and is undecided. */
static inline bool part_is_undecided(const Vx__Config *config, const Vx__Vol *vol,
				     const Vx__Vol *part)
{
	return (part->rid == vol->rid || part->upper_rid == vol->rid) &&
	       volume_is_undecided(config, part);
}

/* Lists the plexes between which the administrator chooses. Returns out_names. */
static inline const char *undecided_names(const Vx__Config *config, const Vx__Vol *vol,
					  char out_names[UNDECIDED_NAMES_SIZE])
{
	size_t used = 0;

	out_names[0] = '\0';
	for (size_t i = 0; i < config->n_plex && used < UNDECIDED_NAMES_SIZE; i++) {
		if (plex_is_candidate(vol, config->plex[i])) {
			used += (size_t)snprintf(out_names + used, UNDECIDED_NAMES_SIZE - used,
						 "%s%s", used > 0 ? ", " : "",
						 config->plex[i]->name);
		}
	}
	return out_names;
}

#endif
