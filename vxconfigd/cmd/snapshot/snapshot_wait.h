/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The snapshot verbs wait for the recovery of an origin, and for a fill. */
#ifndef VX_CMD_SNAPSHOT_WAIT_H
#define VX_CMD_SNAPSHOT_WAIT_H

#include "vxconfigd/cmd/cli/tool_run.h"

/*
 * V84: waits until no origin of the request has regions to recover. *out_waited tells whether one
 * had. Returns the exit code, which is not 0 if such a recovery is paused or was aborted.
 */
[[nodiscard]] int snapshot_wait_recovery(const struct tool_io *io, const Vx__Request *request,
					 bool *out_waited);

/* V137: waits until the volume has no link. Returns the exit code. */
[[nodiscard]] int snapshot_wait_filled(const struct tool_io *io, const Vx__Request *request,
				       const char *volume);

#endif
