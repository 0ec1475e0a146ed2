/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V102: the utility warns if a new volume has a signature from an earlier use of its space. */
#ifndef VX_CMD_OLD_SIGNATURE_H
#define VX_CMD_OLD_SIGNATURE_H

#include "vxconfigd/cmd/cli/tool_run.h"

/*
 * Prints a warning if libblkid finds a signature in the volume of the request's group. It says
 * nothing if the disks cannot be read within VX_SIGNATURE_PROBE_MS.
 */
void old_signature_warn(const struct tool_io *io, const Vx__Request *request, const char *volume);

#endif
