/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The files of the configuration backups (D36). The calls block; any thread may make them.
 *
 *	ROOT/GROUP.DGID/EPOCH.SEQ.cfg		a version of the configuration
 *	ROOT/GROUP.DGID/EPOCH.SEQ.removal.cfg	a version from which the next change removed records
 */
#ifndef VX_VXCONFIGD_DESCRIBE_BACKUP_FILE_H
#define VX_VXCONFIGD_DESCRIBE_BACKUP_FILE_H

#include <limits.h>
#include <stddef.h>
#include <stdint.h>

#include "vxconfigd/describe/description.h"

struct backup_file {
	char *path;
	uint64_t epoch, seq;
	bool before_removal;
};

struct backup_files {
	struct backup_file *file; /* the newest version comes first */
	size_t count;
};

/* These fill out_path (PATH_MAX). The first gives the node's own ROOT. */
void backup_root(char *out_path);
void backup_directory(const char *root, const Vx__Dg *dg, char *out_path);
void backup_path(const char *directory, const Vx__Config *config, bool before_removal,
		 char *out_path);

/* Lists the backups in a group's directory. Returns 0, or -errno and an empty list. */
[[nodiscard]] int backup_files_list(const char *directory, struct backup_files *out_files);
void backup_files_free(struct backup_files *files);

/*
 * Writes the file whole or not at all, and makes the two directories above it. It leaves
 * VX_BACKUP_RESERVE bytes of the file system free. Returns 0 or -errno.
 */
[[nodiscard]] int backup_file_write(const char *path, const char *text, size_t length);
/* The same for a configuration. Of head it uses what description_write_backup() does. */
[[nodiscard]] int backup_file_save(const char *path, const Vx__Config *config,
				   const Vx__Description *head,
				   const struct description_style *style);
/* Reads at most limit bytes. The caller frees *out_text, which ends with a NUL. 0 or -errno. */
[[nodiscard]] int backup_file_read(int fd, size_t limit, char **out_text, size_t *out_length);

/* Removes a group's oldest backups beyond VX_BACKUPS_MAX of either kind. */
void backup_prune_files(const char *directory);
/* Removes the oldest groups beyond VX_BACKUP_GROUPS_MAX, but none that is in use. */
void backup_prune_groups(const char *root, bool (*in_use)(void *ctx, const char *directory),
			 void *ctx);

#endif
