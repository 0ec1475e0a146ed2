// SPDX-License-Identifier: GPL-2.0-or-later
/* vxplex: attach, move, copy, detach and dissociate the plexes (mirrors) of volumes. */

#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/volume/plex_dump.h"

static const struct tool_option vxplex_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	OPTION_ROW_FORCE,
	OPTION_ROW_WORDS("att: fmr, nofmr; dis, mv: rm; copies: bg, slow[=MS], iosize=SIZE"),
	{ 'b', "background", NULL, OPTION_LOCAL, "do not wait for the copy" },
	{ 'v', "volume", "VOLUME", OPTION_FLAG, "refuse a plex of another volume" },
	OPTION_ROW_TASK_TAG,
	OPTION_ROW_PROGRESS(0),
	OPTION_ROW_END,
};

static const struct tool_example vxplex_examples[] = {
	{ "take a plex out of use before its disk is replaced", "vxplex -g data det vol1-02" },
	{ "... and into use again", "vxplex -g data att vol1 vol1-02" },
	{ "only a cable to its disk failed: copy no more than what was written since",
	  "vxplex -g data -o fmr att vol1 vol1-02" },
	{ "move a mirror to a dissociated plex, then free the space of the old plex",
	  "vxplex -g data -o rm mv vol1-02 spare-01" },
	{ "remove a mirror for good and free its space", "vxplex -g data -o rm dis vol1-02" },
	EXAMPLE_ROW_END,
};

const struct tool vxplex_tool = {
	.name = "vxplex",
	.purpose = "attach, move, copy, detach and dissociate plexes",
	.option = vxplex_options,
	.example = vxplex_examples,
	.see_also = "vxvol(8), vxrecover(8), vxprint(8), vxintro(8)",
};

static int vxplex_command(const struct tool_io *io, const struct command *command)
{
	return command_is(command, VERB_vxplex_dump) ? plex_dump_run(io, command) : operation_command(io, command);
}

int vxplex_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxplex_tool, argc, argv, vxplex_command);
}
