// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * For the coordinator of a new view (R5): what the copies of every shared group of this cluster say
 * about epochs and views; the claim of a new epoch. For a joiner (R22): what it sees. For the last member: the word that nobody is
 * left (R12).
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/group/exports.h"
#include "vxconfigd/group/leaving.h"
#include "vxconfigd/group/shelf.h"
#include "vxconfigd/reconfig/cfg_part.h"
#include "vxconfigd/group/closing.h"
#include "vxconfigd/metadata/placement/hosts.h"
#include "vxconfigd/group/private.h"
#include "vxconfigd/reconfig/look.h"
#include "vxconfigd/request/request_queue.h"

struct survey {
	struct configd *configd;
	Vx__StepRun *run;
	uint64_t generation;
	unsigned int waiting;
	uint64_t max_epoch;
	Vx__Member **durable;
	size_t durable_count;
	struct open_claims open_claims;
	size_t shut_groups, other_groups; /* R57: those that a lost node can no longer write, and the rest */
	Vx__Look *look; /* LOOK: what this node sees (R22) */
	int error;
	char reason[VX_REASON_MAX];
};

struct survey_group {
	struct survey *survey;
	char name[VX_NAME_MAX + 1], dgid[DISK_ID_SIZE];
};

/* Not if something newer was asked for since: nobody waits for the answer then. */
static bool survey_is_asked_for(const struct survey *survey)
{
	const struct steps *steps = survey->configd->steps;

	return survey->generation == steps->generation && steps->work != NULL &&
	       steps->work->serial == survey->run->serial;
}

/* R57: returns true if each group of this member and of the disks has been counted as shut. */
static bool survey_can_shut_out(const struct survey *survey)
{
	const struct configd *configd = survey->configd;
	const struct group *group;
	size_t count = 0;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		count += !group->gone;
	}
	return count > 0 && count == survey->shut_groups && survey->other_groups == 0 && configd->cluster.member &&
	       !configd->is_private;
}

static void survey_answered(struct survey *survey)
{
	struct configd *configd = survey->configd;
	Vx__StepRun **slot = &configd->steps->work;
	Vx__StepAck ack = VX__STEP_ACK__INIT;

	if (survey_is_asked_for(survey)) {
		steps_moved(configd);
	}
	if (--survey->waiting > 0) {
		return;
	}
	if (survey_is_asked_for(survey)) {
		if (configd->cluster.epoch_floor > survey->max_epoch) {
			survey->max_epoch = configd->cluster.epoch_floor;
		}
		ack.error = survey->error;
		ack.reason = survey->reason;
		ack.max_epoch = survey->max_epoch;
		ack.durable = survey->durable;
		ack.n_durable = survey->durable_count;
		ack.open_claim = survey->open_claims.epoch;
		ack.n_open_claim = survey->open_claims.count;
		ack.look = survey->look;
		ack.can_shut_out = survey_can_shut_out(survey);
		clust_ack_found(configd->clust, survey->run, &ack);
		proto_free(*slot);
		*slot = NULL;
	}
	proto_free_list(survey->durable, survey->durable_count);
	proto_free(survey->look);
	proto_free(survey->run);
	free(survey);
}

static void survey_epoch(struct survey *survey, uint64_t epoch)
{
	if (epoch > survey->max_epoch) {
		survey->max_epoch = epoch;
	}
}

static void survey_add_member(struct survey *survey, const Vx__Member *member)
{
	for (size_t i = 0; i < survey->durable_count; i++) {
		if (survey->durable[i]->nodeid == member->nodeid &&
		    survey->durable[i]->incarnation == member->incarnation) {
			survey->durable[i]->claims &= member->claims;
			return;
		}
	}
	PROTO_ADD(survey->durable, survey->durable_count, proto_clone(member));
}

static void survey_on_read(void *ctx, struct copies_found *found);

static void survey_read_again(void *ctx)
{
	struct survey_group *item = ctx;
	struct copies *copies = shelf_open(item->survey->configd->shelf, item->dgid, NULL);

	if (copies != NULL) {
		copies_read(copies, UINT64_MAX, survey_on_read, item);
	} else {
		survey_answered(item->survey);
		free(item);
	}
}

/* A vxconfigd that has started in a closed view knows that view and its groups only from vxclustd and the local state. */
static const Vx__View *survey_view_of_group(const struct survey *survey, const char *dgid)
{
	struct configd *configd = survey->configd;
	const Vx__View *view = survey->run->view;
	struct memory_group remembered;

	if (group_find(configd, dgid) != NULL) {
		return configd->cluster.member ? configd->cluster.view : NULL;
	}
	return view != NULL && memory_get(configd->memory, dgid, &remembered) && remembered.epoch == view->epoch &&
	       !LIFE_MUTANT(R28_RESTARTED) ? view : NULL;
}

/* R28: returns true if others have run a group of this member in a later view without it. */
static bool survey_is_left_behind(const struct survey *survey, const char *dgid,
				  const struct copies_found *found)
{
	const struct group *group = group_find(survey->configd, dgid);
	const Vx__View *view = survey->configd->is_private ? NULL : survey_view_of_group(survey, dgid);
	const Vx__Member *self = view != NULL ? cview_member(view, view->self) : NULL;

	if (self == NULL || found->config == NULL || found->config->epoch <= view->epoch) {
		return false;
	}
	if (found->config->dg->fss && group != NULL && group->config == NULL) {
		return false; /* R34: this node has waited for the newer copies, and has not run the group. */
	}
	for (size_t i = 0; i < found->durable_count; i++) {
		if (found->durable[i]->nodeid == self->nodeid && !found->durable[i]->claims &&
		    found->durable[i]->incarnation == self->incarnation) {
			return false;
		}
	}
	return true;
}

/* R34: returns true if the group cannot start in this view, so that its former members need no fencing yet. */
static bool survey_defers_fencing(struct configd *configd, const char *dgid, const struct copies_found *found)
{
	const struct group *group = group_find(configd, dgid);

	return found->error != 0 && found->config != NULL && found->config->dg->fss &&
	       (group == NULL || group->config == NULL) && !configd->steps->proof_asked &&
	       !configd->cluster.wait_fencing && request_import_waiting(configd, dgid) == NULL &&
	       !LIFE_MUTANT(R34_DEFER);
}

static void survey_add_writers(struct survey *survey, const struct copies_found *found)
{
	for (size_t i = 0; i < found->durable_count; i++) {
		survey_add_member(survey, found->durable[i]);
	}
	for (size_t i = 0; i < found->claimant_count; i++) {
		survey_add_member(survey, found->claimant[i]);
	}
	for (size_t i = 0; i < found->open_claims.count; i++) {
		open_claims_add(&survey->open_claims, found->open_claims.epoch[i]);
	}
}

static bool survey_is_only_exported(const struct configd *configd, const Vx__Config *config)
{
	return config == NULL || ((hosts_have_all_disks(config) || LIFE_MUTANT(R57_SHARED)) && !exports_have_moved(configd, config));
}

/* R57. A lost master may be writing to the disks of a pending change. */
static bool survey_group_is_shut(struct configd *configd, const char *dgid, const struct copies_found *found)
{
	const struct group *group = group_find(configd, dgid);

	return group != NULL && group->state == GROUP_ENABLED && group->config != NULL &&
	       (found->error == 0 || (found->blocking && LIFE_MUTANT(R57_HALF))) &&
	       survey_is_only_exported(configd, found->config) && survey_is_only_exported(configd, group->config) &&
	       survey_is_only_exported(configd, group->pending.after);
}

static void survey_on_read(void *ctx, struct copies_found *found)
{
	struct survey_group *item = ctx;
	struct survey *survey = item->survey;
	struct configd *configd = survey->configd;

	if (configd->is_private && survey_is_asked_for(survey) &&
	    private_must_wait(configd, item->dgid, found, request_import_waiting(configd, item->dgid) != NULL)) {
		group_lease_when_ready(configd, item->dgid, survey_read_again, item);
		return;
	}
	if (survey_is_asked_for(survey) && survey_is_left_behind(survey, item->dgid, found)) {
		survey->error = -VX_E_STALE;
		snprintf(survey->reason, sizeof(survey->reason),
			 "this node was fenced: another one has used disk group %s without it", item->name);
		clust_abort(configd->clust, survey->reason);
	}
	if (survey_group_is_shut(configd, item->dgid, found)) {
		survey->shut_groups++;
	} else {
		survey->other_groups++;
	}
	survey_epoch(survey, found->max_epoch);
	if (!survey_defers_fencing(configd, item->dgid, found)) {
		survey_add_writers(survey, found);
	}
	if (found->error != 0) { /* the group will be disabled; the view goes on */
		log_warning("dg=%s survey: %s", item->name, found->reason);
	}
	survey_answered(survey);
	free(item);
}

static const char *survey_label(void *ctx, const char *diskid)
{
	const struct disk *disk = disk_by_id(ctx, diskid);

	return disk != NULL ? disk->label.cluster : NULL;
}

Vx__Config *survey_take_looked(struct configd *configd, const char *dgid)
{
	struct steps *steps = configd->steps;

	for (size_t i = 0; i < steps->looked_count; i++) {
		Vx__Config *config = steps->looked[i];

		if (strcmp(config->dg->dgid, dgid) == 0) {
			steps->looked[i] = steps->looked[--steps->looked_count];
			return config;
		}
	}
	return NULL;
}

void survey_forget_looked(struct configd *configd)
{
	struct steps *steps = configd->steps;

	while (steps->looked_count > 0) {
		proto_free(steps->looked[--steps->looked_count]);
	}
	free(steps->looked);
	steps->looked = NULL;
}

static void survey_on_looked(void *ctx, struct copies_found *found)
{
	struct survey_group *item = ctx;
	struct survey *survey = item->survey;
	struct configd *configd = survey->configd;

	if (found->config != NULL && exports_reclaim(configd, found->config)) {
		exports_update(configd);
	}
	look_add_group(survey->look, item->dgid, found->config, configd->cluster.cluster,
		       survey_label, configd->disks);
	if (found->config != NULL) {
		PROTO_ADD(configd->steps->looked, configd->steps->looked_count, found->config);
		found->config = NULL;
	}
	survey_answered(survey);
	free(item);
}

static void survey_on_claimed(void *ctx, int error, uint64_t max_epoch, const char *reason)
{
	struct survey_group *item = ctx;
	struct survey *survey = item->survey;
	const bool needs_all = survey->run->view != NULL && survey->run->view->provisional && !LIFE_MUTANT(R57_HALF);

	survey_epoch(survey, max_epoch);
	if (error == -VX_E_STALE || (error != 0 && needs_all)) {
		survey->error = error;
		snprintf(survey->reason, sizeof(survey->reason), "%s", reason);
	} else if (error != 0) { /* it cannot be written by anybody: disabled at the next step */
		log_warning("dg=%s claim: %s: %s", item->name, vx_strerror(error), reason);
	}
	survey_answered(survey);
	free(item);
}

static void survey_on_closed(void *ctx, int error, const char *reason)
{
	struct survey_group *item = ctx;

	if (error != 0) { /* the next start waits for the fencing of nobody: it recovers instead */
		log_warning("dg=%s not marked as closed: %s", item->name, reason);
	}
	survey_answered(item->survey);
	free(item);
}

/* Who may write copies in the view that is claimed, before they name its members (R5). */
static void survey_claim(struct survey *survey, struct copies *copies, struct survey_group *item)
{
	static const Vx__View none = VX__VIEW__INIT;
	const Vx__View *view = survey->run->view != NULL ? survey->run->view : &none;
	const Vx__Member *member[CLAIMANTS] = { cview_member(view, view->self),
						cview_member(view, view->master) };
	struct private_claimant by[CLAIMANTS] = { 0 };

	for (size_t i = 0; i < CLAIMANTS; i++) {
		if (member[i] != NULL) {
			by[i] = (struct private_claimant){ member[i]->nodeid, member[i]->nid,
							   member[i]->incarnation };
		}
	}
	copies_claim(copies, view->epoch, by, survey_on_claimed, item);
}

static void survey_group(struct survey *survey, const struct disk_label *label)
{
	struct shelf *shelf = survey->configd->shelf;
	struct group *group = group_find(survey->configd, label->dgid);
	struct copies *copies =
		shelf_open(shelf, label->dgid, group != NULL ? group->config : NULL);
	struct survey_group *item;

	if (copies == NULL) {
		return;
	}
	item = proto_grow(NULL, 0, sizeof(*item));
	*item = (struct survey_group){ .survey = survey };
	snprintf(item->name, sizeof(item->name), "%s", label->group);
	snprintf(item->dgid, sizeof(item->dgid), "%s", label->dgid);
	survey->waiting++;
	if (survey->run->step == VX__STEP__STEP_LOOK) {
		copies_read(copies, UINT64_MAX, survey_on_looked, item);
	} else if (survey->run->step == VX__STEP__STEP_SURVEY) {
		copies_read(copies, UINT64_MAX, survey_on_read, item);
	} else {
		survey_claim(survey, copies, item);
	}
}

static bool survey_is_ours(struct configd *configd, const struct disk *disk)
{
	return disk->error == 0 && !disk->duplicate && group_owns_label(configd, &disk->label) &&
	       !leaving_keeps_closed(configd, disk->label.dgid) && (!configd->is_private || private_is_expected(configd, disk->label.dgid));
}

static int survey_compare(const void *a, const void *b)
{
	const struct disk *const *left = a, *const *right = b;

	return strcmp((*left)->label.dgid, (*right)->label.dgid);
}

/* The disks of this cluster in order of their groups: each group once. */
static void survey_groups(struct survey *survey)
{
	struct configd *configd = survey->configd;
	const struct disk **ours = proto_grow(NULL, disk_count(configd->disks), sizeof(*ours));
	size_t count = 0;

	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		if (survey_is_ours(configd, disk_at(configd->disks, i))) {
			ours[count++] = disk_at(configd->disks, i);
		}
	}
	qsort(ours, count, sizeof(*ours), survey_compare);
	for (size_t i = 0; i < count; i++) {
		if (i == 0 || survey_compare(&ours[i - 1], &ours[i]) != 0) {
			survey_group(survey, &ours[i]->label);
		}
	}
	free(ours);
}

/* Disks whose labels name another cluster: of our groups, if the master says so. */
static void survey_foreign(struct survey *survey)
{
	struct configd *configd = survey->configd;

	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);

		if (disk->error == 0 && disk->label.shared && disk->label.dgid[0] != '\0' &&
		    !survey_is_ours(configd, disk) && !disk->duplicate) {
			look_add_foreign(survey->look, disk->label.dgid, disk->label.cluster);
		}
	}
}

static void survey_on_scanned(void *ctx)
{
	struct survey *survey = ctx;

	if (survey_is_asked_for(survey)) {
		survey_groups(survey);
		if (survey->look != NULL) {
			survey_foreign(survey);
		}
	}
	survey_answered(survey);
}

static void survey_on_exported(void *ctx, int error, const char *reason)
{
	(void)error, (void)reason; /* A disk that cannot be served keeps no node out. */
	survey_on_scanned(ctx);
}

/* R30: vxclustd knows the node's exports before it joins. */
static void survey_export(void *ctx)
{
	exports_send(((struct survey *)ctx)->configd, survey_on_exported, ctx);
}

static bool survey_goes_on(void *ctx)
{
	const struct survey_group *item = ctx;

	return survey_is_asked_for(item->survey);
}

/* A checkpoint of the same content that names nobody (R12). */
static void survey_on_stamped(void *ctx)
{
	struct survey_group *item = ctx;
	struct configd *configd = item->survey->configd;
	const struct group *group = survey_goes_on(item) ? group_find(configd, item->dgid) : NULL;
	struct copies *copies;

	if (group == NULL || group->state != GROUP_ENABLED) {
		survey_on_closed(item, -VX_E_RECONF, "the view was closed");
		return;
	}
	copies = shelf_set(configd->shelf, group->config);
	if (copies == NULL) {
		survey_on_closed(item, -VX_E_NODISK, "it has no disk for a copy");
		return;
	}
	copies_close(copies, group->config, survey_on_closed, item);
}

/* The last member leaves. It has just looked at the disks: none that hangs gets a stamp (D25). */
static void survey_close(void *ctx)
{
	struct survey *survey = ctx;
	const struct group *group;

	TAILQ_FOREACH(group, &survey->configd->groups, next)
	{
		struct survey_group *item;

		if (!survey_is_asked_for(survey) || group->gone || group->state != GROUP_ENABLED) {
			continue;
		}
		item = proto_grow(NULL, 0, sizeof(*item));
		*item = (struct survey_group){ .survey = survey };
		snprintf(item->name, sizeof(item->name), "%s", group->name);
		snprintf(item->dgid, sizeof(item->dgid), "%s", group->dgid);
		survey->waiting++;
		closing_stamp(survey->configd, group->config, survey_goes_on, survey_on_stamped, item);
	}
	survey_answered(survey);
}

void survey_run(struct configd *configd, const Vx__StepRun *run)
{
	struct survey *survey = proto_grow(NULL, 0, sizeof(*survey));

	memset(survey, 0, sizeof(*survey));
	survey->configd = configd;
	survey->run = proto_clone(run);
	survey->generation = configd->steps->generation;
	survey->waiting = 1;
	steps_begin(configd, &configd->steps->work, run, "reading configuration copies");
	if (run->step == VX__STEP__STEP_LOOK) {
		survey->look = PROTO_NEW(vx__look, Vx__Look);
		proto_string_set(&survey->look->node, configd->cluster.node);
		survey_forget_looked(configd);
		if (!configd->enabled) {
			survey->error = -VX_E_NODAEMON;
			snprintf(survey->reason, sizeof(survey->reason),
				 "vxconfigd is not enabled: it was disabled on this node (vxdctl "
				 "enable)");
		}
	}
	if (run->step == VX__STEP__STEP_CLAIM && run->view != NULL) {
		configd->steps->claimed = run->view->epoch;
	}
	if (run->step == VX__STEP__STEP_CLOSE) {
		disk_scan(configd->disks, survey_close, survey);
	} else if (run->step == VX__STEP__STEP_LOOK) {
		disk_scan(configd->disks, survey_export, survey);
	} else if (run->step == VX__STEP__STEP_SURVEY) {
		disk_scan(configd->disks, survey_on_scanned, survey);
	} else { /* the disks were read a moment ago, by the survey */
		survey_on_scanned(survey);
	}
}
