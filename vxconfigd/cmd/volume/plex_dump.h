/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxplex dump: writes a range of one mirror to standard output. */
#ifndef VX_VXCONFIGD_CMD_VOLUME_PLEX_DUMP_H
#define VX_VXCONFIGD_CMD_VOLUME_PLEX_DUMP_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Returns the exit code. */
[[nodiscard]] int plex_dump_run(const struct tool_io *io, const struct command *command);

#endif
