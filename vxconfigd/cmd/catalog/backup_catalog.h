/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How the utilities find and read description files and backups. */
#ifndef VX_CMD_BACKUP_CATALOG_H
#define VX_CMD_BACKUP_CATALOG_H

#include <stdio.h>

#include "vxconfigd/describe/backup_file.h"

/* Returns the request to which vxconfigd replies when it has written the backups that are due. */
Vx__Request catalog_flush_request(void);

/* The functions with a tool's name return 0, or the exit code after a message on err. */

/* Parses a file; "-" is the standard input. err may be NULL. */
[[nodiscard]] int catalog_read(const char *tool, const char *path, FILE *err,
			       Vx__Description **out_description);
/* D70: returns true if the file does not match its checksum. */
bool catalog_is_damaged(const char *path);
/* Returns the head of a backup, with the group's record; NULL if it cannot be read. */
Vx__Description *catalog_read_head(const char *path);
[[nodiscard]] int catalog_copy(const char *tool, const char *from, const char *to, FILE *err);

struct catalog_groups {
	char **directory; /* sorted */
	size_t count;
};

/* Lists the directories of the groups below root, which need not exist. Returns 0 or -errno. */
[[nodiscard]] int catalog_groups(const char *root, struct catalog_groups *out_groups);
void catalog_groups_free(struct catalog_groups *groups);
/* Lists the backups of one group. A directory that does not exist has none. */
[[nodiscard]] int catalog_files(const char *tool, const char *directory, FILE *err,
				struct backup_files *out_files);
/* Returns true if word is the name or the id of that group. */
bool catalog_is_group(const Vx__Dg *dg, const char *word);
/* The same for a backup, which goes by the group's own name and never by a temporary one (D55). */
bool catalog_is_backup_of(const Vx__Dg *dg, const char *word);
/*
 * Finds the newest backup of the group with that name or id, and fills out_path (PATH_MAX); ""
 * means that there is none. It refuses a name that several groups had.
 */
[[nodiscard]] int catalog_find_newest(const char *tool, const char *root, const char *word,
				      FILE *err, char *out_path);

#endif
