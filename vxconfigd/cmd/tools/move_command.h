/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs a command that moves subdisks (api/move_select.h), and waits for the moves. */
#ifndef VX_CMD_MOVE_COMMAND_H
#define VX_CMD_MOVE_COMMAND_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Returns the exit code. With the option "background" it returns once all moves have begun. */
int move_command_run(const struct tool_io *io, const struct command *command);

#endif
