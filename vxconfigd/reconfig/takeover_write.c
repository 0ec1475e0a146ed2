// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What the master of a new view writes: the result of its decision on the copies (T9) and on the
 * labels, and the first load of a group that nobody uses yet.
 */
#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "base/fault.h"
#include "base/log.h"
#include "base/model/own_name.h"
#include "base/proto.h"
#include "vxconfigd/group/exports.h"
#include "vxconfigd/metadata/placement/copies_place.h"
#include "vxconfigd/metadata/placement/hosts.h"
#include "vxconfigd/metadata/follow.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/protocol/share.h"
#include "vxconfigd/group/shelf.h"
#include "vxconfigd/group/group_lease.h"
#include "vxconfigd/metadata/snapshot/since.h"
#include "vxconfigd/reconfig/takeover_part.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/group/group_history.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/group/group_move.h"

static void takeover_on_loaded(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	(void)answer;
	takeover_end(ctx, error, reason);
}

/* Nobody uses the group: the maps of its last users are folded once, here, before others load it.
 */
static void takeover_load_first(struct takeover_group *item)
{
	struct configd *configd = item->run->configd;
	Vx__IodLoad load = VX__IOD_LOAD__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	if (item->runs || item->config == NULL) {
		takeover_end(item, 0, "");
		return;
	}
	group_lease_set_disks(configd, item->config);
	load.config = item->config;
	load.first = true;
	load.n_path = group_paths(configd, item->config, &load.path);
	msg.body_case = VX__IPC__BODY_IOD_LOAD;
	msg.iod_load = &load;
	iod_call(configd->iod, &msg, takeover_on_loaded, item);
	proto_free_list(load.path, load.n_path);
}

static void takeover_on_labelled(void *ctx, int error, const char *reason)
{
	struct takeover_group *item = ctx;

	if (error != 0) { /* a label that cannot be written now is written in a later view */
		log_warning("dg=%s labels: %s", item->name, reason);
	}
	if (item->run->cancelled) {
		takeover_end(item, 0, "");
	} else {
		takeover_load_first(item);
	}
}

/* What a master that died left half-written: disks that are in the group and do not say so, and
 * disks that say so and are not. */
static void takeover_labels(struct takeover_group *item)
{
	struct configd *configd = item->run->configd;
	struct group_labels labels;

	group_labels_init(&labels, configd);
	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);
		const Vx__Dm *dm;

		if (disk->error != 0 || disk->duplicate) {
			continue;
		}
		dm = item->config != NULL ? config_dm_disk(item->config, disk->label.diskid) : NULL;
		if (dm != NULL) {
			group_labels_own(&labels, item->config, dm);
		} else if (strcmp(disk->label.dgid, item->dgid) == 0 &&
			   (!group_move_holds_disk(item->config, disk->label.diskid) || LIFE_MUTANT(D50_KEEP))) {
			group_labels_give_up(&labels, DISK_CLEAR, item->dgid, disk->label.diskid);
		}
	}
	if (item->config != NULL) {
		disk_history_pin(configd->disks, item->dgid, item->config->dg->history);
		group_history_label(&labels, item->config);
	}
	if (!group_labels_write(&labels, takeover_on_labelled, item)) {
		takeover_on_labelled(item, 0, "");
	}
}

static void takeover_on_stored(void *ctx, int error, const char *reason)
{
	struct takeover_group *item = ctx;

	if (error == -VX_E_STALE && !item->run->cancelled) {
		/* a claim above ours, of a coordinator that nobody followed: go above it (R5d) */
		clust_ask_view(item->run->configd->clust,
			       "another node claimed the configuration copies");
	}
	if (error != 0 || item->run->cancelled) {
		takeover_end(item, error, reason);
		return;
	}
	takeover_labels(item);
}

/* T45: a node has the group off, unless it was a member before and only its vxconfigd has lost its runtime state. */
static Vx__Activation takeover_managed_mode(const struct takeover_group *item, uint32_t nodeid)
{
	const struct cview *cluster = &item->run->configd->cluster;

	if (!item->runs || cview_is_joiner(cluster->view, nodeid) || LIFE_MUTANT(T45_KEEP)) {
		return VX__ACTIVATION__ACT_OFF;
	}
	for (size_t i = 0; i < cluster->peer_count; i++) {
		const Vx__GroupState *state = exchange_find(cluster->peer[i].state, item->dgid);

		for (size_t k = 0; state != NULL && state->loaded && k < state->n_node; k++) {
			if (state->node[k]->nodeid == nodeid) {
				return state->node[k]->mode;
			}
		}
	}
	return VX__ACTIVATION__ACT_OFF;
}

/* Who begins to use it has the group's own mode, unless that conflicts with what others have. */
static void takeover_new_modes(struct takeover_group *item)
{
	const struct cview *cluster = &item->run->configd->cluster;
	const bool is_managed = group_is_managed(item->config->dg) && !LIFE_MUTANT(T45_JOIN);

	for (size_t i = 0; i < cluster->peer_count; i++) {
		const uint32_t nodeid = cluster->peer[i].nodeid;

		if (takeover_is_new_to(item, nodeid)) {
			activation_admit(&item->activation, nodeid,
					 is_managed ? takeover_managed_mode(item, nodeid) : item->config->dg->activation);
		}
	}
}

void takeover_leave_out(Vx__Config *config, const Vx__View *view, bool by_sight, bool runs,
			bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	Vx__Config *before;

	if (by_sight) {
		copies_place_drop(config, is_seen, ctx);
	}

	const bool has_lost_host = runs && hosts_have_leaver(config, view) && !LIFE_MUTANT(T29_LEAVER);

	if (runs && view->n_joiner == 0 && !has_lost_host) {
		return;
	}
	before = proto_clone(config);
	if (has_lost_host) {
		hosts_distrust_leavers(config, view, is_seen, ctx);
	}
	if (!runs || view->n_joiner > 0) {
		losses_leave_out(config, is_seen, ctx, runs);
	}
	config_follow(before, config);
	if (!runs) { /* else each node tells what it loses, when it takes the content over */
		losses_tell(before, config);
	}
	proto_free(before);
}

static void takeover_add_failed(struct takeover_group *item)
{
	const Vx__Propose *propose = takeover_propose(item);

	if (propose != NULL) {
		share_outcomes_add(item->config, propose, false);
	} else {
		config_outcome_add(item->config, item->decision.txid, false, NULL);
	}
}

/* D55: a temporary name lasts only while this node knows the group by it. */
static void takeover_own(struct takeover_group *item)
{
	Vx__Dg *dg = item->config->dg;
	bool keeps_name = dg_name_is_temporary(dg) && strcmp(item->name, dg->name) == 0;

	if (!keeps_name) {
		dg_take_own_name(dg);
	}
	group_config_own(item->run->configd, item->config);
	dg->temporary = keeps_name;
}

/* R57: the durable view names the unfenced leavers too, so that a later start still waits for their fencing. */
static void takeover_checkpoint(struct takeover_group *item, struct copies *copies, const Vx__View *view)
{
	Vx__Member unfenced[VX_NODES_MAX], *durable[VX_NODES_MAX];
	size_t count = view->n_member;

	memcpy(durable, view->member, count * sizeof(Vx__Member *));
	for (size_t i = 0; i < view->n_leaver && count < VX_NODES_MAX; i++) {
		const Vx__Leaver *leaver = view->leaver[i];
		Vx__Member *life = &unfenced[count];

		if (leaver->unfenced) {
			vx__member__init(life);
			life->nodeid = leaver->nodeid;
			life->nid = leaver->nid;
			life->name = leaver->name;
			life->incarnation = leaver->incarnation;
			life->claims = true;
			durable[count++] = life;
		}
	}
	copies_checkpoint(copies, item->config, durable, count, takeover_on_stored, item);
}

void takeover_store(struct takeover_group *item)
{
	struct configd *configd = item->run->configd;
	const Vx__View *view = configd->cluster.view;
	struct copies *copies;

	if (!item->runs && !configd->cluster.fencing) {
		char reason[VX_REASON_MAX];

		snprintf(reason, sizeof(reason),
			 "not imported: fencing was not enabled in Pacemaker when node %s, the master, joined "
			 "(pcs property set stonith-enabled=true, or fencing-enabled if that is set, then let it join again)",
			 configd->cluster.node);
		takeover_end(item, -VX_E_NOFENCE, reason);
		return;
	}
	FAULT(R7_CONTENT);
	if (!item->runs && (configd->is_private || !item->config->dg->shared)) {
		takeover_own(item); /* an import may have written only the labels */
	} else if (configd->is_private) {
		proto_string_set(&item->config->dg->host, configd->host); /* T24 */
	}
	takeover_new_modes(item);
	if (item->forced) { /* A copy that is away may hold the transaction that was pending. */
		group_history_fork(configd, item->config,
				   item->config->seq + (item->decision.base == TAKEOVER_RUNNING), item->is_chosen);
	}
	if (!item->runs) {
		gone_detach_stale(configd, item->config);
	}

	/* V146: members that still run the group know that no newer configuration was lost. */
	const bool is_newest = !item->forced || (item->runs && item->decision.base == TAKEOVER_RUNNING && !LIFE_MUTANT(V146_RUNNING));

	new_space_carry(item->config, view->epoch, is_newest);
	maps_carry(item->config, view->epoch, is_newest);
	since_carry(item->config, view->epoch, !is_newest);
	if (takeover_by_sight(item)) {
		copies_place_drop(item->config, disk_is_writable, configd->disks);
	}

	Vx__Config *found = !item->runs && item->config->dg->fss ? proto_clone(item->config) : NULL;

	takeover_leave_out(item->config, view, takeover_by_sight(item), item->runs, disk_is_seen,
			   configd->disks);
	if (item->runs) {
		gone_detach_missed(configd, item->config);
	}
	if (found != NULL) {
		exports_open_group(configd, found, item->decision.base_epoch, item->decision.base_seq, item->config);
		proto_free(found);
	}
	exports_record_hosts(configd, item->config);
	item->config->seq = item->decision.seq;
	if (item->decision.pending && !item->decision.complete &&
	    item->decision.base == TAKEOVER_RUNNING) {
		takeover_add_failed(item);
	}
	copies = shelf_set(configd->shelf, item->config);
	if (copies == NULL) {
		takeover_end(item, -VX_E_FULL, "no disk, or too many, for the configuration copies");
		return;
	}
	copies_force(copies, takeover_by_sight(item));
	takeover_checkpoint(item, copies, view);
}

/* ---- an import that failed ---- */

static void takeover_on_undone(void *ctx, int error, const char *reason)
{
	struct takeover_group *item = ctx;

	if (error != 0) {
		log_warning("dg=%s labels of the import that failed: %s", item->name, reason);
	}
	takeover_end(item, 0, "");
}

/* A group that was to be made is not; one that was to be imported stays as it was: deported. */
void takeover_undo(struct takeover_group *item)
{
	const Vx__Propose *propose = takeover_propose(item);
	bool made = propose != NULL ? propose->base_epoch == 0 : item->decision.made;
	struct group_labels labels;

	group_labels_init(&labels, item->run->configd);
	if (!item->splits) { /* D50: the source of a split has the records, and makes the group again. */
		group_labels_give_up_all(&labels, made ? DISK_CLEAR : DISK_RELEASE, item->dgid);
	}
	if (!group_labels_write(&labels, takeover_on_undone, item)) {
		takeover_end(item, 0, "");
	}
}
