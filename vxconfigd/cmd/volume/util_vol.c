// SPDX-License-Identifier: GPL-2.0-or-later
/* vxvol: start, stop and set volumes. */
#include <string.h>

#include "base/errors.h"
#include "base/id.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/cmd/volume/start_all.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/volume/scrub.h"
#include "vxconfigd/cmd/volume/verify_volume.h"

static const struct tool_option vxvol_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	OPTION_ROW_FORCE,
	{ 'b', "background", NULL, OPTION_LOCAL, "verify: do not wait for the result" },
	OPTION_ROW_WORDS("bg, slow[=MS], iosize=SIZE; verify: fix repairs, all skips nothing"),
	OPTION_ROW_TASK_TAG,
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_JSON,
	OPTION_ROW_END,
};

static const struct tool_example vxvol_examples[] = {
	{ "after a cluster start: bring all volumes of a group into use",
	  "vxvol -g data startall" },
	{ "read from the plex on the near disk", "vxvol -g data rdpol prefer vol1 vol1-01" },
	{ "are the mirrors in sync? Applications may keep writing", "vxvol -g data verify vol1" },
	{ "let all nodes use a volume at the same time", "vxvol -g data set exclusive=off vol1" },
	{ "keep the other nodes from an exclusive volume", "vxvol -g data hold vol1" },
	{ "stop a volume; refused while it is open anywhere", "vxvol -g data stop vol1" },
	EXAMPLE_ROW_END,
};

const struct tool vxvol_tool = {
	.name = "vxvol",
	.purpose = "start, stop and set volumes",
	.option = vxvol_options,
	.example = vxvol_examples,
	.see_also = "vxassist(8), vxrecover(8), vxinfo(8), vxintro(8)",
};

/*
 * -f does not mark mirrors that are in sync for recovery. The stop is first tried
 * without it, and is forced only if a node refuses that for another reason than an open volume.
 */
static int stop_forced(const struct tool_io *io, const struct command *command)
{
	Vx__Request gentle = *command_request(command);
	struct client client = io->client;
	Vx__Reply *reply = NULL;

	gentle.n_flag = 0;
	client.caller_tells = true;

	int exit_code = client_call(&client, &gentle, true, &reply);
	bool refused = reply != NULL && reply->n_message > 0 &&
		       reply->message[reply->n_message - 1]->number == MSG_NODE_REFUSED &&
		       exit_code != vx_exit_code(-VX_E_OPEN);

	if (reply != NULL && !refused) {
		complain_reply(io->err, gentle.tool, reply);
	}
	proto_free(reply);
	if (!refused) {
		return exit_code;
	}
	id_make_txn(command_request(command)->txid.data);
	return operation_run(io, command_request(command), false);
}

int vxvol_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxvol_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}

	Vx__Request *request = command_request(command);
	bool background = command_is_background(command);

	/* The volume has no device until it is zeroed, so init zero waits. */
	if (command_is(command, VERB_vxvol_resync) ||
	    (command_is(command, VERB_vxvol_init) && strcmp(request->operand[0], "zero") == 0)) {
		return tool_end(io, command, operation_run(io, request, !background));
	}
	if ((command_is(command, VERB_vxvol_stop) || command_is(command, VERB_vxvol_stopall)) &&
	    command_has(command, "force") && command_changes(command)) {
		return tool_end(io, command, stop_forced(io, command));
	}
	if (request_attr(request, "len") != NULL) {
		command_verb_set(command, "setlen");
	}
	if (command_is(command, VERB_vxvol_startall) || command_is(command, VERB_vxvol_stopall)) {
		return tool_end(io, command, start_all(io, command));
	}
	if (command_is(command, VERB_vxvol_verifyall)) {
		return tool_end(io, command, scrub_run(io, command));
	}
	if (command_is(command, VERB_vxvol_verify)) {
		return tool_end(io, command, verify_request(io, command, request));
	}
	return tool_do(io, command, NULL);
}
