// SPDX-License-Identifier: GPL-2.0-or-later
/* A relayout in the records. */
#include "vxconfigd/metadata/volume/relayout.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/model/new_space.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"

/* ---- geometries ---- */

static Vx__Geometry plex_geometry(const Vx__Plex *plex)
{
	Vx__Geometry geometry = VX__GEOMETRY__INIT;
	const bool is_stripe = plex != NULL && plex->layout == VX__LAYOUT__LAYOUT_STRIPE;

	geometry.columns = is_stripe ? plex->columns : 1;
	geometry.stripe_width = is_stripe ? plex->stripe_width : 0;
	return geometry;
}

Vx__Geometry volume_geometry(const Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Plex *first = NULL;

	for_each_plex_of (plex, config, vol) {
		if (plex_role(plex) == PLEX_IS_MIRROR) {
			first = plex;
			break;
		}
	}
	Vx__Geometry geometry = plex_geometry(first);

	geometry.layered = vol->layered;
	return geometry;
}

bool plex_has_geometry(const Vx__Plex *plex, const Vx__Geometry *geometry)
{
	const Vx__Geometry own = plex_geometry(plex);

	return own.columns == geometry->columns && own.stripe_width == geometry->stripe_width;
}

Vx__Plex *volume_mismatch(const Vx__Config *config, const Vx__Vol *vol,
			  const Vx__Geometry *geometry)
{
	for_each_plex_of (plex, config, vol) {
		if (plex_role(plex) == PLEX_IS_MIRROR && !plex_has_geometry(plex, geometry)) {
			return (Vx__Plex *)plex;
		}
	}
	return NULL;
}

bool volume_has_geometry(const Vx__Config *config, const Vx__Vol *vol, const Vx__Geometry *geometry)
{
	return vol->layered == geometry->layered && volume_mismatch(config, vol, geometry) == NULL;
}

const char *geometry_word(const Vx__Geometry *geometry, unsigned int mirrors)
{
	if (geometry->layered) {
		return geometry->columns > 1 ? "stripe-mirror" : "concat-mirror";
	}
	if (mirrors > 1) {
		return geometry->columns > 1 ? "mirror-stripe" : "mirror-concat";
	}
	return geometry->columns > 1 ? "stripe" : "concat";
}

const char *geometry_text(const Vx__Geometry *geometry, unsigned int mirrors, char *out)
{
	if (geometry->columns > 1) {
		snprintf(out, GEOMETRY_TEXT_SIZE, "%s, columns=%" PRIu32 ", stwidth=%" PRIu64,
			 geometry_word(geometry, mirrors), geometry->columns,
			 geometry->stripe_width);
	} else {
		snprintf(out, GEOMETRY_TEXT_SIZE, "%s", geometry_word(geometry, mirrors));
	}
	return out;
}

/* ---- the relayout ---- */

Vx__Plex *relayout_target(const Vx__Config *config, const Vx__Vol *vol)
{
	for_each_plex_of (plex, config, vol) {
		/* An older release completes the attach without clearing relayout_of. */
		if (plex->relayout_of != 0 && !plex_is_up_to_date(plex)) {
			return (Vx__Plex *)plex;
		}
	}
	return NULL;
}

static bool part_is_busy(const Vx__Config *config, const Vx__Vol *part)
{
	const struct plex_counts plexes = volume_plexes(config, part);

	/* An aborted resync leaves blank space behind. The planner then names the remedy. */
	return !volume_is_started(part) || volume_is_syncing(part) || part->zeroing != 0 ||
	       part->verify != 0 || part->sync_paused || volume_awaits_pass(config, part) ||
	       (part->blank != 0 && !volume_needs_sync(part)) ||
	       plexes.attaching + plexes.moving + plexes.logs_moving > 0;
}

bool relayout_is_due(const Vx__Config *config, const Vx__Vol *vol)
{
	if (vol->relayout == NULL || vol->relayout->is_stopped) {
		return false;
	}
	for_each_part (part, config, vol) {
		if (part_is_busy(config, part)) {
			return false;
		}
	}
	return true;
}

const char *relayout_state(const Vx__Vol *vol)
{
	if (vol->relayout->is_stopped) {
		return "stopped";
	}
	if (vol->relayout->obstacle[0] != '\0' || !volume_is_started(vol)) {
		return "waiting";
	}
	return vol->sync_paused ? "paused" : "running";
}

void relayout_end(Vx__Vol *vol)
{
	proto_free(vol->relayout);
	vol->relayout = NULL;
}

/* ---- after a change ---- */

/* A plex that a command or its site has detached keeps the data of that moment. */
static bool plex_may_be_replaced(const Vx__Plex *plex, const Vx__Plex *target)
{
	return plex != NULL && plex->vol_rid == target->vol_rid &&
	       plex_role(plex) == PLEX_IS_MIRROR && !plex->holds_point && !plex->undecided &&
	       (!plex_is_detached(plex) || (plex_is_iofail(plex) && !plex->detached_by_command));
}

/* V161: this only detaches the target, since freeing its space would wait for a hung disk (V54). */
static void target_follow(const Vx__Config *before, Vx__Config *after, Vx__Plex *target)
{
	const Vx__Plex *old = config_plex_rid(before, target->rid);

	if (plex_is_up_to_date(target)) {
		target->relayout_of = 0;
		return;
	}
	if (target->vol_rid == 0 || (old != NULL && old->vol_rid != target->vol_rid)) {
		config_plex_remove(after, target->rid);
		return;
	}
	target->replaces = target->relayout_of;
	target->remove_replaced = true;
	if (!plex_is_detached(target) &&
	    !plex_may_be_replaced(config_plex_rid(after, target->relayout_of), target)) {
		plex_change(target, PLEX_DETACH);
		target->detached_by_command = true;
	}
}

void relayout_follow(const Vx__Config *before, Vx__Config *after)
{
	for (size_t i = after->n_plex; i > 0; i--) {
		if (after->plex[i - 1]->relayout_of != 0) {
			target_follow(before, after, after->plex[i - 1]);
		}
	}
	for_each_volume (vol, after) {
		if (vol->relayout != NULL && relayout_target(after, vol) == NULL &&
		    volume_has_geometry(after, vol, vol->relayout->to)) {
			relayout_end(vol);
		}
	}
}
