// SPDX-License-Identifier: GPL-2.0-or-later
/* vxtask pause, resume, set and abort. */
#include "vxconfigd/cmd/operation/task_control.h"

#include <stdlib.h>
#include <string.h>

#include "base/id.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/print/print_task.h"
#include "vxconfigd/metadata/snapshot/fill_task.h"

static int task_control_find(const struct tool_io *io, const struct command *command,
			     Vx__Reply **out_reply)
{
	Vx__Request question = *command_request(command);

	question.verb = "list";
	question.n_flag = question.n_attr = 0;
	return client_call(&io->client, &question, false, out_reply);
}

static int task_control_change(const struct tool_io *io, const struct command *command,
			       const Vx__Task *task)
{
	Vx__Request request = *command_request(command);
	char *operand[] = { task->volume, task->type };
	uint8_t txid[ID_BYTES];
	Vx__Reply *reply;
	int exit_code;

	if (strcmp(task->type, FILL_TASK_TYPE) == 0) {
		return complain(io->err, request.tool, MSG_USAGE,
				"vxsnap syncpause and syncresume control the fill of a volume");
	}
	id_make_txn(txid);
	request.txid.data = txid;
	request.group = task->group;
	request.operand = operand;
	request.n_operand = strcmp(request.verb, "abort") == 0 ? 2 : 1;
	exit_code = client_call(&io->client, &request, command_changes(command), &reply);
	if (reply != NULL) {
		tool_print_lines(reply, io->out);
		vx__reply__free_unpacked(reply, NULL);
	}
	return exit_code;
}

int task_control(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	const struct task_choice choice = { .group = request->group,
					    .word = request->operand,
					    .word_count = request->n_operand };
	struct task_row *row = NULL;
	size_t count, found = 0, tagged = 0, parts = 0;
	Vx__Reply *reply;
	int exit_code;

	if (strcmp(request->verb, "set") == 0 && request->n_attr == 0) {
		return complain(io->err, request->tool, MSG_USAGE, "set: name an attribute: slow=MS");
	}
	exit_code = task_control_find(io, command, &reply);
	count = exit_code == 0 ? print_task_collect(reply, &choice, &row) : 0;
	for (size_t i = 0; i < count; i++) {
		if (row[i].task->author == NULL) { /* else a change that waits */
			tagged += strcmp(row[i].task->tag, request->operand[0]) == 0;
			row[found++] = row[i];
			parts += strcmp(row[i].task->upper, request->operand[0]) == 0 &&
				 strcmp(row[i].task->group, row[0].task->group) == 0;
		}
	}
	if (exit_code == 0 && (found == 0 || (found > 1 && tagged < found && parts < found))) {
		exit_code = found == 0 ? complain(io->err, request->tool, SAY_TASK_NONE,
						  request->operand[0])
				       : complain(io->err, request->tool, SAY_TASK_WHICH,
						  request->operand[0]);
	} else if (exit_code == 0) {
		for (size_t i = 0; i < found; i++) { /* a tag or a layered volume stands for all its tasks */
			exit_code = task_control_change(io, command, row[i].task) ?: exit_code;
		}
	}
	free(row);
	proto_free(reply);
	return exit_code;
}
