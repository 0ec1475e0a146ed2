// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdisksetup and vxdiskunsetup: write and erase the label of a disk. */
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/disk/disk_setup.h"

static const struct tool_option vxdisksetup_options[] = {
	{ 'i', "initialize", NULL, OPTION_LOCAL, "write the label (required)" },
	{ 'f', "force", NULL, OPTION_FLAG, "also overwrite data, or a disk of a deported group" },
	OPTION_ROW_DRY_RUN('n'),
	OPTION_ROW_END,
};

static const struct tool_example vxdisksetup_examples[] = {
	{ "prepare a disk for a disk group", "vxdisksetup -i sdb" },
	{ "also serve it to the other nodes", "vxdisksetup -i sdb export" },
	EXAMPLE_ROW_END,
};

const struct tool vxdisksetup_tool = {
	.name = "vxdisksetup",
	.purpose = "prepare disks for use in disk groups",
	.option = vxdisksetup_options,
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
	{ 'C', "clear", NULL, OPTION_FLAG, "as -f, and also if another host has locked the disk" },
	{ 'f', "force", NULL, OPTION_FLAG, "also erase a disk of a deported group" },
	OPTION_ROW_DRY_RUN('n'),
	OPTION_ROW_END,
};

static const struct tool_example vxdiskunsetup_examples[] = {
	{ "release a disk that is in no disk group", "vxdiskunsetup sdb" },
	EXAMPLE_ROW_END,
};

const struct tool vxdiskunsetup_tool = {
	.name = "vxdiskunsetup",
	.purpose = "erase the label of disks",
	.option = vxdiskunsetup_options,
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
