// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdg split, join, move, listmove and recover. */
#include "vxconfigd/cmd/group/group_move_verbs.h"

#include <string.h>

#include "base/model/record_list.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/default_group.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/metadata/record/record.h"

#define TOOL "vxdg"
#define STEPS_MAX 32 /* The master may take steps too, so some requests find nothing to do. */
#define FAILURES_MAX 3

/* ---- listmove ---- */

static void list_print(const Vx__Config *records, FILE *out)
{
	const char *blank = "";

	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		struct record_list list = record_list(records, kind);

		for (size_t i = 0; i < *list.count; i++, blank = " ") {
			fprintf(out, "%s%s", blank, (*list.item)[i]->name);
		}
	}
	fputc('\n', out);
}

static void list_print_json(const Vx__Request *request, const Vx__Config *records, FILE *out)
{
	static const char *const key[] = { [RECORD_DM] = "disks",
					   [RECORD_VOL] = "volumes",
					   [RECORD_PLEX] = "plexes",
					   [RECORD_SD] = "subdisks" };
	struct json_object *root = json_object_new_object();

	json_add_text(root, "source", request->operand[0]);
	json_add_text(root, "target", request->operand[1]);
	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		struct record_list list = record_list(records, kind);
		struct json_object *names = json_list(root, key[kind]);

		for (size_t i = 0; i < *list.count; i++) {
			json_object_array_add(names, json_object_new_string((*list.item)[i]->name));
		}
	}
	json_print(root, out);
}

static int list_run(const struct tool_io *io, const struct command *command)
{
	Vx__Reply *reply = NULL;
	int exit_code = tool_ask(io, command, &reply);

	if (exit_code == 0 && reply->n_group == 1 && command_has(command, "json")) {
		list_print_json(command_request(command), reply->group[0]->config, io->out);
	} else if (exit_code == 0 && reply->n_group == 1) {
		list_print(reply->group[0]->config, io->out);
	}
	proto_free(reply);
	return exit_code;
}

/* ---- the steps ---- */

/* Returns a group that records a move from or to the named one, or NULL. */
static const Vx__Dg *pending_find(const Vx__Reply *groups, const char *name)
{
	for (size_t i = 0; i < groups->n_group; i++) {
		const Vx__Dg *dg = groups->group[i]->config->dg;

		if (dg->transit != NULL &&
		    (strcmp(dg->name, name) == 0 || strcmp(dg->transit->source, name) == 0 ||
		     strcmp(dg->transit->target, name) == 0)) {
			return dg;
		}
	}
	return NULL;
}

/*
 * A step may fail because the master has just taken it, so only the last failure is printed.
 * Returns the exit code, negated if no reply came.
 */
static int step_take(const struct tool_io *io, Vx__Request request, char *group, bool is_last_try)
{
	struct client client = io->client;
	Vx__Reply *reply = NULL;

	request.txid = TXID_NEW();
	request.operand = &group;
	request.n_operand = 1;
	client.caller_tells = true;

	int exit_code = client_call(&client, &request, true, &reply);

	if (reply == NULL) {
		return -exit_code;
	}
	if (exit_code == 0 || is_last_try) {
		complain_reply(io->err, TOOL, reply);
		tool_print_lines(reply, io->out);
	}
	proto_free(reply);
	return exit_code;
}

/* Sends recover until no move of the group is pending. The caller frees the last list of groups. */
static int steps_take(const struct tool_io *io, const Vx__Request *recover, const char *name,
		      Vx__Reply **groups)
{
	unsigned int failures = 0;

	for (unsigned int step = 0; step < STEPS_MAX; step++) {
		proto_free(*groups);
		*groups = NULL;

		int exit_code = default_group_list(&io->client, TOOL, groups);
		const Vx__Dg *pending = exit_code == 0 ? pending_find(*groups, name) : NULL;

		if (pending == NULL) {
			return exit_code;
		}
		exit_code = step_take(io, *recover, pending->name, failures + 1 == FAILURES_MAX);
		failures = exit_code != 0 ? failures + 1 : 0;
		if (exit_code < 0 || failures == FAILURES_MAX) {
			return exit_code < 0 ? -exit_code : exit_code;
		}
	}
	return complain(io->err, TOOL, MSG_GROUP_MOVE_UNFINISHED, name, name);
}

static int outcome_report(const struct tool_io *io, const Vx__Request *typed,
			  const Vx__Reply *groups)
{
	const Vx__Config *source = default_group_config(groups, typed->operand[0]);
	const Vx__Config *target = default_group_config(groups, typed->operand[1]);
	bool is_join = request_is(typed, VERB_vxdg_join);

	if (source != NULL && source->n_dm > 0 &&
	    (is_join || config_name_used(source, typed->operand[2]))) {
		return complain(io->err, TOOL, MSG_GROUP_MOVE_UNDONE, typed->verb,
				typed->operand[0], typed->operand[1]);
	}
	/* A group that is disabled, or that this node has lost, shows no record of the move. */
	if (target == NULL || target->n_dm == 0 ||
	    (is_join ? source != NULL : !config_name_used(target, typed->operand[2]))) {
		return complain(io->err, TOOL, MSG_GROUP_MOVE_UNFINISHED, typed->operand[0],
				typed->operand[0]);
	}
	return 0;
}

static int move_finish(const struct tool_io *io, const Vx__Request *typed)
{
	Vx__Request recover = *typed;
	Vx__Reply *groups = NULL;

	request_set_verb(&recover, VERB_vxdg_recover);
	recover.n_flag = 0;

	int exit_code = steps_take(io, &recover, typed->operand[0], &groups);

	if (exit_code == 0) {
		exit_code = outcome_report(io, typed, groups);
	} else {
		complain(io->err, TOOL, MSG_GROUP_MOVE_UNFINISHED, typed->operand[0],
			 typed->operand[0]);
	}
	proto_free(groups);
	return exit_code;
}

/* The utility checks the words of -o, because no planner does that for these verbs. */
static int words_check(const struct command *command, FILE *err)
{
	const struct verb *verb = command_verb(command);
	const char *flag = verb_unknown_flag(verb, command_request(command));
	char typed[VX_WORD_MAX + 8], usage[VX_REASON_MAX];

	if (flag == NULL || strncmp(flag, "o:", 2) != 0) {
		return 0;
	}
	snprintf(typed, sizeof(typed), "-o %s", flag + 2);
	return complain(err, TOOL, MSG_OPTION_UNKNOWN, verb->name, typed,
			verb_usage(verb, true, usage, sizeof(usage)));
}

/* Sends the command as it was typed, and then the steps that are left. */
static int change_run(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *typed = command_request(command);
	Vx__Reply *reply = NULL;

	if (request_flags(typed).clean && request_flags(typed).remove_records) {
		return complain(io->err, TOOL, MSG_USAGE,
				"-o clean and -o remove exclude each other");
	}

	int exit_code = tool_ask(io, command, &reply);

	if (reply != NULL) {
		tool_print_lines(reply, io->out);
	}
	if (exit_code == 0 && !request_flags(typed).dry_run) {
		exit_code = command_is(command, VERB_vxdg_recover)
				    ? steps_take(io, typed, typed->operand[0], &reply)
				    : move_finish(io, typed);
	}
	proto_free(reply);
	return exit_code;
}

bool group_move_verb_run(const struct tool_io *io, const struct command *command, int *out_exit)
{
	if (command_is(command, VERB_vxdg_listmove)) {
		*out_exit = words_check(command, io->err) ?: list_run(io, command);
		return true;
	}
	if (command_is(command, VERB_vxdg_split) || command_is(command, VERB_vxdg_join) ||
	    command_is(command, VERB_vxdg_move) || command_is(command, VERB_vxdg_recover)) {
		*out_exit = words_check(command, io->err) ?: change_run(io, command);
		return true;
	}
	return false;
}
