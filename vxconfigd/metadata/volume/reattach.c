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
 * V77: before protocol 24 a command left no mark, and a later failure of the disk turned its STALE
 * into IOFAIL. So in a group from that time every detached plex may be an administrator's.
 */
static bool plex_needs_mark(const Vx__Config *config, const Vx__Plex *plex)
{
	return plex_is_detached(plex) && !plex->detached_by_command &&
	       (!config->dg->marks_detaches || !plex_is_iofail(plex));
}

bool detaches_need_marks(const Vx__Config *config)
{
	bool needed = !config->dg->marks_detaches;

	for (size_t i = 0; i < config->n_plex && !needed; i++) {
		needed = plex_needs_mark(config, config->plex[i]);
	}
	return needed;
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

	for (size_t i = 0; i < config->n_sd && plex->since != 0; i++) {
		if (config->sd[i]->plex_rid == plex->rid) {
			if (config->sd[i]->heartbeat_series == 0) {
				return false;
			}
			found = true;
		}
	}
	return found;
}

bool plex_is_proven(const Vx__Config *config, const Vx__Plex *plex, heartbeat_of_disk *heartbeat_of,
		    void *ctx)
{
	bool proven = heartbeat_of != NULL && plex_has_proof(config, plex);

	for (size_t i = 0; i < config->n_sd && proven; i++) {
		const Vx__Sd *sd = config->sd[i];
		const struct heartbeat wanted = { sd->heartbeat_series, sd->heartbeat_count };

		proven = sd->plex_rid != plex->rid ||
			 heartbeat_reaches(
				 heartbeat_of(ctx, config_dm_rid(config, sd->dm_rid)->diskid),
				 wanted);
	}
	return proven;
}

bool config_has_proofs(const Vx__Config *config)
{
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
			const Vx__Plex *plex = config_plex_rid(config, sd->plex_rid);

			if (plex == NULL || plex->since == 0) {
				sd->heartbeat_series = sd->heartbeat_count = 0;
			}
		}
	}
}
