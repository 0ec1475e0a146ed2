/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxdisk flush and vxdg flush. */
#ifndef VX_VXCONFIGD_CMD_FLUSH_H
#define VX_VXCONFIGD_CMD_FLUSH_H

#include "vxconfigd/cmd/cli/tool_run.h"

/*
 * Has this node restore the lost labels of the disks that are the request's operands, or of the
 * request's group, and then flushes each group concerned. Returns the exit code.
 */
[[nodiscard]] int flush_run(const struct tool_io *io, const struct command *command);

#endif
