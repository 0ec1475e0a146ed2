// SPDX-License-Identifier: GPL-2.0-or-later
/* Which resyncs this node begins: of the volumes that it owns (V25), where something is to be copied. */
#include "base/bits.h"
#include "volio/link/cluster.h"
#include "volio/resync/departed.h"
#include "volio/resync/sync.h"
#include "volio/resync/sync_own.h"
#include "volio/resync/task.h"
#include "volio/resync/verify.h"
#include "volio/resync/zero_demand.h"
#include "volio/resync/zero_pass.h"
#include "volio/volume/events.h"
#include "volio/volume/volume.h"

/*
 * V25: the owner is the member number (minor modulo count) in order of slots. Joiners own nothing while
 * there are others: what is in no log (the map of a volume without one, of a plex that is being
 * attached) they do not know, and the owner stays the same whatever the volume becomes in this view.
 */
static bool cluster_only_old(const Vx__View *view)
{
	return view->n_joiner < view->n_member;
}

/* Who may own it, in order. */
static size_t cluster_owners(const struct volume *volume, uint32_t out_nodeid[VX_NODES_MAX])
{
	const Vx__View *view = cluster_view(volume->group->iod->cluster);
	bool only_old = view != NULL && cluster_only_old(view);
	size_t count = 0;

	for (uint32_t nid = 0; view != NULL && nid < VX_NODES_MAX; nid++) {
		for (size_t i = 0; i < view->n_member; i++) {
			bool fits = !only_old || !cview_is_joiner(view, view->member[i]->nodeid);

			if (view->member[i]->nid == nid && fits && count < VX_NODES_MAX) {
				out_nodeid[count++] = view->member[i]->nodeid;
			}
		}
	}
	return count;
}

bool cluster_owns(const struct volume *volume)
{
	uint32_t nodeid[VX_NODES_MAX];
	size_t count;

	if (!volume->group->shared) {
		return true;
	}
	count = cluster_owners(volume, nodeid);
	return count > 0 && cluster_is_self(volume->group->iod->cluster, nodeid[(volume->conf->minor + volume->passed) % count]);
}

bool cluster_may_pass(const struct volume *volume)
{
	uint32_t nodeid[VX_NODES_MAX];

	return volume->group->shared && volume->passed + 1 < cluster_owners(volume, nodeid);
}

/* There is nothing to do for this volume: who may think otherwise is told. */
static void sync_tell_clean(struct volume *volume)
{
	const struct volconf *conf = volume->conf;
	bool joiners = volume->group->shared && cluster_has_joiners(volume->group->iod->cluster);
	uint64_t attach[VX_PLEXES_MAX];
	uint32_t attaches = 0;

	if (volume->sync_cut || (conf->regions > 0 && conf->logs == 0 && joiners)) {
		volume->sync_cut = false;
		sync_send_done(volume, 0, 0, NULL, 0, NULL);
	}
	for (uint32_t i = conf->plexes; i < conf->written; i++) {
		attach[attaches++] = conf->plex[i].attach;
	}
	if (conf->zeroing != 0 && volume->zeroed == conf->zeroing) {
		attach[attaches++] = conf->zeroing;
	}
	if (conf->maps.blank != 0 && !volume_reads_maps(volume)) {
		attach[attaches++] = conf->maps.blank;
	}
	if (attaches > 0 || conf->is_new || conf->moves_log ||
	    (conf->pace.is_set && conf->pace.verify == 0)) {
		/* The word of its end was lost with a vxconfigd, or came before it was paused: told again. */
		control_synced(volume, 0, conf->regions, 0, attach, attaches);
	}
	if (conf->pace.verify != 0 && !verify_is_wanted(volume)) {
		control_verified(volume, conf->pace.verify);
	}
}

/* Its recovery was given up (V43): the map stays, the window of the resync that was cut does not. */
static void sync_give_back(struct volume *volume)
{
	if (volume->sync_cut) {
		volume->sync_cut = false;
		sync_send_range(volume, ++volume->sync_serial, 0, 0);
	}
}

static void sync_start_one(struct volume *volume)
{
	const struct volconf *conf = volume->conf;
	bool differs = conf->regions > 0 && volume->map != NULL &&
		       (bits_count(volume->map, conf->regions) > 0 || volume->zeroed != conf->zeroing);
	bool lacks = conf->regions > 0 && volume->map != NULL && stale_any(&volume->stale);

	if (volume->sync != NULL) {
		sync_go(volume);
	} else if (volume->copying) {
		return;
	} else if (volume->verify != NULL) {
		verify_go(volume); /* which makes way for what is to be copied */
	} else if (conf->pass.number != 0) { /* V240: no copy takes old bytes to another plex. */
		sync_give_back(volume);
		zero_pass_continue(volume);
	} else if (lacks || (differs && (!volconf_is_given_up(conf) || zero_demand_is_pending(volume)))) {
		sync_start(volume);
	} else if (differs) {
		sync_give_back(volume);
	} else {
		sync_tell_clean(volume);
		/* of an attach that has ended the transaction is still to come: it begins with that */
		if (verify_is_wanted(volume) && conf->written == conf->plexes) {
			verify_start(volume);
		} else if (volume->has_departed_changes) {
			departed_save(volume);
		}
	}
}

/* Returns true if the volume has nothing to copy, to verify or to report, and waits for no map. */
static bool sync_is_idle(const struct volume *volume)
{
	const struct volconf *conf = volume->conf;

	if (volume->sync != NULL || volume->copying || volume->verify != NULL || volume->sync_cut) {
		return false;
	}
	if (volume_is_leaving(volume) || !volconf_is_usable(conf)) {
		return true;
	}
	return volume->maps_ready && !conf->is_new && conf->zeroing == 0 && !conf->pace.is_set && conf->pace.verify == 0 &&
	       conf->maps.blank == 0 && conf->pass.number == 0 && !(volume->has_departed_changes && cluster_owns(volume)) &&
	       conf->written == conf->plexes && !conf->moves_log && !stale_is_in_log(&volume->stale) &&
	       (conf->regions == 0 || volume->map == NULL || bits_count(volume->map, conf->regions) == 0);
}

static void sync_examine(struct volume *volume)
{
	if (!sync_is_idle(volume)) {
		volume->group->resyncs_idle = false;
	}
	if (volconf_is_given_up(volume->conf)) {
		task_aborted(volume);
	}
	/* of a stopped one its map is kept; what an attach lacks is read first (V40) */
	if (!volume_is_leaving(volume) && volume->maps_ready && volconf_is_usable(volume->conf) &&
	    !stale_is_in_log(&volume->stale) && cluster_owns(volume)) {
		sync_start_one(volume);
	}
}

void sync_start_in(struct iod_group *group)
{
	struct volume *volume;

	group->resyncs_idle = iod_gate_is_open(group);
	if (!iod_gate_is_open(group)) {
		return;
	}
	LIST_FOREACH(volume, &group->volumes, link)
	{
		sync_examine(volume);
	}
}

void sync_start_soon(struct iod_group *group)
{
	if (ops_load_group(group->iod, group->dgid)) {
		group->resyncs_idle = false;
	} else {
		sync_start_in(group);
	}
}

void sync_start_again(struct volume *volume)
{
	struct iod_group *group = volume->group;

	if (ops_load_group(group->iod, group->dgid) || !iod_gate_is_open(group)) {
		group->resyncs_idle = false;
	} else {
		sync_examine(volume);
	}
}

void sync_start_changed(struct volume *volume)
{
	struct iod_group *group = volume->group;

	if (!sync_is_idle(volume) || !iod_gate_is_open(group)) {
		group->resyncs_idle = false;
	}
	if (group->resyncs_idle) { /* Otherwise sync_start_unfinished() examines every volume. */
		sync_examine(volume);
	}
}

void sync_start_unfinished(struct iod *iod)
{
	struct iod_group *group;

	LIST_FOREACH(group, &iod->groups, link)
	{
		if (!group->resyncs_idle) {
			sync_start_in(group);
		}
	}
}

void sync_start_owned(struct iod *iod)
{
	struct iod_group *group;

	LIST_FOREACH(group, &iod->groups, link)
	{
		sync_start_in(group);
	}
}
