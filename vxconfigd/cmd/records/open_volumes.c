// SPDX-License-Identifier: GPL-2.0-or-later
/* Which volumes are open on this node. */
#include "vxconfigd/cmd/records/open_volumes.h"

#include <string.h>

#include "base/errors.h"
#include "base/ipc/ipc.h"
#include "base/ipc/ipc_utility.h"
#include "base/loop.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/timeouts.h"

int open_volumes_ask(Vx__Ipc **out_answer)
{
	uint64_t deadline_ms = clock_ms() + VX_STATUS_ANSWER_MS;
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc question = VX__IPC__INIT;
	struct ipc_call *call = NULL;
	Vx__Ipc *answer = NULL;
	int error = ipc_call_open_look(IPC_IOD, ipc_check_deadline, &deadline_ms, &call);

	if (error != 0) {
		return error;
	}
	query.opens = true;
	question.body_case = VX__IPC__BODY_IOD_QUERY;
	question.iod_query = &query;
	error = ipc_call_ask(call, &question, VX_STATUS_ANSWER_MS, &answer);
	ipc_call_close(call);
	if (error != 0) {
		return error;
	}
	if (answer->body_case != VX__IPC__BODY_IOD_REPORT) {
		error = answer->error ?: -VX_E_PROTO;
		proto_free(answer);
		return error;
	}
	*out_answer = answer;
	return 0;
}

bool open_volumes_has(const Vx__Ipc *answer, const char *group, const char *volume)
{
	for (size_t i = 0; answer != NULL && i < answer->iod_report->n_open; i++) {
		const Vx__OpenBy *open = answer->iod_report->open[i];

		if (strcmp(open->group, group) == 0 && strcmp(open->volume, volume) == 0) {
			return true;
		}
	}
	return false;
}
