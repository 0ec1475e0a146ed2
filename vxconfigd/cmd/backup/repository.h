/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The directory that vxbackup fills (V186). vxbackup(8) describes its files. The functions that
 * return an int return an exit code, and have printed the message.
 */
#ifndef VX_CMD_BACKUP_REPOSITORY_H
#define VX_CMD_BACKUP_REPOSITORY_H

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>

#include "base/facts.h"

#define REPOSITORY_FORMAT 1
#define REPOSITORY_BACKUP "%06" PRId64 /* the directory of a backup */
#define REPOSITORY_MANIFEST REPOSITORY_BACKUP "/backup.json"
/* The backing file of an increment. */
#define REPOSITORY_PARENT "../" REPOSITORY_BACKUP "/%s.qcow2"
#define REPOSITORY_PARTIAL "vxbackup.partial" /* a backup that is being made or removed */

enum repository_use { REPOSITORY_LOOK, REPOSITORY_READ, REPOSITORY_WRITE };

struct repository {
	char *path; /* absolute */
	FILE *err;
	int lock;
	struct json_object *job; /* NULL before the first backup */
	/* The list "backups", oldest first. Each is its backup.json, with "type" and "state". If
	 * that file is not valid, it has only these, "number" and "fault". */
	struct json_object *catalog;
};

struct repository_path {
	char text[PATH_MAX];
};

/* Returns 0, -EWOULDBLOCK if another process has the lock, or another -errno. It prints nothing. */
[[nodiscard]] int repository_open(struct repository *repository, const char *path,
				  enum repository_use use);
/* Reads the job and the backups, also anew. */
[[nodiscard]] int repository_load(struct repository *repository);
/* Reads only the backups. Returns 0 or -errno, and prints nothing. */
[[nodiscard]] int repository_load_backups(struct repository *repository);
void repository_close(struct repository *repository);

__attribute__((format(printf, 2, 3))) struct repository_path
repository_path(const struct repository *repository, const char *format, ...);
struct repository_path repository_image(const struct repository *repository,
					const struct json_object *backup, const char *volume);

/* These return NULL if there is none. */
struct json_object *repository_backup(const struct repository *repository, int64_t number);
struct json_object *repository_newest(const struct repository *repository);
struct json_object *repository_newest_good(const struct repository *repository);
struct json_object *backup_volume(const struct json_object *backup, const char *name);

/* V222: returns NULL if the image of that volume builds on what the backup says, or else why not.
 */
const char *repository_link_fault(const struct repository *repository,
				  const struct json_object *backup,
				  const struct json_object *volume);
/* Returns the size of its images. */
uint64_t backup_bytes(const struct json_object *backup);
/* Returns true if the backup and all that it builds on are complete, and none has failed a
 * verification. */
bool backup_is_good(const struct json_object *backup);
/* Returns the number of the full backup with which the chain of a good backup begins. */
int64_t repository_chain_start(const struct repository *repository,
			       const struct json_object *backup);

[[nodiscard]] int repository_save_job(const struct repository *repository);
/* Makes the empty directory REPOSITORY_PARTIAL. */
[[nodiscard]] int repository_begin(const struct repository *repository);
/* Turns that directory into the backup. Its images must be durable. */
[[nodiscard]] int repository_commit(const struct repository *repository,
				    struct json_object *backup);
/* Removes that directory. Returns 0 or -errno, and prints nothing. */
[[nodiscard]] int repository_discard(const struct repository *repository);
[[nodiscard]] int repository_remove(const struct repository *repository, int64_t number);
/* Records the result of a verification, if the directory can be written. */
void repository_mark(const struct repository *repository, int64_t number, bool is_damaged);

#endif
