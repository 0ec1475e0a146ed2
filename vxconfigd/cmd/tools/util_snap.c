// SPDX-License-Identifier: GPL-2.0-or-later
/* vxsnap: third-mirror snapshots of volumes. */
#include "vxconfigd/cmd/tools/assist_words.h"
#include "vxconfigd/cmd/tools/snapshot_verbs.h"
#include "vxconfigd/cmd/tools/utilities.h"

static const struct tool_option vxsnap_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n', "prepare addmir rmmir make reattach refresh restore dis unprepare"),
	{ 'b', "background", NULL, OPTION_FLAG, "b", "do not wait until the mirror is synchronized",
	  "prepare addmir make reattach" },
	OPTION_ROW_FORCE("dis unprepare reattach refresh restore"),
	OPTION_ROW_WORDS("nofmr: copy everything; slow[=MS], iosize=SIZE: throttle the copy",
			 "addmir reattach refresh restore"),
	OPTION_ROW_TASK_TAG("addmir reattach refresh restore"),
	OPTION_ROW_JSON("list print"),
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_verb vxsnap_verbs[] = {
	{ "prepare", "VOLUME [DISK ...]", 1, TOOL_MANY, GROUP_NEEDED, true, false,
	  "ndcomirs drl alloc", "give a volume the log that FastResync needs, if it has none" },
	{ "addmir", "VOLUME [DISK ...]", 1, TOOL_MANY, GROUP_NEEDED, true, false,
	  "nmirror layout ncol stripeunit alloc", "add a snapshot mirror and synchronize it" },
	{ "snapwait", "VOLUME ...", 1, TOOL_MANY, GROUP_NEEDED, false, false, "mirror nmirror",
	  "wait until the snapshot mirrors are synchronized" },
	{ "rmmir", "VOLUME", 1, 1, GROUP_NEEDED, true, false, "plex", "remove a snapshot mirror" },
	{ "make", "source=VOLUME/newvol=NAME[/plex=PLEX] ...", 1, TOOL_MANY, GROUP_NEEDED, true,
	  true, NULL, "take snapshots, all at one point in time" },
	{ "list", "[VOLUME ...]", 0, TOOL_MANY, GROUP_OPTIONAL, false, false, NULL,
	  "list snapshots, their origins and snapshot mirrors" },
	{ "print", "[VOLUME ...]", 0, TOOL_MANY, GROUP_OPTIONAL, false, false, NULL,
	  "the same as list" },
	{ "reattach", "SNAPSHOT ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, "source",
	  "make a snapshot a mirror of its origin again; its data is lost" },
	{ "refresh", "SNAPSHOT", 1, 1, GROUP_NEEDED, true, false, "source",
	  "give a snapshot the present data of its origin" },
	{ "restore", "VOLUME source=SNAPSHOT", 1, 1, GROUP_NEEDED, true, false, "source destroy",
	  "give a volume the data of its snapshot; its own data is lost" },
	{ "dis", "SNAPSHOT ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "make a snapshot an ordinary volume" },
	{ "unprepare", "VOLUME", 1, 1, GROUP_NEEDED, true, false, NULL,
	  "remove the logs that were added for snapshots" },
	VERB_ROW_END,
};

static const struct tool_example vxsnap_examples[] = {
	{ "add a snapshot mirror", "vxsnap -g data addmir vol1" },
	{ "take a snapshot", "vxsnap -g data make source=vol1/newvol=snap1" },
	{ "two volumes at one point in time",
	  "vxsnap -g data make source=db/newvol=db-snap source=wal/newvol=wal-snap" },
	{ "bring the snapshot up to date; only the changes are copied",
	  "vxsnap -g data refresh snap1" },
	{ "set the volume back; refused while it is open on any node",
	  "vxsnap -g data restore vol1 source=snap1" },
	EXAMPLE_ROW_END,
};

const struct tool vxsnap_tool = {
	.name = "vxsnap",
	.purpose = "take and manage snapshots of volumes",
	.option = vxsnap_options,
	.verb = vxsnap_verbs,
	.example = vxsnap_examples,
	.see_also = "vxassist(8), vxtask(8), vxprint(8), vxintro(8)",
};

int vxsnap_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command = NULL;
	int exit_code = 0;

	if (!assist_words_begin(io, &vxsnap_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	return snapshot_run(io, command);
}
