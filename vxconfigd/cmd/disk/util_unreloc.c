// SPDX-License-Identifier: GPL-2.0-or-later
/* vxunreloc: move subdisks back after hot relocation. */
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/operation/operation.h"

static const struct tool_option vxunreloc_options[] = {
	OPTION_ROW_GROUP,
	{ 'n', "new-disk", "DISK", OPTION_FLAG, "move them to this disk instead" },
	{ 'f', "force", NULL, OPTION_FLAG, "use other offsets if the original ones are taken" },
	{ 'b', "background", NULL, OPTION_FLAG, "do not wait for the copies" },
	OPTION_ROW_TASK_TAG,
	OPTION_ROW_WORDS("slow[=MS], iosize=SIZE: throttle the copies"),
	OPTION_ROW_DRY_RUN(0),
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_example vxunreloc_examples[] = {
	{ "d2 works again, or was replaced: free the spare", "vxunreloc -g data d2" },
	{ "the replacement of d2 is called d3", "vxunreloc -g data -n d3 d2" },
	EXAMPLE_ROW_END,
};

const struct tool vxunreloc_tool = {
	.name = "vxunreloc",
	.purpose = "move subdisks back after hot relocation",
	.option = vxunreloc_options,
	.verbless = true,
	.example = vxunreloc_examples,
	.see_also = "vxedit(8), vxevac(8), vxtask(8), vxintro(8)",
};

int vxunreloc_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxunreloc_tool, argc, argv, operation_command);
}
