// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdg: manage disk groups. */
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/disk/device_names.h"
#include "vxconfigd/cmd/disk/flush.h"
#include "vxconfigd/cmd/group/group_verbs.h"
#include "vxconfigd/cmd/group/last_known.h"
#include "vxconfigd/cmd/print/print_group.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/group/group_move_verbs.h"

static const struct tool_option vxdg_options[] = {
	OPTION_ROW_GROUP,
	{ 's', "shared", NULL, OPTION_FLAG,
	  "a shared group; list: only those; defaultdg: ignore VXVM_DEFAULTDG" },
	{ 'f', "force", NULL, OPTION_FLAG, "go on although disks are missing, or although -k loses data" },
	{ 'k', "keep", NULL, OPTION_FLAG, "rmdisk, adddisk: the disk's name and subdisks stay" },
	{ 'C', "clear", NULL, OPTION_FLAG, "import: take disks whose owner is another host or cluster" },
	{ 'n', "new-name", "NAME", OPTION_FLAG, "import, deport: rename the group; with -t only until its deport" },
	{ 't', "temporary", NULL, OPTION_FLAG, "import: the next boot does not import the private group" },
	{ 'h', "host", "HOSTID", OPTION_FLAG, "deport: lock the group for that host" },
	{ 'T', "group-version", "VERSION", OPTION_LOCAL, "init, upgrade: the group's version, which must be 1" },
	OPTION_ROW_WORDS("import: degraded; split, move: expand; and more in vxdg(8)"),
	OPTION_ROW_DRY_RUN(0),
	OPTION_ROW_QUIET,
	OPTION_ROW_JSON,
	OPTION_ROW_PROGRESS(0),
	OPTION_ROW_END,
};

static const struct tool_example vxdg_examples[] = {
	{ "make a shared group of three disks, named d1 to d3 in it",
	  "vxdg -s init data d1=sdb d2=sdc d3=sdd" },
	{ "make a private group of this host", "vxdg init local sde sdf" },
	{ "is it usable on this node? (STATE says enabled,shared)", "vxdg list" },
	{ "let this node read and write, as the other nodes do", "vxdg -g data set activation=sw" },
	{ "would the change be accepted by every node?", "vxdg -g data --dry-run adddisk d4=sde" },
	{ "replace the dead disk d2 by sdf", "vxdg -g data -k adddisk d2=sdf && vxrecover -g data" },
	{ "give the snapshot snap1 a group of its own, for another host", "vxdg split data backup snap1" },
	EXAMPLE_ROW_END,
};

const struct tool vxdg_tool = {
	.name = "vxdg",
	.purpose = "manage disk groups",
	.option = vxdg_options,
	.example = vxdg_examples,
	.see_also = "vxdisk(8), vxassist(8), vxprint(8), vxintro(8)",
};

/* Every group that was named, in detail; the first that is not there ends it. */
static int vxdg_show_groups(const struct command *command, const Vx__Reply *reply, FILE *out,
			    FILE *err)
{
	const Vx__Request *request = command_request(command);
	const Vx__GroupInfo **group;
	bool json = command_has(command, "json");
	int exit_code = 0;

	for (size_t i = 0; i < request->n_operand && exit_code == 0; i++) {
		size_t count = print_group_sort(reply, request->operand[i], &group);

		if (count == 0) {
			exit_code = complain(err, request->tool, MSG_GROUP_UNKNOWN,
					     request->operand[i]);
		}
		for (size_t k = 0; k < count && !json; k++) {
			if (i + k > 0) {
				fputc('\n', out);
			}
			print_group_detail(group[k], out);
		}
		free(group);
	}
	return exit_code;
}

static int vxdg_show_list(const struct command *command, const Vx__Reply *reply, FILE *out,
			  FILE *err)
{
	const Vx__Request *request = command_request(command);
	const struct group_choice choice = {
		.group = request->group,
		.name = request->operand,
		.name_count = request->n_operand,
		.only_shared = command_has(command, "shared"),
	};
	int exit_code = vxdg_show_groups(command, reply, out, err);

	if (command_has(command, "json")) {
		print_group_list_json(reply, &choice, out);
	} else if (request->n_operand == 0) {
		print_group_list(reply, &choice, !command_has(command, "quiet"), out);
	}
	return exit_code;
}

static int vxdg_show_free(const struct command *command, const Vx__Reply *reply, FILE *out,
			  FILE *err)
{
	const Vx__Request *request = command_request(command);
	const struct free_choice choice = { request->group, request->operand, request->n_operand,
					    command_is(command, VERB_vxdg_spare), command_is(command, VERB_vxdg_nohotuse) };
	bool *found = record_alloc(request->n_operand, sizeof(*found));
	int exit_code;

	for (size_t i = 0; i < request->n_operand; i++) {
		found[i] = print_group_has_disk(reply, request->group, request->operand[i]);
	}
	exit_code = tool_missing(command, found, err);
	free(found);
	if (command_has(command, "json")) {
		print_group_free_json(reply, &choice, out);
	} else {
		print_group_free(reply, &choice, !command_has(command, "quiet"), out);
	}
	return exit_code;
}

static int vxdg_show(const struct command *command, const Vx__Reply *reply, FILE *out, FILE *err)
{
	int exit_code = 0;

	if (command_is(command, VERB_vxdg_list)) {
		exit_code = vxdg_show_list(command, reply, out, err);
	} else if (command_is(command, VERB_vxdg_free) || command_is(command, VERB_vxdg_spare) ||
		   command_is(command, VERB_vxdg_nohotuse)) {
		exit_code = vxdg_show_free(command, reply, out, err);
	}
	tool_print_lines(reply, out);
	return exit_code;
}

/* Without vxconfigd the volumes of a group go on, but nothing can be changed: "disabled". */
static void vxdg_show_disabled(const struct tool_io *io, const struct command *command)
{
	Vx__Reply *reply = last_known_groups();

	if (command_request(command)->n_operand == 0 && reply->n_group > 0) {
		vxdg_show_list(command, reply, io->out, io->err);
	}
	vx__reply__free_unpacked(reply, NULL);
}

/* The group may be the operand. Without one, all groups are flushed. */
static int vxdg_flush(const struct tool_io *io, const struct command *command)
{
	Vx__Request *request = command_request(command);

	if (request->n_operand > 0) {
		if (request->group[0] != '\0' && strcmp(request->group, request->operand[0]) != 0) {
			return complain(io->err, request->tool, MSG_USAGE, "flush: -g and the operand name different groups");
		}
		proto_string_set(&request->group, request->operand[0]);
		free(request->operand[--request->n_operand]);
	}
	return flush_run(io, command);
}

/* On a member of a cluster, a missing -s is more often a slip than a choice. */
static void vxdg_note_private(const struct tool_io *io, const struct command *command)
{
	const char *name = command_request(command)->operand[0];
	const Vx__Request question = request_of_verb(VERB_vxdctl_mode);
	Vx__Reply *reply = NULL;

	if (client_query_for(&io->client, "vxdg", &question, &reply) == 0 && reply->mode != NULL &&
	    reply->mode->cluster) {
		complain(io->err, "vxdg", SAY_GROUP_IS_PRIVATE, name, name, name);
	}
	proto_free(reply);
}

/* D40: returns a disk of the imported side if the name is that of a disk of another side, or NULL. */
static Vx__DiskInfo *side_find_rival(const Vx__Reply *list, const char *group, const char *name)
{
	for (size_t i = 0; i < list->n_disk; i++) {
		const Vx__DiskInfo *chosen = list->disk[i];
		const bool is_chosen = chosen->side != NULL && chosen->side->epoch != 0 && !chosen->imported &&
				       (strcmp(chosen->side_group, group) == 0 || strcmp(chosen->side_dgid, group) == 0) &&
				       (strcmp(chosen->side_diskid, name) == 0 || strcmp(chosen->device, name) == 0 ||
					strcmp(chosen->side_disk, name) == 0);

		for (size_t k = 0; is_chosen && k < list->n_disk; k++) {
			if (list->disk[k]->imported && strcmp(list->disk[k]->side_dgid, chosen->side_dgid) == 0) {
				return list->disk[k];
			}
		}
	}
	return NULL;
}

/* The choice of another side deports the one that is imported, which fails while it is in use. */
static int vxdg_leave_side(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *import = command_request(command);
	const char *name = request_flags(import).select_copy;
	Vx__Request deport = request_of_verb(VERB_vxdg_deport);
	Vx__Reply *list = NULL;

	if (name == NULL || !command_changes(command) || request_flags(import).update_id) {
		return 0;
	}

	int exit_code = client_list(&io->client, VERB_vxdisk_list, "", &list);
	Vx__DiskInfo *rival = exit_code == 0 ? side_find_rival(list, import->operand[0], name) : NULL;

	if (rival != NULL) {
		deport.txid = TXID_NEW();
		deport.command_line = import->command_line;
		deport.operand = &rival->group;
		deport.n_operand = 1;
		exit_code = request_send_and_print(&io->client, &deport, true, io->out);
	}
	proto_free(list);
	return exit_code;
}

int vxdg_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	Vx__Reply *reply;
	int exit_code;

	if (!tool_begin(io, &vxdg_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	if (group_verb_answer(io, command, &exit_code) || group_move_verb_run(io, command, &exit_code)) {
		return tool_end(io, command, exit_code);
	}
	if (command_is(command, VERB_vxdg_flush)) {
		return tool_end(io, command, vxdg_flush(io, command));
	}
	exit_code = command_verb(command)->has_pairs ? device_resolve(io, command) : 0;
	if (command_is(command, VERB_vxdg_import)) {
		exit_code = vxdg_leave_side(io, command);
	}
	if (exit_code != 0) {
		return tool_end(io, command, exit_code);
	}
	exit_code = tool_ask(io, command, &reply);
	if (exit_code == 0 && reply != NULL) {
		exit_code = vxdg_show(command, reply, io->out, io->err);
	} else if (reply != NULL) {
		tool_print_lines(reply, io->out);
	} else if (exit_code == vx_exit_code(-VX_E_NODAEMON) &&
		   command_is(command, VERB_vxdg_list)) {
		vxdg_show_disabled(io, command);
	}
	if (exit_code == 0 && command_is(command, VERB_vxdg_init) && command_changes(command) &&
	    !command_has(command, "shared")) {
		vxdg_note_private(io, command);
	}
	if (exit_code == vx_exit_code(-VX_E_NOGROUP) && command_is(command, VERB_vxdg_destroy)) {
		exit_code = vx_exit_code(-VX_E_NOTFOUND);
	}
	proto_free(reply);
	return tool_end(io, command, exit_code);
}
