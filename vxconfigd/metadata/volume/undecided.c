// SPDX-License-Identifier: GPL-2.0-or-later
/* V100: a volume from a backup that waits for a comparison of its plexes, or for a choice. */
#include "vxconfigd/metadata/volume/undecided.h"

#include "base/text.h"

bool plex_is_candidate(const Vx__Vol *vol, const Vx__Plex *plex)
{
	return plex->vol_rid == vol->rid && !plex->is_log && plex->moves_for == 0;
}

void plex_set_undecided(Vx__Plex *plex)
{
	plex_change(plex, PLEX_DETACH);
	plex->undecided = plex->detached_by_command = true;
}

bool plex_awaits_comparison(const Vx__Plex *plex)
{
	return plex->undecided && plex_is_detached_stale(plex);
}

/* A master of an older release does not clear Plex.undecided, so the states decide too. */
bool volume_is_undecided(const Vx__Config *config, const Vx__Vol *vol)
{
	bool has_undecided = false;

	for (size_t i = 0; volume_is_empty(vol) && i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];

		if (plex_is_candidate(vol, plex) && plex_is_current(vol, plex)) {
			return false;
		}
		has_undecided |= plex_is_candidate(vol, plex) && plex->undecided;
	}
	return has_undecided;
}

bool part_is_undecided(const Vx__Config *config, const Vx__Vol *vol, const Vx__Vol *part)
{
	return (part->rid == vol->rid || part->upper_rid == vol->rid) &&
	       volume_is_undecided(config, part);
}

const char *undecided_names(const Vx__Config *config, const Vx__Vol *vol,
			    char out_names[UNDECIDED_NAMES_SIZE])
{
	out_names[0] = '\0';
	for_each_plex_of (plex, config, vol) {
		if (plex_is_candidate(vol, plex)) {
			text_append(out_names, UNDECIDED_NAMES_SIZE, "%s%s",
				    out_names[0] != '\0' ? ", " : "", plex->name);
		}
	}
	return out_names;
}
