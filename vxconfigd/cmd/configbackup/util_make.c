// SPDX-License-Identifier: GPL-2.0-or-later
/* vxmake: make subdisks, plexes and volumes from a description. */
#include <string.h>

#include "base/id.h"
#include "base/limits.h"
#include "base/proto.h"
#include "vxconfigd/cmd/configbackup/make_prepare.h"
#include "vxconfigd/cmd/catalog/backup_catalog.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/default_group.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/volume/old_signature.h"
#include "vxconfigd/cmd/volume/plex_compare.h"
#include "vxconfigd/describe/description_index.h"

#define BATCH_BYTES (VX_CPG_MSG_MAX / 2) /* of the records of one request */

static const struct tool_option vxmake_options[] = {
	OPTION_ROW_GROUP,
	{ 'd', "description", "FILE", OPTION_LOCAL,
	  "read the records from FILE; operands name volumes in it" },
	{ 0, "from-backup", NULL, OPTION_LOCAL,
	  "make removed volumes again from this node's backups" },
	{ 'U', "usetype", "TYPE", OPTION_LOCAL, "usage type of volumes: fsgen or gen" },
	OPTION_ROW_DRY_RUN('n'),
	OPTION_ROW_FORCE,
	OPTION_ROW_END,
};

/* The parser of descriptions reads the attributes, so they stay operands. */
static const struct tool_example vxmake_examples[] = {
	{ "make a removed volume again, with its data", "vxmake -g data --from-backup vol1" },
	{ "the same from the output of vxprint -hm", "vxmake -g data -d vol1.desc" },
	{ "a subdisk: disk, offset and length", "vxmake -g data sd d3-01 d3,0,100m" },
	{ "a plex of subdisks", "vxmake -g data plex vol2-01 sd=d3-01" },
	{ "a volume of plexes", "vxmake -g data -U fsgen vol vol2 plex=vol2-01" },
	{ "a cache for space-optimized snapshots",
	  "vxmake -g data cache cache1 cachevolname=cachevol" },
	EXAMPLE_ROW_END,
};

const struct tool vxmake_tool = {
	.name = "vxmake",
	.purpose = "make subdisks, plexes and volumes from a description",
	.option = vxmake_options,
	.verbless = true,
	.example = vxmake_examples,
	.see_also = "vxprint(8), vxsd(8), vxvol(8), vxconfigbackup(8), vxintro(8)",
};

/* Has vxconfigd write the backups that are due. If that fails, the list stays empty. */
static int make_list_backups(const struct tool_io *io, const Vx__Request *typed,
			     struct backup_files *out_backups)
{
	Vx__Request request = catalog_flush_request();
	const Vx__Config *config;
	char root[PATH_MAX];
	char directory[PATH_MAX];
	Vx__Reply *reply;
	int exit_code = client_query(&io->client, &request, &reply);

	if (exit_code != 0) {
		return exit_code;
	}
	config = default_group_config(reply, typed->group);
	if (config == NULL && reply->exit_code == 0) {
		exit_code = complain(io->err, typed->tool, MSG_GROUP_UNKNOWN, typed->group);
	} else if (config != NULL) {
		backup_root(root);
		backup_directory(root, config->dg, directory);
		exit_code = catalog_files(typed->tool, directory, io->err, out_backups);
	}
	proto_free(reply);
	return exit_code;
}

static int make_read_backups(const Vx__Request *request, const struct backup_files *backups,
			     FILE *err, Vx__Description **out_description)
{
	Vx__Description *all = PROTO_NEW(vx__description, Vx__Description);
	char root[PATH_MAX];

	*out_description = all;
	for (size_t i = 0; i < request->n_operand; i++) {
		const char *damaged = NULL;
		Vx__Description *backup = make_find_backup(backups, request->operand[i], &damaged);

		if (damaged != NULL) {
			return complain(err, request->tool, SAY_FILE_DAMAGED, damaged,
					"use another node's backups, or remove the file to go by "
					"an older one");
		}
		if (backup == NULL ||
		    make_select_volumes(backup, &request->operand[i], 1) != NULL) {
			proto_free(backup);
			backup_root(root);
			return complain(err, request->tool, SAY_BACKUP_NONE, request->operand[i],
					root);
		}
		for (size_t k = 0; k < backup->n_item; k++) {
			backup->item[k]->line = 0;
			PROTO_ADD(all->item, all->n_item, backup->item[k]);
		}
		backup->n_item = 0;
		proto_free(backup);
	}
	return 0;
}

static int make_read_file(const Vx__Request *request, const char *path, FILE *err,
			  Vx__Description **out_description)
{
	int exit_code = catalog_read(request->tool, path, err, out_description);
	const char *missing;

	if (exit_code != 0) {
		return exit_code;
	}
	missing = make_select_volumes(*out_description, request->operand, request->n_operand);
	if (missing != NULL) {
		return complain(err, request->tool, SAY_DESCRIPTION_LACKS, path, missing);
	}
	return (*out_description)->n_item == 0
		       ? complain(err, request->tool, SAY_DESCRIPTION_SYNTAX, path,
				  "describes no vol, plex or sd")
		       : 0;
}

static int make_read_words(const Vx__Request *request, FILE *err, Vx__Description **out_description)
{
	char reason[VX_REASON_MAX];

	if (description_parse_words(request->operand, request->n_operand, out_description,
				    reason) != 0) {
		return complain(err, request->tool, SAY_DESCRIPTION_SYNTAX, "command line", reason);
	}
	make_select_volumes(*out_description, NULL, 0);
	return (*out_description)->n_item == 0 ? complain(err, request->tool, MSG_USAGE,
							  "only sd, plex and vol can be made")
					       : 0;
}

static int make_read(const struct tool_io *io, const struct command *command,
		     Vx__Description **out_description)
{
	const Vx__Request *request = command_request(command);
	const char *path = command_argument(command, "description");
	bool from_backup = command_has(command, "from-backup");
	struct backup_files backups = { 0 };
	int exit_code = 0;

	if (from_backup && (path != NULL || request->n_operand == 0)) {
		return complain(io->err, request->tool, MSG_USAGE,
				"usage: vxmake -g GROUP --from-backup VOLUME ...");
	}
	if (!from_backup && path == NULL && request->n_operand > 0) {
		return make_read_words(request, io->err, out_description);
	}
	if (!from_backup) {
		exit_code = make_read_file(request, path ?: "-", io->err, out_description);
	}
	exit_code = exit_code ?: make_list_backups(io, request, &backups);
	if (exit_code == 0 && from_backup) {
		exit_code = make_read_backups(request, &backups, io->err, out_description);
	}
	exit_code = exit_code
			    ?: make_check_history(*out_description, &backups, request->group,
						  command_has(command, "force"), io->err);
	backup_files_free(&backups);
	return exit_code;
}

/* Returns how many items from first on go into one request. No volume is cut in two. */
static size_t make_batch_count(const Vx__Description *description,
			       const struct description_index *index, size_t first)
{
	const Vx__Described *top = NULL;
	size_t bytes = 0;
	size_t end = first;

	for (; end < description->n_item; end++) {
		const Vx__Described *item = description->item[end];

		if (bytes > BATCH_BYTES && description_top(index, item) != top) {
			break;
		}
		top = description_top(index, item);
		bytes += vx__described__get_packed_size(item);
	}
	return end - first;
}

/* A rehearsal is a dry run that prints only errors. */
[[nodiscard]] static int make_send(const struct tool_io *io, const struct command *command,
				   Vx__Description *batch, bool rehearsal)
{
	Vx__Request request = *command_request(command);
	char *dry_run = "dry-run";

	request.n_operand = 0;
	request.description = batch;
	if (rehearsal) {
		request.flag = &dry_run;
		request.n_flag = 1;
	}
	id_make_txn(request.txid.data);
	if (vx__request__get_packed_size(&request) > VX_PORT_MSG_MAX - VX_BLOCK) {
		return complain(io->err, request.tool, MSG_TOO_LARGE, request.group);
	}
	return request_send_and_print(&io->client, &request, !rehearsal && command_changes(command),
				      rehearsal ? NULL : io->out);
}

/* If several transactions are needed, a rehearsal finds errors before any record is made. */
[[nodiscard]] static int make_send_all(const struct tool_io *io, const struct command *command,
				       const Vx__Description *description)
{
	Vx__Description batch = VX__DESCRIPTION__INIT;
	struct description_index index;
	int exit_code = 0;
	bool rehearse;

	description_index_create(description, &index);
	rehearse = command_changes(command) &&
		   make_batch_count(description, &index, 0) < description->n_item;
	for (int pass = rehearse ? 0 : 1; pass < 2; pass++) {
		for (size_t at = 0; at < description->n_item && exit_code == 0;
		     at += batch.n_item) {
			batch.item = &description->item[at];
			batch.n_item = make_batch_count(description, &index, at);
			exit_code = make_send(io, command, &batch, pass == 0);
			if (exit_code != 0 && pass == 1 && rehearse && at > 0) {
				fprintf(io->err, "The records before %s were made.\n",
					described_name(batch.item[0]));
			}
		}
	}
	description_index_free(&index);
	return exit_code;
}

/* V100: the records exist even if the plexes differ, so a difference is only a warning. */
static void make_compare(const struct tool_io *io, const Vx__Request *typed,
			 const Vx__Description *description)
{
	const char *last = "";

	for (size_t i = 0; i < description->n_item; i++) {
		const Vx__Described *item = description->item[i];

		if (item->record->kind_case == VX__RECORD__KIND_PLEX &&
		    item->record->plex->undecided && item->owner[0] != '\0' &&
		    strcmp(item->owner, last) != 0) {
			last = item->owner;
			(void)plex_compare_undecided(io, typed, typed->group, last);
		}
	}
}

/* V102: a volume with a GUID comes back from a description, so its old data is wanted. */
static void make_warn_of_signatures(const struct tool_io *io, const Vx__Request *typed,
				    const Vx__Description *description)
{
	for (size_t i = 0; i < description->n_item; i++) {
		const Vx__Described *item = description->item[i];

		if (item->record->kind_case == VX__RECORD__KIND_VOL && item->owner[0] == '\0' &&
		    item->record->vol->guid[0] == '\0') {
			old_signature_warn(io, typed, described_name(item));
		}
	}
}

/* A cache is no record of a description, so vxcache makes it. */
static int make_cache(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	char *word[VX_OPERANDS_MAX + 8] = { "vxcache", "-g", request->group };
	int count = 3;

	if (!command_changes(command)) {
		word[count++] = "--dry-run";
	}
	if (command_has(command, "force")) {
		word[count++] = "-f";
	}
	word[count++] = "make";
	for (size_t i = 1; i < request->n_operand; i++) {
		word[count++] = request->operand[i];
	}
	return vxcache_run(io, count, word);
}

static void make_apply_usetype(const Vx__Description *description, const char *usetype)
{
	for (size_t i = 0; usetype != NULL && i < description->n_item; i++) {
		Vx__Record *record = description->item[i]->record;

		if (record->kind_case == VX__RECORD__KIND_VOL && record->vol->usetype[0] == '\0') {
			proto_string_set(&record->vol->usetype, usetype);
		}
	}
}

static int make_run(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *typed = command_request(command);
	Vx__Description *description = NULL;

	if (typed->n_operand > 0 && !command_has(command, "from-backup") &&
	    !command_has(command, "description") && strcmp(typed->operand[0], "cache") == 0) {
		return make_cache(io, command);
	}
	int exit_code = make_read(io, command, &description);

	if (exit_code == 0 && description != NULL) {
		make_apply_usetype(description, command_argument(command, "usetype"));
		exit_code = make_send_all(io, command, description);
		if (exit_code == 0 && command_changes(command)) {
			make_compare(io, typed, description);
			make_warn_of_signatures(io, typed, description);
		}
	}
	proto_free(description);
	return exit_code;
}

int vxmake_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxmake_tool, argc, argv, make_run);
}
