// SPDX-License-Identifier: GPL-2.0-or-later
/* What a disk group would lose if a node left with the disks that it exports. */
#include "base/model/hosts.h"

#include <stdlib.h>
#include <string.h>

#include "base/model/volume.h"
#include "base/proto.h"

bool host_begins_at(const Vx__Config *config, size_t index)
{
	size_t first = 0;

	while (strcmp(config->dm[first]->host, config->dm[index]->host) != 0) {
		first++;
	}
	return first == index && config->dm[index]->host[0] != '\0';
}

static bool *disks_gone_with(const Vx__Config *config, const bool *is_missing, const char *host)
{
	bool *is_gone = record_alloc(config->n_dm + 1, sizeof(*is_gone));

	for (size_t i = 0; i < config->n_dm; i++) {
		is_gone[i] = is_missing[i] || strcmp(config->dm[i]->host, host) == 0;
	}
	return is_gone;
}

bool *host_needed_volumes(const Vx__Config *config, const bool *is_missing, const char *host)
{
	bool *is_gone = disks_gone_with(config, is_missing, host);
	struct availability *now = availability_of_volumes(config, is_missing);
	struct availability *then = availability_of_volumes(config, is_gone);
	bool *is_needed = record_alloc(config->n_vol + 1, sizeof(*is_needed));

	for (size_t i = 0; i < config->n_vol; i++) {
		is_needed[i] =
			now[i].condition == VOLUME_READABLE && then[i].condition != VOLUME_READABLE;
	}
	free(then);
	free(now);
	free(is_gone);
	return is_needed;
}

bool host_has_quorum_copies(const Vx__Config *config, const bool *is_missing, const char *host)
{
	size_t all = 0, own = 0, others = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		const bool is_own = strcmp(config->dm[i]->host, host) == 0;

		all += config->dm[i]->nconfig;
		own += config->dm[i]->nconfig && is_own && !is_missing[i];
		others += config->dm[i]->nconfig && !is_own && !is_missing[i];
	}
	return own > 0 && 2 * others < all;
}

static bool plex_avoids(const Vx__Config *config, const Vx__Plex *plex, const bool *is_gone)
{
	for_each_subdisk_of (sd, config, plex) {
		const size_t disk = record_index(config, RECORD_DM, sd->dm_rid);

		if (disk == config->n_dm || is_gone[disk]) {
			return false;
		}
	}
	return true;
}

static bool mirror_is_returning(const Vx__Plex *plex, bool reattaches)
{
	const bool is_due =
		reattaches && plex_is_detached_by_failure(plex) && !plex->detached_by_command;

	return plex_role(plex) == PLEX_IS_MIRROR && (plex_is_attaching(plex) || is_due);
}

bool host_is_being_relieved(const Vx__Config *config, const bool *is_missing, const char *host,
			    const Vx__Vol *vol, bool reattaches)
{
	const struct dependencies needed = volume_dependencies(config, vol);
	bool *is_gone = disks_gone_with(config, is_missing, host);
	bool is_relieved = false;

	for_each_plex (plex, config) {
		if (!mirror_is_returning(plex, reattaches)) {
			continue;
		}

		const Vx__Vol *whole = volume_whole(config, plex_volume(config, plex));

		for (size_t i = 0; i < needed.count; i++) {
			is_relieved |= config->vol[needed.index[i]] == whole &&
				       plex_avoids(config, plex, is_gone);
		}
	}
	free(is_gone);
	return is_relieved;
}

static bool volume_has_log_without(const Vx__Config *config, uint64_t vol_rid, const bool *is_gone)
{
	for_each_plex (plex, config) {
		if (plex->vol_rid == vol_rid && plex_is_valid_log(plex) &&
		    plex_avoids(config, plex, is_gone)) {
			return true;
		}
	}
	return false;
}

bool host_has_last_log_for(const Vx__Config *config, const bool *is_missing, const char *host,
			   const Vx__Plex *plex, bool reattaches)
{
	if (plex->since == 0 || !mirror_is_returning(plex, reattaches) ||
	    !volume_is_started(plex_volume(config, plex))) {
		return false;
	}

	bool *is_gone = disks_gone_with(config, is_missing, host), has_source = false;

	for_each_plex_of (source, config, plex_volume(config, plex)) {
		has_source |= !source->is_log && plex_serves_reads(source) &&
			      plex_avoids(config, source, is_missing);
	}

	const bool has_last = has_source && plex_avoids(config, plex, is_gone) &&
			      volume_has_log_without(config, plex->vol_rid, is_missing) &&
			      !volume_has_log_without(config, plex->vol_rid, is_gone);

	free(is_gone);
	return has_last;
}
