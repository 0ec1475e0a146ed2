/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The disk group of a command that has no -g: VXVM_DEFAULTDG, then the node's default group, then
 * the only group that has the object which the command names.
 */
#ifndef VX_CMD_DEFAULT_GROUP_H
#define VX_CMD_DEFAULT_GROUP_H

#include <stdio.h>

#include "base/limits.h"
#include "vxconfigd/cmd/cli/client.h"
#include "vxconfigd/cmd/cli/command.h"

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-."
#define DEFAULT_GROUP_NONE "nodg"
#define DEFAULT_GROUP_SIZE (VX_NAME_MAX + 1)

/* Returns true for nodg, bootdg and defaultdg. */
bool default_group_is_reserved(const char *name);

/* The functions that take a tool's name or a command return 0, or the exit code after a message. */

/* Fills out_name with the default group, or with "". node_only ignores VXVM_DEFAULTDG. */
[[nodiscard]] int default_group_get(const char *tool, bool node_only, FILE *err,
				    char out_name[DEFAULT_GROUP_SIZE]);
/* Sets the node's default group. The names nodg and bootdg clear it. */
[[nodiscard]] int default_group_set(const char *tool, const char *name, bool dry_run, FILE *out,
				    FILE *err);

/* Replaces the allocated *name if it is the alias defaultdg and the node has a default group. */
[[nodiscard]] int default_group_expand(const struct client *client, const char *tool, char **name);
/* Gives the command's request its group. It asks vxconfigd only if it must look a name up. */
[[nodiscard]] int default_group_apply(const struct client *client, const struct command *command);
/* Gives the request the one group of the reply that has the first object which it names. */
[[nodiscard]] int default_group_find(const struct command *command, const Vx__Reply *groups,
				     FILE *err);
/* Refuses an operand that names objects of several groups in the reply. */
[[nodiscard]] int default_group_check_names(const struct command *command, const Vx__Reply *groups,
					    FILE *err);

/* Asks for the records of all imported groups. The caller frees *out_groups. */
[[nodiscard]] int default_group_list(const struct client *client, const char *tool,
				     Vx__Reply **out_groups);
/* Returns the records of the named group in a reply, or NULL. */
const Vx__Config *default_group_config(const Vx__Reply *groups, const char *name);

#endif
