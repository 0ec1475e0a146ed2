// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdisksetup and vxdiskunsetup: write and erase the label of a disk. */
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/tools/disk_setup.h"
#include "vxconfigd/cmd/tools/utilities.h"

static const struct tool_option vxdisksetup_options[] = {
	{ 'i', "initialize", NULL, OPTION_LOCAL, NULL, "write the label (required)", NULL },
	{ 'f', "force", NULL, OPTION_FLAG, "f",
	  "also overwrite data, or a disk of a deported group", NULL },
	OPTION_ROW_DRY_RUN('n', NULL),
	OPTION_ROW_END,
};

static const struct tool_verb vxdisksetup_verbs[] = {
	{ "setup", "DEVICE ...", 1, TOOL_MANY, GROUP_UNUSED, false, false, DISK_SETUP_ATTRS,
	  "prepare disks; what is on them is lost" },
	VERB_ROW_END,
};

static const struct tool_example vxdisksetup_examples[] = {
	{ "prepare a disk for a disk group", "vxdisksetup -i sdb" },
	EXAMPLE_ROW_END,
};

const struct tool vxdisksetup_tool = {
	.name = "vxdisksetup",
	.purpose = "prepare disks for use in disk groups",
	.option = vxdisksetup_options,
	.verb = vxdisksetup_verbs,
	.verbless = true,
	.example = vxdisksetup_examples,
	.see_also = "vxdisk(8), vxdiskunsetup(8), vxintro(8)",
};

int vxdisksetup_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxdisksetup_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	if (!command_has(command, "initialize")) {
		exit_code = complain(io->err, vxdisksetup_tool.name, MSG_NOT_BUILT,
				     "partitions on its disks", "-i writes the label");
		return tool_end(io, command, exit_code);
	}
	return disk_setup_run(io, command, "setup");
}

static const struct tool_option vxdiskunsetup_options[] = {
	{ 'C', "clear", NULL, OPTION_FLAG, "C",
	  "as -f, and also if another host has locked the disk", NULL },
	{ 'f', "force", NULL, OPTION_FLAG, "f", "also erase a disk of a deported group", NULL },
	OPTION_ROW_DRY_RUN('n', NULL),
	OPTION_ROW_END,
};

static const struct tool_verb vxdiskunsetup_verbs[] = {
	{ "unsetup", "DEVICE ...", 1, TOOL_MANY, GROUP_UNUSED, false, false, NULL,
	  "erase the label, so that the disk counts as blank" },
	VERB_ROW_END,
};

static const struct tool_example vxdiskunsetup_examples[] = {
	{ "release a disk that is in no disk group", "vxdiskunsetup sdb" },
	EXAMPLE_ROW_END,
};

const struct tool vxdiskunsetup_tool = {
	.name = "vxdiskunsetup",
	.purpose = "erase the label of disks",
	.option = vxdiskunsetup_options,
	.verb = vxdiskunsetup_verbs,
	.verbless = true,
	.example = vxdiskunsetup_examples,
	.see_also = "vxdisk(8), vxdisksetup(8), vxintro(8)",
};

int vxdiskunsetup_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxdiskunsetup_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	return disk_setup_run(io, command, "unsetup");
}
