// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxdg answers, refuses or completes by itself before it sends a request. */
#include "vxconfigd/cmd/group/group_verbs.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/default_group.h"
#include "vxconfigd/cmd/cli/requests.h"

#define TOOL "vxdg"
#define MINOR_STEP 1000

static int refuse_version(const struct command *command, FILE *err)
{
	const char *version = command_argument(command, "group-version");
	char newest[16];

	snprintf(newest, sizeof(newest), "%d", VX_DG_VERSION_MAX);
	return version == NULL || strcmp(version, newest) == 0
		       ? 0
		       : complain(err, TOOL, SAY_GROUP_VERSION, version, newest);
}

static int refuse_unsupported(const struct command *command, FILE *err)
{
	const Vx__Request *request = command_request(command);
	const char *new_name = command_is(command, VERB_vxdg_init) ? request->operand[0]
			       : command_is(command, VERB_vxdg_split)
				       ? request->operand[1]
				       : command_argument(command, "new-name");

	for (size_t i = 0; i < request->n_flag; i++) {
		if (strncmp(request->flag[i], "o:tag=", strlen("o:tag=")) == 0) {
			return complain(err, TOOL, SAY_GROUP_NO_CLONE_TAG, request->flag[i] + 2);
		}
	}
	if (new_name != NULL && default_group_is_reserved(new_name)) {
		return complain(err, TOOL, SAY_GROUP_RESERVED, new_name);
	}
	return refuse_version(command, err);
}

static int print_default(const struct tool_io *io, const struct command *command)
{
	char name[DEFAULT_GROUP_SIZE] = "";
	int exit_code =
		command_is(command, VERB_vxdg_bootdg)
			? 0
			: default_group_get(TOOL, command_has(command, "shared"), io->err, name);

	if (exit_code == 0) {
		fprintf(io->out, "%s\n", name[0] != '\0' ? name : DEFAULT_GROUP_NONE);
	}
	return exit_code;
}

/* Sets request->group from the first operand, which it removes, or else from the default group. */
static int take_group(const struct tool_io *io, const struct command *command, bool is_operand)
{
	Vx__Request *request = command_request(command);
	char name[DEFAULT_GROUP_SIZE];
	int exit_code = 0;

	if (is_operand) {
		if (request->group[0] != '\0' && strcmp(request->group, request->operand[0]) != 0) {
			return complain(io->err, TOOL, MSG_USAGE,
					"-g and the operand name different groups");
		}
		proto_string_set(&request->group, request->operand[0]);
		free(request->operand[0]);
		memmove(request->operand, request->operand + 1,
			--request->n_operand * sizeof(char *));
	} else if (request->group[0] == '\0') {
		exit_code = default_group_get(TOOL, false, io->err, name);
		if (exit_code == 0 && name[0] == '\0') {
			return command_complain_no_group(command, io->err);
		}
		proto_string_set(&request->group, name);
	}
	return exit_code;
}

/* Only one version of a disk group exists, so an imported group always has the newest. */
static int upgrade(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	Vx__Reply *groups = NULL;
	bool found;
	int exit_code = take_group(io, command, request->n_operand > 0);

	static_assert(VX_DG_VERSION_MIN == VX_DG_VERSION_MAX, "vxdg upgrade needs a planner");
	exit_code = exit_code ?: default_group_list(&io->client, TOOL, &groups);
	if (exit_code != 0) {
		return exit_code;
	}
	found = default_group_config(groups, request->group) != NULL;
	proto_free(groups);
	if (!found) {
		return complain(io->err, TOOL, MSG_GROUP_UNKNOWN, request->group);
	}
	complain(io->err, TOOL, SAY_GROUP_NEWEST, request->group, VX_DG_VERSION_MAX);
	return 0;
}

/* Returns the first multiple of MINOR_STEP from which no imported group has numbers. */
static uint32_t minor_unused_base(const Vx__Reply *groups, size_t volume_count)
{
	uint32_t base = 0;
	bool taken = true;

	while (taken) {
		base += MINOR_STEP;
		taken = false;
		for (size_t i = 0; i < groups->n_group; i++) {
			const Vx__Config *other = groups->group[i]->config;

			taken = taken ||
				(other->dg->minor_base < base + volume_count + MINOR_STEP &&
				 base < other->dg->minor_base + other->n_vol + MINOR_STEP);
		}
	}
	return base;
}

/* Leaves the group in request->group, and the base as the only operand. */
static int reminor_complete(const struct tool_io *io, const struct command *command)
{
	Vx__Request *request = command_request(command);
	bool names_group = request->n_operand == 2 ||
			   (request->n_operand == 1 && request->group[0] == '\0' &&
			    request->operand[0][strspn(request->operand[0], "0123456789")] != '\0');
	int exit_code = take_group(io, command, names_group);
	const Vx__Config *own;
	Vx__Reply *groups;
	char base[16];

	if (exit_code != 0 || request->n_operand > 0) {
		return exit_code;
	}
	exit_code = default_group_list(&io->client, TOOL, &groups);
	if (exit_code != 0) {
		return exit_code;
	}
	own = default_group_config(groups, request->group);
	snprintf(base, sizeof(base), "%" PRIu32,
		 minor_unused_base(groups, own != NULL ? own->n_vol : 0));
	request_add_operand(request, base);
	proto_free(groups);
	return 0;
}

static int expand_operands(const struct tool_io *io, const struct command *command)
{
	Vx__Request *request = command_request(command);
	bool are_groups =
		command_is(command, VERB_vxdg_list) || command_is(command, VERB_vxdg_flush) ||
		command_is(command, VERB_vxdg_deport) || command_is(command, VERB_vxdg_upgrade) ||
		command_is(command, VERB_vxdg_reminor);
	int exit_code = 0;

	for (size_t i = 0; are_groups && exit_code == 0 && i < request->n_operand; i++) {
		exit_code = default_group_expand(&io->client, TOOL, &request->operand[i]);
	}
	return exit_code;
}

bool group_verb_answer(const struct tool_io *io, const struct command *command, int *out_exit)
{
	*out_exit = refuse_unsupported(command, io->err) ?: expand_operands(io, command);
	if (*out_exit != 0) {
		return true;
	}
	if (command_is(command, VERB_vxdg_defaultdg) || command_is(command, VERB_vxdg_bootdg)) {
		*out_exit = print_default(io, command);
		return true;
	}
	if (command_is(command, VERB_vxdg_upgrade)) {
		*out_exit = upgrade(io, command);
		return true;
	}
	if (command_is(command, VERB_vxdg_reminor)) {
		*out_exit = reminor_complete(io, command);
	}
	return *out_exit != 0;
}
