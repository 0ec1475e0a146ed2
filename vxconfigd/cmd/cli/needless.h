/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Attributes of VxVM that only tune what vxha has no need of. */
#ifndef VX_VXCONFIGD_CMD_CLI_NEEDLESS_H
#define VX_VXCONFIGD_CMD_CLI_NEEDLESS_H

#include <stdio.h>

/*
 * Copies the other words to out_argv, which has room for argc + 1, and returns their number. It
 * writes a notice for each word that it leaves out.
 */
int needless_drop(const char *tool, int argc, char **argv, char **out_argv, FILE *err);

#endif
