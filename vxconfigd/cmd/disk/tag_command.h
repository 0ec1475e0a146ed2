/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxdisk settag, rmtag and listtag. */
#ifndef VX_CMD_TAG_COMMAND_H
#define VX_CMD_TAG_COMMAND_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Returns the exit code. */
[[nodiscard]] int tag_command_run(const struct tool_io *io, const struct command *command);

#endif
