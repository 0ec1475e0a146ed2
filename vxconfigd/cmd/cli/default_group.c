// SPDX-License-Identifier: GPL-2.0-or-later
/* The disk group of a command that has no -g. */
#include "vxconfigd/cmd/cli/default_group.h"

#include <ctype.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/file_sum.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/metadata/stat_select.h"

#define ALIAS "defaultdg"
#define VARIABLE "VXVM_DEFAULTDG"

/* No volume holds the root file system, so bootdg names no group either. */
static bool name_means_none(const char *name)
{
	return strcmp(name, DEFAULT_GROUP_NONE) == 0 || strcmp(name, "bootdg") == 0;
}

static bool name_is_valid(const char *name)
{
	size_t length = strspn(name, NAME_CHARACTERS);

	return length > 0 && length <= VX_NAME_MAX && name[length] == '\0';
}

bool default_group_is_reserved(const char *name)
{
	return name_means_none(name) || strcmp(name, ALIAS) == 0;
}

/* The file lies beside vxha.conf, where the members of the group vxha can read it too. */
static void file_path(char out_path[PATH_MAX])
{
	const char *conf = path_conf_file();
	const char *slash = strrchr(conf, '/');

	snprintf(out_path, PATH_MAX, "%.*s" ALIAS, slash != NULL ? (int)(slash + 1 - conf) : 0,
		 conf);
}

static int name_take(const char *tool, const char *origin, const char *name, FILE *err,
		     char out_name[DEFAULT_GROUP_SIZE])
{
	if (!name_is_valid(name)) {
		return complain(err, tool, SAY_DEFAULT_GROUP_INVALID, origin, name);
	}
	snprintf(out_name, DEFAULT_GROUP_SIZE, "%.*s", VX_NAME_MAX,
		 name_means_none(name) ? "" : name);
	return 0;
}

int default_group_get(const char *tool, bool node_only, FILE *err,
		      char out_name[DEFAULT_GROUP_SIZE])
{
	const char *variable = node_only ? NULL : getenv(VARIABLE);
	char line[FILE_SUM_VALUE_SIZE];
	char path[PATH_MAX];

	out_name[0] = '\0';
	if (variable != NULL && variable[0] != '\0' && strcmp(variable, ALIAS) != 0) {
		return name_take(tool, VARIABLE, variable, err, out_name);
	}
	file_path(path);

	const int result = file_sum_load_value(path, line);

	if (result == -VX_E_CORRUPT) {
		return complain(err, tool, SAY_FILE_DAMAGED, path,
				"set the default disk group again with: vxdctl defaultdg GROUP");
	}
	if (result < 0) {
		return result == -ENOENT
			       ? 0
			       : complain(err, tool, SAY_FILE_UNREADABLE, path, strerror(-result));
	}
	return name_take(tool, path, line, err, out_name);
}

/* Returns 0 or an errno. A reader gets either the old name or the new one. */
static int file_replace(const char *path, const char *name)
{
	char temporary[PATH_MAX + 8], text[FILE_SUM_VALUE_FILE_SIZE];
	int error = 0;
	int fd;

	snprintf(temporary, sizeof(temporary), "%s.XXXXXX", path);
	file_sum_format_value(name, text);
	fd = mkstemp(temporary);
	if (fd < 0) {
		return errno;
	}
	if (fchmod(fd, 0644) != 0 || dprintf(fd, "%s", text) < 0 || fsync(fd) != 0 ||
	    rename(temporary, path) != 0) {
		error = errno;
		unlink(temporary);
	}
	close(fd);
	return error;
}

int default_group_set(const char *tool, const char *name, bool dry_run, FILE *out, FILE *err)
{
	char path[PATH_MAX];
	int error;

	if (!name_is_valid(name)) {
		return complain(err, tool, MSG_NAME_INVALID, name);
	}
	if (strcmp(name, ALIAS) == 0) {
		return complain(err, tool, SAY_GROUP_RESERVED, name);
	}
	if (dry_run) {
		fprintf(out, "change  defaultdg %s\ndry run: nothing was changed\n",
			name_means_none(name) ? DEFAULT_GROUP_NONE : name);
		return 0;
	}
	file_path(path);
	if (name_means_none(name)) {
		error = unlink(path) == 0 || errno == ENOENT ? 0 : errno;
	} else {
		error = file_replace(path, name);
	}
	return error != 0 ? complain(err, tool, SAY_FILE_UNWRITABLE, path, strerror(error)) : 0;
}

int default_group_list(const struct client *client, const char *tool, Vx__Reply **out_groups)
{
	Vx__Request request = request_of_verb(VERB_vxdg_list);

	return client_query_for(client, tool, &request, out_groups);
}

const Vx__Config *default_group_config(const Vx__Reply *groups, const char *name)
{
	for (size_t i = 0; i < groups->n_group; i++) {
		if (strcmp(groups->group[i]->config->dg->name, name) == 0) {
			return groups->group[i]->config;
		}
	}
	return NULL;
}

/* A group of an earlier release may itself have the name defaultdg, and then keeps it. */
int default_group_expand(const struct client *client, const char *tool, char **name)
{
	char group[DEFAULT_GROUP_SIZE] = "";
	Vx__Reply *groups = NULL;
	int exit_code =
		strcmp(*name, ALIAS) == 0 ? default_group_get(tool, true, client->err, group) : 0;

	if (exit_code != 0 || group[0] == '\0') {
		return exit_code;
	}
	exit_code = default_group_list(client, tool, &groups);
	if (exit_code == 0 && default_group_config(groups, ALIAS) == NULL) {
		proto_string_set(name, group);
	}
	proto_free(groups);
	return exit_code;
}

/* Returns the index of the first operand that is no keyword, new name, length or path. */
static size_t operand_first_object(const struct command *command)
{
	const char *usage = command_verb(command)->operands ?: "";
	bool keyword = islower((unsigned char)usage[0]) && usage[strcspn(usage, " =")] != '=';

	if (command_is(command, VERB_vxdg_adddisk) && !command_has(command, "keep")) {
		return command_request(command)->n_operand;
	}
	if (strncmp(usage, "DIRECTORY", strlen("DIRECTORY")) == 0) {
		return 1;
	}
	if (command_is(command, VERB_vxassist_make)) {
		return 2;
	}
	if (command_is(command, VERB_vxmake_make)) {
		const Vx__Request *request = command_request(command);

		return request->n_operand > 2 ? 2 : request->n_operand;
	}
	return keyword ? 1 : 0;
}

/* Takes the object's name from words such as !disk01, disk01,0,1m and source=vol1/newvol=snap1. */
static void operand_object(const char *operand, char out_name[VX_WORD_MAX + 1])
{
	static const char *const prefix[] = { "!", "source=", "plex=", "sd=", "disk=" };

	for (size_t i = 0; i < VX_COUNT_OF(prefix); i++) {
		if (strncmp(operand, prefix[i], strlen(prefix[i])) == 0) {
			operand += strlen(prefix[i]);
			break;
		}
	}
	snprintf(out_name, VX_WORD_MAX + 1, "%.*s", (int)strcspn(operand, ",:/="), operand);
}

/* A group whose records are unknown may have the name as well, so it counts as a candidate. */
static size_t groups_with(const Vx__Reply *groups, const char *name, bool own_name,
			  const char **out_group, char out_list[VX_REASON_MAX])
{
	size_t count = 0;

	*out_group = NULL;
	out_list[0] = '\0';
	for (size_t i = 0; i < groups->n_group; i++) {
		const Vx__Config *config = groups->group[i]->config;
		/* NOLINTNEXTLINE(clang-analyzer-core.NonNullParamChecker): a name is never NULL */
		bool has = (own_name && strcmp(config->dg->name, name) == 0) ||
			   stat_select_type(config, name) != 0;

		if (has || config->n_dm == 0) {
			text_append(out_list, VX_REASON_MAX, "%s%s%s", count++ > 0 ? ", " : "",
				    config->dg->name, has ? "" : " (disabled)");
		}
		if (has) {
			*out_group = config->dg->name;
		}
	}
	return count;
}

int default_group_check_names(const struct command *command, const Vx__Reply *groups, FILE *err)
{
	const Vx__Request *request = command_request(command);
	char candidates[VX_REASON_MAX];
	const char *group;

	for (size_t i = 0; i < request->n_operand; i++) {
		const char *name = request->operand[i];

		if (groups_with(groups, name, false, &group, candidates) > 1 && group != NULL) {
			return complain(err, request->tool, SAY_GROUP_AMBIGUOUS, name, candidates);
		}
	}
	return 0;
}

/* The first known name decides. A later operand must not choose between two volumes of a name. */
int default_group_find(const struct command *command, const Vx__Reply *groups, FILE *err)
{
	Vx__Request *request = command_request(command);
	char candidates[VX_REASON_MAX];
	char name[VX_WORD_MAX + 1];
	const char *group;

	for (size_t i = operand_first_object(command); i < request->n_operand; i++) {
		operand_object(request->operand[i], name);

		size_t count = groups_with(groups, name, command_is(command, VERB_vxedit_set),
					   &group, candidates);

		if (group == NULL) {
			continue;
		}
		if (count > 1) {
			return complain(err, request->tool, SAY_GROUP_AMBIGUOUS, name, candidates);
		}
		proto_string_set(&request->group, group);
		return 0;
	}
	return command_complain_no_group(command, err);
}

static int apply_needed(const struct client *client, const struct command *command,
			const char *group)
{
	Vx__Request *request = command_request(command);
	Vx__Reply *groups = NULL;
	int exit_code;

	if (group[0] != '\0') {
		proto_string_set(&request->group, group);
		return 0;
	}
	if (operand_first_object(command) >= request->n_operand) {
		return command_complain_no_group(command, client->err);
	}
	exit_code = default_group_list(client, request->tool, &groups);
	exit_code = exit_code ?: default_group_find(command, groups, client->err);
	proto_free(groups);
	return exit_code;
}

static int group_has_operand(const struct client *client, const Vx__Request *request,
			     const char *group, const char *operand, bool *out_has)
{
	char name[VX_WORD_MAX + 1];
	Vx__Reply *groups = NULL;
	int exit_code = default_group_list(client, request->tool, &groups);
	const Vx__Config *config = exit_code == 0 ? default_group_config(groups, group) : NULL;

	operand_object(operand, name);
	*out_has = config != NULL && stat_select_type(config, name) != 0;
	proto_free(groups);
	return exit_code;
}

/* A command that searches all groups by itself prefers the object in the default group. */
static int apply_optional(const struct client *client, const struct command *command,
			  const char *group)
{
	Vx__Request *request = command_request(command);
	bool has = false;
	int exit_code = group_has_operand(client, request, group, request->operand[0], &has);

	if (has) {
		proto_string_set(&request->group, group);
	}
	return exit_code;
}

/* The operands of vxdg are groups, and those of the listings of vxdisk are devices. */
static bool command_names_object(const struct command *command)
{
	const Vx__Request *request = command_request(command);

	if (request->n_operand == 0 || strcmp(request->tool, "vxdg") == 0) {
		return false;
	}
	if (command_is(command, VERB_vxprint_print)) {
		return !command_has(command, "all-groups");
	}
	if (command_is(command, VERB_vxstat_stat)) {
		return !command_has(command, "option"); /* -o alldgs */
	}
	return command_verb(command)->changes ||
	       (strcmp(request->tool, "vxdisk") != 0 && !command_is(command, VERB_vxassist_help));
}

/* In "one test/two" the first name may mean the object of the default group. */
static int check_bare_operands(const struct client *client, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	const size_t first = operand_first_object(command);
	char group[DEFAULT_GROUP_SIZE] = "", name[VX_WORD_MAX + 1], both[VX_REASON_MAX];
	bool has = false;
	int exit_code = first < command_bare_operands(command)
				? default_group_get(request->tool, false, client->err, group)
				: 0;

	if (exit_code != 0 || group[0] == '\0' || strcmp(group, request->group) == 0) {
		return exit_code;
	}
	exit_code = group_has_operand(client, request, group, request->operand[first], &has);
	if (!has) {
		return exit_code;
	}
	operand_object(request->operand[first], name);
	snprintf(both, sizeof(both), "%s, %s", group, request->group);
	return complain(client->err, request->tool, SAY_GROUP_AMBIGUOUS, name, both);
}

int default_group_apply(const struct client *client, const struct command *command)
{
	const struct verb *verb = command_verb(command);
	Vx__Request *request = command_request(command);
	bool names_object = verb->group == GROUP_OPTIONAL && command_names_object(command);
	char group[DEFAULT_GROUP_SIZE];
	int exit_code;

	if (request->group[0] != '\0') {
		return default_group_expand(client, request->tool, &request->group)
			       ?: check_bare_operands(client, command);
	}
	if (verb->group != GROUP_NEEDED && !names_object) {
		return 0;
	}
	exit_code = default_group_get(request->tool, false, client->err, group);
	if (exit_code != 0) {
		return exit_code;
	}
	if (verb->group == GROUP_NEEDED) {
		return apply_needed(client, command, group);
	}
	return group[0] != '\0' ? apply_optional(client, command, group) : 0;
}
