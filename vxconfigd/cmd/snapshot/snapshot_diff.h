/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxsnap diff (V140). */
#ifndef VX_VXCONFIGD_CMD_SNAPSHOT_SNAPSHOT_DIFF_H
#define VX_VXCONFIGD_CMD_SNAPSHOT_SNAPSHOT_DIFF_H

#include "vxconfigd/cmd/cli/tool_run.h"

struct diff_range {
	uint64_t offset, length;
};

struct diff_ranges {
	struct diff_range *range;
	size_t count;
	uint64_t end, bytes; /* of the longer snapshot; of all ranges */
};

/*
 * Fills the zeroed ranges for the two operands, and returns the exit code. The caller frees
 * ranges->range. A space-optimized snapshot differs from itself where it was written (V185).
 */
[[nodiscard]] int snapshot_diff_fetch(const struct tool_io *io, const Vx__Request *request,
				      struct diff_ranges *ranges);

/* Returns the exit code. It prints all ranges, or none. */
[[nodiscard]] int snapshot_diff(const struct tool_io *io, const struct command *command);

#endif
