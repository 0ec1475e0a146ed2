// SPDX-License-Identifier: GPL-2.0-or-later
/* One disk group in the daemon. */
#include "vxconfigd/group/group.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/managed_groups.h"
#include "base/proto.h"
#include "vxconfigd/group/backups.h"
#include "vxconfigd/group/context.h"
#include "vxconfigd/group/exports.h"
#include "vxconfigd/group/redundancy_log.h"
#include "vxconfigd/group/group_lease.h"
#include "vxconfigd/group/shelf.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/record/revision.h"
#include "vxconfigd/disk/disk_history.h"

static const char *const group_state_names[] = {
	[GROUP_NEW] = "new",
	[GROUP_ENABLED] = "enabled",
	[GROUP_DISABLED] = "disabled",
};

const char *group_state_name(enum group_state state)
{
	return group_state_names[state];
}

struct group *group_find(struct configd *configd, const char *dgid)
{
	struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (!group->gone && strcmp(group->dgid, dgid) == 0) {
			return group;
		}
	}
	return NULL;
}

struct group *group_by_name(struct configd *configd, const char *name)
{
	struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (!group->gone && strcmp(group->name, name) == 0) {
			return group;
		}
	}
	return NULL;
}

struct group *group_next_on_node(const struct configd *configd, const struct group *group)
{
	struct group *next = group != NULL ? TAILQ_NEXT(group, next) : TAILQ_FIRST(&configd->groups);

	if (next == NULL && configd->sibling != NULL && (group == NULL || group->configd == configd)) {
		return TAILQ_FIRST(&configd->sibling->groups);
	}
	return next;
}

struct group *group_find_on_node(struct configd *configd, const char *dgid)
{
	struct group *group = group_find(configd, dgid);

	return group == NULL && configd->sibling != NULL ? group_find(configd->sibling, dgid) : group;
}

struct group *group_by_name_on_node(struct configd *configd, const char *name)
{
	struct group *group = group_by_name(configd, name);

	return group == NULL && configd->sibling != NULL ? group_by_name(configd->sibling, name) : group;
}

struct configd *group_shared_configd(struct configd *configd)
{
	return configd->is_private ? configd->sibling : configd;
}

uint64_t group_host_id(const struct configd *configd)
{
	return configd->group_leases != NULL ? configd->group_leases->identity.id : 0;
}

bool group_owns_label(const struct configd *configd, const struct disk_label *label)
{
	return configd->is_private ? owner_label_is_of_host(label, configd->host, group_host_id(configd)) :
				     label->shared && strcmp(label->cluster, configd->cluster.cluster) == 0;
}

/* A node that is out of the cluster has only the labels to go by. */
bool group_name_is_shared(struct configd *configd, const char *name, const char *dgid)
{
	struct configd *shared = group_shared_configd(configd);
	const struct group *group = group_by_name(shared, name);

	for (size_t i = 0; group == NULL && i < disk_count(configd->disks); i++) {
		const struct disk_label *label = &disk_at(configd->disks, i)->label;
		bool ours = shared->cluster.cluster[0] == '\0' ? label->shared : group_owns_label(shared, label);

		if (ours && !shared->cluster.member && strcmp(label->group, name) == 0 &&
		    strcmp(label->dgid, dgid) != 0) {
			return true;
		}
	}
	return group != NULL;
}

int group_add(struct configd *configd, const char *dgid, const char *name, struct group **out_group)
{
	struct group *group;
	size_t count = 0;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		count++;
	}
	if (count >= VX_GROUPS_MAX || strlen(dgid) >= sizeof(group->dgid)) {
		return -VX_E_FULL;
	}
	group = proto_grow(NULL, 0, sizeof(*group));
	*group = (struct group){ .configd = configd, .state = GROUP_NEW };
	snprintf(group->dgid, sizeof(group->dgid), "%s", dgid);
	snprintf(group->name, sizeof(group->name), "%s", name);
	txn_init(&group->txn);
	TAILQ_INIT(&group->inputs);
	TAILQ_INIT(&group->queue);
	TAILQ_INIT(&group->sharing);
	TAILQ_INSERT_TAIL(&configd->groups, group, next);
	*out_group = group;
	return 0;
}

void group_remove(struct group *group)
{
	group->gone = true;
	if (group->running) {
		return; /* txn_run.c calls again */
	}
	assert(TAILQ_EMPTY(&group->queue) && group->current == NULL &&
	       TAILQ_EMPTY(&group->sharing) && TAILQ_EMPTY(&group->inputs));
	TAILQ_REMOVE(&group->configd->groups, group, next);
	if (group_find_on_node(group->configd, group->dgid) == NULL) {
		disk_history_unpin(group->configd->disks, group->dgid);
	}

	struct copies *copies = group->configd->shelf != NULL ? shelf_find(group->configd->shelf, group->dgid) : NULL;

	if (copies != NULL) {
		copies_close_device(copies, NULL);
	}
	backups_note_removal(group);
	group_lease_drop_unused(group->configd, group->dgid);
	loop_timer_cancel(&group->timer);
	revision_free(group->config, group->pending.after);
	owner_index_free(&group->owners);
	proto_free(group->pending.propose);
	proto_free(group->pending.after);
	proto_free(group->undecided);
	proto_free(group->incoming);
	gone_forget(&group->lost);
	gone_forget(&group->missed);
	group->configd->ops->disks_released(group->configd);
	group_claims_update(group->configd);
	exports_update(group->configd);
	free(group);
}

void group_config_set(struct group *group, Vx__Config *config)
{
	losses_tell(group->config, config);
	redundancy_log(group->config, config);
	touched_add(&group->touched, group->config, config);
	owner_index_update(&group->owners, group->config, config);
	revision_free(group->config, group->pending.after);
	group->config = config;
	disk_history_pin(group->configd->disks, group->dgid, config->dg->history);
	group->config_checked = config == group->pending.after;
	snprintf(group->name, sizeof(group->name), "%s", config->dg->name);
	group->state = GROUP_ENABLED;
	group->reason[0] = '\0';
	gone_review(group);
	backups_note_change(group);
}

uint64_t group_hash(const struct group *group)
{
	return group->config != NULL ? config_hash(group->config) : 0;
}

void group_disable(struct group *group, const char *reason)
{
	if (group->state != GROUP_DISABLED || strcmp(group->reason, reason) != 0) {
		log_err("dg=%s disabled: %s", group->name, reason);
	}
	group->outage_is_judged &= group->state == GROUP_DISABLED;
	group->state = GROUP_DISABLED;
	group->disabled_ms = clock_ms();
	snprintf(group->reason, sizeof(group->reason), "%s", reason);
}

bool group_is_shared(const struct group *group)
{
	return !group->configd->is_private;
}

bool group_is_managed(const Vx__Dg *dg)
{
	return dg->shared && managed_groups_have(dg->name, dg->dgid);
}

Vx__Activation group_activation(const struct group *group)
{
	return group_is_shared(group)
		       ? activation_get(&group->activation, group->configd->cluster.self)
		       : VX__ACTIVATION__ACT_EW;
}

struct remember_call {
	struct configd *configd;
	void (*done)(void *ctx, int error);
	void *ctx;
};

static void group_on_remembered(void *ctx, int error)
{
	struct remember_call *call = ctx;
	struct configd *configd = call->configd;
	bool unwritable = memory_is_unwritable(error);
	char reason[VX_REASON_MAX];

	if (unwritable && error != configd->group_context->memory_error) {
		memory_explain(configd->memory, error, reason);
		log_err("%s: the node goes on, but after a restart it cannot tell whether disks hold an old "
			"configuration; repair its file system", reason);
	}
	configd->group_context->memory_error = error;
	call->done(call->ctx, unwritable ? 0 : error);
	free(call);
}

void group_remember(struct group *group, const Vx__Config *config,
		    void (*done)(void *ctx, int error), void *ctx)
{
	struct remember_call *call = proto_grow(NULL, 0, sizeof(*call));
	const char *enabled[VX_COPIES_MAX];
	struct memory_group known = { .dgid = config->dg->dgid,
				      .name = config->dg->name,
				      .epoch = config->epoch,
				      .seq = config->seq,
				      .enabled = enabled };

	for (size_t i = 0; i < config->n_dm && known.enabled_count < VX_COPIES_MAX; i++) {
		if (config->dm[i]->nconfig) {
			enabled[known.enabled_count++] = config->dm[i]->diskid;
		}
	}
	*call = (struct remember_call){ group->configd, done, ctx };
	memory_put(group->configd->memory, &known, group_on_remembered, call);
}

void group_config_own(struct configd *configd, Vx__Config *config)
{
	bool shared = !configd->is_private;

	if (config->dg->shared != shared) {
		config->dg->activation = shared ? VX__ACTIVATION__ACT_SW : VX__ACTIVATION__ACT_EW;
	}
	config->dg->temporary = false;
	config->dg->locked_s = shared ? 0 : clock_wall_ms() / 1000;
	config->dg->shared = shared;
	proto_string_set(&config->dg->cluster, shared ? configd->cluster.cluster : "");
	proto_string_set(&config->dg->host, shared ? "" : configd->host);
}

void group_context_create(struct configd *configd)
{
	TAILQ_INIT(&configd->groups);
	configd->group_context = record_alloc(1, sizeof(*configd->group_context));
	TAILQ_INIT(&configd->group_context->loads);
}

bool group_transactions_ended(const struct configd *configd)
{
	const struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (group->txn.member != TXN_NONE || group->txn.master != TXN_IDLE) {
			return false;
		}
	}
	return true;
}
