// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The master's work on the groups of a new view: reads the copies of each, decides (takeover.c),
 * writes the result as a checkpoint and the labels right, and tells everybody (T8, T9).
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/group/missing_hosts.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/group/private.h"
#include "vxconfigd/group/shelf.h"
#include "vxconfigd/reconfig/takeover_names.h"
#include "vxconfigd/reconfig/takeover_part.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/group/group_history.h"

static void takeover_free(struct takeover_run *run)
{
	struct takeover_group *item;

	while ((item = TAILQ_FIRST(&run->groups)) != NULL) {
		TAILQ_REMOVE(&run->groups, item, next);
		proto_free(item->config);
		free(item);
	}
	free(run);
}

void takeover_cancel(struct configd *configd)
{
	struct takeover_run *run = configd->steps->takeover;

	if (run == NULL) {
		return;
	}
	configd->steps->takeover = NULL;
	run->cancelled = true;
	if (run->waiting == 0) {
		takeover_free(run);
	}
}

const Vx__Propose *takeover_propose(const struct takeover_group *item)
{
	const struct group *group = group_find(item->run->configd, item->dgid);
	const Vx__Propose *propose = group != NULL ? group->pending.propose : NULL;

	return propose != NULL && memcmp(propose->txid.data, item->decision.txid, ID_BYTES) == 0
		       ? propose
		       : NULL;
}

/* ---- telling ---- */

static Vx__GroupView *takeover_group_view(const struct takeover_group *item)
{
	const struct takeover *decision = &item->decision;
	Vx__GroupView *view = PROTO_NEW(vx__group_view, Vx__GroupView);

	proto_string_set(&view->dgid, item->dgid);
	proto_string_set(&view->name, item->name);
	view->gone = decision->base == TAKEOVER_NONE;
	view->base_epoch = decision->base_epoch;
	view->base_seq = decision->base_seq;
	view->by_sight = takeover_by_sight(item);
	view->history = group_history_copy(item->run->configd, item->dgid);
	if (item->error != 0) {
		proto_string_set(&view->disabled, item->reason);
		view->hash = decision->base_hash;
		view->deputy = takeover_deputy(item->node, item->node_count, item->run->configd->cluster.self);
	}
	if (item->config != NULL) {
		view->epoch = item->config->epoch;
		view->seq = item->config->seq;
		view->hash = config_hash(item->config);
	}
	if (decision->pending) {
		view->outcome = PROTO_NEW(vx__outcome, Vx__Outcome);
		view->outcome->txid.data = proto_grow(NULL, 0, ID_BYTES);
		view->outcome->txid.len = ID_BYTES;
		memcpy(view->outcome->txid.data, decision->txid, ID_BYTES);
		view->outcome->committed = decision->complete;
		if (takeover_propose(item) != NULL) {
			view->outcome->author = proto_clone(takeover_propose(item)->author);
		}
	}
	for (size_t i = 0; i < item->activation.count; i++) {
		Vx__NodeActivation *node = PROTO_NEW(vx__node_activation, Vx__NodeActivation);

		node->nodeid = item->activation.node[i].nodeid;
		node->mode = item->activation.node[i].mode;
		PROTO_ADD(view->node, view->n_node, node);
	}
	exchange_add_disks(item->run->configd, item->config, view);
	return view;
}

static void takeover_tell(struct takeover_run *run)
{
	Vx__CfgView *view = PROTO_NEW(vx__cfg_view, Vx__CfgView);
	struct takeover_group *item;

	TAILQ_FOREACH(item, &run->groups, next)
	{
		if (item->error != 0) {
			takeover_disable(item->node, item->node_count, &item->decision);
		}
		PROTO_ADD(view->group, view->n_group, takeover_group_view(item));
	}
	exchange_send_view(run->configd, view);
	proto_free(view);
}

Vx__Config *takeover_take(struct configd *configd, const char *dgid)
{
	struct takeover_group *item;
	Vx__Config *config;

	if (configd->steps->takeover == NULL) {
		return NULL;
	}
	TAILQ_FOREACH(item, &configd->steps->takeover->groups, next)
	{
		if (strcmp(item->dgid, dgid) == 0) {
			config = item->config;
			item->config = NULL;
			return config;
		}
	}
	return NULL;
}

void takeover_end(struct takeover_group *item, int error, const char *reason)
{
	struct takeover_run *run = item->run;

	steps_moved(run->configd);
	if (error != 0) {
		item->error = error;
		snprintf(item->reason, sizeof(item->reason), "%s",
			 reason[0] != '\0' ? reason : vx_strerror(error));
		proto_free(item->config);
		item->config = NULL;
	}
	if (--run->waiting > 0) {
		return;
	}
	if (run->cancelled) {
		takeover_free(run);
	} else {
		takeover_tell(run);
	}
}

/* ---- reading and deciding ---- */

/* The content that the decision names, if this node has it in memory. */
static Vx__Config *takeover_from_memory(const struct takeover_group *item)
{
	const struct takeover *decision = &item->decision;
	const struct group *group = group_find(item->run->configd, item->dgid);

	if (group == NULL || group->config == NULL ||
	    group->config->epoch != decision->base_epoch ||
	    group->config->seq != decision->base_seq) {
		return NULL;
	}
	if (!decision->complete) {
		return proto_clone(group->config);
	}
	if (takeover_propose(item) == NULL || group->pending.after == NULL) {
		return NULL;
	}
	return proto_clone(group->pending.after);
}

static void takeover_on_read(void *ctx, struct copies_found *found);

static void takeover_running(struct takeover_group *item, struct copies_found *found)
{
	struct configd *configd = item->run->configd;

	item->config = takeover_from_memory(item);
	if (item->config != NULL) {
		takeover_store(item);
	} else if (item->second_read) {
		const struct takeover *decision = &item->decision;

		if (found->config == NULL || found->config->epoch != decision->base_epoch ||
		    found->config->seq != decision->max_seq ||
		    (!decision->complete && config_hash(found->config) != decision->base_hash)) {
			takeover_end(item, -VX_E_STALE,
				     "the configuration copies differ from the configuration that the other nodes use");
			return;
		}
		item->config = found->config;
		found->config = NULL;
		takeover_store(item);
	} else {
		struct copies *copies = shelf_find(configd->shelf, item->dgid);

		item->second_read = true;
		copies_force(copies, takeover_by_sight(item));
		copies_read(copies, item->decision.max_seq, takeover_on_read, item);
	}
}

/* What this master begins again is not told to have failed (T11). */
static bool takeover_goes_on(const struct takeover_group *item)
{
	const struct group *group = group_find(item->run->configd, item->dgid);
	const uint8_t *txid = item->decision.txid;

	return group != NULL &&
	       (request_waits(group, txid) ||
		(txn_goes_aside(&group->txn, txid) && adopt_lost_member(group) == 0));
}

/* T17: the next view surveys and claims these copies. life: whose proof it will wait for, or NULL. */
static void takeover_unproven(struct takeover_group *item, const Vx__Member *life)
{
	struct takeover_run *run = item->run;
	char why[VX_REASON_MAX / 2] = "too few of its configuration copies were accessible at the last reconfiguration";
	char reason[VX_REASON_MAX];

	if (life != NULL) {
		snprintf(why, sizeof(why), UNPROVEN_TEXT, life->name);
	}
	if (!run->proof_asked) {
		snprintf(reason, sizeof(reason), "disk group %s: %s", item->name, why);
		run->configd->steps->proof_asked = true;
		clust_ask_view(run->configd->clust, reason);
	}
	snprintf(reason, sizeof(reason), "%s%s", why,
		 run->proof_asked ? " (vxdctl enable rescans the disks)" : ": a reconfiguration has been requested");
	takeover_end(item, -VX_E_UNPROVEN, reason);
}

/* A member that sees a disk of the group, if this master sees none; else NULL. */
static const char *takeover_who_sees(const struct takeover_group *item)
{
	struct cview *cluster = &item->run->configd->cluster;
	const char *who = NULL;

	for (size_t i = 0; i < cluster->peer_count; i++) {
		const struct peer *peer = &cluster->peer[i];
		const Vx__GroupState *state = exchange_find(peer->state, item->dgid);

		if (state == NULL || !state->ours) {
			continue;
		}
		if (peer->nodeid == cluster->self) {
			return NULL;
		}
		who = cview_name(cluster, peer->nodeid);
	}
	return who;
}

/* The reason is read on all nodes: it says whose sight it is by (T14). */
static void takeover_refuse(struct takeover_group *item, const struct copies_found *found)
{
	struct configd *configd = item->run->configd;
	const char *master = configd->cluster.node, *who = takeover_who_sees(item);
	const bool is_minority = item->decision.error == -VX_E_MINORITY && found->config != NULL;
	char reason[2 * VX_REASON_MAX], hosts[VX_REASON_MAX / 4] = "";

	if (is_minority) {
		missing_hosts_name(found->config, disk_is_seen, configd->disks, hosts, sizeof(hosts));
	}
	if (who != NULL) {
		snprintf(reason, sizeof(reason),
			 "node %s, the master, sees no disk of it; node %s does (vxclustadm setmaster %s)",
			 master, who, who);
	} else if (item->decision.reason[0] != '\0') {
		snprintf(reason, sizeof(reason), "%s", item->decision.reason);
	} else if (!is_minority || item->runs || !group_history_is_outdated(configd, found->config, reason)) {
		snprintf(reason, sizeof(reason), "%s%s%snode %s, the master: %s", hosts[0] != '\0' ? "disks of " : "",
			 hosts, hosts[0] != '\0' ? " are missing; " : "", master, found->reason);
	}
	if (item->decision.newer_node != 0 && !item->runs) {
		group_history_offer_choice(configd, found->config,
					   cview_name(&configd->cluster, item->decision.newer_node), reason);
	}
	takeover_end(item, item->decision.error, reason);
}

/* T22: returns true if the group is not this owner's. It then ends here, and its disks are left as they are. */
static bool takeover_yields(struct takeover_group *item, const struct copies_found *found)
{
	const struct owner_intent intent = { .action = OWNER_RESUMES };
	struct owner_decision decision;

	group_lease_check_owner(item->run->configd, item->dgid, found, &intent, false, &decision);
	if (decision.verdict != OWNER_IS_OTHER) {
		return false;
	}
	private_log_refusal(item->run->configd, item->dgid, item->name, &decision);
	item->decision = (struct takeover){ .base = TAKEOVER_NONE };
	takeover_end(item, 0, "");
	return true;
}

/* D56, D72. A group that a member runs keeps its history (D39). */
static bool takeover_refuses_old_side(struct takeover_group *item, const Vx__Config *config)
{
	struct configd *configd = item->run->configd;
	char reason[VX_REASON_MAX];

	if (item->forced && !item->is_chosen && !item->runs && group_history_is_outdated(configd, config, reason)) {
		takeover_end(item, -VX_E_STALE, reason);
		return true;
	}
	if (item->forced) {
		disk_history_forget(configd->disks, item->dgid);
	}
	if (item->runs || !group_history_is_old_side(configd, config, reason) || LIFE_MUTANT(D56_RESUME)) {
		return false;
	}
	takeover_end(item, -VX_E_STALE, reason);
	return true;
}

/* D71: a node that was removed from the cluster may have gone on too. */
static size_t takeover_count_all_nodes(const struct configd *configd, const struct copies_found *found)
{
	const Vx__View *view = configd->cluster.view;
	bool has_all = view != NULL && view->has_all_nodes && !configd->is_private;

	for (size_t i = 0; has_all && i < found->durable_count; i++) {
		has_all = cview_member(view, found->durable[i]->nodeid) != NULL;
	}
	return has_all || (view != NULL && LIFE_MUTANT(D71_ALL)) ? view->n_member : 0;
}

static void takeover_on_read(void *ctx, struct copies_found *found)
{
	struct takeover_group *item = ctx;
	const struct cview *cluster = &item->run->configd->cluster;
	const Vx__Member *unproven = cview_unproven(cluster->view, found);
	struct takeover_disk disk = { .error = found->error,
				      .blocking = found->blocking && (!cview_is_provisional(cluster) || LIFE_MUTANT(R57_HALF)),
				      .forced = item->forced,
				      .chosen = item->is_chosen && !LIFE_MUTANT(D72_CHOSEN),
				      .all_nodes = takeover_count_all_nodes(item->run->configd, found),
				      .unproven = unproven != NULL,
				      .unclaimed = found->claimed != cview_epoch(cluster) && !item->forced };

	steps_moved(item->run->configd);
	if (item->run->cancelled) {
		takeover_end(item, 0, "");
		return;
	}
	if (found->config != NULL) {
		disk.content = true;
		disk.epoch = found->config->epoch;
		disk.seq = found->config->seq;
	}
	if (!item->second_read) {
		takeover_decide(item->node, item->node_count, &disk, &item->decision);
		if (!item->decision.complete && takeover_goes_on(item)) {
			item->decision.pending = false;
		}
		log_info("dg=%s take-over: base %d at %#llx.%llu%s%s", item->name,
			 (int)item->decision.base, (unsigned long long)item->decision.base_epoch,
			 (unsigned long long)item->decision.base_seq,
			 item->decision.pending ? ", pending transaction " : "",
			 !item->decision.pending   ? ""
			 : item->decision.complete ? "completed"
						   : "failed");
	}
	switch (item->decision.base) {
	case TAKEOVER_NONE:
		if (item->decision.pending && item->decision.kind == VX__TXN_KIND__TXN_DEPORT) {
			takeover_end(item, 0,
				     ""); /* its labels were written before anybody saw COMMIT */
		} else {
			takeover_undo(item);
		}
		return;
	case TAKEOVER_RUNNING:
		takeover_running(item, found);
		return;
	case TAKEOVER_DISK:
		if (takeover_yields(item, found) || takeover_refuses_old_side(item, found->config)) {
			return;
		}
		if (item->run->configd->is_private && !group_lease_is_held(item->run->configd, item->dgid)) {
			takeover_end(item, -VX_E_MINORITY, "this host has not got the leases of enough of its disks");
			return;
		}
		item->config = found->config;
		found->config = NULL;
		takeover_store(item);
		return;
	case TAKEOVER_REFUSE:
		if (item->decision.error == -VX_E_UNPROVEN) {
			takeover_unproven(item, unproven);
		} else {
			takeover_refuse(item, found);
		}
		return;
	}
}

/* ---- what there is ---- */

static struct takeover_group *takeover_add(struct takeover_run *run, const char *dgid,
					   const char *name)
{
	struct takeover_group *item;

	TAILQ_FOREACH(item, &run->groups, next)
	{
		if (strcmp(item->dgid, dgid) == 0) {
			return item;
		}
	}
	item = proto_grow(NULL, 0, sizeof(*item));
	memset(item, 0, sizeof(*item));
	item->run = run;
	snprintf(item->dgid, sizeof(item->dgid), "%s", dgid);
	snprintf(item->name, sizeof(item->name), "%s", name);
	TAILQ_INSERT_TAIL(&run->groups, item, next);
	return item;
}

static void takeover_add_state(struct takeover_run *run, uint32_t nodeid,
			       const Vx__GroupState *state)
{
	struct takeover_group *item = takeover_add(run, state->dgid, state->name);
	struct takeover_node node = { .nodeid = nodeid,
				      .have = state->have,
				      .runs = state->loaded,
				      .let_go = state->let_go,
				      .epoch = state->epoch,
				      .seq = state->seq,
				      .hash = state->hash,
				      .kind = state->kind,
				      .seen = state->seen_commit };

	if (state->txid.len == ID_BYTES) {
		node.pending = true;
		memcpy(node.txid, state->txid.data, ID_BYTES);
	}
	if (!takeover_add_node(item->node, &item->node_count, &node)) {
		log_bug("dg=%s more nodes tell of it than a view has", item->name);
	}
	item->runs = item->runs || state->loaded;
	item->ours = item->ours || state->ours;
	item->splits = item->splits || state->splits;
	item->rival_epoch = state->rival_epoch > item->rival_epoch ? state->rival_epoch : item->rival_epoch;
}

bool takeover_is_new_to(const struct takeover_group *item, uint32_t nodeid)
{
	for (const struct takeover_node *node = item->node; node < item->node + item->node_count; node++) {
		/* During an import the master's vxiod has the group before the node has an activation mode. */
		bool imports = node->pending && node->kind == VX__TXN_KIND__TXN_IMPORT;

		if (node->nodeid == nodeid && (node->have || (node->runs && !imports))) {
			return !item->runs || cview_is_joiner(item->run->configd->cluster.view, nodeid);
		}
	}
	return true; /* it is a member, but the group was disabled, or a view ended before it had read it */
}

/*
 * Which mode each node has (seniors first, so that they keep theirs): what it says itself, or if
 * its vxconfigd came back without a memory, what others know. New users: takeover_new_modes().
 */
static void takeover_modes(struct takeover_group *item)
{
	struct cview *cluster = &item->run->configd->cluster;

	for (size_t i = 0; i < cluster->peer_count; i++) {
		const struct peer *peer = &cluster->peer[i];
		Vx__Activation mode = VX__ACTIVATION__ACT_OFF;

		if (takeover_is_new_to(item, peer->nodeid)) {
			continue;
		}
		for (size_t k = 0; k < peer->state->n_group; k++) {
			const Vx__GroupState *state = peer->state->group[k];

			if (strcmp(state->dgid, item->dgid) == 0 &&
			    (state->have || state->loaded)) {
				mode = state->activation;
			}
		}
		if (!activation_admit(&item->activation, peer->nodeid, mode)) {
			log_err("dg=%s node=%s activation %s conflicts: set to off", item->name,
				cview_name(cluster, peer->nodeid), activation_name(mode));
		}
	}
}

static struct name_claim takeover_claim(const struct takeover_group *item)
{
	struct name_claim claim = { .name = item->name, .in_use = item->runs, .rival_epoch = item->rival_epoch };

	for (size_t i = 0; i < item->node_count; i++) {
		claim.in_use |= item->node[i].have || item->node[i].pending;
		claim.epoch = item->node[i].epoch > claim.epoch ? item->node[i].epoch : claim.epoch;
	}
	return claim;
}

static void takeover_skip(struct takeover_run *run, struct takeover_group *item)
{
	TAILQ_REMOVE(&run->groups, item, next);
	free(item);
}

/* Leaves out groups that are only a memory, and those whose name belongs to another group (D30). */
static void takeover_choose(struct takeover_run *run)
{
	static const char *const why[] = {
		[NAME_TAKEN] = "another disk group of that name is imported",
		[NAME_SUPERSEDED] = "the cluster last used another disk group of that name",
		[NAME_CONTESTED] = "two disk groups have that name, and no node knows which one was in use",
	};
	struct takeover_group *item, *after, **items = NULL;
	struct name_claim *claims = NULL;
	enum name_verdict *verdicts;
	size_t count = 0, claim_count = 0;

	for (item = TAILQ_FIRST(&run->groups); item != NULL; item = after) {
		after = TAILQ_NEXT(item, next);
		if (item->ours || takeover_claim(item).in_use) {
			PROTO_ADD(items, count, item);
			PROTO_ADD(claims, claim_count, takeover_claim(item));
		} else {
			takeover_skip(run, item);
		}
	}
	verdicts = proto_grow(NULL, count, sizeof(*verdicts));
	for (size_t i = 0; i < count; i++) {
		verdicts[i] = takeover_name_verdict(claims, count, i);
	}
	for (size_t i = 0; i < count; i++) {
		if (verdicts[i] != NAME_GRANTED) {
			log_err("dg=%s dgid=%s is not imported: %s (vxdg -s [-n NEW-NAME] import %s)", items[i]->name,
				items[i]->dgid, why[verdicts[i]], items[i]->dgid);
			takeover_skip(run, items[i]);
		}
	}
	free(verdicts);
	free(claims);
	free(items);
}

/* D39: a group that a member runs keeps its history. Else its disks decide, or the import (D40). */
static int takeover_settle_history(struct takeover_group *item, const Vx__Request *import, char *out_reason)
{
	struct configd *configd = item->run->configd;
	const Vx__GroupState *newest = NULL;

	for (size_t i = 0; i < configd->cluster.peer_count; i++) {
		const Vx__CfgState *state = configd->cluster.peer[i].state;

		for (size_t k = 0; k < state->n_group; k++) {
			if (state->group[k]->history != NULL && strcmp(state->group[k]->dgid, item->dgid) == 0 &&
			    (newest == NULL || state->group[k]->epoch > newest->epoch)) {
				newest = state->group[k];
			}
		}
	}
	if (newest == NULL) {
		item->is_chosen = group_history_is_chosen(import);
		return group_history_pin(configd, item->dgid, import, out_reason);
	}
	disk_history_pin(configd->disks, item->dgid, newest->history);
	return 0;
}

static void takeover_start(struct takeover_group *item)
{
	struct configd *configd = item->run->configd;
	const struct group *group = group_find(configd, item->dgid);
	const Vx__Request *import = request_import_waiting(configd, item->dgid);
	struct copies_found none = { .reason = "no disk of it is seen here, or too many disks carry its id" };
	struct copies *copies = NULL;

	if (!configd->is_private && group == NULL && group_find_on_node(configd, item->dgid) != NULL) {
		/* D39: disks of the other side still name the cluster, and must not unsettle this side's history. */
		log_err("dg=%s is not imported by the cluster: this node uses it as a private group", item->name);
		takeover_skip(item->run, item);
		return;
	}
	item->run->waiting++;
	takeover_modes(item);
	none.error = takeover_settle_history(item, import, none.reason);
	if (none.error != 0 && configd->is_private && !takeover_claim(item).in_use) {
		/* The other side may be in use elsewhere, under the name that a disabled group would hold. */
		log_err("dg=%s is not imported: %s", item->name, none.reason);
		item->run->waiting--;
		takeover_skip(item->run, item);
		return;
	}
	if (none.error == 0) {
		const Vx__Config *known = group != NULL ? group->config : NULL;

		copies = import != NULL ? shelf_open(configd->shelf, item->dgid, known)
					: shelf_open_writable(configd->shelf, item->dgid, known);
	}
	if (copies == NULL) {
		none.error = none.error != 0 ? none.error : -VX_E_NODISK;
		takeover_on_read(item, &none);
		return;
	}
	if (import != NULL) {
		log_warning("dg=%s forced import: neither a majority of its configuration copies nor all of its "
			    "disks are required",
			    item->name);
		item->forced = true;
		copies_force(copies, true);
	}
	copies_read(copies, UINT64_MAX, takeover_on_read, item);
}

void takeover_begin(struct configd *configd)
{
	struct cview *cluster = &configd->cluster;
	struct takeover_run *run = proto_grow(NULL, 0, sizeof(*run));
	struct takeover_group *item, *after;

	memset(run, 0, sizeof(*run));
	run->configd = configd;
	TAILQ_INIT(&run->groups);
	configd->steps->takeover = run;
	run->proof_asked = configd->steps->proof_asked && configd->steps->claimed == cview_epoch(cluster);
	configd->steps->proof_asked = false;
	run->waiting = 1;
	for (size_t i = 0; i < cluster->peer_count; i++) {
		const Vx__CfgState *state = cluster->peer[i].state;

		for (size_t k = 0; k < state->n_group; k++) {
			takeover_add_state(run, cluster->peer[i].nodeid, state->group[k]);
		}
	}
	takeover_choose(run);
	for (item = TAILQ_FIRST(&run->groups); item != NULL; item = after) {
		after = TAILQ_NEXT(item, next);
		takeover_start(item);
	}
	if (--run->waiting == 0) {
		takeover_tell(run);
	}
}
