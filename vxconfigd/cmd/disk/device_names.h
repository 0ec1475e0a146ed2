/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Resolves the device names that the administrator types, on the node where they are typed (D27).
 *
 * A disk answers to its name in vxdisk list, to its kernel name, to any link to it with or without
 * the directory, and to the names of its paths. An exported disk also answers to NODE_DEVICE on
 * its own node.
 */
#ifndef VX_CMD_DEVICE_NAMES_H
#define VX_CMD_DEVICE_NAMES_H

#include "vxconfigd/cmd/cli/tool_run.h"

/* Returns the disk of the list (a reply to vxdisk list) that has this name, or NULL. */
const Vx__DiskInfo *device_find(const Vx__Reply *list, const char *name);

/*
 * Asks this node's vxconfigd for its disks, and adds what each operand [NAME=]DEVICE means here to
 * the request. Returns 0, or the exit code after a message.
 */
[[nodiscard]] int device_resolve(const struct tool_io *io, const struct command *command);

/* Replaces each operand that is another name of a disk of the list by the disk's own name. */
void device_rename_operands(Vx__Request *request, const Vx__Reply *list);

/* The same, after asking this node's vxconfigd for the list. Returns as device_resolve() does. */
[[nodiscard]] int device_rename(const struct tool_io *io, const struct command *command);

/* The same for operands that are a disk's name, a device, or DISK=DEVICE. */
[[nodiscard]] int device_rename_pairs(const struct tool_io *io, const struct command *command);

/*
 * Turns the only operand, a disk's name or a device, into the group and the name of that disk, and
 * adds the device's size on this node. With -g a disk's name takes precedence, else a device's.
 */
[[nodiscard]] int device_to_disk(const struct tool_io *io, const struct command *command);

#endif
