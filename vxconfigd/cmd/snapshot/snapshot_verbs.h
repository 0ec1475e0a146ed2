/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The snapshot verbs of vxassist and vxsnap, of which several take more than one request. */
#ifndef VX_CMD_SNAPSHOT_VERBS_H
#define VX_CMD_SNAPSHOT_VERBS_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Runs any verb of vxsnap, or a verb snap... of vxassist. Returns the exit code. */
[[nodiscard]] int snapshot_run(const struct tool_io *io, const struct command *command);

#endif
