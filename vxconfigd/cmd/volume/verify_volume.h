/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vxvol verify: the comparison is begun by a change of the volume; its end is waited for, then the result is shown. With
 * -o fix the end of the recovery that follows, too.
 */
#ifndef VX_CMD_VERIFY_VOLUME_H
#define VX_CMD_VERIFY_VOLUME_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Exit code; that of VX_E_UNEQUAL if the plexes differ. */
int verify_request(const struct tool_io *io, const struct command *command, const Vx__Request *request);

#endif
