// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxconfigd must repair by itself. */
#include "tests/lifesim/healing.h"

#include <string.h>

#include "base/model/new_space.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/placement/sites.h"

static bool disk_is_healthy(const struct san_disk *disk)
{
	return disk_is_usable(disk) && disk->refuses_writes == 0 && disk->bad_offset == 0;
}

/* The mirrors of a volume on local disks stay on different hosts, and so do its logs. */
static bool host_has_sibling(const Vx__Config *config, const struct host *host,
			     const Vx__Plex *plex)
{
	for (size_t i = 0; host != NULL && i < config->n_sd; i++) {
		const Vx__Plex *other = config_plex_rid(config, config->sd[i]->plex_rid);
		const Vx__Dm *dm = config_dm_rid(config, config->sd[i]->dm_rid);

		if (other != NULL && other != plex && other->vol_rid == plex->vol_rid &&
		    other->is_log == plex->is_log && strcmp(dm->host, host->node) == 0) {
			return true;
		}
	}
	return false;
}

/* With mirror=site no mirror moves within a site to which a command has added another one. */
static bool site_has_sibling(const Vx__Config *config, size_t site, const Vx__Plex *plex)
{
	for (size_t i = 0; site != NO_SITE && !plex->is_log && i < config->n_plex; i++) {
		const Vx__Plex *other = config->plex[i];

		if (other != plex && other->vol_rid == plex->vol_rid && !other->is_log &&
		    !other->snapshot && site_of_plex(config, other) == site) {
			return true;
		}
	}
	return false;
}

static bool group_has_spare_for(const Vx__Config *config, const Vx__Plex *plex)
{
	const size_t site = site_of_plex(config, plex);

	if (site_has_sibling(config, site, plex)) {
		return false;
	}
	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];
		const struct san_disk *disk = san_disk_with_id(dm->diskid);
		bool usable = !dm->reserve && !dm->nohotuse && !dm->failing &&
			      site_of_disk(config, dm) == site &&
			      dm->pub_len * VX_SECTOR >= DISK_BYTES / 2 && disk_is_healthy(disk) &&
			      !host_has_sibling(config, disk->host, plex);

		for (size_t k = 0; k < config->n_sd; k++) {
			usable &= config->sd[k]->dm_rid != dm->rid;
		}
		if (usable) {
			return true;
		}
	}
	return false;
}

static bool volume_has_source_on(const Vx__Config *config, const Vx__Vol *vol,
				 bool (*is_fit)(const struct san_disk *disk))
{
	for (size_t i = 0; i < config->n_plex; i++) {
		if (plex_has_all_writes(vol, config->plex[i]) &&
		    plex_is_on(config, config->plex[i], is_fit)) {
			return true;
		}
	}
	return false;
}

static bool disk_is_in_group(const struct san_disk *disk)
{
	return disk != NULL;
}

static bool disk_is_readable(const struct san_disk *disk)
{
	return disk_is_usable(disk) && disk->bad_offset == 0;
}

/* Zeroes go to the source too: those of a whole volume (V91), and of new space (V116, V240). */
static bool attach_can_end(const Vx__Config *config, const Vx__Vol *vol, const Vx__Plex *plex)
{
	const bool has_new_space = vol->blank != 0 || volume_awaits_pass(config, vol);

	return plex_is_attaching(plex) && !vol->sync_paused && vol->zeroing == 0 &&
	       plex_is_on(config, plex, disk_is_healthy) &&
	       !exempts(NO_HEALTHY_SOURCE,
			!volume_has_source_on(config, vol,
					      has_new_space ? disk_is_healthy : disk_is_readable));
}

/* V153: a site comes back as a whole, and only while the other one can be read. */
static bool plex_waits_for_site(const Vx__Config *config, const Vx__Plex *plex)
{
	size_t site = plex_detached_site(config, plex);
	bool waits = site != NO_SITE && site_state(config, site) == SITE_OFFLINE;

	for (size_t i = 0; site != NO_SITE && i < config->n_plex; i++) {
		waits |= config->plex[i]->vol_rid != 0 &&
			 site_of_plex(config, config->plex[i]) == site &&
			 !plex_is_on(config, config->plex[i], disk_is_healthy);
	}
	/* D25: the site may have the best data of a volume whose other disk has missed a deport. */
	for (size_t i = 0; site != NO_SITE && i < config->n_plex; i++) {
		const struct model_volume part = {
			.records = config, .vol = config_vol_rid(config, config->plex[i]->vol_rid)
		};

		waits |= config->plex[i]->holds_point && part.vol != NULL &&
			 (copies_may_be_stale(&part) || copies_tally(&part).sources == 0);
	}
	return waits;
}

static bool setting_is_off(const char *key)
{
	return player_setting(key) != NULL && player_setting(key)[0] == 'n';
}

/* V81: snapshot mirrors and the targets of copies are not relocated. */
static bool plex_can_return(const Vx__Config *config, const Vx__Plex *plex)
{
	if (plex_is_on(config, plex, disk_is_healthy)) {
		return !setting_is_off("auto_reattach");
	}
	return (plex->is_log || !plex->snapshot) && plex->replaces == 0 && plex->moves_for == 0 &&
	       !plex->leaves && !setting_is_off("hot_relocation") &&
	       !exempts(NO_SPARE, !group_has_spare_for(config, plex));
}

const Vx__Plex *healing_find_due(const Vx__Config *config)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const Vx__Vol *vol = config_vol_rid(config, plex->vol_rid);

		if (vol == NULL || vol->kstate != VX__KSTATE__KS_ENABLED) {
			continue;
		}
		if (attach_can_end(config, vol, plex)) {
			return plex;
		}
		if (plex_awaits_repair(plex) && plex_is_on(config, plex, disk_is_in_group) &&
		    plex_can_return(config, plex) &&
		    !exempts(SITE_WAITS, plex_waits_for_site(config, plex)) &&
		    !exempts(NO_HEALTHY_SOURCE,
			     !volume_has_source_on(config, vol, disk_is_healthy))) {
			return plex;
		}
	}
	return NULL;
}
