/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs a command that starts copies, and waits until they are complete. */
#ifndef VX_CMD_COPY_COMMAND_H
#define VX_CMD_COPY_COMMAND_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Returns true if the command has -b (--background) or -o bg. */
bool copy_command_is_background(const struct command *command);

/* Returns true for a change at compatibility level 2 that does not run in the background. */
bool copy_command_waits(const struct command *command);

/* Removes -o bg from the request: it concerns only the utility. */
void copy_request_drop_background(Vx__Request *request);

/*
 * Sends the request and prints the reply. If waits is true, returns only when the copies have ended
 * (copy_goal.h says which). Returns the exit code, which is not 0 if a copy was aborted or failed.
 * A signal that ends the wait prints that the copies continue.
 */
int copy_request_run(const struct tool_io *io, const Vx__Request *request, bool waits);

/* Runs the command's own request, and waits if copy_command_waits(). Does not free the command. */
int copy_command_run(const struct tool_io *io, const struct command *command);

#endif
