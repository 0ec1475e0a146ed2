/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A utility waits for a copy, with progress bars on a terminal. It polls the vxconfigd of its own
 * node, so the wait outlasts a change of the master.
 */
#ifndef VX_CMD_COPY_WAIT_H
#define VX_CMD_COPY_WAIT_H

#include "vxconfigd/cmd/cli/tool_run.h"

#define COPY_WAIT_MORE (-1)

struct copy_waiter;

/*
 * Fetches the groups of the request, or its one group with the state of the volumes on this node.
 * Returns the exit code. If that is 0, the caller frees *out_reply with proto_free().
 */
[[nodiscard]] int copy_wait_query(const struct tool_io *io, const Vx__Request *request,
				  Vx__Reply **out_reply);

/* The same without the state, and perhaps with only this volume and those that its data lies in. */
[[nodiscard]] int copy_wait_query_volume(const struct tool_io *io, const Vx__Request *request,
					 const char *volume, Vx__Reply **out_reply);

/* As copy_wait_query(), for the tasks of all nodes. */
[[nodiscard]] int copy_wait_tasks(const struct tool_io *io, const Vx__Request *request,
				  Vx__Reply **out_reply);

/* Fetches the command's one group as copy_wait_query() does, and returns the exit code of run(). */
[[nodiscard]] int command_with_group(const struct tool_io *io, const struct command *command,
				     int (*run)(const struct tool_io *io,
						const struct command *command,
						const Vx__GroupInfo *group));

/* Returns NULL if the reply's first group has no such volume. */
const Vx__Vol *reply_volume(const Vx__Reply *reply, const char *name);

/*
 * Calls check() with a new reply of copy_wait_query() until it returns an exit code instead of
 * COPY_WAIT_MORE. Returns that code, or the code of a query that failed.
 */
[[nodiscard]] int
copy_wait(const struct tool_io *io, const Vx__Request *request,
	  int (*check)(void *ctx, struct copy_waiter *waiter, const Vx__Reply *reply), void *ctx);

/* For check(): only the tasks of this volume get a bar, instead of all tasks of the group. */
void copy_waiter_follow(struct copy_waiter *waiter, const char *volume);
/* For check(): the next replies may lack all other volumes. It begins with request->only_volume.
 * "": none lacks. */
void copy_waiter_narrow(struct copy_waiter *waiter, const char *volume);
bool copy_waiter_is_narrow(const struct copy_waiter *waiter);
/* For check(), before it prints: removes the bars. */
void copy_waiter_erase(struct copy_waiter *waiter);

/* Returns once this node's vxiod has loaded the present records, and made their devices. */
[[nodiscard]] int copy_wait_loaded(const struct tool_io *io, const Vx__Request *request);

#endif
