/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V145: whether the caches of an origin's other snapshots have room for its restore. */
#ifndef VX_CMD_SNAPSHOT_RESTORE_COST_H
#define VX_CMD_SNAPSHOT_RESTORE_COST_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Returns 0, or the exit code of a refusal that it has printed. With -f it only warns. */
[[nodiscard]] int restore_cost_check(const struct tool_io *io, const Vx__Request *typed,
				     const Vx__GroupInfo *group, const Vx__Vol *source);

#endif
