// SPDX-License-Identifier: GPL-2.0-or-later
/* vxedit: set attributes of volumes and disks. */
#include <string.h>

#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/tools/accounts.h"
#include "vxconfigd/cmd/tools/copy_command.h"
#include "vxconfigd/cmd/tools/utilities.h"

static const struct tool_option vxedit_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n', NULL),
	{ 'r', "recursive", NULL, OPTION_FLAG, "r",
	  "rm: remove the plexes and subdisks of a record too", "rm" },
	OPTION_ROW_FORCE(NULL),
	OPTION_ROW_END,
};

static const struct tool_verb vxedit_verbs[] = {
	{ "set", "NAME=VALUE ... VOLUME|DISK ...", 1, TOOL_MANY, GROUP_NEEDED, true, false,
	  "user group mode comment mirror spare nohotuse reserve diskdetpolicy",
	  "set attributes of volumes or of disks, on all nodes" },
	{ "rm", "NAME ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "remove volumes, or dissociated plexes and subdisks" },
	{ "rename", "NAME NEW-NAME", 2, 2, GROUP_NEEDED, true, false, NULL,
	  "rename a volume, plex, subdisk or disk" },
	VERB_ROW_END,
};

static const struct tool_example vxedit_examples[] = {
	{ "give a volume to a database that does not run as root",
	  "vxedit -g data set user=nobody group=nogroup mode=0660 vol1" },
	{ "take it back", "vxedit -g data set user=root group=root mode=0600 vol1" },
	{ "keep a disk free for hot relocation", "vxedit -g data set spare=on d3" },
	EXAMPLE_ROW_END,
};

const struct tool vxedit_tool = {
	.name = "vxedit",
	.purpose = "set attributes of volumes and disks",
	.option = vxedit_options,
	.verb = vxedit_verbs,
	.example = vxedit_examples,
	.see_also = "vxassist(8), vxprint(8), vxvol(8), vxintro(8)",
};

static bool sets_group(const Vx__Request *request)
{
	for (size_t i = 0; i < request->n_attr; i++) {
		if (strcmp(request->attr[i]->key, "diskdetpolicy") == 0) {
			return true;
		}
	}
	return false;
}

/* The attribute of a disk group goes to the planner of vxdg set. */
static int group_set(const struct tool_io *io, const struct command *command)
{
	Vx__Request request = *command_request(command);

	if (request.n_attr != 1 || request.n_operand != 1 ||
	    strcmp(request.operand[0], request.group) != 0) {
		return complain(io->err, request.tool, MSG_USAGE,
				"usage: vxedit -g GROUP set diskdetpolicy=global|local GROUP");
	}
	request.tool = "vxdg";
	request.n_operand = 0;
	return copy_request_run(io, &request, false);
}

int vxedit_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxedit_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	if (sets_group(command_request(command))) {
		return tool_end(io, command, group_set(io, command));
	}
	exit_code = accounts_check(command_request(command), io->err);
	return exit_code != 0 ? tool_end(io, command, exit_code) : tool_do(io, command, NULL);
}
