/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * VxVM has many spellings for the words of vxassist. The utility translates each into the one that
 * its table lists, so that help stays short and a master of an older release understands it.
 */
#ifndef VX_CMD_ASSIST_WORDS_H
#define VX_CMD_ASSIST_WORDS_H

#include "vxconfigd/cmd/cli/tool_run.h"

/*
 * As tool_begin(), for a utility that allocates space. It also refuses the operations and
 * attributes of VxVM that vxha lacks. The audit trail gets the words as they were typed.
 */
bool assist_words_begin(const struct tool_io *io, const struct tool *tool, int argc, char **argv,
			struct command **out_command, int *out_exit);

#endif
