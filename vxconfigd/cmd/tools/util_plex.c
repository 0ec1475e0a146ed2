// SPDX-License-Identifier: GPL-2.0-or-later
/* vxplex: attach, move, copy, detach and dissociate the plexes (mirrors) of volumes. */
#include <string.h>

#include "vxconfigd/cmd/tools/copy_command.h"
#include "vxconfigd/cmd/tools/utilities.h"

static const struct tool_option vxplex_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n', NULL),
	OPTION_ROW_FORCE(NULL),
	OPTION_ROW_WORDS("att: fmr, nofmr; dis, mv: rm; copies: bg, slow[=MS], iosize=SIZE", "att mv cp dis"),
	{ 'b', "background", NULL, OPTION_LOCAL, NULL, "do not wait for the copy", "att mv cp" },
	{ 0, "volume", "VOLUME", OPTION_FLAG, "volume=", "refuse a plex of another volume", "mv det dis" },
	OPTION_ROW_TASK_TAG("att mv cp"),
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_verb vxplex_verbs[] = {
	{ "att", "VOLUME PLEX ...", 2, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "attach a plex and synchronize it while the volume is in use" },
	{ "mv", "PLEX NEW-PLEX", 2, 2, GROUP_NEEDED, true, false, NULL,
	  "move: synchronize the dissociated NEW-PLEX, which replaces PLEX" },
	{ "cp", "VOLUME NEW-PLEX ...", 2, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "copy the volume onto dissociated plexes, which stay dissociated" },
	{ "det", "PLEX ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "detach: not read or written any more, stays with its volume" },
	{ "dis", "PLEX ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "dissociate: take it away from its volume" },
	VERB_ROW_END,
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
	.verb = vxplex_verbs,
	.example = vxplex_examples,
	.see_also = "vxvol(8), vxrecover(8), vxprint(8), vxintro(8)",
	.vxvm_letters = "v=volume",
};

int vxplex_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxplex_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}

	const char *verb = command_request(command)->verb;

	if (strcmp(verb, "det") == 0 || strcmp(verb, "dis") == 0) {
		return tool_do(io, command, NULL);
	}
	return tool_end(io, command, copy_command_run(io, command));
}
