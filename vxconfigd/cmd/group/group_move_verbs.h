/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxdg split, join, move, listmove and recover, which send one request for each step (T25). */
#ifndef VX_VXCONFIGD_CMD_GROUP_GROUP_MOVE_VERBS_H
#define VX_VXCONFIGD_CMD_GROUP_GROUP_MOVE_VERBS_H

#include "vxconfigd/cmd/cli/utilities.h"

/* Returns false if the command has another verb. Otherwise it has been carried out. */
bool group_move_verb_run(const struct tool_io *io, const struct command *command, int *out_exit);

#endif
