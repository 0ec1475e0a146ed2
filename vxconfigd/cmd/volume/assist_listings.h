/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verbs of vxassist that only print. Each function returns the exit code. */
#ifndef VX_CMD_ASSIST_LISTINGS_H
#define VX_CMD_ASSIST_LISTINGS_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* help [TOPIC] */
[[nodiscard]] int assist_help(const struct tool_io *io, const struct command *command);
/* listtag [VOLUME ...], and list tag=NAME[=VALUE] */
[[nodiscard]] int assist_list_tags(const struct tool_io *io, const struct command *command);
/* Prints the reply to maxsize or maxgrow. */
[[nodiscard]] int assist_show_size(const struct command *command, const Vx__Reply *reply, FILE *out,
				   FILE *err);

#endif
