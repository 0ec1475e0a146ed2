/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxstat --prometheus. */
#ifndef VX_CMD_METRICS_COMMAND_H
#define VX_CMD_METRICS_COMMAND_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Prints the metrics, or replaces the file of --output in one step. Returns the exit code. */
[[nodiscard]] int metrics_command_run(const struct tool_io *io, const struct command *command);

#endif
