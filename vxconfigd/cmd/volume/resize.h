/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Resizes a volume together with its file system. All checks come before the first change. The
 * volume grows before the file system and shrinks after it, so that the file system fits its volume
 * wherever the command stops.
 */
#ifndef VX_CMD_RESIZE_H
#define VX_CMD_RESIZE_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Runs a command line of vxresize, and returns its exit code. */
[[nodiscard]] int resize_run(const struct tool_io *io, const struct command *command);

#endif
