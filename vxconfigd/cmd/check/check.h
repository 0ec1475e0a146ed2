/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vxdctl check: is this node fit? check_gather.c gathers the facts, the rules of check_rules.h
 * judge them, and check.c prints the findings.
 */
#ifndef VX_CMD_CHECK_H
#define VX_CMD_CHECK_H

#include <stdio.h>

#include "vxconfigd/cmd/cli/command.h"

#define CHECK_EXIT_UNFIT 66	 /* at least one error */
#define CHECK_EXIT_INCOMPLETE 67 /* no error, but something was skipped */

struct json_object;

/* Returns the exit code. */
[[nodiscard]] int check_run(const struct command *command, FILE *out);

/* Prints a report of check_judge() and returns the exit code. quiet leaves out what is ok. */
[[nodiscard]] int check_print(const struct json_object *report, const char *node, bool json,
			      bool quiet, FILE *out);

#endif
