// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator: survey, claim and close of all groups, as vxconfigd/reconfig/survey.c. */
#include "base/errors.h"
#include "tests/sim/sim_check.h"
#include "tests/sim/sim_disk.h"

/* All groups together. */
struct survey {
	uint32_t waiting;
	int error;
	bool is_provisional; /* R57: the claim must succeed in each group. */
	struct sim_disk_task sum;
};

static void survey_answered(struct sim *sim, uint32_t node, struct survey *survey)
{
	struct sim_configd *configd = &sim->node[node].configd;

	if (--survey->waiting == 0 && survey->sum.generation == configd->generation &&
	    configd->work == survey->sum.token) {
		configd->work = 0;
		clustd_ack_survey(sim, node, &survey->sum, survey->error);
	}
}

static void survey_add_member(struct sim_disk_task *sum, const struct view_member *member)
{
	for (size_t i = 0; i < sum->durable_count; i++) {
		if (sum->durable[i].nodeid == member->nodeid &&
		    sum->durable[i].incarnation == member->incarnation) {
			sum->durable[i].claims &= member->claims;
			return;
		}
	}
	if (sum->durable_count < VX_COUNT_OF(sum->durable)) {
		sum->durable[sum->durable_count++] = *member;
	}
}

bool survey_has_exported_disks(const struct sim *sim)
{
	return sim->options.seed % 5 == 3 && sim->options.nodes > 2;
}

static void survey_aborts(struct sim *sim, uint32_t node, uint64_t arg, void *ptr)
{
	(void)arg;
	(void)ptr;
	clustd_event(sim, node, &(struct view_event){ .type = VE_ABORT, .reason = "others went on without it" });
}

/* R28 must not end a member that was neither fenced nor shut out. Here every fencing turns its node off. */
static void survey_check_member(struct sim *sim, uint32_t node, const struct sim_disk_task *task)
{
	const struct sim_configd *configd = &sim->node[node].configd;
	const struct view_member *self = view_member_of(&configd->view, node);
	bool is_listed = false, is_unfenced = false;

	/* The core decides who is a member, because a paused vxconfigd of this model misses a leave. */
	if (view_current(sim->node[node].clustd.core) == NULL || !configd->member || self == NULL ||
	    task->op != DISK_READ || !task->has_content || !configd->group[task->group].have ||
	    task->found.epoch <= configd->view.epoch) {
		return;
	}
	for (size_t i = 0; i < task->durable_count; i++) {
		if (task->durable[i].nodeid == node && task->durable[i].incarnation == self->incarnation) {
			is_listed = true;
			is_unfenced |= task->durable[i].claims && survey_has_exported_disks(sim);
		}
	}
	if (is_unfenced) {
		((struct survey *)task->ptr)->error = -VX_E_STALE;
		sim_later(sim, SIM_IPC_US, PROC_CLUSTD, node, survey_aborts, 0, NULL);
	} else if (!is_listed) {
		sim_fail(sim, "I31 node %u would take itself for fenced", node);
	}
}

/* A group that cannot be read or claimed will be disabled. */
static void on_group(struct sim *sim, uint32_t node, struct sim_disk_task *task)
{
	const struct sim_configd *configd = &sim->node[node].configd;
	struct survey *survey = task->ptr;
	struct sim_disk_task *sum = &survey->sum;

	if (sum->generation == configd->generation && configd->work == sum->token) {
		survey_check_member(sim, node, task);
	}
	sum->max_epoch = task->max_epoch > sum->max_epoch ? task->max_epoch : sum->max_epoch;
	for (size_t i = 0; i < task->durable_count && task->op == DISK_READ; i++) {
		survey_add_member(sum, &task->durable[i]);
	}
	for (size_t i = 0; i < task->open_claims.count; i++) {
		open_claims_add(&sum->open_claims, task->open_claims.epoch[i]);
	}
	if (task->error != 0 || !configd->group[task->group].have || configd->group[task->group].disabled) {
		sum->error = -VX_E_MINORITY; /* as survey_group_is_shut() */
	}
	if (task->op == DISK_CLAIM && task->error != 0 && (task->error == -VX_E_STALE || survey->is_provisional)) {
		survey->error = task->error;
	} else if ((task->error != 0 || sim->copies_old) && configd->claimed > configd->view.epoch) {
		check_blind(sim, task->group, configd->claimed);
	}
	survey_answered(sim, node, survey);
}

void survey_sim_run(struct sim *sim, uint32_t node, const struct sim_work *work)
{
	struct sim_configd *configd = &sim->node[node].configd;
	struct survey *survey = sim_alloc(sim, sizeof(*survey));

	survey->waiting = 1;
	survey->sum.op = work->event == VE_SURVEYED ? DISK_READ
			 : work->event == VE_CLAIMED ? DISK_CLAIM
						     : DISK_CHECKPOINT;
	survey->sum.generation = configd->generation;
	survey->sum.token = work->serial;
	configd->claimed = survey->sum.op == DISK_CLAIM ? work->view->epoch : configd->claimed;
	survey->is_provisional = survey->sum.op == DISK_CLAIM && work->view->provisional;
	for (uint32_t i = 1; i <= sim->options.nodes && work->event == VE_SURVEYED && survey_has_exported_disks(sim); i++) {
		sim->node[i].is_shut_out |= (sim->node[node].told_nodes >> i & 1) == 0;
	}
	for (uint32_t group = sim->groups; group-- > 0;) {
		const struct sim_group *own = &configd->group[group];
		struct sim_disk_task *task = disk_task(sim, node, group, survey->sum.op);

		if (task->op == DISK_CHECKPOINT && (!own->have || own->disabled)) {
			continue;
		}
		task->content = own->now;
		task->epoch = task->op == DISK_CLAIM ? work->view->epoch : own->now.epoch;
		/*
		 * As survey_claim(). In every fourth seed two nodes leave the names out, so that R20 has to
		 * hold without R5. More nodes are not safe without the names (seed 479497).
		 */
		if (task->op == DISK_CLAIM && (sim->options.seed % 4 != 1 || sim->options.nodes > 2)) {
			task->member[0] = *view_member_of(work->view, node);
			task->member[1] = *view_member_of(work->view, work->view->master);
			task->member_count = CLAIMANTS;
		}
		task->done = on_group;
		task->ptr = survey;
		survey->waiting++;
		disk_submit(sim, node, task);
	}
	survey_answered(sim, node, survey);
}
