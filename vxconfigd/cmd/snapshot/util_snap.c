// SPDX-License-Identifier: GPL-2.0-or-later
/* vxsnap: snapshots of volumes. */
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/snapshot/snapshot_verbs.h"

static const struct tool_option vxsnap_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	{ 'b', "background", NULL, OPTION_FLAG, "do not wait until the mirror is synchronized" },
	OPTION_ROW_FORCE,
	OPTION_ROW_WORDS("nofmr: copy everything; slow[=MS], iosize=SIZE: throttle the copy"),
	OPTION_ROW_TASK_TAG,
	OPTION_ROW_JSON,
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_example vxsnap_examples[] = {
	{ "take a snapshot at once, which needs space only for what changes",
	  "vxsnap -g data make source=vol1/newvol=snap0/cachesize=1g" },
	{ "make the volume copy1 a full-sized snapshot at once",
	  "vxsnap -g data make source=vol1/snapvol=copy1" },
	{ "add a snapshot mirror", "vxsnap -g data addmir vol1" },
	{ "break it off as a snapshot", "vxsnap -g data make source=vol1/newvol=snap1" },
	{ "two volumes at one point in time",
	  "vxsnap -g data make source=db/newvol=db-snap source=wal/newvol=wal-snap" },
	{ "bring the snapshot up to date; only the changes are copied",
	  "vxsnap -g data refresh snap1" },
	{ "the bytes that an incremental backup must read", "vxsnap -g data diff snap0 snap1" },
	{ "set the volume back; refused while it is open on any node",
	  "vxsnap -g data restore vol1 source=snap1" },
	EXAMPLE_ROW_END,
};

const struct tool vxsnap_tool = {
	.name = "vxsnap",
	.purpose = "take and manage snapshots of volumes",
	.option = vxsnap_options,
	.example = vxsnap_examples,
	.see_also = "vxassist(8), vxtask(8), vxprint(8), vxintro(8)",
	.has_synonyms = true,
};

int vxsnap_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxsnap_tool, argc, argv, snapshot_run);
}
