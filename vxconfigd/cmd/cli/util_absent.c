// SPDX-License-Identifier: GPL-2.0-or-later
/* Utilities of VxVM that vxha does not have. Each says so, and names what to use instead. */
#include <string.h>

#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"

static const struct tool_option absent_options[] = { OPTION_ROW_END };

static const struct tool_example vxdiskadm_examples[] = {
	{ "replace a disk without the menu",
	  "vxdg -g data -k adddisk d2=sdf && vxrecover -g data" },
	EXAMPLE_ROW_END,
};

static const struct tool_example vxvset_examples[] = {
	{ "spread one volume over several disks", "vxassist -g data make vol1 1g d1 d2" },
	EXAMPLE_ROW_END,
};

static const struct tool_example vxlist_examples[] = {
	{ "list the volumes and the disks", "vxprint -ht && vxdisk list" },
	EXAMPLE_ROW_END,
};

const struct tool vxdiskadm_tool = {
	.name = "vxdiskadm",
	.purpose = "VxVM's menu for disks, which vxha does not have",
	.option = absent_options,
	.verbless = true,
	.example = vxdiskadm_examples,
	.see_also = "vxdg(8), vxdisk(8), vxintro(8)",
};

const struct tool vxvset_tool = {
	.name = "vxvset",
	.purpose = "VxVM's volume sets, which vxha does not have",
	.option = absent_options,
	.verbless = true,
	.example = vxvset_examples,
	.see_also = "vxassist(8), vxintro(8)",
};

const struct tool vxlist_tool = {
	.name = "vxlist",
	.purpose = "VxVM's combined listing, which vxha does not have",
	.option = absent_options,
	.verbless = true,
	.example = vxlist_examples,
	.see_also = "vxdisk(8), vxprint(8), vxintro(8)",
};

/* Only --help and its like are parsed, so that every other line gets the same answer. */
static int absent_run(const struct tool_io *io, const struct tool *tool, int argc, char **argv,
		      const char *what, const char *instead)
{
	if (argc == 2 && strncmp(argv[1], "--", 2) == 0 && argv[1][2] != '\0') {
		return tool_run(io, tool, argc, argv, NULL);
	}
	return complain(io->err, tool->name, MSG_NOT_BUILT, what, instead);
}

int vxdiskadm_run(const struct tool_io *io, int argc, char **argv)
{
	return absent_run(
		io, &vxdiskadm_tool, argc, argv, "menu for disks",
		"use vxdisksetup -i, vxdg adddisk and rmdisk (with -k to replace a disk), "
		"and vxevac");
}

int vxvset_run(const struct tool_io *io, int argc, char **argv)
{
	return absent_run(io, &vxvset_tool, argc, argv, "volume sets",
			  "make one volume on several disks with vxassist");
}

int vxlist_run(const struct tool_io *io, int argc, char **argv)
{
	return absent_run(io, &vxlist_tool, argc, argv, "combined listing",
			  "use vxprint -ht and vxdisk list");
}
