// SPDX-License-Identifier: GPL-2.0-or-later
/* vxresize: resize a volume together with its file system. */
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/volume/resize.h"

static const struct tool_option vxresize_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	{ 'x', "expand", NULL, OPTION_LOCAL, "refuse unless the volume grows" },
	{ 's', "shrink", NULL, OPTION_LOCAL, "refuse unless the volume shrinks" },
	{ 'F', "fstype", "TYPE", OPTION_LOCAL,
	  "refuse unless the file system is of this type: ext4, xfs or gfs2" },
	{ 'b', "background", NULL, OPTION_LOCAL,
	  "do not wait until the mirrors are synchronized in the new space" },
	{ 'f', "force", NULL, OPTION_LOCAL, "shrink a volume that holds no file system" },
	OPTION_ROW_TASK_TAG,
	{ 0, "json", NULL, OPTION_LOCAL, "print the result as JSON" },
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_example vxresize_examples[] = {
	{ "1 GiB more, on the node that has the file system mounted", "vxresize -g data vol1 +1g" },
	{ "shrink an ext4 that is not mounted", "vxresize -g data -s vol1 500m" },
	{ "show the steps, and change nothing", "vxresize -g data -n vol1 2g d3 d4" },
	EXAMPLE_ROW_END,
};

const struct tool vxresize_tool = {
	.name = "vxresize",
	.purpose = "resize a volume together with its ext4, XFS or GFS2 file system",
	.option = vxresize_options,
	.verbless = true,
	.example = vxresize_examples,
	.see_also = "vxassist(8), vxprint(8), vxintro(8)",
	.has_synonyms = true,
};

int vxresize_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxresize_tool, argc, argv, resize_run);
}
