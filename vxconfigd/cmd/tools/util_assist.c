// SPDX-License-Identifier: GPL-2.0-or-later
/* vxassist: make, change and remove volumes. What is possible is decided by vxconfigd. */
#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/compat.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/tools/accounts.h"
#include "vxconfigd/cmd/tools/assist_listings.h"
#include "vxconfigd/cmd/tools/assist_words.h"
#include "vxconfigd/cmd/tools/copy_command.h"
#include "vxconfigd/cmd/tools/copy_wait.h"
#include "vxconfigd/cmd/tools/move_command.h"
#include "vxconfigd/cmd/tools/old_signature.h"
#include "vxconfigd/cmd/tools/snapshot_verbs.h"
#include "vxconfigd/cmd/tools/snapshot_wait.h"
#include "vxconfigd/cmd/tools/utilities.h"
#include "vxconfigd/cmd/tools/volume_sync_wait.h"

#define VERBS_THAT_COPY "make mirror move growto growby snapstart snapback"
#define VERBS_OF_SPACE VERBS_THAT_COPY " addlog shrinkto shrinkby remove maxsize maxgrow"

static const struct tool_option vxassist_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n', "make mirror addlog move growto growby shrinkto shrinkby remove "
				"snapstart snapshot snapback snapclear snapabort settag removetag "
				"replacetag"),
	{ 'b', "background", NULL, OPTION_FLAG, "b", "do not wait for the copy", VERBS_OF_SPACE },
	OPTION_ROW_WORDS("ordered, allvols, resyncfromreplica, nofmr, slow[=MS], iosize=SIZE",
			 VERBS_THAT_COPY " snapshot maxsize"),
	OPTION_ROW_FORCE(VERBS_OF_SPACE " snapshot snapback snapclear snapabort"),
	OPTION_ROW_TASK_TAG(VERBS_THAT_COPY " addlog shrinkto shrinkby"),
	{ 'U', "usetype", "TYPE", OPTION_LOCAL, NULL,
	  "fsgen or gen: the usage type that the volume gets, or must have",
	  VERBS_OF_SPACE " snapshot snapwait snapclear snapabort" },
	{ 'p', "parsable", NULL, OPTION_LOCAL, NULL, "print only the largest length, in sectors",
	  "maxsize maxgrow" },
	OPTION_ROW_JSON("maxsize maxgrow snapprint listtag list"),
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_verb vxassist_verbs[] = {
	{ "make", "VOLUME LENGTH [[!]DISK ...]", 2, TOOL_MANY, GROUP_NEEDED, true, false,
	  "layout nmirror ncol stripeunit logtype nlog init usetype comment exclusive block mirror user group mode "
	  "alloc logdisk tag",
	  "make a volume, on DISKs or wherever there is room" },
	{ "mirror", "VOLUME [[!]DISK ...]", 1, TOOL_MANY, GROUP_NEEDED, true, false,
	  "layout nmirror ncol stripeunit mirror alloc", "add a mirror and synchronize it while the volume is in use" },
	{ "addlog", "VOLUME [[!]DISK ...]", 1, TOOL_MANY, GROUP_NEEDED, true, false, "nlog alloc",
	  "add a dirty region log to a mirrored volume" },
	{ "move", "VOLUME !DISK ... [DISK ...]", 2, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "move the volume off each !DISK while it is in use" },
	{ "growto", "VOLUME LENGTH [[!]DISK ...]", 2, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "grow a volume to LENGTH while it is in use" },
	{ "growby", "VOLUME LENGTH [[!]DISK ...]", 2, TOOL_MANY, GROUP_NEEDED, true, false, NULL,
	  "grow a volume by LENGTH" },
	{ "shrinkto", "VOLUME LENGTH", 2, 2, GROUP_NEEDED, true, false, NULL,
	  "shrink a volume to LENGTH; needs -f: data beyond the end is lost" },
	{ "shrinkby", "VOLUME LENGTH", 2, 2, GROUP_NEEDED, true, false, NULL,
	  "shrink a volume by LENGTH; needs -f" },
	{ "remove", "volume|mirror|log VOLUME ...", 1, TOOL_MANY, GROUP_NEEDED, true, false,
	  "nmirror nlog", "remove volumes and their data, or a mirror or log" },
	{ "snapstart", "VOLUME [[!]DISK ...]", 1, TOOL_MANY, GROUP_NEEDED, true, false,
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
	{ "maxsize", "[[!]DISK ...]", 0, TOOL_MANY, GROUP_NEEDED, false, false,
	  "layout nmirror ncol stripeunit logtype nlog init usetype comment exclusive block mirror alloc logdisk",
	  "the largest volume that could be made" },
	{ "maxgrow", "VOLUME [[!]DISK ...]", 1, TOOL_MANY, GROUP_NEEDED, false, false, "alloc",
	  "how far the volume could grow" },
	{ "settag", "VOLUME NAME[=VALUE] ...", 2, TOOL_MANY, GROUP_NEEDED, true, true, NULL,
	  "give a volume tags" },
	{ "replacetag", "VOLUME OLD-NAME NEW-NAME[=VALUE]", 3, 3, GROUP_NEEDED, true, true, NULL,
	  "rename a tag of a volume" },
	{ "removetag", "VOLUME NAME[=VALUE] ...", 2, TOOL_MANY, GROUP_NEEDED, true, true, NULL,
	  "remove tags of a volume" },
	{ "listtag", "[VOLUME ...]", 0, TOOL_MANY, GROUP_OPTIONAL, false, false, NULL,
	  "list the tags of volumes" },
	{ "list", "tag=NAME[=VALUE]", 0, 0, GROUP_OPTIONAL, false, false, "tag",
	  "list the volumes that have the tag" },
	{ "help", "[showattrs|layout|alloc|mirror|space]", 0, 1, GROUP_OPTIONAL, false, false, NULL,
	  "print the default attributes, or explain a topic" },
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
	{ "one more mirror, but not on d3; vxtask list shows how far it is",
	  "vxassist -g data -b mirror vol1 '!d3'" },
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

/* Sends the request, and prints the lines of the reply. */
static int assist_send(const struct tool_io *io, const struct command *command)
{
	Vx__Reply *reply = NULL;

	copy_request_drop_background(command_request(command));

	int exit_code = tool_ask(io, command, &reply);

	if (reply != NULL) {
		tool_print_lines(reply, io->out);
	}
	proto_free(reply);
	return exit_code;
}

static bool assist_may_wait(const struct command *command)
{
	return command_changes(command) && !copy_command_is_background(command);
}

/* A volume that is being zeroed has no device yet, so init=zero waits at both levels. */
static int assist_make(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	const char *init = assist_attr(request, "init") ?: "default";
	bool waits = assist_may_wait(command) &&
		     (strcmp(init, "zero") == 0 || (compat_is_vxvm() && strcmp(init, "default") == 0));
	int exit_code = accounts_check(request, io->err);

	exit_code = exit_code == 0 ? assist_send(io, command) : exit_code;
	if (exit_code == 0 && command_changes(command) && strcmp(init, "zero") != 0) {
		old_signature_warn(io, request, request->operand[0]);
	}
	if (exit_code == 0 && waits) {
		exit_code = volume_sync_wait(io, request, request->operand[0]);
	}
	return exit_code;
}

static int assist_grow(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	Vx__Reply *before = NULL;

	if (!copy_command_waits(command)) {
		return assist_send(io, command);
	}

	int exit_code = copy_wait_query(io, request, &before);

	exit_code = exit_code == 0 ? assist_send(io, command) : exit_code;
	if (exit_code == 0) {
		exit_code = volume_growth_wait(io, request, request->operand[0], before);
	}
	proto_free(before);
	return exit_code;
}

/* -U gives a new volume its usage type, and limits the other verbs to volumes of that type. */
static int assist_check_usetype(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	const char *wanted = command_argument(command, "usetype");
	Vx__Reply *reply = NULL;

	if (wanted == NULL || assist_attr(request, "usetype") != NULL) {
		return 0;
	}

	int exit_code = copy_wait_query(io, request, &reply);

	for (size_t i = 0; exit_code == 0 && i < request->n_operand; i++) {
		const Vx__Vol *vol = snapshot_volume(reply, request->operand[i]);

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
	static const struct {
		const char *name;
		int (*run)(const struct tool_io *io, const struct command *command);
	} verbs[] = {
		{ "make", assist_make },	 { "mirror", copy_command_run },
		{ "move", move_command_run },	 { "growto", assist_grow },
		{ "growby", assist_grow },	 { "help", assist_help },
		{ "listtag", assist_list_tags }, { "list", assist_list_tags },
	};
	struct command *command;
	int exit_code;

	if (!assist_words_begin(io, &vxassist_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	exit_code = assist_check_usetype(io, command);
	if (exit_code != 0) {
		return tool_end(io, command, exit_code);
	}

	const char *verb = command_request(command)->verb;

	for (size_t i = 0; i < VX_COUNT_OF(verbs); i++) {
		if (strcmp(verbs[i].name, verb) == 0) {
			return tool_end(io, command, verbs[i].run(io, command));
		}
	}
	if (strncmp(verb, "snap", strlen("snap")) == 0) {
		return snapshot_run(io, command);
	}
	return tool_do(io, command, strncmp(verb, "max", strlen("max")) == 0 ? assist_show_size : NULL);
}
