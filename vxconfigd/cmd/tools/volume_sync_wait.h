/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A utility waits for a copy that no plex state shows: the first synchronization of a volume, its
 * zeroing, or the synchronization of new space. Each function returns the exit code, which is not 0
 * if the copy was aborted, the volume was stopped or a plex was detached.
 */
#ifndef VX_CMD_VOLUME_SYNC_WAIT_H
#define VX_CMD_VOLUME_SYNC_WAIT_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Waits for a volume of request->group that was just started, and for its subvolumes. */
int volume_sync_wait(const struct tool_io *io, const Vx__Request *request, const char *volume);

/* Waits for a volume that has grown. before is a reply of copy_wait_query() from before that. */
int volume_growth_wait(const struct tool_io *io, const Vx__Request *request, const char *volume,
		       const Vx__Reply *before);

#endif
