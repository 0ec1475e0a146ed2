/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V93: reads the source of a snapshot's copy before the command gives up the target. */
#ifndef VX_CMD_SOURCE_PROBE_H
#define VX_CMD_SOURCE_PROBE_H

#include "vxconfigd/cmd/cli/tool_run.h"

/*
 * Reads the volume for at most VX_SOURCE_PROBE_MS, if it has only one up-to-date plex. Returns 0,
 * or an exit code after a message if a sector cannot be read. Missing disks and listed sectors are
 * left to vxconfigd.
 */
[[nodiscard]] int source_probe(const struct tool_io *io, const Vx__Request *typed,
			       const char *volume);

#endif
