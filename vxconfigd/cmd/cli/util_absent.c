// SPDX-License-Identifier: GPL-2.0-or-later
/* Utilities of VxVM that vxha does not have. Each says so, and names what to use instead. */
#include <string.h>

#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"

static const struct tool_option absent_options[] = { OPTION_ROW_END };

/* Only --help and its like are parsed, so that every other line gets the same answer. */
static int absent_run(const struct tool_io *io, const struct tool *tool, int argc, char **argv,
		      const char *what, const char *instead)
{
	if (argc == 2 && strncmp(argv[1], "--", 2) == 0 && argv[1][2] != '\0') {
		return tool_run(io, tool, argc, argv, NULL);
	}
	return complain(io->err, tool->name, MSG_NOT_BUILT, what, instead);
}

#define ABSENT(utility, what, instead, example_what, example_line, pages) \
	static const struct tool_example utility##_examples[] = { { example_what, example_line }, \
								  EXAMPLE_ROW_END }; \
	const struct tool utility##_tool = { .name = #utility, \
					     .purpose = \
						     "VxVM's " what ", which vxha does not have", \
					     .option = absent_options, \
					     .verbless = true, \
					     .example = utility##_examples, \
					     .see_also = pages ", vxintro(8)" }; \
	int utility##_run(const struct tool_io *io, int argc, char **argv) \
	{ \
		return absent_run(io, &utility##_tool, argc, argv, what, instead); \
	}

ABSENT(vradmin, "asynchronous replication",
       "mirror across sites with vxdg addsite, or send the changes away with vxbackup",
       "store the changes in a directory of another site", "vxbackup -g data make /backup/db vol1",
       "vxbackup(8), vxdg(8)")

ABSENT(vxdco, "data change objects",
       "a volume's log plexes hold its maps: use vxassist addlog and remove log, and vxrecover to "
       "repair one",
       "give a volume the log that FastResync needs", "vxassist -g data addlog vol1",
       "vxassist(8), vxrecover(8)")

ABSENT(vxdiskadm, "menu for disks",
       "use vxdisksetup -i, vxdg adddisk and rmdisk (with -k to replace a disk), and vxevac",
       "replace a disk without the menu", "vxdg -g data -k adddisk d2=sdf && vxrecover -g data",
       "vxdg(8), vxdisk(8)")

ABSENT(vxencap, "encapsulation",
       "make a volume on other disks with vxassist, and copy the data into it",
       "make a volume for the data", "vxassist -g data make vol1 100g layout=mirror", "vxassist(8)")

ABSENT(vxlist, "combined listing", "use vxprint -ht and vxdisk list",
       "list the volumes and the disks", "vxprint -ht && vxdisk list", "vxdisk(8), vxprint(8)")

ABSENT(vxtrace, "tracing of requests",
       "use vxstat -t for latencies, and blktrace on the volume's block device or on its disks",
       "show the latencies of the volumes", "vxstat -g data -t", "vxstat(8)")

ABSENT(vxtune, "kernel tunables",
       "the settings are in /etc/vxha/vxha.conf (man vxha.conf), and vxtask set slow= throttles a "
       "copy",
       "throttle the copies of a volume", "vxtask -g data set slow=100 vol1", "vxtask(8)")

ABSENT(vxvmconvert, "conversion of LVM in place",
       "copy each logical volume into a volume, as /usr/share/doc/vxha/from-lvm.md shows",
       "make a volume for the data", "vxassist -g data make vol1 100g layout=mirror", "vxassist(8)")

ABSENT(vxvset, "volume sets", "make one volume on several disks with vxassist",
       "spread one volume over several disks", "vxassist -g data make vol1 1g d1 d2", "vxassist(8)")
