// SPDX-License-Identifier: GPL-2.0-or-later
/* Asks the master, through this node's vxconfigd, whether the node may take its disks away. */
#include "agent/adm/adm_leave.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "agent/adm/adm_query.h"
#include "base/errors.h"
#include "base/ipc/ipc.h"
#include "base/limits.h"
#include "base/loop.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/text.h"
#include "base/timeouts.h"

#define REASONS_SIZE (8 * (size_t)VX_REASON_MAX)

static bool node_serves_others(void)
{
	Vx__Ipc *answer = NULL;
	const bool serves = adm_ask_state(false, &answer) == 0 && answer->adm_state->exports &&
			    answer->adm_state->state == VX__NODE_STATE__NODE_MEMBER &&
			    answer->adm_state->view != NULL &&
			    answer->adm_state->view->n_member > 1;

	proto_free(answer);
	return serves;
}

/* out_reasons gets a line for each thing to wait for. Returns an error if there is no answer. */
static int permit_ask(char *out_reasons)
{
	Vx__Request request = VX__REQUEST__INIT;
	Vx__Ipc msg = VX__IPC__INIT, *answer = NULL;
	struct ipc_call *call = NULL;
	int error = ipc_call_open(IPC_CONFIGD, &call);

	request.tool = "vxdctl";
	request.verb = "mayleave";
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

/* A cluster that gives no answer for long has other troubles, which a stop may be meant to end. */
int adm_leave_await_permit(const struct adm_options *options, uint64_t end_ms)
{
	char reasons[REASONS_SIZE], shown[REASONS_SIZE] = "";
	uint64_t answered_ms = clock_ms();

	while (!options->force && node_serves_others()) {
		if (permit_ask(reasons) == 0) {
			answered_ms = clock_ms();
			if (reasons[0] == '\0') {
				break;
			}
			if (strcmp(reasons, shown) != 0) {
				printf("waits until it can take its exported disks away:%s\n",
				       reasons);
				fflush(stdout);
				memcpy(shown, reasons, sizeof(shown));
			}
		} else if (clock_ms() - answered_ms >= VX_LEAVE_UNANSWERED_MS) {
			break;
		}
		if (end_ms != 0 && clock_ms() >= end_ms) {
			return adm_error(ADM_STOP_NEEDED, options->timeout_s);
		}
		poll(NULL, 0, VX_LEAVE_ASK_MS);
	}
	return 0;
}
