// SPDX-License-Identifier: GPL-2.0-or-later
/* What the records say about reattaching a plex. */
#include "vxconfigd/metadata/volume/reattach.h"

#include "vxconfigd/metadata/record/record.h"

bool plex_has_failed(const Vx__Plex *plex)
{
	return plex->vol_rid != 0 && plex_is_detached_by_failure(plex) &&
	       !plex->detached_by_command && plex->moves_for == 0;
}

/*
 * V77: before protocol 24 no command set detached_by_command, and a later disk failure turned STALE
 * into IOFAIL. So in a group from that time, a command may have detached any detached plex.
 */
static bool plex_needs_mark(const Vx__Config *config, const Vx__Plex *plex)
{
	return plex_is_detached(plex) && !plex->detached_by_command &&
	       (!config->dg->marks_detaches || !plex_is_iofail(plex));
}

bool detaches_need_marks(const Vx__Config *config)
{
	for_each_plex (plex, config) {
		if (plex_needs_mark(config, plex)) {
			return true;
		}
	}
	return !config->dg->marks_detaches;
}

void detaches_mark(Vx__Config *config)
{
	for_each_plex (plex, config) {
		if (plex_needs_mark(config, plex)) {
			plex->detached_by_command = true;
		}
	}
	config->dg->marks_detaches = true;
}

bool plex_has_proof(const Vx__Config *config, const Vx__Plex *plex)
{
	bool found = false;

	if (plex->since == 0) {
		return false;
	}
	for_each_subdisk_of (sd, config, plex) {
		if (sd->heartbeat_series == 0) {
			return false;
		}
		found = true;
	}
	return found;
}

bool plex_is_proven(const Vx__Config *config, const Vx__Plex *plex, heartbeat_of_disk *heartbeat_of,
		    void *ctx)
{
	if (heartbeat_of == NULL || !plex_has_proof(config, plex)) {
		return false;
	}
	for_each_subdisk_of (sd, config, plex) {
		const struct heartbeat wanted = { sd->heartbeat_series, sd->heartbeat_count };

		if (!heartbeat_reaches(heartbeat_of(ctx, subdisk_disk(config, sd)->diskid),
				       wanted)) {
			return false;
		}
	}
	return true;
}

bool config_has_proofs(const Vx__Config *config)
{
	for_each_plex (plex, config) {
		if (plex->handover != NULL) {
			return true;
		}
	}
	for_each_subdisk (sd, config) {
		if (sd->heartbeat_series != 0) {
			return true;
		}
	}
	return false;
}

struct heartbeat proofs_raise(const Vx__Config *config, struct heartbeat known)
{
	for_each_subdisk (sd, config) {
		if (sd->heartbeat_series == known.series && sd->heartbeat_count > known.count) {
			known.count = sd->heartbeat_count;
		}
	}
	return known;
}

void reattach_follow(Vx__Config *config)
{
	for_each_plex (plex, config) {
		if (plex->detached_by_command && !plex_is_detached(plex)) {
			plex->detached_by_command = false;
		}
	}
	for_each_subdisk (sd, config) {
		if (sd->heartbeat_series != 0) {
			const Vx__Plex *plex = subdisk_plex(config, sd);

			if (plex == NULL || plex->since == 0) {
				sd->heartbeat_series = sd->heartbeat_count = 0;
			}
		}
	}
}
