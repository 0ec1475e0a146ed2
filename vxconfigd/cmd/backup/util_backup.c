// SPDX-License-Identifier: GPL-2.0-or-later
/* vxbackup: its options, the lock of the directory, and the verbs list and verify. */
#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include <json-c/json_object.h>

#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/backup/backup_chain.h"
#include "vxconfigd/cmd/backup/backup_failure.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/print/unit.h"

static const struct tool_option vxbackup_options[] = {
	OPTION_ROW_GROUP,
	{ 'n', "dry-run", NULL, OPTION_LOCAL, "say what would happen, change nothing" },
	{ 'f', "force", NULL, OPTION_LOCAL,
	  "restore: overwrite; make, prune: also for other volumes" },
	OPTION_ROW_WORDS("full: no increment; compare: also compare with the volumes"),
	OPTION_ROW_QUIET,
	OPTION_ROW_JSON,
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_example vxbackup_examples[] = {
	{ "back two volumes up, at one point in time",
	  "vxbackup -g data make /backup/shop db wal" },
	{ "the next backup of the same volumes stores only the changes",
	  "vxbackup make /backup/shop" },
	{ "check the images", "vxbackup verify /backup/shop" },
	{ "restore an older state of db into the new volume db-old",
	  "vxbackup restore /backup/shop backup=3 db=db-old" },
	EXAMPLE_ROW_END,
};

const struct tool vxbackup_tool = {
	.name = "vxbackup",
	.purpose = "back volumes up to qcow2 images, and restore them",
	.option = vxbackup_options,
	.example = vxbackup_examples,
	.see_also = "vxsnap(8), vxcache(8), vxconfigbackup(8), qemu-img(1)",
};

static int backup_list(const struct backup_run *run)
{
	static const struct table_column column[] = { { 6, false },  { 11, false }, { 7, false },
						      { 19, false }, { 9, true },   { 0, false } };

	if (run->is_json) {
		json_print(json_object_get(run->repository.catalog), run->io->out);
		return 0;
	}

	struct table *table = table_new(column, VX_COUNT_OF(column));

	if (!command_has(run->command, "quiet")) {
		table_words(table, "BACKUP TYPE STATE TIME SIZE VOLUMES");
	}
	FACT_FOR_EACH (backup, run->repository.catalog, "backups") {
		char volumes[VX_REASON_MAX] = "";

		FACT_FOR_EACH (volume, backup, "volumes") {
			text_append(volumes, sizeof(volumes), "%s%s", volume_index > 0 ? "," : "",
				    fact_text(volume, "name"));
		}
		TABLE_ROW(table, fact_text(backup, "number"), fact_text(backup, "type"),
			  fact_text(backup, "state"),
			  unit_format_time(fact_number(backup, "time_s"), "%F %T").text,
			  unit_format(backup_bytes(backup) / VX_SECTOR, 'h').text,
			  volumes[0] != '\0' ? volumes : "-");
	}
	table_print(table, run->io->out);
	return 0;
}

static int backup_check(struct backup_run *run, const struct json_object *backup)
{
	const int exit_code = backup_chain_check(run, backup, NULL);

	if (exit_code == 0) {
		repository_mark(&run->repository, fact_number(backup, "number"), false);
	}
	return exit_code;
}

/* With backup=, it checks that one and all that it builds on. */
static int backup_verify(struct backup_run *run)
{
	const struct json_object *named = NULL;
	int exit_code = backup_named(run, &named);
	const struct json_object *last = named ?: repository_newest(&run->repository);

	if (exit_code != 0 || last == NULL) {
		return exit_code
			       ?: complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_NO_BACKUP,
					   run->repository.path, "backup");
	}
	for (const struct json_object *backup = named; backup != NULL;
	     backup = repository_backup(&run->repository, fact_number(backup, "parent"))) {
		exit_code = backup_check(run, backup) ?: exit_code;
	}
	FACT_FOR_EACH (backup, named == NULL ? run->repository.catalog : NULL, "backups") {
		exit_code = backup_check(run, backup) ?: exit_code;
	}
	if (exit_code == 0 && request_flags(run->typed).compare) {
		exit_code = backup_compare(run, last);
	}

	int listed = repository_load(&run->repository) ?: backup_list(run);

	return exit_code ?: listed;
}

static int verb_run(struct backup_run *run)
{
	switch ((int)command_verb(run->command)->id) {
	case VERB_vxbackup_make:
		return backup_make(run);
	case VERB_vxbackup_prune:
		return backup_prune(run);
	case VERB_vxbackup_verify:
		return backup_verify(run);
	case VERB_vxbackup_restore:
		return backup_restore(run);
	default:
		return backup_list(run);
	}
}

static enum repository_use verb_use(const struct backup_run *run)
{
	if (run->is_dry || command_is(run->command, VERB_vxbackup_list)) {
		return REPOSITORY_LOOK;
	}
	return command_is(run->command, VERB_vxbackup_make) ||
			       command_is(run->command, VERB_vxbackup_prune)
		       ? REPOSITORY_WRITE
		       : REPOSITORY_READ;
}

/* A directory that cannot be locked, such as a read-only one, may still name its volumes. */
static int directory_run(struct backup_run *run, const char *path, int open_error)
{
	const bool makes = command_is(run->command, VERB_vxbackup_make);
	int exit_code = 0;

	if (open_error != 0) {
		exit_code = complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_DIRECTORY, path,
				     strerror(-open_error));
		if (makes && open_error != -ENAMETOOLONG && run->repository.path != NULL) {
			(void)repository_load_backups(&run->repository);
		}
	} else {
		exit_code = repository_load(&run->repository);
	}
	if (exit_code == 0) {
		return verb_run(run);
	}
	run->has_failed =
		makes && repository_newest(&run->repository) != NULL && backup_is_due(run);
	return exit_code;
}

static int vxbackup_main(const struct tool_io *io, const struct command *command)
{
	struct backup_run run = { .io = io,
				  .command = command,
				  .typed = command_request(command),
				  .is_dry = command_has(command, "dry-run"),
				  .is_json = command_has(command, "json"),
				  .shows_progress =
					  io->client.progress || command_has(command, "verbose"),
				  .repository = { .err = io->err } };
	const char *path = run.typed->operand[0],
		   *unknown = verb_unknown_flag(command_verb(command), run.typed);

	if (unknown != NULL) {
		return complain(io->err, BACKUP_TOOL, SAY_IMAGE_WORD, unknown + strlen("o:"),
				run.typed->verb);
	}
	umask(077); /* The images hold the data of the volumes. */

	int error = repository_open(&run.repository, path, verb_use(&run)), exit_code = 0;

	if (error == -EWOULDBLOCK) {
		exit_code = request_attr(run.typed, "age") != NULL
				    ? backup_skip(&run, "another vxbackup is using the directory")
				    : complain(io->err, BACKUP_TOOL, SAY_IMAGE_LOCKED, path);
	} else {
		exit_code = directory_run(&run, path, error);
	}
	if (run.has_failed) {
		backup_failure_record(&run);
	}
	repository_close(&run.repository);
	json_object_put(run.proven);
	proto_free(run.reply);
	return exit_code;
}

int vxbackup_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxbackup_tool, argc, argv, vxbackup_main);
}
