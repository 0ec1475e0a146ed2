// SPDX-License-Identifier: GPL-2.0-or-later
/* vxmend: the administrator says what the cluster cannot know. */
#include "vxconfigd/cmd/cli/utilities.h"

static const struct tool_option vxmend_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	OPTION_ROW_FORCE,
	OPTION_ROW_END,
};

static const struct tool_example vxmend_examples[] = {
	{ "no mirror of a volume is trusted: choose one", "vxmend -g data fix clean vol1-01" },
	{ "the last up-to-date plex is permanently lost: continue with older data", "vxmend -g data -f fix clean vol1-02" },
	EXAMPLE_ROW_END,
};

const struct tool vxmend_tool = {
	.name = "vxmend",
	.purpose = "change the states of plexes",
	.option = vxmend_options,
	.example = vxmend_examples,
	.see_also = "vxvol(8), vxrecover(8), vxplex(8), vxintro(8)",
};

int vxmend_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_run(io, &vxmend_tool, argc, argv, NULL);
}
