// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Asks this node's vxiod whether a disk still has a timed-out transfer, and the master, through
 * this node's vxconfigd, whether the node may take its disks away.
 */
#include "agent/adm/adm_leave.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "agent/adm/adm_query.h"
#include "agent/adm/adm_volumes.h"
#include "agent/adm/leave_policy.h"
#include "agent/adm/votes.h"
#include "base/errors.h"
#include "base/ipc/ipc.h"
#include "base/ipc/leave_words.h"
#include "base/limits.h"
#include "base/loop.h"
#include "base/mutant.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/text.h"
#include "base/timeouts.h"

#define REASONS_SIZE (8 * (size_t)VX_REASON_MAX)
#define AWAITS_DISK "its disks have answered"
#define AWAITS_PERMIT "it can take its exported disks away"

/* The operands of a question to the master. */
struct question {
	char *word[2];
	size_t count;
	char starting[sizeof(LEAVE_STARTING) + VX_NODENAME_MAX];
};

/* What the node has been told to wait for, as a line for each thing. */
struct wait {
	const struct adm_options *options;
	char reasons[REASONS_SIZE], shown[REASONS_SIZE];
	uint64_t began_ms, answered_ms, looked_ms;
	uint64_t end_ms; /* 0: never */
	struct leave_watch watch;
	bool has_unlogged_mirrors;
};

/* Returns the state of a member, which the caller frees; or else NULL. */
static Vx__Ipc *member_state(void)
{
	Vx__Ipc *answer = NULL;

	if (adm_ask_state(false, &answer) == 0 &&
	    answer->adm_state->state == VX__NODE_STATE__NODE_MEMBER &&
	    answer->adm_state->view != NULL) {
		return answer;
	}
	proto_free(answer);
	return NULL;
}

static void reasons_add_hang(struct wait *wait, const Vx__OpenBy *open)
{
	text_append(wait->reasons, REASONS_SIZE,
		    "\n\t%s/%s: I/O has timed out, and may still reach the disk", open->group,
		    open->volume);
}

/* The reasons get a line for each such volume. A vxiod that does not answer holds no stop up. */
static enum leave_hang hang_ask(struct wait *wait)
{
	Vx__Ipc *answer = NULL;

	wait->reasons[0] = '\0';
	if (adm_volumes_ask(&answer) != 0) {
		return LEAVE_HANG_NONE;
	}

	const Vx__IodReport *report = answer->iod_report;
	const enum leave_hang hang = leave_hang_of(report);

	for (size_t i = 0; i < report->n_open; i++) {
		if (leave_open_is_hang(report, report->open[i])) {
			reasons_add_hang(wait, report->open[i]);
		}
	}
	wait->has_unlogged_mirrors |= leave_has_unlogged_mirrors(report);
	proto_free(answer);
	return hang;
}

/* out_reasons gets a line for each thing to wait for. Returns an error if there is no answer. */
static int permit_ask(struct question *question, char *out_reasons)
{
	Vx__Request request = VX__REQUEST__INIT;
	Vx__Ipc msg = VX__IPC__INIT, *answer = NULL;
	struct ipc_call *call = NULL;
	int error = ipc_call_open(IPC_CONFIGD, &call);

	request.tool = "vxdctl";
	request.verb = "mayleave";
	request.operand = question->word;
	request.n_operand = question->count;
	msg.body_case = VX__IPC__BODY_REQUEST;
	msg.request = &request;
	if (error == 0) {
		error = ipc_call_ask(call, &msg, VX_ADM_ANSWER_MS, &answer);
		ipc_call_close(call);
	}
	if (error == 0 && (answer->body_case != VX__IPC__BODY_REPLY || answer->reply->progress ||
			   answer->reply->exit_code != 0)) {
		error = -VX_E_AGAIN;
	}
	out_reasons[0] = '\0';
	for (size_t i = 0; error == 0 && i < answer->reply->n_line; i++) {
		text_append(out_reasons, REASONS_SIZE, "\n\t%s", answer->reply->line[i]);
	}
	proto_free(answer);
	return error;
}

static bool wait_is_late(const struct wait *wait)
{
	return wait->end_ms != 0 && clock_ms() >= wait->end_ms;
}

static bool wait_is_long(const struct wait *wait)
{
	return clock_ms() - wait->began_ms >= VX_LEAVE_ASKED_MS;
}

static void wait_show(struct wait *wait, const char *awaited)
{
	if (wait->reasons[0] != '\0' && strcmp(wait->reasons, wait->shown) != 0) {
		printf("waits until %s:%s\n", awaited, wait->reasons);
		fflush(stdout);
		memcpy(wait->shown, wait->reasons, sizeof(wait->shown));
	}
}

static const char *own_name(const Vx__View *view)
{
	for (size_t i = 0; i < view->n_member; i++) {
		if (view->member[i]->nodeid == view->self) {
			return view->member[i]->name;
		}
	}
	return "";
}

static void pacemaker_look(struct wait *wait, const Vx__View *view)
{
	if (wait->looked_ms == 0 || clock_ms() - wait->looked_ms >= VX_LEAVE_LOOK_MS) {
		struct transition transition;
		const bool is_known = transition_query(own_name(view), &transition);

		wait->looked_ms = clock_ms();
		leave_watch_update(&wait->watch, is_known ? &transition : NULL, wait->looked_ms);
	}
}

static struct leave_advice pacemaker_consult(struct wait *wait, const Vx__View *view,
					     struct question *out_question)
{
	pacemaker_look(wait, view);

	const struct leave_advice advice = leave_watch_advise(&wait->watch, view);

	out_question->count = 0;
	if (advice.starting != NULL) {
		snprintf(out_question->starting, sizeof(out_question->starting), "%s%.*s",
			 LEAVE_STARTING, (int)strcspn(advice.starting, " "), advice.starting);
		out_question->word[out_question->count++] = out_question->starting;
	}
	if (advice.all_stop) {
		out_question->word[out_question->count++] = LEAVE_ALL_STOP;
	}
	return advice;
}

/* The steps of a wait return one of these, or the exit code of an error that they have printed. */
enum { STEP_MAY_LEAVE = 0, STEP_WAITS = -1 };

static int hang_step(struct wait *wait, const Vx__AdmState *state, enum leave_hang hang)
{
	pacemaker_look(wait, state->view);
	wait->answered_ms = clock_ms(); /* The master is not asked meanwhile. */
	wait_show(wait, AWAITS_DISK);
	if (wait_is_late(wait)) {
		return adm_error(ADM_STOP_HANGS, wait->options->timeout_s);
	}
	if (wait->options->yields && wait_is_long(wait) &&
	    leave_hang_gives_way(hang, &wait->watch, state->exports)) {
		return adm_error(ADM_STOP_HANG_YIELDS);
	}
	return STEP_WAITS;
}

/*
 * T31: nodes with mirrors without a log leave in turn, and the last one lets those be stopped. That
 * only saves a recovery, so it is not worth a long wait.
 */
static int unlogged_step(struct wait *wait, struct question *question)
{
	const bool waits = wait->has_unlogged_mirrors && !wait_is_long(wait) &&
			   !wait_is_late(wait) &&
			   (permit_ask(question, wait->reasons) != 0 || wait->reasons[0] != '\0');

	return waits ? STEP_WAITS : STEP_MAY_LEAVE;
}

/* A cluster that gives no answer for long has other troubles, which a stop may be meant to end. */
static int permit_step(struct wait *wait, const Vx__View *view)
{
	struct question question;
	const struct leave_advice advice = pacemaker_consult(wait, view, &question);

	if (view->n_member == 1 && advice.starting == NULL) {
		return unlogged_step(wait, &question);
	}
	if (permit_ask(&question, wait->reasons) == 0) {
		wait->answered_ms = clock_ms();
		if (wait->reasons[0] == '\0') {
			return STEP_MAY_LEAVE;
		}
	} else if (clock_ms() - wait->answered_ms >= VX_LEAVE_UNANSWERED_MS) {
		return STEP_MAY_LEAVE;
	}

	const bool is_late = wait_is_late(wait), is_long = wait_is_long(wait);

	if (is_long || is_late) { /* Every leave waits for a moment. */
		wait_show(wait, AWAITS_PERMIT);
	}
	if (is_late) {
		return adm_error(ADM_STOP_NEEDED, wait->options->timeout_s);
	}
	if (wait->options->yields && advice.gives_way && is_long) {
		return adm_error(ADM_STOP_YIELDS);
	}
	return STEP_WAITS;
}

/* The master is asked last, because its permit expires, and keeps other nodes from leaving. */
static int leave_step(struct wait *wait)
{
	Vx__Ipc *answer = member_state();
	int result = STEP_MAY_LEAVE;

	if (answer == NULL) {
		return result;
	}

	const enum leave_hang hang = hang_ask(wait);

	if (hang != LEAVE_HANG_NONE) {
		result = hang_step(wait, answer->adm_state, hang);
	} else if (answer->adm_state->exports) {
		result = permit_step(wait, answer->adm_state->view);
	} else if (answer->adm_state->view->n_member == 1 || !LIFE_MUTANT(T31_TURNS)) {
		result = unlogged_step(wait, &(struct question){ .count = 0 });
	}
	proto_free(answer);
	return result;
}

int adm_leave_await_permit(const struct adm_options *options, uint64_t end_ms)
{
	struct wait wait = {
		.options = options,
		.began_ms = clock_ms(),
		.end_ms = end_ms,
		.answered_ms = clock_ms(),
	};
	int result = STEP_MAY_LEAVE;

	while (!options->force && (result = leave_step(&wait)) == STEP_WAITS) {
		poll(NULL, 0, VX_LEAVE_ASK_MS);
	}
	return result;
}

/* A private group cannot be deported while its I/O may still land, so Pacemaker's stop of it would
 * fail. */
static bool private_io_hangs(struct wait *wait)
{
	Vx__Ipc *answer = NULL;

	if (adm_volumes_ask(&answer) != 0) {
		return false;
	}
	for (size_t i = 0; i < answer->iod_report->n_open; i++) {
		if (strcmp(answer->iod_report->open[i]->how, "overdue") == 0) {
			reasons_add_hang(wait, answer->iod_report->open[i]);
		}
	}
	proto_free(answer);
	return wait->reasons[0] != '\0';
}

/* Prints what a stop would wait for, and returns the reason in short; or else NULL. */
static const char *obstacle_find(struct wait *wait)
{
	struct question question = { .word = { LEAVE_PROBE }, .count = 1 };
	Vx__Ipc *answer = member_state();

	if (answer == NULL) {
		return NULL;
	}

	const struct votes votes = votes_ask(VX_SETTINGS_TOOL_MS);
	const bool exports = answer->adm_state->exports;
	const bool has_quorum_vote = answer->adm_state->view->n_member > 1 &&
				     votes_need_node(&votes, answer->adm_state->self);

	proto_free(answer);
	if (has_quorum_vote) {
		return "the other nodes would have no quorum without its Corosync; see "
		       "corosync-quorumtool -s";
	}
	if (hang_ask(wait) != LEAVE_HANG_NONE || private_io_hangs(wait)) {
		wait_show(wait, AWAITS_DISK);
		return "a disk has not answered its I/O";
	}
	if (!exports) {
		return NULL;
	}
	if (permit_ask(&question, wait->reasons) != 0) {
		return "the master does not answer";
	}
	wait_show(wait, AWAITS_PERMIT);
	return wait->reasons[0] != '\0' ? "others need its disks" : NULL;
}

int adm_maystop(const struct adm_options *options, int count, char **word)
{
	const uint64_t end_ms = clock_ms() + (UINT64_C(1000) * options->timeout_s);
	struct wait wait = { .options = options };

	(void)count, (void)word;
	for (const char *obstacle = NULL; (obstacle = obstacle_find(&wait)) != NULL;) {
		if (clock_ms() >= end_ms) {
			return adm_error(ADM_MAY_NOT_STOP, obstacle);
		}
		poll(NULL, 0, VX_LEAVE_LOOK_MS);
	}
	puts("this node may stop");
	return 0;
}
