// SPDX-License-Identifier: GPL-2.0-or-later
/* vxsd: associate, dissociate and move subdisks. */
#include <string.h>

#include "vxconfigd/cmd/tools/move_command.h"
#include "vxconfigd/cmd/tools/utilities.h"

static const struct tool_option vxsd_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n', NULL),
	OPTION_ROW_WORDS("dis, mv: rm; mv: slow[=MS], iosize=SIZE", "dis mv"),
	{ 'b', "background", NULL, OPTION_LOCAL, NULL, "do not wait for the copy", "mv" },
	OPTION_ROW_END,
};

static const struct tool_verb vxsd_verbs[] = {
	{ "assoc", "PLEX SUBDISK[:[COLUMN/]OFFSET] ...", 2, TOOL_MANY, GROUP_NEEDED, true, false,
	  NULL, "add dissociated subdisks to a plex" },
	{ "dis", "SUBDISK ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "take subdisks out of their plexes" },
	{ "mv", "SUBDISK NEW-SUBDISK ...", 2, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "copy a subdisk in use to dissociated ones, which replace it" },
	VERB_ROW_END,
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
	.verb = vxsd_verbs,
	.example = vxsd_examples,
	.see_also = "vxmake(8), vxplex(8), vxprint(8), vxintro(8)",
};

int vxsd_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxsd_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	if (strcmp(command_request(command)->verb, "mv") == 0) {
		return tool_end(io, command, move_command_run(io, command));
	}
	return tool_do(io, command, NULL);
}
