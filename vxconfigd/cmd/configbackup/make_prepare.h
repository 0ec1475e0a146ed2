/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prepares a description for vxmake: which records, and which of their plexes can be trusted. */
#ifndef VX_CMD_MAKE_PREPARE_H
#define VX_CMD_MAKE_PREPARE_H

#include <stdio.h>

#include "vxconfigd/describe/backup_file.h"

/*
 * Drops the records of the group, of its disks and of unfinished moves. If names are given, only
 * those volumes stay. The records of each volume end up next to each other. Returns NULL, or a name
 * that is no volume of the description.
 */
const char *make_select_volumes(Vx__Description *description, char *const *name, size_t count);

/* Returns the newest backup that has that volume, or NULL. The caller frees it. It stops, and sets
 * *out_damaged, at a damaged file, which may have a later state (D70). */
Vx__Description *make_find_backup(const struct backup_files *backups, const char *name,
				  const char **out_damaged);

/*
 * Marks each plex as stale that the backups show to be outdated (V83). Returns 0, or the exit code
 * after a message if that would leave a volume without its data and force is not set.
 */
[[nodiscard]] int make_check_history(Vx__Description *description,
				     const struct backup_files *backups, const char *group,
				     bool force, FILE *err);

#endif
