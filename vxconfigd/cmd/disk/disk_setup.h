/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What vxdisk init, vxdisksetup and vxdiskunsetup have in common. */
#ifndef VX_CMD_DISK_SETUP_H
#define VX_CMD_DISK_SETUP_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Sends the command as that verb of vxdisk, and frees it. Returns the exit code. */
[[nodiscard]] int disk_setup_run(const struct tool_io *io, struct command *command,
				 const char *verb);

#endif
