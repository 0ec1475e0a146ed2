// SPDX-License-Identifier: GPL-2.0-or-later
/* vxconfigrestore: restore a disk group from a backup of its configuration. */
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "base/id.h"
#include "base/limits.h"
#include "base/model/own_name.h"
#include "base/model/volume.h"
#include "base/paths.h"
#include "base/proto.h"
#include "vxconfigd/cmd/catalog/backup_catalog.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/disk/plex_reader.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/volume/plex_compare.h"
#include "vxconfigd/describe/description_index.h"

#define TOOL "vxconfigrestore"

static const struct tool_option vxconfigrestore_options[] = {
	{ 'p', "precommit", NULL, OPTION_LOCAL,
	  "choose the backup and show the restore; write on no disk" },
	{ 'n', "dry-run", NULL, OPTION_LOCAL, "the same as -p" },
	{ 'c', "commit", NULL, OPTION_LOCAL, "restore what -p has shown, and import the group" },
	{ 'd', "discard", NULL, OPTION_LOCAL, "forget the choice of -p" },
	{ 'l', "directory", "DIRECTORY", OPTION_LOCAL, "-p: take the newest backup there" },
	{ 0, "file", "FILE", OPTION_LOCAL, "-p: take this backup" },
	{ 'f', "force", NULL, OPTION_FLAG, "accept an outdated backup, and skip missing disks" },
	OPTION_ROW_END,
};

static const struct tool_example vxconfigrestore_examples[] = {
	{ "see what would be restored, and on which devices", "vxconfigrestore -p data" },
	{ "restore it", "vxconfigrestore -c data" },
	EXAMPLE_ROW_END,
};

const struct tool vxconfigrestore_tool = {
	.name = TOOL,
	.purpose = "restore a disk group from a backup of its configuration",
	.option = vxconfigrestore_options,
	.verbless = true,
	.example = vxconfigrestore_examples,
	.see_also = "vxconfigbackup(8), vxmake(8), vxdg(8), vxintro(8)",
};

struct restoration {
	const struct tool_io *io;
	const struct command *command;
	const char *word;	      /* the name or id of the group */
	char prepared_root[PATH_MAX]; /* where -p keeps a copy of the backup for -c */
	char path[PATH_MAX];
	Vx__Description *backup;
	bool doubtful; /* the backup is outdated, or disks are missing */
	bool lacks_disk;
};

static void restore_print(const struct restoration *restoration, const Vx__Reply *reply)
{
	static const struct table_column column[] = {
		{ 12, false }, { 12, false }, { 7, false }, { 5, false }
	};
	struct table *table = table_new(column, VX_COUNT_OF(column));
	const Vx__Description *backup = restoration->backup;
	FILE *out = restoration->io->out;

	fprintf(out, "Disk group: %s (%s), version %#" PRIx64 ".%" PRIu64 "\nBackup:     %s\n\n",
		description_group(backup)->name, description_group(backup)->dgid, backup->epoch,
		backup->seq, restoration->path);
	table_words(table, "DISK DEVICE ACTION STATE");
	for (size_t i = 0; i < reply->n_disk; i++) {
		const Vx__DiskInfo *disk = reply->disk[i];

		TABLE_ROW(table, disk->disk, disk->device, disk->status, disk->reason);
	}
	table_end_row(table);
	table_words(table, "VOLUME LENGTH");
	for (size_t i = 0; i < backup->n_item; i++) {
		const Vx__Described *item = backup->item[i];

		if (item->record->kind_case == VX__RECORD__KIND_VOL && item->owner[0] == '\0') {
			const Vx__Link *link = item->record->vol->link;

			table_cell(table, "%s", item->record->vol->name);
			table_cell(table, "%" PRIu64, item->record->vol->len);
			if (link != NULL && (link->id == 0 || !reply->keeps_links)) { /* V146 */
				table_cell(table, "lost");
				table_cell(table, "nothing shows that the backup has the last "
						  "state of this instant snapshot or restore");
			}
			table_end_row(table);
		}
	}
	table_end_row(table);
	table_print(table, out);
}

/* Has vxconfigd examine the devices and, unless it is a dry run, write them. */
static int restore_ask(struct restoration *restoration, bool dry_run)
{
	const struct tool_io *io = restoration->io;
	Vx__Request request = *command_request(restoration->command);
	char *flag[] = { "f", "dry-run" };
	bool force = command_has(restoration->command, "force");
	Vx__Reply *reply = NULL;
	int exit_code = catalog_read(TOOL, restoration->path, io->err, &restoration->backup);

	if (exit_code != 0) {
		return exit_code;
	}
	const Vx__Dg *dg = description_group(restoration->backup);

	if (dg == NULL || !catalog_is_backup_of(dg, restoration->word)) {
		return complain(io->err, TOOL, SAY_DESCRIPTION_SYNTAX, restoration->path,
				"is not a backup of that disk group");
	}
	request.description = restoration->backup;
	request.flag = force ? flag : flag + 1;
	request.n_flag = (size_t)force + dry_run;
	exit_code = client_call(&io->client, &request, false, &reply);
	if (reply == NULL) {
		return exit_code;
	}
	if (dry_run && reply->n_disk > 0) {
		restore_print(restoration, reply);
	}
	tool_print_lines(reply, io->out);
	for (size_t i = 0; i < reply->n_disk; i++) {
		restoration->lacks_disk |= strcmp(reply->disk[i]->status, "restore") != 0;
	}
	restoration->doubtful = restoration->lacks_disk || reply->n_line > 0;
	proto_free(reply);
	return exit_code;
}

/* Removes the copy that -p has left of the group. */
static int restore_discard(const struct restoration *restoration)
{
	char path[PATH_MAX];
	int exit_code = catalog_find_newest(TOOL, restoration->prepared_root, restoration->word,
					    restoration->io->err, path);

	if (exit_code == 0 && path[0] != '\0' && unlink(path) == 0) {
		*strrchr(path, '/') = '\0';
		rmdir(path);
		rmdir(restoration->prepared_root);
	}
	return exit_code;
}

static int restore_choose(struct restoration *restoration)
{
	const char *file = command_argument(restoration->command, "file");
	char own_root[PATH_MAX];
	const char *root = command_argument(restoration->command, "directory") ?: own_root;
	Vx__Request flush = catalog_flush_request();
	FILE *err = restoration->io->err;
	Vx__Reply *reply;
	int exit_code;

	if (file != NULL) {
		snprintf(restoration->path, sizeof(restoration->path), "%s%s",
			 strcmp(file, "-") == 0 ? "./" : "", file);
		return 0;
	}
	exit_code = client_query(&restoration->io->client, &flush, &reply);
	proto_free(reply);
	backup_root(own_root);
	exit_code = exit_code
			    ?: catalog_find_newest(TOOL, root, restoration->word, err,
						   restoration->path);
	if (exit_code == 0 && restoration->path[0] == '\0') {
		return complain(err, TOOL, SAY_BACKUP_NONE, restoration->word, root);
	}
	return exit_code;
}

static int restore_prepare(struct restoration *restoration)
{
	char directory[PATH_MAX];
	char copy[PATH_MAX];
	int exit_code = restore_discard(restoration) ?:
				restore_choose(restoration) ?: restore_ask(restoration, true);

	if (exit_code != 0) {
		return exit_code;
	}
	/* The copy has a fixed name, so that the next choice replaces it. */
	backup_directory(restoration->prepared_root, description_group(restoration->backup),
			 directory);
	backup_path(directory, &(Vx__Config){ .epoch = 0 }, false, copy);
	exit_code = catalog_copy(TOOL, restoration->path, copy, restoration->io->err);
	if (exit_code == 0) {
		fprintf(restoration->io->out,
			"No disk was written. To restore the group: vxconfigrestore %s-c %s\n",
			restoration->doubtful ? "-f " : "", restoration->word);
	}
	return exit_code;
}

[[nodiscard]] static int restore_send(const struct restoration *restoration, Vx__Request *request)
{
	const Vx__Request *typed = command_request(restoration->command);
	struct client client = restoration->io->client;
	Vx__Reply *reply;
	int exit_code;

	request->command_line = typed->command_line;
	request->txid = typed->txid;
	id_make_txn(request->txid.data);
	client.caller_tells = true;
	exit_code = client_call(&client, request, true, &reply);
	/* The administrator may have chosen a plex and started the volume meanwhile. */
	if (reply != NULL && reply->n_message == 1 &&
	    reply->message[0]->number == MSG_VOLUME_STARTED) {
		exit_code = 0;
	} else if (reply != NULL) {
		complain_reply(client.err, request->tool, reply);
	}
	proto_free(reply);
	return exit_code;
}

static int restore_import(const struct restoration *restoration)
{
	Vx__Request request = request_of_verb(VERB_vxdg_import);
	char *dgid = description_group(restoration->backup)->dgid;
	bool shared = description_group(restoration->backup)->shared;
	char *flag[] = { "s", "f" };

	request.operand = &dgid;
	request.n_operand = 1;
	request.flag = shared ? flag : flag + 1;
	request.n_flag = (size_t)shared + restoration->lacks_disk;
	return restore_send(restoration, &request);
}

/*
 * A volume that was started is started again, unless the restore is doubtful. Only a volume that
 * should run makes the command fail.
 */
static int restore_volume(const struct restoration *restoration, Vx__Vol *vol, bool undecided)
{
	bool starts = !restoration->doubtful && volume_is_started(vol);
	Vx__Request request = request_of_verb(VERB_vxvol_start);
	int exit_code = 0;

	request.group = (char *)dg_own_name(description_group(restoration->backup));
	request.operand = &vol->name;
	request.n_operand = 1;
	if (undecided) {
		exit_code = plex_compare_undecided(restoration->io,
						   command_request(restoration->command),
						   request.group, vol->name);
	}
	if (!starts || exit_code != 0) {
		return starts ? exit_code : 0;
	}
	return restore_send(restoration, &request);
}

/*
 * An origin must not start before its stores (V136), nor a snapshot before its origin. The other
 * volumes that need a comparison come late, so that they delay nothing.
 */
static int restore_volumes(const struct restoration *restoration)
{
	const Vx__Description *backup = restoration->backup;
	Vx__Reply *reply = NULL;
	const Vx__GroupInfo *group = plex_reader_query(
		&restoration->io->client, dg_own_name(description_group(backup)), &reply);
	int exit_code = 0;

	for (int pass = 0; pass < 4; pass++) {
		for (size_t i = 0; i < backup->n_item; i++) {
			const Vx__Described *item = backup->item[i];

			if (item->record->kind_case != VX__RECORD__KIND_VOL ||
			    item->owner[0] != '\0') {
				continue;
			}

			Vx__Vol *vol = item->record->vol;
			bool undecided =
				group != NULL && volume_needs_comparison(group->config, vol->name);

			if (pass == (vol->store != NULL	 ? 0
				     : vol->link != NULL ? 3
							 : 1 + undecided)) {
				exit_code =
					restore_volume(restoration, vol, undecided) ?: exit_code;
			}
		}
	}
	proto_free(reply);
	return exit_code;
}

[[nodiscard]] static int restore_commit(struct restoration *restoration)
{
	const struct tool_io *io = restoration->io;
	const char *word = restoration->word;
	const Vx__Dg *dg;
	int exit_code = catalog_find_newest(TOOL, restoration->prepared_root, word, io->err,
					    restoration->path);

	if (exit_code == 0 && restoration->path[0] == '\0') {
		return complain(io->err, TOOL, SAY_RESTORE_NOT_BEGUN, word, word);
	}
	exit_code = exit_code ?: restore_ask(restoration, false);
	if (exit_code != 0) {
		return exit_code;
	}
	dg = description_group(restoration->backup);
	restore_discard(restoration);
	exit_code = restore_import(restoration);
	if (exit_code != 0) {
		fprintf(io->out,
			"The disks of group %s are restored, but it is not imported "
			"(vxdg -s import %s).\nIf a node remembers a newer configuration, repeat "
			"the restore on that node.\n",
			dg_own_name(dg), dg->dgid);
	} else if (restoration->doubtful) {
		exit_code = restore_volumes(restoration);
		fprintf(io->out,
			"Disk group %s is restored, and its volumes are stopped. Check their "
			"plexes (vxvol init clean), then: vxvol -g %s startall\n",
			dg_own_name(dg), dg_own_name(dg));
	} else {
		exit_code = restore_volumes(restoration);
		fprintf(io->out, "Disk group %s is restored and imported.\n", dg_own_name(dg));
	}
	return exit_code;
}

static int restore_run(const struct tool_io *io, const struct command *command)
{
	struct restoration restoration = { .io = io, .command = command };
	bool prepare = command_has(command, "precommit") || command_has(command, "dry-run");
	int exit_code;

	restoration.word = command_request(command)->operand[0];
	snprintf(restoration.prepared_root, PATH_MAX, "%s/restore", path_state_dir());
	if (prepare + command_has(command, "commit") + command_has(command, "discard") != 1 ||
	    (!prepare && command_has(command, "file"))) {
		exit_code = complain(io->err, TOOL, MSG_USAGE,
				     "usage: vxconfigrestore [-f] -p [-l DIRECTORY | --file FILE] "
				     "GROUP, then vxconfigrestore [-f] -c GROUP or -d GROUP");
	} else if (prepare) {
		exit_code = restore_prepare(&restoration);
	} else if (command_has(command, "commit")) {
		exit_code = restore_commit(&restoration);
	} else {
		exit_code = restore_discard(&restoration);
	}
	proto_free(restoration.backup);
	return exit_code;
}

int vxconfigrestore_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxconfigrestore_tool, argc, argv, restore_run);
}
