// SPDX-License-Identifier: GPL-2.0-or-later
/* vxvol: start, stop and set volumes. */
#include <string.h>

#include "base/errors.h"
#include "base/id.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/compat.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/tools/copy_command.h"
#include "vxconfigd/cmd/tools/start_all.h"
#include "vxconfigd/cmd/tools/utilities.h"
#include "vxconfigd/cmd/tools/verify_volume.h"
#include "vxconfigd/cmd/tools/volume_sync_wait.h"

static const struct tool_option vxvol_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n', "init start stop startall stopall resync verify rdpol set"),
	OPTION_ROW_FORCE(NULL),
	OPTION_ROW_WORDS("bg, slow[=MS], iosize=SIZE; verify: fix repairs mismatches", "init start startall resync verify"),
	OPTION_ROW_TASK_TAG("init start startall resync"),
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_JSON("verify"),
	OPTION_ROW_END,
};

static const struct tool_verb vxvol_verbs[] = {
	{ "start", "VOLUME ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "make volumes usable; resynchronises mirrors that may differ" },
	{ "init", "clean VOLUME [PLEX] | active|zero VOLUME", 2, 3, GROUP_NEEDED, true, false, NULL,
	  "after vxmake: choose the plex with the data, start, or zero" },
	{ "stop", "VOLUME ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "take volumes out of use" },
	{ "startall", NULL, 0, 0, GROUP_NEEDED, true, false, NULL,
	  "start every volume of the group that can be started" },
	{ "stopall", NULL, 0, 0, GROUP_NEEDED, true, false, NULL,
	  "stop every volume of the group" },
	{ "resync", "VOLUME ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "resynchronize mirrors that may differ, and wait for that" },
	{ "maint", "VOLUME ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "refused: vxha has no maintenance mode" },
	{ "verify", "VOLUME", 1, 1, GROUP_NEEDED, true, false, NULL,
	  "compare the mirrors while in use; -o fix repairs mismatches" },
	{ "rdpol", "POLICY VOLUME [PLEX]", 2, 3, GROUP_NEEDED, true, false, NULL,
	  "where reads go: select, round, or prefer and the PLEX" },
	{ "set", "NAME=VALUE ... VOLUME ...", 1, TOOL_MANY, GROUP_NEEDED, true, false,
	  "comment exclusive block len", "set attributes; exclusive=on: one node at a time may open it" },
	{ "hold", "VOLUME", 1, 1, GROUP_NEEDED, false, false, NULL,
	  "keep a volume open on this node; reserves an exclusive one" },
	{ "release", "VOLUME", 1, 1, GROUP_NEEDED, false, false, NULL, "end this node's hold" },
	VERB_ROW_END,
};

static const struct tool_example vxvol_examples[] = {
	{ "after a cluster start: bring all volumes of a group into use",
	  "vxvol -g data startall" },
	{ "read from the plex on the near disk", "vxvol -g data rdpol prefer vol1 vol1-01" },
	{ "a block device for mkfs and mount: /dev/vx/blk/data/vol1",
	  "vxvol -g data set block=on vol1" },
	{ "are the mirrors in sync? Applications may keep writing", "vxvol -g data verify vol1" },
	{ "for a file system that is not a cluster file system: one node at a time may open it",
	  "vxvol -g data set exclusive=on vol1" },
	{ "keep the other nodes from an exclusive volume", "vxvol -g data hold vol1" },
	{ "stop a volume; refused while it is open anywhere", "vxvol -g data stop vol1" },
	EXAMPLE_ROW_END,
};

const struct tool vxvol_tool = {
	.name = "vxvol",
	.purpose = "start, stop and set volumes",
	.option = vxvol_options,
	.verb = vxvol_verbs,
	.example = vxvol_examples,
	.see_also = "vxassist(8), vxrecover(8), vxinfo(8), vxintro(8)",
};

static bool sets_length(const Vx__Request *request)
{
	for (size_t i = 0; i < request->n_attr; i++) {
		if (strcmp(request->attr[i]->key, "len") == 0) {
			return true;
		}
	}
	return false;
}

/*
 * At level 2, -f does not mark mirrors that are in sync for recovery. The stop is first tried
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
	return copy_request_run(io, command_request(command), false);
}

/* The volume has no device until it is zeroed, so the command waits at both levels. */
static int init_zero(const struct tool_io *io, const struct command *command, bool background)
{
	const Vx__Request *request = command_request(command);
	int exit_code = copy_request_run(io, request, false);

	if (exit_code != 0 || background || !command_changes(command)) {
		return exit_code;
	}
	return volume_sync_wait(io, request, request->operand[1]);
}

int vxvol_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxvol_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}

	Vx__Request *request = command_request(command);
	bool background = copy_command_is_background(command);

	if (strcmp(request->verb, "verify") != 0) {
		copy_request_drop_background(request);
	}
	if (strcmp(request->verb, "resync") == 0) {
		return tool_end(io, command, copy_request_run(io, request, !background));
	}
	if (strcmp(request->verb, "init") == 0 && strcmp(request->operand[0], "zero") == 0) {
		return tool_end(io, command, init_zero(io, command, background));
	}
	if (strncmp(request->verb, "stop", strlen("stop")) == 0 && command_has(command, "force") &&
	    command_changes(command) && compat_is_vxvm()) {
		return tool_end(io, command, stop_forced(io, command));
	}
	if (sets_length(request)) {
		command_verb_set(command, "setlen");
	}
	if (strcmp(request->verb, "startall") == 0 || strcmp(request->verb, "stopall") == 0) {
		return tool_end(io, command, start_all(io, command));
	}
	if (strcmp(command_request(command)->verb, "verify") == 0) {
		return tool_end(io, command, verify_volume(io, command));
	}
	return tool_do(io, command, NULL);
}
