/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxsnap diff (V140). */
#ifndef VX_VXCONFIGD_CMD_SNAPSHOT_SNAPSHOT_DIFF_H
#define VX_VXCONFIGD_CMD_SNAPSHOT_SNAPSHOT_DIFF_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Returns the exit code. It prints all ranges, or none. */
int snapshot_diff(const struct tool_io *io, const struct command *command);

#endif
