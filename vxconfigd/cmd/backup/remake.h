/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prepares a description for vxmake: which records, and which of their plexes can be trusted. */
#ifndef VX_VXCONFIGD_CMD_TOOLS_REMAKE_H
#define VX_VXCONFIGD_CMD_TOOLS_REMAKE_H

#include <stdio.h>

#include "vxconfigd/describe/backup_file.h"

/*
 * Drops the records of the group and its disks, and unfinished moves. With names, only those
 * volumes stay, with their parts. The parts of a volume end up side by side. Returns NULL, or a
 * name that is no volume of the description.
 */
const char *remake_select(Vx__Description *description, char *const *name, size_t count);

/* Returns the newest backup that has that volume, or NULL. The caller frees it. */
Vx__Description *remake_find(const struct backup_files *backups, const char *name);

/*
 * Marks each plex as stale that the backups show to be outdated (V83). Returns 0, or the exit code
 * after a message if that would leave a volume without its data and force is not set.
 */
int remake_check(Vx__Description *description, const struct backup_files *backups,
		 const char *group, bool force, FILE *err);

#endif
