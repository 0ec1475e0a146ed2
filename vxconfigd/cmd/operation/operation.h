/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Sends a request, and waits for the long operations that its reply names (metadata/operation.h).
 * Each function returns the exit code, which is not 0 if an operation was aborted or has failed.
 */
#ifndef VX_CMD_OPERATION_H
#define VX_CMD_OPERATION_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Sends the command, prints the reply, and waits if command_waits(). Does not free the command. */
[[nodiscard]] int operation_command(const struct tool_io *io, const struct command *command);
/* Returns true if the verb waits, and the command has no -b. */
bool command_waits(const struct command *command);

/* The same for any request. It may give the request another transaction id. */
[[nodiscard]] int operation_run(const struct tool_io *io, const Vx__Request *request, bool waits);

/* Waits after a request that the caller has sent. before has the old records. reply may be NULL. */
[[nodiscard]] int operation_wait(const struct tool_io *io, const Vx__Request *request,
				 const Vx__Config *before, const Vx__Reply *reply);

/*
 * After a make or growth with -b: waits a moment for the zeroing of the volume (V240). That is
 * mostly enough, and the next command of a script is then not refused for it.
 */
void operation_wait_zeroes(const struct tool_io *io, const Vx__Request *request);

struct snapshot_mirrors {
	const char *volume;
	const char *plex; /* only this one; NULL: any */
	uint32_t enough;  /* the wait ends when so many are up to date; 0: when all are */
};

/* Waits for snapshot mirrors that other commands have added. */
[[nodiscard]] int operation_wait_mirrors(const struct tool_io *io, const Vx__Request *request,
					 const struct snapshot_mirrors *mirrors);

#endif
