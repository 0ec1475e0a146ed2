/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V253: helps the administrator to choose the source of a repair. */
#ifndef VX_CMD_PLEX_VERSIONS_H
#define VX_CMD_PLEX_VERSIONS_H

#include "vxconfigd/cmd/cli/tool_run.h"

/*
 * Asks for the source, after a verification that has left differences. If it was to repair them,
 * this also shows what each plex has in the first block that still differs. Returns the exit code.
 */
[[nodiscard]] int plex_versions_ask(const struct tool_io *io, const Vx__Request *request,
				    const Vx__Verified *verified);

#endif
