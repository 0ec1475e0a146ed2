/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the verbs of vxbackup share. The functions that return an int return an exit code. */
#ifndef VX_CMD_BACKUP_BACKUP_RUN_H
#define VX_CMD_BACKUP_BACKUP_RUN_H

#include "base/model/backup_tags.h"
#include "vxconfigd/cmd/backup/image.h"
#include "vxconfigd/cmd/backup/repository.h"

#define BACKUP_TOOL "vxbackup"

struct backup_run {
	const struct tool_io *io;
	const struct command *command;
	const Vx__Request *typed;
	bool is_dry, is_json, shows_progress;
	struct repository repository;
	bool is_new_job; /* Its id must be on disk before a snapshot has it in its name. */
	bool has_failed; /* A backup has failed or is damaged, unlike after a mistyped command. */
	char group[VX_NAME_MAX + 1];
	Vx__Reply *reply; /* the last one of backup_query() */
	struct repository_path image;
	struct json_object *proven; /* the exit code for each chain that was checked, or NULL */
};

/* The words of another utility's command line. */
struct words {
	char **word;
	size_t count;
	bool is_quiet; /* The utility's messages are dropped too. */
};

[[nodiscard]] int backup_make(struct backup_run *run);
[[nodiscard]] int backup_prune(struct backup_run *run);
[[nodiscard]] int backup_restore(struct backup_run *run);
/* Compares the images of a backup with the data that the volumes had then, as far as they have it.
 */
[[nodiscard]] int backup_compare(struct backup_run *run, const struct json_object *backup);
/* Returns false if "make" would do nothing because of age=. */
bool backup_is_due(struct backup_run *run);
/* Says why "make" with age= does nothing, and returns 0. */
[[nodiscard]] int backup_skip(const struct backup_run *run, const char *reason);

/* Sets *value only if the attribute was typed. */
[[nodiscard]] int backup_number(const struct backup_run *run, const char *key, int64_t least,
				int64_t *value);
/* Finds the backup of backup=, or sets *out_backup to NULL if that was not typed. */
[[nodiscard]] int backup_named(const struct backup_run *run, const struct json_object **out_backup);
/* Fetches the records of run->group, once this node's vxiod has loaded them. */
[[nodiscard]] int backup_query(struct backup_run *run);
/*
 * Makes a copy of the run whose records may be only those of the volume, its origin and its cache.
 * The caller frees out_narrow->reply in any case.
 */
[[nodiscard]] int backup_query_volume(const struct backup_run *run, const char *volume,
				      struct backup_run *out_narrow);
/* As backup_query(), but without a message, and also if this node has not activated the group. */
bool backup_query_quietly(struct backup_run *run);
const Vx__Config *backup_config(const struct backup_run *run);
/* Returns the work on an export of the group. Its texts last until the next call. */
struct image_work backup_work(struct backup_run *run, const char *volume,
			      struct repository_path image);

/* Returns NULL if the volume of a backup still has its snapshot with the same data, or else why not
 * (V185). */
const char *backup_snapshot_fault(struct backup_run *run, const struct json_object *backup,
				  const struct json_object *volume);
/* Lists the changes between two snapshots, and prints no message. */
bool backup_diff(const struct backup_run *run, const char *from, const char *to,
		 struct diff_ranges *out_ranges);
/* Adds the word of vxsnap make that takes the volume's snapshot. "base" may be NULL. */
void backup_snapshot_add(const struct backup_run *run, struct words *words,
			 const struct json_object *volume, const struct json_object *base);
/* Runs vxsnap with these words, and fetches the records. */
[[nodiscard]] int backup_snapshots_take(struct backup_run *run, struct words *words);
[[nodiscard]] int backup_tag_set(const struct backup_run *run, const char *volume, const char *name,
				 const char *value);
[[nodiscard]] int backup_tag_remove(const struct backup_run *run, const char *volume,
				    const char *name);
[[nodiscard]] int backup_snapshot_remove(const struct backup_run *run, const char *name);

/* Begins a command line with the utility and the group. */
struct words words_begin(const struct backup_run *run, const char *tool);
__attribute__((format(printf, 2, 3))) void words_add(struct words *words, const char *format, ...);
void words_free(struct words *words);
/* Runs the utility in this process, drops its standard output, and frees the words. */
[[nodiscard]] int words_run(const struct backup_run *run, struct words *words,
			    int (*utility)(const struct tool_io *io, int argc, char **argv));

#endif
