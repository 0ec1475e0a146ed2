// SPDX-License-Identifier: GPL-2.0-or-later
/* vxconfigbackup: save and list backups of the configuration of disk groups. */
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "base/text.h"
#include "base/timeouts.h"
#include "vxconfigd/cmd/catalog/backup_catalog.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/print/unit.h"
#include "vxconfigd/describe/description_index.h"

#define TOOL "vxconfigbackup"

static const struct tool_option vxconfigbackup_options[] = {
	{ 'l', "directory", "DIRECTORY", OPTION_LOCAL,
	  "save a copy there, or list the backups there" },
	{ 'f', "force", NULL, OPTION_LOCAL, "accepted as in VxVM; a backup is always whole" },
	{ 0, "list", NULL, OPTION_LOCAL, "list the backups, the newest first" },
	OPTION_ROW_QUIET,
	OPTION_ROW_JSON,
	OPTION_ROW_END,
};

static const struct tool_example vxconfigbackup_examples[] = {
	{ "the backups that this node has of a group", "vxconfigbackup --list data" },
	{ "a copy for the backup of the node's files", "vxconfigbackup -l /root/vxha-backup" },
	EXAMPLE_ROW_END,
};

const struct tool vxconfigbackup_tool = {
	.name = TOOL,
	.purpose = "save and list backups of the configuration of disk groups",
	.option = vxconfigbackup_options,
	.verbless = true,
	.example = vxconfigbackup_examples,
	.see_also = "vxconfigrestore(8), vxmake(8), vxintro(8)",
};

struct report {
	const Vx__Request *request;
	bool *found; /* of each operand */
	struct output output;
};

static bool report_wants(struct report *report, const Vx__Dg *dg)
{
	bool wanted = report->request->n_operand == 0;

	for (size_t i = 0; i < report->request->n_operand; i++) {
		if (catalog_is_group(dg, report->request->operand[i]) ||
		    catalog_is_backup_of(dg, report->request->operand[i])) {
			report->found[i] = wanted = true;
		}
	}
	return wanted;
}

static void report_add_json(struct report *report, const Vx__Description *head, const char *path)
{
	struct json_object *entry = json_entry(report->output.list);
	struct json_object *removed;

	json_add_text(entry, "group", description_group(head)->name);
	json_add_text(entry, "dgid", description_group(head)->dgid);
	json_add_number(entry, "epoch", head->epoch);
	json_add_number(entry, "seq", head->seq);
	json_add_number(entry, "time_ms", head->time_ms);
	json_add_text(entry, "command", head->command);
	json_add_bool(entry, "destroyed", head->destroyed);
	json_add_text(entry, "file", path);
	removed = json_list(entry, "removed");
	for (size_t i = 0; i < head->n_removed; i++) {
		json_object_array_add(removed, json_object_new_string(head->removed[i]));
	}
}

static void report_add_row(struct report *report, const Vx__Description *head, const char *path)
{
	struct table *table = report->output.table;
	char command[VX_REASON_MAX];

	text_escape(head->command, command, sizeof(command));
	table_cell(table, "%s", description_group(head)->name);
	table_cell(table, "%s",
		   unit_format_time((time_t)(head->time_ms / 1000), "%Y-%m-%dT%H:%M:%S").text);
	table_cell(table, "%s", path);
	if (head->n_removed > 1) {
		table_cell(table, "%s+%zu", head->removed[0], head->n_removed - 1);
	} else if (head->n_removed == 1) {
		table_cell(table, "%s", head->removed[0]);
	} else {
		table_cell(table, "%s", head->destroyed ? "(group)" : "");
	}
	table_cell(table, "%s", command);
	table_end_row(table);
}

static void report_add(struct report *report, const char *path, FILE *err)
{
	Vx__Description *head = catalog_read_head(path);

	if (head != NULL && catalog_is_damaged(path)) {
		complain(err, TOOL, SAY_FILE_DAMAGED, path,
			 "remove it, or, if you have edited it, its first line");
	} else if (head == NULL) {
		complain(err, TOOL, SAY_FILE_UNREADABLE, path, "it does not begin like a backup");
	} else if (report_wants(report, description_group(head))) {
		(report->output.list != NULL ? report_add_json : report_add_row)(report, head,
										 path);
	}
	proto_free(head);
}

/* vxconfigd writes the backup of a change some seconds later, unless it is asked for it. */
static void backup_await_pending(const struct tool_io *io)
{
	const Vx__Request flush = catalog_flush_request();
	struct client client = io->client;

	client.answer_ms = VX_BACKUP_PAUSE_MAX_MS;
	client_try(&client, &flush);
}

static int backup_list(struct report *report, const char *root, FILE *err)
{
	struct catalog_groups groups;
	int error = catalog_groups(root, &groups);
	int exit_code =
		error != 0 ? complain(err, TOOL, SAY_FILE_UNREADABLE, root, strerror(-error)) : 0;

	for (size_t i = 0; i < groups.count; i++) {
		struct backup_files files;

		exit_code = catalog_files(TOOL, groups.directory[i], err, &files) ?: exit_code;
		for (size_t k = 0; k < files.count; k++) {
			report_add(report, files.file[k].path, err);
		}
		backup_files_free(&files);
	}
	catalog_groups_free(&groups);
	return exit_code;
}

/* The group may have changed again since the reply, so its newest file is taken. */
[[nodiscard]] static int backup_save_group(struct report *report, const Vx__Dg *dg,
					   const char *copy_root, FILE *err)
{
	struct backup_files files;
	char root[PATH_MAX];
	char directory[PATH_MAX];
	char copy[2 * PATH_MAX];

	backup_root(root);
	backup_directory(root, dg, directory);

	int exit_code = catalog_files(TOOL, directory, err, &files);

	if (files.count == 0) {
		exit_code = exit_code ?: complain(err, TOOL, SAY_BACKUP_NONE, dg->name, root);
	} else if (copy_root == NULL) {
		report_add(report, files.file[0].path, err);
	} else {
		backup_directory(copy_root, dg, directory);
		snprintf(copy, sizeof(copy), "%s%s", directory, strrchr(files.file[0].path, '/'));
		exit_code = catalog_copy(TOOL, files.file[0].path, copy, err);
		if (exit_code == 0) {
			report_add(report, copy, err);
		}
	}
	backup_files_free(&files);
	return exit_code;
}

[[nodiscard]] static int backup_save(const struct tool_io *io, const struct command *command,
				     struct report *report)
{
	Vx__Reply *reply;
	int exit_code = tool_ask(io, command, &reply);

	for (size_t i = 0; exit_code == 0 && i < reply->n_group; i++) {
		const Vx__Dg *dg = reply->group[i]->config->dg;

		if (report_wants(report, dg)) {
			exit_code = backup_save_group(
				report, dg, command_argument(command, "directory"), io->err);
		}
	}
	proto_free(reply);
	return exit_code;
}

static int backup_report(const struct tool_io *io, const struct command *command,
			 struct report *report)
{
	const Vx__Request *request = report->request;
	bool list = command_has(command, "list");
	char own_root[PATH_MAX];
	const char *root = command_argument(command, "directory") ?: own_root;
	int exit_code;

	backup_root(own_root);
	if (list && root == own_root) {
		backup_await_pending(io);
	}
	exit_code = list ? backup_list(report, root, io->err) : backup_save(io, command, report);
	for (size_t i = 0; exit_code == 0 && i < request->n_operand; i++) {
		if (!report->found[i]) {
			exit_code = list ? complain(io->err, TOOL, SAY_BACKUP_NONE,
						    request->operand[i], root)
					 : complain(io->err, TOOL, MSG_GROUP_UNKNOWN,
						    request->operand[i]);
		}
	}
	return exit_code;
}

static int backup_run(const struct tool_io *io, const struct command *command)
{
	static const struct table_column column[] = {
		{ 12, false }, { 19, false }, { 4, false }, { 12, false }, { 7, false }
	};
	const char *header =
		command_has(command, "quiet") ? NULL : "GROUP TIME FILE REMOVED-NEXT COMMAND";
	struct report report = { .request = command_request(command) };

	report.found = record_alloc(report.request->n_operand, sizeof(*report.found));
	report.output = output_begin(command_has(command, "json"), "backups", column,
				     VX_COUNT_OF(column), header);

	int exit_code = backup_report(io, command, &report);

	output_end(&report.output, io->out);
	free(report.found);
	return exit_code;
}

int vxconfigbackup_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxconfigbackup_tool, argc, argv, backup_run);
}
