// SPDX-License-Identifier: GPL-2.0-or-later
/* vxassist: make, change and remove volumes. What is possible is decided by vxconfigd. */
#include <string.h>

#include "base/proto.h"
#include "base/size.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/volume/accounts.h"
#include "vxconfigd/cmd/volume/assist_listings.h"
#include "vxconfigd/cmd/cli/assist_words.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/volume/old_signature.h"
#include "vxconfigd/cmd/volume/relayout_wait.h"
#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/cmd/snapshot/snapshot_verbs.h"
#include "vxconfigd/cmd/cli/utilities.h"

#define SUSPECT_LENGTH_SECTORS 4096

static const struct tool_option vxassist_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	{ 'b', "background", NULL, OPTION_FLAG, "do not wait for the copy" },
	OPTION_ROW_WORDS("ordered, allvols, resyncfromreplica, nofmr, slow[=MS], iosize=SIZE"),
	OPTION_ROW_FORCE,
	OPTION_ROW_TASK_TAG,
	{ 'U', "usetype", "TYPE", OPTION_LOCAL,
	  "fsgen or gen: the usage type that the volume gets, or must have" },
	{ 'p', "parsable", NULL, OPTION_LOCAL, "print only the largest length, in sectors" },
	OPTION_ROW_JSON,
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_example vxassist_examples[] = {
	{ "200 MiB on two disks, with a dirty region log: short recovery after a crash",
	  "vxassist -g data make vol1 200m layout=mirror nmirror=2 logtype=drl" },
	{ "striped over three disks, and the same again on three others",
	  "vxassist -g data make vol3 30g layout=mirror-stripe ncol=3 stripeunit=64k" },
	{ "each column has its own mirrors, so each column may lose a disk",
	  "vxassist -g data make vol4 30g layout=stripe-mirror ncol=3 logtype=drl" },
	{ "how large could such a volume be?",
	  "vxassist -g data maxsize layout=mirror nmirror=2 logtype=drl" },
	{ "would every node accept it?", "vxassist -g data -n make vol2 1g" },
	{ "1 GiB more, with I/O going on", "vxassist -g data growby vol1 1g" },
	{ "one more mirror, but not on d3; vxtask list shows how far it is",
	  "vxassist -g data -b mirror vol1 '!d3'" },
	{ "one mirror less: the one on that disk", "vxassist -g data remove mirror vol1 '!d2'" },
	{ "stripe it over three disks, with I/O going on", "vxassist -g data relayout vol1 layout=stripe ncol=3" },
	{ "add a snapshot mirror", "vxassist -g data snapstart vol1" },
	{ "turn it into the volume snap1, with I/O going on", "vxassist -g data snapshot vol1 snap1" },
	{ "remove the volume; refused while it is open on any node", "vxassist -g data remove volume vol1" },
	EXAMPLE_ROW_END,
};

const struct tool vxassist_tool = {
	.name = "vxassist",
	.purpose = "make, change and remove volumes",
	.option = vxassist_options,
	.example = vxassist_examples,
	.see_also = "vxdg(8), vxvol(8), vxsnap(8), vxprint(8), vxintro(8)",
};

/* LVM reads a bare number as MiB. Few volumes are meant to be as small as that many sectors. */
static void assist_note_sectors(const struct tool_io *io, const Vx__Request *request)
{
	const char *length = request->operand[1];
	uint64_t sectors = 0;

	if (length[strspn(length, "0123456789")] == '\0' && size_parse(length, &sectors) == 0 &&
	    sectors <= SUSPECT_LENGTH_SECTORS) {
		complain(io->err, request->tool, SAY_LENGTH_IN_SECTORS, request->operand[0], length,
			 size_format(sectors).text, length);
	}
}

static int assist_make(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	const char *init = request_attr(request, "init") ?: "default";
	bool waits = command_changes(command) && !command_is_background(command) &&
		     (strcmp(init, "zero") == 0 || strcmp(init, "default") == 0);
	Vx__Reply *reply = NULL;
	int exit_code = accounts_check(request, io->err) ?: tool_ask(io, command, &reply);

	if (reply != NULL) {
		tool_print_lines(reply, io->out);
	}
	if (exit_code == 0 && request->n_operand > 1) {
		assist_note_sectors(io, request);
	}
	if (exit_code == 0 && command_changes(command) && strcmp(init, "zero") != 0) {
		old_signature_warn(io, request, request->operand[0]);
	}
	if (exit_code == 0 && waits) {
		exit_code = operation_wait(io, request, NULL, reply);
	} else if (exit_code == 0 && command_changes(command) && strcmp(init, "default") == 0) {
		operation_wait_zeroes(io, request);
	}
	proto_free(reply);
	return exit_code;
}

/* -U gives a new volume its usage type, and limits the other verbs to volumes of that type. */
static int assist_check_usetype(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	const char *wanted = command_argument(command, "usetype");
	Vx__Reply *reply = NULL;

	if (wanted == NULL || request_attr(request, "usetype") != NULL) {
		return 0;
	}

	int exit_code = copy_wait_query(io, request, &reply);

	for (size_t i = 0; exit_code == 0 && i < request->n_operand; i++) {
		const Vx__Vol *vol = reply_volume(reply, request->operand[i]);

		if (vol != NULL && strcmp(vol->usetype, wanted) != 0) {
			exit_code = complain(io->err, request->tool, SAY_ASSIST_USETYPE, vol->name,
					     vol->usetype, wanted);
		}
	}
	proto_free(reply);
	return exit_code;
}

int vxassist_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!assist_words_begin(io, &vxassist_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	exit_code = assist_check_usetype(io, command);
	if (exit_code != 0) {
		return tool_end(io, command, exit_code);
	}
	switch ((int)command_verb(command)->id) {
	case VERB_vxassist_make:
		return tool_end(io, command, assist_make(io, command));
	case VERB_vxassist_relayout:
	case VERB_vxassist_convert:
		return tool_end(io, command, relayout_command(io, command));
	case VERB_vxassist_help:
		return tool_end(io, command, assist_help(io, command));
	case VERB_vxassist_listtag:
	case VERB_vxassist_list:
		return tool_end(io, command, assist_list_tags(io, command));
	case VERB_vxassist_maxsize:
	case VERB_vxassist_maxgrow:
		return tool_do(io, command, assist_show_size);
	default:
		return tool_end(io, command, strncmp(command_verb(command)->name, "snap", strlen("snap")) == 0 ?
					snapshot_run(io, command) : operation_command(io, command));
	}
}
