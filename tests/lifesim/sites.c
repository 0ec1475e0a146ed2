// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A group with two sites. A detached site holds one point in time if it has every write that was
 * acknowledged before its detach, and none that was issued afterwards.
 */
#include "tests/lifesim/sites.h"

#include <string.h>
#include <sys/param.h>

#include "base/format/cow_size.h"
#include "base/model/plex.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/model.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/placement/sites.h"

static const char *const names[] = { "east", "west" };
/* The last write that had been issued when the site was detached. */
static uint32_t last_stamp[VX_COUNT_OF(names)];
/* What each volume held then. */
static struct model_volume *point[VX_COUNT_OF(names)][MODEL_VOLUMES_MAX];
/* The blocks that were unflushed or being written when an array of the site lost its cache. */
static bool was_cached[VX_COUNT_OF(names)][MODEL_VOLUMES_MAX][MODEL_BLOCKS_MAX];
/* When the last configuration with an offline site was replaced. */
static uint64_t offline_until_us;
static uint64_t first_detach_us = FOREVER;

void sites_set_up(struct host *host)
{
	for (unsigned int i = 0; player_has(WITH_SITES) && i < san.disk_count; i++) {
		shell_run(host, "vxdisk -g data settag d%u site=%s", i + 1, names[i % 2]);
	}
	if (player_has(WITH_SITES)) {
		shell_run(host, "vxdg -g data addsite east");
		shell_run(host, "vxdg -g data addsite west");
		shell_run(host, "vxdg -g data set siteconsistent=on");
	}
}

static bool config_has_offline_site(const Vx__Config *config)
{
	for (size_t site = 0; config != NULL && site < config->dg->n_site; site++) {
		if (site_state(config, site) == SITE_OFFLINE) {
			return true;
		}
	}
	return false;
}

bool sites_were_offline(uint64_t since_us)
{
	return config_has_offline_site(model.config) || offline_until_us > since_us;
}

/* Returns the mirror at that site of a site-consistent volume that is not layered, or NULL. */
static const Vx__Plex *volume_mirror(const Vx__Config *config, const struct model_volume *volume,
				     size_t name)
{
	const size_t site = site_find(config, names[name]);
	const Vx__Plex *best = NULL;

	for (size_t i = 0; site != NO_SITE && volume->present && volume->vol->siteconsistent &&
			   i < config->n_plex;
	     i++) {
		const Vx__Plex *plex = config->plex[i];

		if (plex->vol_rid == volume->vol->rid && plex_role(plex) == PLEX_IS_MIRROR &&
		    site_of_plex(config, plex) == site &&
		    (best == NULL || plex->holds_point || plex->kstate == VX__KSTATE__KS_ENABLED)) {
			best = plex;
		}
	}
	return best;
}

static void point_begin(const Vx__Config *config, size_t index, const Vx__Plex *plex, size_t name)
{
	struct model_volume *held = point[name][index] ?: world_alloc(sizeof(*held));

	point[name][index] = held;
	*held = *model.volume[index];
	for (uint32_t i = 0; !held->forfeits && i < held->blocks; i++) {
		const uint8_t *bytes = copies_plex_block(config, plex, i);

		held->block[i].known &= !was_cached[name][index][i];
		if (bytes != NULL && held->block[i].known) {
			model_check_block(held, i, bytes,
					  "SITE a mirror that is detached with its site");
		}
	}
	memset(was_cached[name][index], 0, sizeof(was_cached[name][index]));
}

static void site_follow(const Vx__Config *before, const Vx__Config *after, size_t name)
{
	const size_t site = site_find(after, names[name]);

	if (site_is_detached(after, site)) {
		first_detach_us = MIN(first_detach_us, world.now_us);
	}
	if (!site_is_detached(before, site_find(before, names[name]))) {
		last_stamp[name] = model.last_stamp;
	}
	for (size_t i = 0; i < model.count; i++) {
		const Vx__Plex *plex = volume_mirror(after, model.volume[i], name);
		const Vx__Plex *old = plex != NULL ? config_plex_rid(before, plex->rid) : NULL;

		if (plex == NULL || model.volume[i]->vol->kstate != VX__KSTATE__KS_ENABLED) {
			continue;
		}
		if (site_state(after, site) == SITE_ACTIVE &&
		    plex->kstate == VX__KSTATE__KS_DETACHED) {
			world_fail("SITE %s is active, although plex %s is detached", names[name],
				   plex->name);
		}
		if (site_is_detached(after, site) && plex->kstate == VX__KSTATE__KS_ENABLED) {
			world_fail("SITE %s is detached, and plex %s is still written", names[name],
				   plex->name);
		}
		if (plex->holds_point && old != NULL && !old->holds_point) {
			point_begin(after, i, plex, name);
		}
	}
}

void sites_on_change(const Vx__Config *before, const Vx__Config *after)
{
	if (config_has_offline_site(before)) {
		offline_until_us = world.now_us;
	}
	for (size_t name = 0; player_has(WITH_SITES) && before != NULL && name < VX_COUNT_OF(names);
	     name++) {
		site_follow(before, after, name);
	}
}

void sites_lose_unflushed(void)
{
	for (size_t name = 0; name < VX_COUNT_OF(names); name++) {
		for (size_t i = 0; i < model.count; i++) {
			if (point[name][i] != NULL) {
				model_lose_unflushed(point[name][i], NULL);
			}
		}
	}
}

void sites_lose_cache(unsigned int disk)
{
	for (size_t i = 0; i < model.count; i++) {
		for (uint32_t block = 0; block < model.volume[i]->blocks; block++) {
			was_cached[disk % 2][i][block] |=
				model.volume[i]->block[block].cached_us != 0 ||
				model.volume[i]->block[block].user != NULL;
		}
	}
}

static void point_check(size_t index, size_t name)
{
	const Vx__Plex *plex = volume_mirror(model.config, model.volume[index], name);
	const struct model_volume *held = point[name][index];

	for (uint32_t i = 0; plex != NULL && plex->holds_point && held != NULL && !held->forfeits &&
			     i < held->blocks;
	     i++) {
		const uint8_t *bytes = copies_plex_block(model.config, plex, i);
		uint32_t stamp = 0;

		if (bytes == NULL || !held->block[i].known) {
			continue;
		}
		evaluates(SITE, true);
		memcpy(&stamp, bytes, sizeof(stamp));
		if (stamp > last_stamp[name]) {
			world_fail("SITE plex %s has write %u, which was issued after the detach "
				   "of %s",
				   plex->name, stamp, names[name]);
		}
		model_check_block(held, i, bytes, "SITE the point in time of a detached site");
	}
}

void sites_check(void)
{
	for (size_t name = 0;
	     player_has(WITH_SITES) && model.config != NULL && name < VX_COUNT_OF(names); name++) {
		for (size_t i = 0; i < model.count; i++) {
			point_check(i, name);
		}
	}
}

/* V154: the volume is read as it was at the detach, whatever the other site has. */
static void volume_check_return(struct host *host, size_t index, size_t name)
{
	struct model_volume *volume = model.volume[index];
	const struct model_volume *held = point[name][index];

	for (uint32_t i = 0; i < volume->blocks; i++) {
		volume->block[i] = held->block[i];
		volume->block[i].known &= i < held->blocks && !held->forfeits;
		volume->block[i].is_new = false;
		volume->block[i].user = NULL;
	}
	volume->forfeits = false;
	shell_run(host, "vxvol -g data start %s", volume->vol->name);
	application_pass(host, volume, false);
}

/* V142: such a snapshot must keep its data for as long as it counts as one. */
static bool snapshot_is_unwritten(const struct model_volume *volume)
{
	return volume->present && !volume->was_written &&
	       (volume->vol->is_instant || volume_is_cached(volume->vol));
}

void sites_play_use(const struct step *step)
{
	struct host *host = step_host(step);
	const size_t name = step->site;
	const uint64_t changed_us = faults.changed_us;
	bool returns[MODEL_VOLUMES_MAX] = { false };

	if (shell_run(host, "vxvol -g data stopall") != 0) {
		return;
	}
	sites_check();
	for (size_t i = 0; i < model.count; i++) {
		const Vx__Plex *plex = volume_mirror(model.config, model.volume[i], name);

		returns[i] = plex != NULL && plex->holds_point && point[name][i] != NULL;
		model.volume[i]->goes_back = true;
	}
	bool is_done = shell_run(host, "vxdg -g data -f usesite %s", names[name]) == 0;

	thread_sleep(SECONDS);
	for (size_t i = 0; i < model.count; i++) {
		if ((is_done || faults.changed_us != changed_us) &&
		    !snapshot_is_unwritten(model.volume[i])) {
			model_age(model.volume[i],
				  MIN(first_detach_us, faults.first_us ?: FOREVER));
		}
		model.volume[i]->goes_back = false;
	}
	for (size_t i = 0; is_done && i < model.count; i++) {
		if (returns[i] && !snapshot_is_unwritten(model.volume[i])) {
			volume_check_return(host, i, name);
		}
	}
	shell_run(host, "vxvol -g data startall");
}
