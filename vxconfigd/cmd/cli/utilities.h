/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The utilities that administrators type. Each is a table (tool.h) and a function that runs it;
 * its program calls the function with the standard streams. The Makefile reads this list.
 */
#ifndef VX_CMD_UTILITIES_H
#define VX_CMD_UTILITIES_H

#include "vxconfigd/cmd/cli/tool.h"
#include "vxconfigd/cmd/cli/tool_run.h"

#define UTILITIES(X) \
	X(vxassist) \
	X(vxbackup) \
	X(vxdctl) \
	X(vxdiskadm) \
	X(vxdisksetup) \
	X(vxdiskunsetup) \
	X(vxdmpadm) \
	X(vxvset) \
	X(vxlist) \
	X(vxdco) \
	X(vxencap) \
	X(vxtrace) \
	X(vxtune) \
	X(vxvmconvert) \
	X(vradmin) \
	X(vxconfigbackup) \
	X(vxconfigrestore) \
	X(vxmake) \
	X(vxmirror) \
	X(vxsd) \
	X(vxedit) \
	X(vxevac) \
	X(vxunreloc) \
	X(vxreattach) \
	X(vxrelayout) \
	X(vxrescue) \
	X(vxresize) \
	X(vxsplitlines) \
	X(vxcache) \
	X(vxsnap) X(vxstatus) X(vxnotify) \
	X(vxdg) X(vxdisk) X(vxinfo) X(vxmend) X(vxplex) X(vxprint) X(vxrecover) X(vxstat) X(vxtask) X(vxvol)

#define UTILITY_DECLARE(name) \
	extern const struct tool name##_tool; \
	int name##_run(const struct tool_io *io, int argc, char **argv);
UTILITIES(UTILITY_DECLARE)
#undef UTILITY_DECLARE

#endif
