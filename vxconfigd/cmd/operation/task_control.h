/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vxtask pause, resume, set and abort: first it is asked which volume's resynchronisation has that number, then
 * that volume is changed.
 */
#ifndef VX_CMD_TASK_CONTROL_H
#define VX_CMD_TASK_CONTROL_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Exit code. */
int task_control(const struct tool_io *io, const struct command *command);

#endif
