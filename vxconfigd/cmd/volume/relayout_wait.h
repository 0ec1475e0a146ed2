/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A utility asks for a relayout, and waits for its end. The master does the work. */
#ifndef VX_CMD_RELAYOUT_WAIT_H
#define VX_CMD_RELAYOUT_WAIT_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Runs a command whose first operand is the volume. Returns the exit code. */
[[nodiscard]] int relayout_command(const struct tool_io *io, const struct command *command);

#endif
