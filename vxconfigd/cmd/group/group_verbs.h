/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What vxdg answers, refuses or completes by itself before it sends a request. */
#ifndef VX_CMD_GROUP_VERBS_H
#define VX_CMD_GROUP_VERBS_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Returns true and sets *out_exit if the command has ended. Otherwise the caller sends it. */
bool group_verb_answer(const struct tool_io *io, const struct command *command, int *out_exit);

#endif
