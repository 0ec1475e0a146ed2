// SPDX-License-Identifier: GPL-2.0-or-later
/* vxassist: make, change and remove volumes. What is possible is decided by vxconfigd. */
#include <inttypes.h>
#include <string.h>

#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/tools/accounts.h"
#include "vxconfigd/cmd/tools/move_command.h"
#include "vxconfigd/cmd/tools/snapshot_verbs.h"
#include "vxconfigd/cmd/tools/utilities.h"

#define VXASSIST_SECTORS_PER_MB 2048

static const struct tool_option vxassist_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n', "make mirror addlog move growto growby shrinkto shrinkby remove "
				"snapstart snapshot snapback snapclear snapabort"),
	{ 'b', "background", NULL, OPTION_FLAG, "b",
	  "move, snapstart, snapback: do not wait for the copy",
	  "make mirror addlog move growto growby snapstart snapback" },
	OPTION_ROW_WORDS("allvols, resyncfromreplica, nofmr, slow[=MS], iosize=SIZE",
			 "move snapstart snapshot snapback"),
	OPTION_ROW_FORCE("make move remove shrinkto shrinkby"),
	OPTION_ROW_JSON("maxsize snapprint"),
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_verb vxassist_verbs[] = {
	{ "make", "VOLUME LENGTH [DISK ...]", 2, TOOL_MANY, GROUP_NEEDED, true, false,
	  "layout nmirror ncol stripeunit logtype nlog init usetype comment exclusive block mirror user group mode",
	  "make a volume, on DISKs or wherever there is room" },
	{ "mirror", "VOLUME [DISK ...]", 1, TOOL_MANY, GROUP_NEEDED, true, false,
	  "layout nmirror ncol stripeunit mirror", "add a mirror and synchronize it while the volume is in use" },
	{ "addlog", "VOLUME [DISK ...]", 1, TOOL_MANY, GROUP_NEEDED, true, false, "nlog",
	  "add a dirty region log to a mirrored volume" },
	{ "move", "VOLUME !DISK ... [DISK ...]", 2, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "move the volume off each !DISK while it is in use" },
	{ "growto", "VOLUME LENGTH [DISK ...]", 2, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "grow a volume to LENGTH while it is in use" },
	{ "growby", "VOLUME LENGTH [DISK ...]", 2, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "grow a volume by LENGTH" },
	{ "shrinkto", "VOLUME LENGTH", 2, 2, GROUP_NEEDED, true, false, NULL,
	  "shrink a volume to LENGTH; needs -f: data beyond the end is lost" },
	{ "shrinkby", "VOLUME LENGTH", 2, 2, GROUP_NEEDED, true, false, NULL,
	  "shrink a volume by LENGTH; needs -f" },
	{ "remove", "volume|mirror|log VOLUME ...", 1, TOOL_MANY, GROUP_NEEDED, true, false,
	  "nmirror nlog", "remove volumes and their data, or a mirror or log" },
	{ "snapstart", "VOLUME [DISK ...]", 1, TOOL_MANY, GROUP_NEEDED, true, false,
	  "layout nmirror ncol stripeunit alloc", "add a snapshot mirror and synchronize it" },
	{ "snapwait", "VOLUME ...", 1, TOOL_MANY, GROUP_NEEDED, false, false, NULL,
	  "wait until the snapshot mirrors are synchronized" },
	{ "snapshot", "VOLUME [NAME] | VOLUME ...", 0, TOOL_MANY, GROUP_NEEDED, true, false,
	  "nmirror comment", "take snapshots, all at one point in time" },
	{ "snapback", "SNAPSHOT ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "make a snapshot a mirror of its origin again" },
	{ "snapclear", "SNAPSHOT ...", 1, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "make a snapshot an ordinary volume" },
	{ "snapabort", "VOLUME", 1, 1, GROUP_NEEDED, true, false, NULL, "remove a snapshot mirror" },
	{ "snapprint", "[VOLUME ...]", 0, TOOL_MANY, GROUP_OPTIONAL, false, false, NULL,
	  "list snapshots, their origins and snapshot mirrors" },
	{ "maxsize", "[DISK ...]", 0, TOOL_MANY, GROUP_NEEDED, false, false,
	  "layout nmirror ncol stripeunit logtype nlog init usetype comment exclusive block mirror",
	  "the largest volume that could be made" },
	VERB_ROW_END,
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
	{ "one more mirror, with I/O going on; vxtask list shows how far it is",
	  "vxassist -g data mirror vol1" },
	{ "one mirror less: the one on that disk", "vxassist -g data remove mirror vol1 '!d2'" },
	{ "add a snapshot mirror", "vxassist -g data snapstart vol1" },
	{ "turn it into the volume snap1, with I/O going on", "vxassist -g data snapshot vol1 snap1" },
	{ "remove the volume; refused while it is open on any node", "vxassist -g data remove volume vol1" },
	EXAMPLE_ROW_END,
};

const struct tool vxassist_tool = {
	.name = "vxassist",
	.purpose = "make, change and remove volumes",
	.option = vxassist_options,
	.verb = vxassist_verbs,
	.example = vxassist_examples,
	.see_also = "vxdg(8), vxvol(8), vxsnap(8), vxprint(8), vxintro(8)",
};

static int vxassist_show(const struct command *command, const Vx__Reply *reply, FILE *out,
			 FILE *err)
{
	(void)err;
	tool_print_lines(reply, out);
	if (strcmp(command_request(command)->verb, "maxsize") != 0) {
		return 0;
	}
	if (command_has(command, "json")) {
		struct json_object *object = json_object_new_object();

		json_add_number(object, "max_size", reply->max_size);
		json_print(object, out);
	} else {
		fprintf(out, "Maximum volume size: %" PRIu64 " (%" PRIu64 "Mb)\n", reply->max_size,
			reply->max_size / VXASSIST_SECTORS_PER_MB);
	}
	return 0;
}

int vxassist_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxassist_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	if (strcmp(command_request(command)->verb, "move") == 0) {
		return tool_end(io, command, move_command_run(io, command));
	}
	if (strncmp(command_request(command)->verb, "snap", strlen("snap")) == 0) {
		return snapshot_run(io, command);
	}
	if (strcmp(command_request(command)->verb, "make") == 0) {
		exit_code = accounts_check(command_request(command), io->err);
		if (exit_code != 0) {
			return tool_end(io, command, exit_code);
		}
	}
	return tool_do(io, command, vxassist_show);
}
