// SPDX-License-Identifier: GPL-2.0-or-later
/* Suspends the shared volumes when a view closes, but for those that go on during a fencing. */
#include "base/mutant.h"
#include "base/timeouts.h"
#include "volio/control/context.h"
#include "volio/instant/instant.h"
#include "volio/resync/sync.h"
#include "volio/volume/sole_writer.h"

/* A subvolume follows its layered volume. */
static const struct volume *whole_of(const struct volume *volume)
{
	const struct iod_group *group = volume->group;
	const uint64_t upper_rid = volume->conf->upper_rid;

	return (upper_rid != 0 ? iod_volume(group->iod, group->dgid, upper_rid) : NULL) ?: volume;
}

/* An exclusive volume cannot be opened before the next view, and a store has no applications. */
static bool is_in_scope(const struct volume *whole, Vx__IoScope scope)
{
	if (scope == VX__IO_SCOPE__SCOPE_NONE || whole->conf->store.id != 0 || whole->is_passive) {
		return false;
	}
	return volume_has_no_other_writer(whole) ||
	       (!whole->conf->exclusive &&
		(scope == VX__IO_SCOPE__SCOPE_ALL || LIFE_MUTANT(V206_SHARED)));
}

static bool serves_copies(const struct volume *whole)
{
	return whole->conf->store.id != 0 ||
	       (whole->conf->linked != 0 && !LIFE_MUTANT(V208_TARGET));
}

static bool uses_data_link(const struct volconf *conf)
{
	return (conf->is_fss || volconf_has_remote_disk(conf)) && !LIFE_MUTANT(V206_LOCAL);
}

/* A suspended volume may be the subject of a change that other nodes have applied (T5). */
static bool can_go_on(const struct volume *volume)
{
	return (volume->holds == 0 || LIFE_MUTANT(V206_SUSPENDED)) && !volume->leaving &&
	       volconf_is_usable(volume->conf) && !uses_data_link(volume->conf);
}

/* A load may bring another activation. And in a closed view nobody confirms an outage (V55). */
static bool group_must_stop(const struct iod_group *group)
{
	return ops_load_group(group->iod, group->dgid) ||
	       (group->outage_ms != 0 && clock_ms() - group->outage_ms < VX_OUTAGE_KNOWN_MS &&
		!LIFE_MUTANT(V206_OUTAGE));
}

static uint32_t group_choose(struct iod_group *group, Vx__IoScope scope)
{
	struct volume *volume = NULL;
	uint32_t count = 0;

	group->keeps_session = false;
	LIST_FOREACH(volume, &group->volumes, link)
	{
		volume->awaits_view = is_in_scope(whole_of(volume), scope) && can_go_on(volume);
		count += volume->awaits_view && volume->conf->upper_rid == 0;
		group->keeps_session |= volume->awaits_view && volume->conf->linked != 0;
	}
	LIST_FOREACH(volume, &group->volumes, link)
	{
		volume->is_passive = !volume->awaits_view && group->keeps_session &&
				     serves_copies(whole_of(volume)) && can_go_on(volume);
		volume->awaits_view = count > 0 && (volume->awaits_view || volume->is_passive);
		volume->is_passive &= volume->awaits_view;
	}
	return count;
}

/* gather may be NULL. */
static void group_stop(struct iod_group *group, struct gather *gather)
{
	struct volume *volume = NULL;

	LIST_FOREACH(volume, &group->volumes, link)
	{
		volume->owns_window |=
			(volume->sync != NULL || volume->verify != NULL) && !LIFE_MUTANT(V206_OWN);
		sync_stop(volume);
		if (volume->awaits_view) {
			volume_await_view(volume, !volume_has_no_other_writer(whole_of(volume)));
		} else {
			volume_hold(volume, VIO_HOLD_CLUSTER, gather);
		}
	}
}

uint32_t stop_shared_volumes(struct iod *iod, Vx__IoScope scope, struct gather *gather)
{
	struct iod_group *group = NULL;
	uint32_t count = 0;

	LIST_FOREACH(group, &iod->groups, link)
	{
		if (group->shared) {
			count += group_choose(
				group, group_must_stop(group) ? VX__IO_SCOPE__SCOPE_NONE : scope);
		}
	}
	LIST_FOREACH(group, &iod->groups, link)
	{
		if (group->shared) {
			group_stop(group, count == 0 ? gather : NULL);
		}
	}
	/* The owner of a resync may be the lost node, and still copy. So its window stays. */
	if (count == 0 || LIFE_MUTANT(V206_WINDOW)) {
		sync_forget(iod);
	}
	instants_on_stop(iod);
	return count;
}
