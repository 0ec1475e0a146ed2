// SPDX-License-Identifier: GPL-2.0-or-later
/* vxsd: associate, dissociate and move subdisks. */

#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/operation/operation.h"

static const struct tool_option vxsd_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	OPTION_ROW_WORDS("dis, mv: rm; mv: slow[=MS], iosize=SIZE"),
	{ 'b', "background", NULL, OPTION_LOCAL, "do not wait for the copy" },
	OPTION_ROW_END,
};

static const struct tool_example vxsd_examples[] = {
	{ "append a subdisk to a plex", "vxsd -g data assoc vol2-01 d3-02" },
	{ "take it out again, and free its space", "vxsd -g data -o rm dis d3-02" },
	{ "move a subdisk to the place of another", "vxsd -g data mv d1-01 d3-03" },
	EXAMPLE_ROW_END,
};

const struct tool vxsd_tool = {
	.name = "vxsd",
	.purpose = "associate, dissociate and move subdisks",
	.option = vxsd_options,
	.example = vxsd_examples,
	.see_also = "vxmake(8), vxplex(8), vxprint(8), vxintro(8)",
};

int vxsd_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxsd_tool, argc, argv, operation_command);
}
