/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A utility follows the copies that snapshots need, by asking the vxconfigd of its node. */
#ifndef VX_CMD_SNAPSHOT_WAIT_H
#define VX_CMD_SNAPSHOT_WAIT_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Which plexes of a volume the caller waits for. */
struct snapshot_awaited {
	const char *volume;
	/* Those whose attach has this number or a later one; 0: the snapshot mirrors. */
	uint64_t first_attach;
	const char *plex; /* only this one; NULL: any */
	uint32_t enough;  /* the wait ends when so many are up to date; 0: when all are */
};

/* Returns NULL if the reply's first group has no such volume. */
const Vx__Vol *snapshot_volume(const Vx__Reply *reply, const char *name);

/* Waits until the plexes are up to date, with progress bars on a terminal. Returns the exit code.
 */
int snapshot_wait_plexes(const struct tool_io *io, const Vx__Request *request,
			 const struct snapshot_awaited *awaited);
/*
 * V84: waits until no origin of the request has regions to recover. *out_waited tells whether one
 * had. Returns the exit code, which is not 0 if such a recovery is paused or was aborted.
 */
int snapshot_wait_recovery(const struct tool_io *io, const Vx__Request *request, bool *out_waited);

#endif
