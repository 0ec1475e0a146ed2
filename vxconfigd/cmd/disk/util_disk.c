// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdisk: the disks that this node sees, and which node sees which. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/limits.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/disk/print_disk_vxvm.h"
#include "vxconfigd/cmd/disk/disk_setup.h"
#include "vxconfigd/cmd/disk/device_names.h"
#include "vxconfigd/cmd/disk/flush.h"
#include "vxconfigd/cmd/disk/print_disk.h"
#include "vxconfigd/cmd/disk/print_path.h"
#include "vxconfigd/cmd/disk/tag_command.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/disk/reclaim.h"
#include "vxconfigd/cmd/disk/thin.h"

static const struct tool_option vxdisk_options[] = {
	OPTION_ROW_GROUP,
	{ 'f', "force", NULL, OPTION_FLAG, "override a refusal that names -f; see vxdisk(8)" },
	{ 'o', "option", "WORD", OPTION_LOCAL, "list: alldgs (deported groups) or thin; reclaim: all" },
	{ 'e', "native", NULL, OPTION_LOCAL, "list: add the kernel's name of each device" },
	{ 's', "summary", NULL, OPTION_LOCAL, "list: the ids and the owner of each disk" },
	{ 'p', "properties", NULL, OPTION_LOCAL, "list: vendor, product and size of each disk" },
	{ 0, "nodes", NULL, OPTION_LOCAL, "path: the paths of all nodes" },
	OPTION_ROW_DRY_RUN('n'),
	OPTION_ROW_QUIET,
	OPTION_ROW_JSON,
	OPTION_ROW_PROGRESS(0),
	OPTION_ROW_END,
};

static const struct tool_example vxdisk_examples[] = {
	{ "what is there; \"online invalid\" are disks that are not prepared", "vxdisk list" },
	{ "prepare a disk, then it can go into a group",
	  "vxdisk setup sdb && vxdg -g data adddisk d4=sdb" },
	{ "does every node see the disks of the group?", "vxdisk -g data path --nodes" },
	{ "the LUN of disk d1 has grown", "vxdisk -g data resize d1" },
	{ "give the free space of thin LUNs back", "vxdisk reclaim data" },
	{ "a disk was connected while vxconfigd was running", "vxdisk scandisks" },
	EXAMPLE_ROW_END,
};

const struct tool vxdisk_tool = {
	.name = "vxdisk",
	.purpose = "list and prepare disks",
	.option = vxdisk_options,
	.example = vxdisk_examples,
	.see_also = "vxdg(8), vxdctl(8), vxintro(8)",
};

/* Complains of names that no disk has. */
static int vxdisk_missing(const Vx__Request *request, const Vx__Reply *reply, FILE *err)
{
	char node[VX_NODENAME_MAX + 1] = "";
	int exit_code = 0;

	gethostname(node, sizeof(node) - 1);
	for (size_t i = 0; i < request->n_operand; i++) {
		const struct disk_choice choice = { request->group, &request->operand[i], 1 };

		if (print_disk_any(reply, &choice) || print_path_any(reply, &choice)) {
			continue;
		}
		exit_code = request->group[0] != '\0'
				    ? complain(err, request->tool, MSG_RECORD_UNKNOWN_IN,
					       request->operand[i], request->group)
				    : complain(err, request->tool, MSG_DISK_UNKNOWN,
					       request->operand[i], node);
	}
	return exit_code;
}

static bool vxdisk_wants_thin(const struct command *command)
{
	return strcmp(command_argument(command, "option") ?: "", "thin") == 0;
}

static int vxdisk_show_list(const struct command *command, const Vx__Reply *reply, FILE *out,
			    FILE *err)
{
	const Vx__Request *request = command_request(command);
	const struct disk_choice choice = { request->group, request->operand, request->n_operand };
	int exit_code = vxdisk_missing(request, reply, err);

	if (reply->n_disk == 0 && request->n_operand == 0) {
		complain(err, request->tool, SAY_NO_DISKS);
	}
	if (vxdisk_wants_thin(command)) {
		print_thin_list(reply, &choice, command_has(command, "json"), !command_has(command, "quiet"), out);
	} else if (command_has(command, "json")) {
		print_disk_list_json(reply, &choice, out);
	} else if (command_has(command, "summary")) {
		print_disk_vxvm_summary(reply, &choice, out);
	} else if (command_has(command, "properties")) {
		print_disk_vxvm_properties(reply, &choice, out);
	} else if (request->n_operand > 0 && !command_has(command, "native")) {
		print_disk_details(reply, &choice, out);
	} else {
		const struct disk_list_form form = { !command_has(command, "quiet"), command_has(command, "native") };

		print_disk_vxvm_list(reply, &choice, &form, out);
	}
	return exit_code;
}

static int vxdisk_show_path(const struct command *command, const Vx__Reply *reply, FILE *out,
			    FILE *err)
{
	const Vx__Request *request = command_request(command);
	const struct disk_choice choice = { request->group, request->operand, request->n_operand };
	struct path_row *row;
	size_t count = print_path_collect(reply, &choice, &row);
	int exit_code = vxdisk_missing(request, reply, err);

	tool_warn_silent(command, reply, err);
	if (command_has(command, "json")) {
		print_path_json(row, count, out);
	} else if (!command_has(command, "nodes")) {
		print_disk_vxvm_paths(reply, &choice, !command_has(command, "quiet"), out);
	} else {
		print_path_list(row, count, !command_has(command, "quiet"), out);
	}
	free(row);
	return exit_code;
}

static int vxdisk_show(const struct command *command, const Vx__Reply *reply, FILE *out, FILE *err)
{
	device_rename_operands(command_request(command), reply);
	tool_print_lines(reply, out);
	return command_is(command, VERB_vxdisk_list)   ? vxdisk_show_list(command, reply, out, err)
	       : command_is(command, VERB_vxdisk_path) ? vxdisk_show_path(command, reply, out, err)
					   : 0;
}

int vxdisk_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxdisk_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	if (command_is(command, VERB_vxdisk_settag) || command_is(command, VERB_vxdisk_rmtag) ||
	    command_is(command, VERB_vxdisk_listtag)) {
		return tool_end(io, command, tag_command_run(io, command));
	}
	if (command_is(command, VERB_vxdisk_init)) {
		return disk_setup_run(io, command, "setup");
	}
	if (command_is(command, VERB_vxdisk_reclaim)) {
		return tool_end(io, command, reclaim_run(io, command));
	}
	if (strcmp(command_argument(command, "option") ?: "alldgs", "alldgs") != 0 && !vxdisk_wants_thin(command)) {
		return tool_end(io, command, complain(io->err, "vxdisk", MSG_USAGE, "list: -o takes only alldgs or thin"));
	}
	if (command_has(command, "native") + command_has(command, "summary") + command_has(command, "properties") > 1) {
		return tool_end(io, command, complain(io->err, "vxdisk", MSG_USAGE, "list: give only one of -e, -s and -p"));
	}
	if (command_is(command, VERB_vxdisk_flush)) {
		exit_code = device_rename_pairs(io, command);
		return tool_end(io, command, exit_code != 0 ? exit_code : flush_run(io, command));
	}
	exit_code = command_is(command, VERB_vxdisk_resize) ? device_to_disk(io, command)
		    : strncmp(command_verb(command)->operands ?: "", "DEVICE", strlen("DEVICE")) == 0 ? device_rename(io, command) : 0;
	return exit_code != 0 ? tool_end(io, command, exit_code) : tool_do(io, command, vxdisk_show);
}
