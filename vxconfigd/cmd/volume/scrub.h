/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxvol verifyall: verifies the mirrored volumes that are due, one after the other. */
#ifndef VX_CMD_VOLUME_SCRUB_H
#define VX_CMD_VOLUME_SCRUB_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Returns the exit code of the first verification that failed or found a mismatch. */
[[nodiscard]] int scrub_run(const struct tool_io *io, const struct command *command);

#endif
