// SPDX-License-Identifier: GPL-2.0-or-later
/* vxevac: move all subdisks off a disk. */
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/operation/operation.h"

static const struct tool_option vxevac_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	{ 'b', "background", NULL, OPTION_FLAG, "do not wait for the copies" },
	{ 'f', "force", NULL, OPTION_FLAG, "let columns of a stripe share a disk if need be" },
	OPTION_ROW_WORDS("slow[=MS], iosize=SIZE: throttle the copies"),
	OPTION_ROW_TASK_TAG,
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_example vxevac_examples[] = {
	{ "empty a disk while its volumes are in use", "vxevac -g data d2" },
	{ "show what would go to d3, and change nothing", "vxevac -g data -n d2 d3" },
	{ "use any disk but d3, and do not wait", "vxevac -g data -b d2 '!d3'" },
	EXAMPLE_ROW_END,
};

const struct tool vxevac_tool = {
	.name = "vxevac",
	.purpose = "move all subdisks off a disk while they are in use",
	.option = vxevac_options,
	.verbless = true,
	.example = vxevac_examples,
	.see_also = "vxassist(8), vxdg(8), vxtask(8), vxunreloc(8), vxintro(8)",
	.has_synonyms = true,
};

int vxevac_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxevac_tool, argc, argv, operation_command);
}
