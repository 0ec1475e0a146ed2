// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdctl: vxconfigd of this node, and how it stands in the cluster. */
#include <poll.h>
#include <string.h>

#include "base/process/daemon.h"
#include "base/errors.h"
#include "base/limits.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/cmd/check/check.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/default_group.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/node/print_audit.h"
#include "vxconfigd/cmd/node/print_memory.h"
#include "vxconfigd/cmd/node/print_mode.h"
#include "vxconfigd/cmd/cli/utilities.h"

#define STOP_POLL_MS 10

static const struct tool_option vxdctl_options[] = {
	{ 'c', "cluster", NULL, OPTION_FLAG, "mode: show the cluster too" },
	{ 'f', "force", NULL, OPTION_FLAG, "forget: although a disk of the group is accessible" },
	{ 'k', "kill", NULL, OPTION_FLAG, "stop: accepted as in VxVM; it has no effect" },
	{ 'q', "quiet", NULL, OPTION_LOCAL, "check: leave out what is ok" },
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	OPTION_ROW_JSON,
	OPTION_ROW_PROGRESS(0),
	OPTION_ROW_END,
};

static const struct tool_example vxdctl_examples[] = {
	{ "is this node the master?", "vxdctl -c mode" },
	{ "what is wrong with this node, and what helps?", "vxdctl -q check" },
	{ "find disks that were connected now", "vxdctl enable" },
	{ "a utility could not learn how its change ended and said its id",
	  "vxdctl outcome 5b1f0c9d2e7a4f6883d0c1b2a3948576" },
	{ "who changed the group, or tried to?", "vxdctl -g data audit" },
	{ "a disk group whose disks were thrown away", "vxdctl forget old" },
	EXAMPLE_ROW_END,
};

const struct tool vxdctl_tool = {
	.name = "vxdctl",
	.purpose = "control vxconfigd of this node",
	.option = vxdctl_options,
	.example = vxdctl_examples,
	.see_also = "vxdg(8), vxclustadm(8), vxintro(8)",
};

static const struct {
	const char *verb;
	void (*print)(const Vx__ModeInfo *mode, FILE *out);
} vxdctl_prints[] = {
	{ "list", print_mode_volboot },
	{ "protocolversion", print_mode_protocol },
	{ "protocolrange", print_mode_range },
	{ "support", print_mode_support },
};

static int vxdctl_show_mode(const struct command *command, const Vx__ModeInfo *mode, FILE *out)
{
	const Vx__Request *request = command_request(command);

	if (command_has(command, "json")) {
		struct json_object *object = json_object_new_object();

		json_mode(object, mode);
		json_print(object, out);
		return 0;
	}
	if (strcmp(request->verb, "mode") == 0) {
		print_mode(mode, command_has(command, "cluster"), out);
	}
	for (size_t i = 0; i < sizeof(vxdctl_prints) / sizeof(vxdctl_prints[0]); i++) {
		if (strcmp(request->verb, vxdctl_prints[i].verb) == 0) {
			vxdctl_prints[i].print(mode, out);
		}
	}
	return 0;
}

/* The answer of the question is the outcome; that it is not known is an exit code of its own. */
static int vxdctl_show_outcome(const struct command *command, const Vx__Reply *reply, FILE *out)
{
	const char *outcome = reply->outcome[0] != '\0' ? reply->outcome : "unknown";

	if (command_has(command, "json")) {
		struct json_object *object = json_object_new_object();

		json_add_text(object, "transaction", command_request(command)->operand[0]);
		json_add_text(object, "outcome", outcome);
		json_print(object, out);
	} else {
		fprintf(out, "%s\n", outcome);
	}
	return strcmp(outcome, "unknown") == 0 ? vx_exit_code(-VX_E_LOST) : 0;
}

static int vxdctl_show_audit(const struct command *command, const Vx__Reply *reply, FILE *out, FILE *err)
{
	const char *group = command_request(command)->group;

	tool_warn_silent(command, reply, err);
	if (group[0] != '\0' && !print_audit_any(reply, group)) {
		return complain(err, "vxdctl", MSG_GROUP_UNKNOWN, group);
	}
	(command_has(command, "json") ? print_audit_json : print_audit)(reply, group, out);
	return 0;
}

static int vxdctl_show(const struct command *command, const Vx__Reply *reply, FILE *out, FILE *err)
{
	const Vx__Request *request = command_request(command);

	if (strcmp(request->verb, "outcome") == 0) {
		return vxdctl_show_outcome(command, reply, out);
	}
	if (strcmp(request->verb, "audit") == 0) {
		return vxdctl_show_audit(command, reply, out, err);
	}
	if (strcmp(request->verb, "remembered") == 0) {
		(command_has(command, "json") ? print_memory_json : print_memory)(reply, out);
		return 0;
	}
	tool_print_lines(reply, out);
	return reply->mode != NULL ? vxdctl_show_mode(command, reply->mode, out) : 0;
}

/* "stop" is done when the daemon is gone. */
static void vxdctl_wait_stopped(void)
{
	for (int i = 0; i < VX_STOP_WAIT_MS / STOP_POLL_MS && daemon_running("vxconfigd") != 0;
	     i++) {
		poll(NULL, 0, STOP_POLL_MS);
	}
}

/*
 * A dry run asks by another verb: an older vxconfigd would not see the option. Returns the mode that vxconfigd would get
 * by the verb that was typed; NULL: it is not about that.
 */
static const char *vxdctl_make_dry(struct command *command)
{
	static const struct {
		const char *typed, *asked, *mode;
	} table[] = {
		{ "enable", "mode", "enabled" },
		{ "disable", "mode", "disabled" },
		{ "stop", "mode", "not-running" },
		{ "upgrade", "upgradable", NULL },
	};

	for (size_t i = 0; i < VX_COUNT_OF(table); i++) {
		if (strcmp(command_request(command)->verb, table[i].typed) == 0) {
			command_verb_set(command, table[i].asked);
			return table[i].mode;
		}
	}
	return NULL;
}

static void vxdctl_show_dry(const char *mode, const char *wanted, FILE *out)
{
	if (strcmp(mode, wanted) == 0) {
		fputs("dry run: there is nothing to be changed\n", out);
	} else {
		fprintf(out, "change  mode %s->%s\ndry run: nothing was changed\n", mode, wanted);
	}
}

static int vxdctl_license(const Vx__Request *request, FILE *out, FILE *err)
{
	if (request->n_operand == 0) {
		fputs("All features are available:\n Mirroring\n Concatenation\n Disk-spanning\n Striping\n"
		      " Dirty Region Logging\n FastResync\n Clustering-full\n", out);
	} else if (strcmp(request->operand[0], "init") != 0) {
		return complain(err, "vxdctl", MSG_USAGE, "usage: vxdctl license [init]");
	}
	return 0;
}

/* Returns true if the verb needs no vxconfigd and is done. */
static bool vxdctl_answer(const struct tool_io *io, const struct command *command, int *out_exit)
{
	const Vx__Request *request = command_request(command);

	if (strcmp(request->verb, "defaultdg") == 0) {
		*out_exit = default_group_set("vxdctl", request->operand[0], command_has(command, "dry-run"), io->out,
					      io->err);
	} else if (strcmp(request->verb, "license") == 0) {
		*out_exit = vxdctl_license(request, io->out, io->err);
	} else if (strcmp(request->verb, "hostid") == 0 || strcmp(request->verb, "init") == 0) {
		*out_exit = complain(io->err, "vxdctl", SAY_DCTL_NO_HOSTID, request->verb);
	} else {
		return false;
	}
	return true;
}

int vxdctl_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	const char *dry_mode;
	Vx__Reply *reply;
	int exit_code;

	if (!tool_begin(io, &vxdctl_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	if (strcmp(command_request(command)->verb, "check") == 0) {
		return tool_end(io, command, check_run(command, io->out));
	}
	if (vxdctl_answer(io, command, &exit_code)) {
		return tool_end(io, command, exit_code);
	}
	dry_mode = command_has(command, "dry-run") ? vxdctl_make_dry(command) : NULL;
	exit_code = tool_ask(io, command, &reply);
	if (exit_code == 0 && dry_mode != NULL && reply->mode != NULL) {
		vxdctl_show_dry(reply->mode->mode, dry_mode, io->out);
	} else if (exit_code == 0 || (reply != NULL && reply->outcome[0] != '\0')) {
		exit_code = vxdctl_show(command, reply, io->out, io->err);
		if (strcmp(command_request(command)->verb, "stop") == 0) {
			vxdctl_wait_stopped();
		}
	} else if (exit_code == vx_exit_code(-VX_E_NODAEMON) &&
		   strcmp(command_request(command)->verb, "mode") == 0) {
		fprintf(io->out, "mode: not-running\n"); /* a mode like the others, for scripts */
	}
	proto_free(reply);
	return tool_end(io, command, exit_code);
}
