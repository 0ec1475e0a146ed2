// SPDX-License-Identifier: GPL-2.0-or-later
/* Asks the master, through this node's vxconfigd, whether the node may take its disks away. */
#include "agent/adm/adm_leave.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "agent/adm/adm_query.h"
#include "agent/adm/leave_policy.h"
#include "base/errors.h"
#include "base/ipc/ipc.h"
#include "base/ipc/leave_words.h"
#include "base/limits.h"
#include "base/loop.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/text.h"
#include "base/timeouts.h"

#define REASONS_SIZE (8 * (size_t)VX_REASON_MAX)

/* The operands of a question to the master. */
struct question {
	char *word[2];
	size_t count;
	char starting[sizeof(LEAVE_STARTING) + VX_NODENAME_MAX];
};

/* What the node has been told to wait for, as a line for each thing. */
struct wait {
	char reasons[REASONS_SIZE], shown[REASONS_SIZE];
	uint64_t began_ms, answered_ms, looked_ms;
	struct leave_watch watch;
};

/* Returns the state of a member that exports disks, which the caller frees; or else NULL. */
static Vx__Ipc *host_state(void)
{
	Vx__Ipc *answer = NULL;

	if (adm_ask_state(false, &answer) == 0 && answer->adm_state->exports &&
	    answer->adm_state->state == VX__NODE_STATE__NODE_MEMBER &&
	    answer->adm_state->view != NULL) {
		return answer;
	}
	proto_free(answer);
	return NULL;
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

static void wait_show(struct wait *wait)
{
	if (wait->reasons[0] != '\0' && strcmp(wait->reasons, wait->shown) != 0) {
		printf("waits until it can take its exported disks away:%s\n", wait->reasons);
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

static struct leave_advice pacemaker_consult(struct wait *wait, const Vx__View *view,
					     struct question *out_question)
{
	if (wait->looked_ms == 0 || clock_ms() - wait->looked_ms >= VX_LEAVE_LOOK_MS) {
		struct transition transition;
		const bool is_known = transition_query(own_name(view), &transition);

		wait->looked_ms = clock_ms();
		leave_watch_update(&wait->watch, is_known ? &transition : NULL, wait->looked_ms);
	}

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

/* A cluster that gives no answer for long has other troubles, which a stop may be meant to end. */
int adm_leave_await_permit(const struct adm_options *options, uint64_t end_ms)
{
	struct wait wait = { .began_ms = clock_ms(), .answered_ms = clock_ms() };

	for (Vx__Ipc *state = NULL; !options->force && (state = host_state()) != NULL;) {
		const bool is_alone = state->adm_state->view->n_member == 1;
		struct question question;
		const struct leave_advice advice =
			pacemaker_consult(&wait, state->adm_state->view, &question);

		proto_free(state);
		if (is_alone && advice.starting == NULL) {
			break;
		}
		if (permit_ask(&question, wait.reasons) == 0) {
			wait.answered_ms = clock_ms();
			if (wait.reasons[0] == '\0') {
				break;
			}
		} else if (clock_ms() - wait.answered_ms >= VX_LEAVE_UNANSWERED_MS) {
			break;
		}

		const bool is_late = end_ms != 0 && clock_ms() >= end_ms;
		const bool is_long = clock_ms() - wait.began_ms >= VX_LEAVE_ASKED_MS;

		if (is_long || is_late) { /* Every leave waits for a moment. */
			wait_show(&wait);
		}
		if (is_late) {
			return adm_error(ADM_STOP_NEEDED, options->timeout_s);
		}
		if (options->yields && advice.gives_way && is_long) {
			return adm_error(ADM_STOP_YIELDS);
		}
		poll(NULL, 0, VX_LEAVE_ASK_MS);
	}
	return 0;
}

int adm_maystop(const struct adm_options *options, int count, char **word)
{
	const uint64_t end_ms = clock_ms() + (UINT64_C(1000) * options->timeout_s);
	struct question question = { .word = { LEAVE_PROBE }, .count = 1 };
	struct wait wait = { .began_ms = 0 };

	(void)count, (void)word;
	for (Vx__Ipc *state = NULL; (state = host_state()) != NULL;) {
		proto_free(state);

		const int error = permit_ask(&question, wait.reasons);

		if (error == 0 && wait.reasons[0] == '\0') {
			break;
		}
		wait_show(&wait);
		if (clock_ms() >= end_ms) {
			return adm_error(ADM_MAY_NOT_STOP, error == 0
								   ? "others need its disks"
								   : "the master does not answer");
		}
		poll(NULL, 0, VX_LEAVE_LOOK_MS);
	}
	puts("this node may stop");
	return 0;
}
