// SPDX-License-Identifier: GPL-2.0-or-later
/* The reasons for which a link may become invalid. Only the disks that it needs count. */
#include "tests/lifesim/links.h"

#include <fnmatch.h>

#include "base/format/cow_size.h"
#include "base/limits.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/services.h"
#include "tests/lifesim/tally.h"
#include "tests/lifesim/truth.h"
#include "tests/lifesim/wrap.h"
#include "volio/instant/context.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/plan/plan_event.h"

/* The damage of a bad sector lasts, so damage.h judges it. */
#define DISK_FAULTS ~(FAULTS_HARMLESS | 1u << FAULT_sector | 1u << FAULT_decay)
/* They may leave no host that reaches both the source and the store. */
#define PATH_FAULTS (1u << FAULT_path | 1u << FAULT_link | 1u << FAULT_hang | 1u << FAULT_site)

static const struct process *last_ender; /* the last utility that was asked to end a link */

void links_on_command(const char *line, const struct process *utility)
{
	static const char *const enders[] = {
		"vxsnap * dis *",    "vxsnap * refresh *",     "vxmend * fix *",  "vxplex * dis *",
		"vxdg * -k *",	     "vxdg * usesite *",       "vxdg*-f*import*", "*overridessb*",
		"vxconfigrestore *", "vxassist * snapclear *",
	};

	for (size_t i = 0; i < VX_COUNT_OF(enders); i++) {
		last_ender = fnmatch(enders[i], line, 0) == 0 ? utility : last_ender;
	}
}

/* ---- V136: a failed copy ---- */

static bool copy_may_fail(const Vx__Config *config, const Vx__Vol *vol)
{
	const unsigned int disks = faults_disks_lately(DISK_FAULTS);

	return damage_takes_plexes(config, vol, disks) || damage_takes_store(config, vol, disks) ||
	       damage_takes_data(config, vol, faults_disks_lately(PATH_FAULTS));
}

/* The stories ask for more: no host can write any mirror that takes the copies. */
static bool copy_must_fail(const Vx__Config *config, const Vx__Vol *vol)
{
	const unsigned int disks = ~truth_disks_in_reach();

	return damage_takes_plexes(config, vol, disks) || damage_takes_store(config, vol, disks);
}

/* That counts at the moment of the report, because its transaction may have to wait. */
static uint64_t link_rightly_reported;

WRAP(void, coordinator_report, struct store *store, Vx__InstantNeed need, struct instant_need about)
{
	for (size_t i = 0;
	     services_run() && need == VX__INSTANT_NEED__INSTANT_FAILED && i < model.config->n_vol;
	     i++) {
		const Vx__Vol *vol = model.config->vol[i];

		if (vol->link != NULL && vol->link->id == about.last &&
		    copy_must_fail(model.config, vol)) {
			link_rightly_reported = about.last;
		}
	}
	__real_coordinator_report(store, need, about);
}

static void check_failure(const struct model_volume *volume, const Vx__Link *link)
{
	const bool has_failed = link->fault == VX__LINK_FAULT__LINK_FAILED;
	const bool was_hit = copy_may_fail(volume->records, volume->vol);

	evaluates(INVALID, faults_lately(UINT32_MAX) && !was_hit);
	if (has_failed &&
	    !exempts(SNAPSHOT_DISK,
		     services_run()
			     ? link->id == link_rightly_reported ||
				       copy_must_fail(volume->records, volume->vol)
			     : was_hit || !damage_spares_target(volume->records, volume->vol))) {
		world_fail("INVALID snapshot %s is given up, although its store has a plex that no "
			   "fault has hit",
			   volume->vol->name);
	}
}

/* ---- V143: a full cache ---- */

/* The growth is a transaction, which needs most configuration copies. */
static bool growth_may_fail(const Vx__Config *config, const Vx__Vol *cache)
{
	const unsigned int disks = faults_disks_lately(DISK_FAULTS | 1u << FAULT_sector);

	return (disks & damage_used_disks(config, cache)) != 0 ||
	       damage_takes_config(config, disks) || !damage_spares_volume(config, cache);
}

/* Only the master knows the free space, because vxiod gets no dissociated plexes. */
static uint64_t cache_without_room;

WRAP(int, plan_instant_event, const Vx__Config *config, const struct plan_env *env,
     const Vx__IodInstant *event, struct plan **out_plan)
{
	const Vx__Vol *cache = config_vol_rid(config, event->vol_rid);
	const int error = __real_plan_instant_event(config, env, event, out_plan);

	if (error == 0) {
		cache_without_room = copies_have_room(config, cache) ? 0 : cache->rid;
	}
	return error;
}

static void check_overflow(const struct model_volume *volume)
{
	const Vx__Vol *cache = config_vol_rid(volume->records, volume->vol->link->store_rid);

	evaluates(LIMIT, true);
	if (cache->store->autogrow && cache->len + COW_REGION_SECTORS <= cache->store->max_len &&
	    cache->rid != cache_without_room &&
	    !exempts(GROWTH_REFUSED, growth_may_fail(volume->records, cache))) {
		world_fail("LIMIT snapshot %s is given up, although its cache could grow",
			   volume->vol->name);
	}
}

/* ---- V130: other data in a volume that the link needs ---- */

/* D25: its last plex may have missed a close of the group, however long ago. */
static bool volume_may_change(const Vx__Config *config, uint64_t rid)
{
	const struct model_volume *volume = model_find(rid);
	const Vx__Vol *vol = config_vol_rid(config, rid);

	return vol != NULL &&
	       ((volume != NULL && (volume->forfeits || volume->had_disk_replaced)) ||
		damage_takes_plexes(config, vol, faults_disks_since(DISK_FAULTS, 0)));
}

static bool link_may_be_lost(const Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Vol *source = config_vol_rid(config, vol->link->source_rid);

	return volume_may_change(config, vol->rid) ||
	       volume_may_change(config, vol->link->source_rid) ||
	       volume_may_change(config, vol->link->store_rid) ||
	       (source != NULL && source->link != NULL && source->link->id < vol->link->id &&
		(!link_is_valid(config, source->link) || link_may_be_lost(config, source)));
}

static void check_loss(const struct model_volume *volume)
{
	if (!exempts(LINK_ENDED, model.goes_back || volume->goes_back ||
					 shell_may_act(last_ender) ||
					 link_may_be_lost(volume->records, volume->vol))) {
		world_fail("INVALID the link of %s is lost, and no command or fault explains that",
			   volume->vol->name);
	}
}

/* V138: no command takes from a valid link the source or the store that it needs. */
static void check_needs(const struct model_volume *volume, const Vx__Config *config,
			const Vx__Link *link)
{
	const Vx__Vol *source = config_vol_rid(config, link->source_rid);

	if (link->source_rid != 0 && (source == NULL || source->len < link->len ||
				      config_vol_rid(config, link->store_rid) == NULL)) {
		world_fail("LOST volume %s loses data that it shows", volume->vol->name);
	}
}

void links_on_change(const struct model_volume *volume, const Vx__Config *config,
		     const Vx__Link *link)
{
	const Vx__Link *old = volume->vol->link;

	if (link == NULL || old == NULL || volume->records == NULL || model.starts_over ||
	    link->id != old->id || !link_is_valid(volume->records, old)) {
		return;
	}
	check_failure(volume, link);
	if (link->fault == VX__LINK_FAULT__LINK_OVERFLOWED) {
		check_overflow(volume);
	} else if (link->fault != VX__LINK_FAULT__LINK_FAILED && !link_is_valid(config, link)) {
		check_loss(volume);
	}
	check_needs(volume, config, link);
}
