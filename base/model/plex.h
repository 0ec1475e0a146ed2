/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V92: what a plex is for, and what it holds. vxconfigd and the utilities share this reading. */
#ifndef VX_BASE_MODEL_PLEX_H
#define VX_BASE_MODEL_PLEX_H

#include <stdbool.h>

#include "vxha.pb-c.h"

enum plex_role {
	PLEX_IS_DISSOCIATED,
	PLEX_IS_MIRROR,
	PLEX_IS_SNAPSHOT_MIRROR, /* It will leave the volume, so it adds no lasting redundancy. */
	PLEX_IS_TEMPORARY,	 /* the target of a move or a copy, until that has ended */
	PLEX_IS_LOG,
};

enum plex_content {
	PLEX_HOLDS_NOTHING,
	PLEX_HOLDS_MIXTURE, /* A copy to it has begun and not ended. */
	PLEX_HOLDS_OLDER,   /* the volume as it was at one earlier time */
	PLEX_HOLDS_CURRENT,
};

static inline enum plex_role plex_role(const Vx__Plex *plex)
{
	if (plex->vol_rid == 0) {
		return PLEX_IS_DISSOCIATED;
	}
	if (plex->moves_for != 0 || plex->leaves || plex->replaces != 0) {
		return PLEX_IS_TEMPORARY;
	}
	if (plex->is_log) {
		return PLEX_IS_LOG;
	}
	return plex->snapshot ? PLEX_IS_SNAPSHOT_MIRROR : PLEX_IS_MIRROR;
}

/* Returns true if the state says that the plex has the data of its volume. */
static inline bool plex_is_up_to_date(const Vx__Plex *plex)
{
	return plex->state == VX__PLEX_STATE__PLEX_ACTIVE ||
	       plex->state == VX__PLEX_STATE__PLEX_CLEAN;
}

/* Returns true if a copy to the data plex is under way. */
static inline bool plex_is_filling(const Vx__Plex *plex)
{
	return plex->kstate == VX__KSTATE__KS_ENABLED && !plex_is_up_to_date(plex);
}

/* vol is the plex's volume, or NULL if it has none. */
static inline enum plex_content plex_content(const Vx__Vol *vol, const Vx__Plex *plex)
{
	Vx__PlexState state = plex->state;
	bool is_target =
		state == VX__PLEX_STATE__PLEX_TEMPRMSD || state == VX__PLEX_STATE__PLEX_STALE;

	if (plex->is_log) {
		return PLEX_HOLDS_NOTHING;
	}
	if (state == VX__PLEX_STATE__PLEX_EMPTY) {
		return vol != NULL && vol->state == VX__VOL_STATE__VOL_EMPTY ? PLEX_HOLDS_CURRENT
									     : PLEX_HOLDS_NOTHING;
	}
	if (plex_is_up_to_date(plex)) {
		return vol != NULL ? PLEX_HOLDS_CURRENT : PLEX_HOLDS_OLDER;
	}
	/* Older releases did not set Plex.mixture, but their states show an attach that is not
	 * detached. */
	if (plex->mixture || (vol != NULL && is_target && plex->attach != 0 &&
			      plex->kstate != VX__KSTATE__KS_DETACHED)) {
		return PLEX_HOLDS_MIXTURE;
	}
	return PLEX_HOLDS_OLDER;
}

#endif
