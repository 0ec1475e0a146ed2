// SPDX-License-Identifier: GPL-2.0-or-later
/* vxedit: set attributes of volumes and disks. */
#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/cmd/volume/accounts.h"
#include "vxconfigd/metadata/stat_select.h"

static const struct tool_option vxedit_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	{ 'r', "recursive", NULL, OPTION_FLAG,
	  "rm: remove the plexes and subdisks of a record too" },
	{ 'v', "volumes", NULL, OPTION_LOCAL, "the names must be those of volumes" },
	{ 'p', "plexes", NULL, OPTION_LOCAL, "... or of plexes" },
	{ 's', "subdisks", NULL, OPTION_LOCAL, "... or of subdisks" },
	{ 'd', "disks", NULL, OPTION_LOCAL, "... or of disks" },
	OPTION_ROW_FORCE,
	OPTION_ROW_END,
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
	.example = vxedit_examples,
	.see_also = "vxassist(8), vxprint(8), vxvol(8), vxintro(8)",
};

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
	return operation_run(io, &request, false);
}

static const struct {
	char letter;
	const char *option, *noun;
} record_types[] = {
	{ 'v', "volumes", "volume" },
	{ 'p', "plexes", "plex" },
	{ 's', "subdisks", "subdisk" },
	{ 'd', "disks", "disk" },
};

static int type_check(const struct command *command, const Vx__Config *config, const char *name,
		      FILE *err)
{
	char letter = stat_select_type(config, name);

	for (size_t i = 0; i < VX_COUNT_OF(record_types); i++) {
		if (record_types[i].letter == letter &&
		    !command_has(command, record_types[i].option)) {
			return complain(err, "vxedit", SAY_RECORD_TYPE, name, record_types[i].noun,
					letter);
		}
	}
	return 0;
}

/* Refuses a record of another type than the options select. vxconfigd refuses an unknown name. */
static int types_check(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	size_t names = command_is(command, VERB_vxedit_rename) ? 1 : request->n_operand;
	Vx__Reply *reply = NULL;
	bool selects = false;

	for (size_t i = 0; i < VX_COUNT_OF(record_types); i++) {
		selects = selects || command_has(command, record_types[i].option);
	}
	if (!selects) {
		return 0;
	}

	int exit_code = copy_wait_query(io, request, &reply);

	for (size_t i = 0; exit_code == 0 && reply->n_group > 0 && i < names; i++) {
		exit_code =
			type_check(command, reply->group[0]->config, request->operand[i], io->err);
	}
	proto_free(reply);
	return exit_code;
}

int vxedit_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxedit_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	if (request_attr(command_request(command), "diskdetpolicy") != NULL) {
		return tool_end(io, command, group_set(io, command));
	}
	exit_code = accounts_check(command_request(command), io->err) ?: types_check(io, command);
	return exit_code != 0 ? tool_end(io, command, exit_code) : tool_do(io, command, NULL);
}
