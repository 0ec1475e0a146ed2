// SPDX-License-Identifier: GPL-2.0-or-later
/* Suspends the shared volumes when a view closes, but for those that go on during a fencing. */
#include "base/mutant.h"
#include "base/timeouts.h"
#include "volio/control/context.h"
#include "volio/instant/instant.h"
#include "volio/link/cluster.h"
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
	if (scope == VX__IO_SCOPE__SCOPE_NONE || whole->conf->store.id != 0 ||
	    whole->fencing == FENCING_PASSIVE) {
		return false;
	}
	if (!whole->conf->exclusive &&
	    (scope == VX__IO_SCOPE__SCOPE_ALL || LIFE_MUTANT(V206_SHARED))) {
		return true;
	}
	/* R57: beside a node with exclusive write, an unfenced one may read its own, detached
	 * mirror. */
	const bool may_have_reader = !whole->conf->exclusive &&
				     whole->group->activation == VX__ACTIVATION__ACT_EW &&
				     cluster_is_provisional(whole->group->iod->cluster);

	return volume_has_no_other_writer(whole) && !may_have_reader;
}

static bool serves_copies(const struct volume *whole)
{
	return whole->conf->store.id != 0 ||
	       (whole->conf->linked != 0 && !LIFE_MUTANT(V208_TARGET));
}

static bool uses_data_link(const struct volconf *conf)
{
	return conf->has_exported_disk || volconf_has_remote_disk(conf) ||
	       (conf->is_fss && LIFE_MUTANT(V206_SAN));
}

/* A write to any part of a layered volume may need the lost host, until a provisional view has
 * detached its mirrors. */
static bool awaits_detach(const struct volume *volume)
{
	const struct volume *whole = whole_of(volume);
	const struct volume *part = NULL;

	if (cluster_is_provisional(volume->group->iod->cluster) || LIFE_MUTANT(V206_LOCAL)) {
		return false;
	}
	if (!whole->conf->layered) {
		return uses_data_link(whole->conf);
	}
	LIST_FOREACH(part, &volume->group->volumes, link)
	{
		if (part->conf->upper_rid == whole->conf->rid && uses_data_link(part->conf)) {
			return true;
		}
	}
	return false;
}

/* A suspended volume may be the subject of a change that other nodes have applied (T5). */
static bool can_go_on(const struct volume *volume, uint32_t ending_holds)
{
	return ((volume->holds & ~ending_holds) == 0 || LIFE_MUTANT(V206_SUSPENDED)) &&
	       !volume_is_leaving(volume) && volconf_is_usable(volume->conf) &&
	       !awaits_detach(volume);
}

/* A load may bring another activation. And in a closed view nobody confirms an outage (V55). */
static bool group_must_stop(const struct iod_group *group)
{
	return ops_load_group(group->iod, group->dgid) ||
	       (group->outage_ms != 0 && clock_ms() - group->outage_ms < VX_OUTAGE_KNOWN_MS &&
		!LIFE_MUTANT(V206_OUTAGE));
}

static uint32_t group_choose(struct iod_group *group, Vx__IoScope wanted, uint32_t ending_holds)
{
	const Vx__IoScope scope = group_must_stop(group) ? VX__IO_SCOPE__SCOPE_NONE : wanted;
	struct volume *volume = NULL;
	uint32_t count = 0;

	group->keeps_session = false;
	LIST_FOREACH(volume, &group->volumes, link)
	{
		const bool goes_on =
			is_in_scope(whole_of(volume), scope) && can_go_on(volume, ending_holds);

		/* A passive volume stays so until its subvolumes have been judged. */
		if (volume->fencing != FENCING_PASSIVE || goes_on) {
			volume->fencing = goes_on ? FENCING_GOES_ON : FENCING_WAITS;
		}
		count += goes_on && volume->conf->upper_rid == 0;
		group->keeps_session |= goes_on && volume->conf->linked != 0;
	}
	LIST_FOREACH(volume, &group->volumes, link)
	{
		if (count == 0) {
			volume->fencing = FENCING_WAITS;
		} else if (volume->fencing != FENCING_GOES_ON) {
			const bool serves = group->keeps_session &&
					    serves_copies(whole_of(volume)) &&
					    can_go_on(volume, ending_holds);

			volume->fencing = serves ? FENCING_PASSIVE : FENCING_WAITS;
		}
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
		if (volume_awaits_view(volume)) {
			volume_await_view(volume, !volume_has_no_other_writer(whole_of(volume)));
		} else {
			volume_hold(volume, VIO_HOLD_CLUSTER, gather);
		}
	}
}

/* A session of instant snapshots begins only if each node can read its stores (V133). */
static void group_resume(struct iod_group *group, Vx__IoScope scope)
{
	struct volume *volume = NULL;

	(void)group_choose(group, scope, VIO_HOLD_CLUSTER);
	LIST_FOREACH(volume, &group->volumes, link)
	{
		if (!volume_awaits_view(volume) && serves_copies(whole_of(volume)) &&
		    can_go_on(volume, VIO_HOLD_CLUSTER)) {
			volume->fencing = FENCING_PASSIVE;
		}
		if (volume_awaits_view(volume)) {
			volume_release(volume, VIO_HOLD_CLUSTER);
		}
	}
}

void stop_resume_scope(struct iod *iod, Vx__IoScope scope)
{
	struct iod_group *group = NULL;

	LIST_FOREACH(group, &iod->groups, link)
	{
		if (group->shared) {
			group_resume(group, scope);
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
			count += group_choose(group, scope, 0);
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
