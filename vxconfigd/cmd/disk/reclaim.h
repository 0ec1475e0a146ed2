/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxdisk reclaim: gives the free space of thin LUNs back to their array (V121). */
#ifndef VX_CMD_DISK_RECLAIM_H
#define VX_CMD_DISK_RECLAIM_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Returns the exit code. */
[[nodiscard]] int reclaim_run(const struct tool_io *io, const struct command *command);

#endif
