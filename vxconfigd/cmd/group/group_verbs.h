/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What vxdg answers, refuses or completes by itself before it sends a request. */
#ifndef VX_VXCONFIGD_CMD_TOOLS_GROUP_VERBS_H
#define VX_VXCONFIGD_CMD_TOOLS_GROUP_VERBS_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Returns true if the command is finished, with *out_exit. Otherwise the caller sends the request.
 */
bool group_verb_answer(const struct tool_io *io, const struct command *command, int *out_exit);

#endif
