// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdisk: the disks that this node sees, and which node sees which. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/limits.h"
#include "vxconfigd/cmd/cli/compat.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/print/print_disk_vxvm.h"
#include "vxconfigd/cmd/tools/disk_setup.h"
#include "vxconfigd/cmd/tools/device_names.h"
#include "vxconfigd/cmd/tools/flush.h"
#include "vxconfigd/cmd/print/print_disk.h"
#include "vxconfigd/cmd/print/print_path.h"
#include "vxconfigd/cmd/tools/tag_command.h"
#include "vxconfigd/cmd/tools/utilities.h"

static const struct tool_option vxdisk_options[] = {
	OPTION_ROW_GROUP,
	{ 'f', "force", NULL, OPTION_FLAG, "f",
	  "override a refusal that names -f; see vxdisk(8)",
	  "setup init updateudid settag rmtag flush clearimport" },
	{ 'o', "option", "alldgs", OPTION_LOCAL, NULL, "list: show deported groups in parentheses", "list" },
	{ 'e', "native", NULL, OPTION_LOCAL, NULL, "list: add the kernel's name of each device", "list" },
	{ 's', "summary", NULL, OPTION_LOCAL, NULL, "list: the ids and the owner of each disk", "list" },
	{ 'p', "properties", NULL, OPTION_LOCAL, NULL, "list: vendor, product and size of each disk", "list" },
	{ 0, "nodes", NULL, OPTION_LOCAL, NULL, "path: the paths of all nodes, as with compat = 1", "path" },
	OPTION_ROW_DRY_RUN('n', "setup init settag rmtag resize flush online offline rm clearimport updateudid"),
	OPTION_ROW_QUIET("list path listtag"),
	OPTION_ROW_JSON("list path listtag"),
	OPTION_ROW_PROGRESS(0),
	OPTION_ROW_END,
};

static const struct tool_verb vxdisk_verbs[] = {
	{ "list", "[DEVICE ...]", 0, TOOL_MANY, GROUP_OPTIONAL, false, false, NULL,
	  "disks and their state, or all about DEVICE" },
	{ "path", "[DEVICE ...]", 0, TOOL_MANY, GROUP_OPTIONAL, false, false, NULL,
	  "the paths to the disks; --nodes: which node sees which disk" },
	{ "settag", "DISK ... NAME[=VALUE]", 2, TOOL_MANY, GROUP_OPTIONAL, true, true, NULL,
	  "tag disks of a group, as with the enclosure that they are in" },
	{ "rmtag", "DISK ... NAME", 2, TOOL_MANY, GROUP_OPTIONAL, true, true, NULL, "remove a tag from disks" },
	{ "listtag", "[DISK ...]", 0, TOOL_MANY, GROUP_OPTIONAL, false, false, NULL, "the tags of disks" },
	{ "setup", "DEVICE ...", 1, TOOL_MANY, GROUP_UNUSED, false, false, "privlen",
	  "prepare disks: label and private region; what is on them is lost" },
	{ "init", "DEVICE ...", 1, TOOL_MANY, GROUP_UNUSED, false, false, DISK_SETUP_ATTRS,
	  "the same as setup, with the attributes of VxVM" },
	{ "resize", "DISK [length=SIZE]", 1, 1, GROUP_OPTIONAL, true, false, "length",
	  "use the space of a LUN that has grown, or give up its end" },
	{ "flush", "DISK[=DEVICE] ...", 1, TOOL_MANY, GROUP_OPTIONAL, true, true, NULL,
	  "write the label and the configuration again, also a lost label" },
	{ "offline", "DEVICE ...", 1, TOOL_MANY, GROUP_UNUSED, false, false, NULL,
	  "stop this node from reading and using devices" },
	{ "online", "DEVICE ...", 1, TOOL_MANY, GROUP_UNUSED, false, false, NULL,
	  "let this node use offline devices again" },
	{ "rm", "DEVICE ...", 1, TOOL_MANY, GROUP_UNUSED, false, false, NULL,
	  "drop devices from this node's list until the next scandisks" },
	{ "clearimport", "DEVICE ...", 1, TOOL_MANY, GROUP_UNUSED, false, false, NULL,
	  "clear the owner that another host or cluster has left in the labels" },
	{ "updateudid", "DEVICE", 1, 1, GROUP_UNUSED, false, false, NULL,
	  "accept a device that is marked as a copy as the original disk" },
	{ "scandisks", NULL, 0, 0, GROUP_UNUSED, false, false, NULL,
	  "scan for new disks, read all labels again" },
	VERB_ROW_END,
};

static const struct tool_example vxdisk_examples[] = {
	{ "what is there; \"online invalid\" are disks that are not prepared", "vxdisk list" },
	{ "prepare a disk, then it can go into a group",
	  "vxdisk setup sdb && vxdg -g data adddisk d4=sdb" },
	{ "does every node see the disks of the group?", "vxdisk -g data path --nodes" },
	{ "the LUN of disk d1 has grown", "vxdisk -g data resize d1" },
	{ "a disk was connected while vxconfigd was running", "vxdisk scandisks" },
	EXAMPLE_ROW_END,
};

const struct tool vxdisk_tool = {
	.name = "vxdisk",
	.purpose = "list and prepare disks",
	.option = vxdisk_options,
	.verb = vxdisk_verbs,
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

static int vxdisk_show_list(const struct command *command, const Vx__Reply *reply, FILE *out,
			    FILE *err)
{
	const Vx__Request *request = command_request(command);
	const struct disk_choice choice = { request->group, request->operand, request->n_operand };
	int exit_code = vxdisk_missing(request, reply, err);

	if (reply->n_disk == 0 && request->n_operand == 0) {
		complain(err, request->tool, SAY_NO_DISKS);
	}
	if (command_has(command, "json")) {
		print_disk_list_json(reply, &choice, out);
	} else if (command_has(command, "summary")) {
		print_disk_vxvm_summary(reply, &choice, out);
	} else if (command_has(command, "properties")) {
		print_disk_vxvm_properties(reply, &choice, out);
	} else if (request->n_operand > 0 && !command_has(command, "native")) {
		print_disk_details(reply, &choice, out);
	} else if (compat_is_vxvm() || command_has(command, "native") || command_has(command, "option")) {
		const struct disk_list_form form = { !command_has(command, "quiet"), command_has(command, "native") };

		print_disk_vxvm_list(reply, &choice, &form, out);
	} else {
		print_disk_list(reply, &choice, !command_has(command, "quiet"), out);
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
	} else if (compat_is_vxvm() && !command_has(command, "nodes")) {
		print_disk_vxvm_paths(reply, &choice, !command_has(command, "quiet"), out);
	} else {
		print_path_list(row, count, !command_has(command, "quiet"), out);
	}
	free(row);
	return exit_code;
}

static int vxdisk_show(const struct command *command, const Vx__Reply *reply, FILE *out, FILE *err)
{
	const char *verb = command_request(command)->verb;

	device_rename_operands(command_request(command), reply);
	tool_print_lines(reply, out);
	return strcmp(verb, "list") == 0   ? vxdisk_show_list(command, reply, out, err)
	       : strcmp(verb, "path") == 0 ? vxdisk_show_path(command, reply, out, err)
					   : 0;
}

static bool vxdisk_takes_devices(const char *verb)
{
	static const char *const verbs[] = { "setup", "updateudid", "online", "offline", "rm", "clearimport" };

	for (size_t i = 0; i < VX_COUNT_OF(verbs); i++) {
		if (strcmp(verbs[i], verb) == 0) {
			return true;
		}
	}
	return false;
}

int vxdisk_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	const char *verb;
	int exit_code;

	if (!tool_begin(io, &vxdisk_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	if (tag_command_is(command)) {
		return tool_end(io, command, tag_command_run(io, command));
	}
	verb = command_request(command)->verb;
	if (strcmp(verb, "init") == 0) {
		return disk_setup_run(io, command, "setup");
	}
	if (command_has(command, "option") && strcmp(command_argument(command, "option"), "alldgs") != 0) {
		return tool_end(io, command, complain(io->err, "vxdisk", MSG_USAGE, "list: -o takes only alldgs"));
	}
	if (command_has(command, "native") + command_has(command, "summary") + command_has(command, "properties") > 1) {
		return tool_end(io, command, complain(io->err, "vxdisk", MSG_USAGE, "list: give only one of -e, -s and -p"));
	}
	if (strcmp(verb, "flush") == 0) {
		exit_code = device_rename_pairs(io, command);
		return tool_end(io, command, exit_code != 0 ? exit_code : flush_run(io, command));
	}
	exit_code = strcmp(verb, "resize") == 0 ? device_to_disk(io, command)
		    : vxdisk_takes_devices(verb) ? device_rename(io, command) : 0;
	return exit_code != 0 ? tool_end(io, command, exit_code) : tool_do(io, command, vxdisk_show);
}
