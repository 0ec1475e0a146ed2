// SPDX-License-Identifier: GPL-2.0-or-later
/* What a plex is for, what it holds, and how its states change. */
#include "base/model/plex.h"

#include <assert.h>

#include "base/model/volume.h"

#define IN(name) (1u << VX__PLEX_STATE__PLEX_##name)
#define ANY (~0u)
#define STATE_IS(plex, name) ((plex)->state == VX__PLEX_STATE__PLEX_##name)

enum { SAME = -1, VX__KSTATE__KS_SAME = SAME, VX__PLEX_STATE__PLEX_SAME = SAME };

static const struct {
	int kstate, state;
	unsigned int from;
} events[] = {
#define PLEX_EVENT_ROW(event, kstate, state, from) \
	[PLEX_##event] = { VX__KSTATE__KS_##kstate, VX__PLEX_STATE__PLEX_##state, (from) },
	PLEX_EVENTS(PLEX_EVENT_ROW)
#undef PLEX_EVENT_ROW
};

enum plex_role plex_role(const Vx__Plex *plex)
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

enum plex_content plex_content(const Vx__Vol *vol, const Vx__Plex *plex)
{
	if (plex->is_log) {
		return PLEX_HOLDS_NOTHING;
	}
	if (plex_is_empty(plex)) {
		return vol != NULL && volume_is_empty(vol) ? PLEX_HOLDS_CURRENT
							   : PLEX_HOLDS_NOTHING;
	}
	if (plex_is_up_to_date(plex)) {
		return vol != NULL ? PLEX_HOLDS_CURRENT : PLEX_HOLDS_OLDER;
	}
	/* Older releases did not set Plex.mixture, but their states show an attach under way. */
	const bool is_target = (plex_is_new(plex) || plex_is_stale(plex)) && plex->attach != 0;

	return plex->mixture || (vol != NULL && is_target && !plex_is_detached(plex))
		       ? PLEX_HOLDS_MIXTURE
		       : PLEX_HOLDS_OLDER;
}

bool plex_is_enabled(const Vx__Plex *plex)
{
	return plex->kstate == VX__KSTATE__KS_ENABLED;
}

bool plex_is_disabled(const Vx__Plex *plex)
{
	return plex->kstate == VX__KSTATE__KS_DISABLED;
}

bool plex_is_detached(const Vx__Plex *plex)
{
	return plex->kstate == VX__KSTATE__KS_DETACHED;
}

bool plex_is_empty(const Vx__Plex *plex)
{
	return STATE_IS(plex, EMPTY);
}

bool plex_is_up_to_date(const Vx__Plex *plex)
{
	return STATE_IS(plex, ACTIVE) || STATE_IS(plex, CLEAN);
}

bool plex_is_stale(const Vx__Plex *plex)
{
	return STATE_IS(plex, STALE);
}

bool plex_is_new(const Vx__Plex *plex)
{
	return STATE_IS(plex, TEMPRMSD);
}

bool plex_is_iofail(const Vx__Plex *plex)
{
	return STATE_IS(plex, IOFAIL);
}

bool plex_is_offline(const Vx__Plex *plex)
{
	return STATE_IS(plex, OFFLINE);
}

bool plex_is_valid_log(const Vx__Plex *plex)
{
	return STATE_IS(plex, LOG);
}

bool plex_is_current(const Vx__Vol *vol, const Vx__Plex *plex)
{
	return plex->vol_rid == vol->rid && plex_content(vol, plex) == PLEX_HOLDS_CURRENT;
}

bool plex_serves_reads(const Vx__Plex *plex)
{
	return !plex->is_log && plex_is_enabled(plex) && STATE_IS(plex, ACTIVE);
}

bool plex_is_attaching(const Vx__Plex *plex)
{
	return !plex->is_log && plex_is_enabled(plex) && (plex_is_new(plex) || plex_is_stale(plex));
}

bool plex_is_unfinished(const Vx__Plex *plex)
{
	return plex->attach != 0 && plex_is_disabled(plex) &&
	       (plex_is_new(plex) || plex_is_stale(plex));
}

bool plex_is_detached_by_failure(const Vx__Plex *plex)
{
	return plex_is_detached(plex) && plex_is_iofail(plex);
}

bool plex_is_detached_stale(const Vx__Plex *plex)
{
	return plex_is_detached(plex) && plex_is_stale(plex);
}

bool plex_may_change(const Vx__Plex *plex, enum plex_event event)
{
	/* A description may hold any number until config_check() has seen it. */
	return events[event].from == ANY || (events[event].from >> (plex->state & 31) & 1) != 0;
}

void plex_change(Vx__Plex *plex, enum plex_event event)
{
	assert(plex_may_change(plex, event));
	if (events[event].kstate != SAME) {
		plex->kstate = (Vx__KState)events[event].kstate;
	}
	if (events[event].state != SAME) {
		plex->state = (Vx__PlexState)events[event].state;
	}
}
