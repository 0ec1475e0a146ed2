// SPDX-License-Identifier: GPL-2.0-or-later
/* vxrescue: list and copy the volumes on disks, without a daemon or a cluster. */
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_table.h"
#include "vxconfigd/cmd/print/unit.h"
#include "vxconfigd/cmd/rescue/rescue_copy.h"
#include "vxconfigd/cmd/rescue/rescue_mirrors.h"
#include "vxconfigd/metadata/record/record.h"

#include <stdlib.h>
#include <string.h>

static const struct tool_option vxrescue_options[] = {
	{ 'f', "force", NULL, OPTION_LOCAL, "overwrite a target that exists" },
	{ 'n', "dry-run", NULL, OPTION_LOCAL, "check, and print what would be copied" },
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_QUIET,
	OPTION_ROW_JSON,
	OPTION_ROW_END,
};

static const struct tool_example vxrescue_examples[] = {
	{ "list the volumes on the disks of this machine", "vxrescue list" },
	{ "copy a volume from one disk into a file", "vxrescue copy data/db db.img /dev/sdb" },
	{ "take a mirror that is out of date", "vxrescue copy data/db db.img plex=db-02" },
	EXAMPLE_ROW_END,
};

const struct tool vxrescue_tool = {
	.name = "vxrescue",
	.purpose = "list and copy the volumes on disks, without a daemon or a cluster",
	.option = vxrescue_options,
	.example = vxrescue_examples,
	.see_also = "vxbackup(8), vxconfigrestore(8), vxintro(8)",
};

/* ---- list ---- */

static void mirror_describe(struct json_object *mirror, const struct rescue_group *group,
			    const Vx__Plex *plex)
{
	const Vx__Config *config = group->info.config;

	json_add_text(mirror, "name", plex->name);
	json_add_text(mirror, "state", mirror_state(group, plex));

	struct json_object *disks = json_list(mirror, "disks");

	for_each_disk (dm, config) {
		if (plex_uses_disk(config, plex, dm)) {
			struct json_object *disk = json_entry(disks);

			json_add_text(disk, "name", dm->name);
			json_add_text(disk, "device", rescue_disk_path(group, dm) ?: "");
		}
	}
}

static void group_describe(struct json_object *object, const struct rescue_group *group)
{
	const Vx__Config *config = group->info.config;
	char reason[VX_REASON_MAX];

	json_add_text(object, "name", group->name);
	json_add_text(object, "id", group->dgid);
	json_add_bool(object, "may_be_in_use", group->users[0] != '\0');
	json_add_bool(object, "has_majority", group->is_newest);

	struct json_object *volumes = json_list(object, "volumes");

	for_each_volume (vol, config) {
		if (vol->upper_rid != 0 || vol->store != NULL) {
			continue;
		}

		struct json_object *volume = json_entry(volumes);

		json_add_text(volume, "name", vol->name);
		json_add_number(volume, "length", vol->len);
		json_add_text(volume, "refusal",
			      mirrors_obstacle(group, vol, "", false, reason) ?: "");

		struct json_object *mirrors = json_list(volume, "mirrors");

		for_each_plex (plex, config) {
			if (mirror_is_of(config, plex, vol)) {
				mirror_describe(json_entry(mirrors), group, plex);
			}
		}
	}
}

static void row_begin(struct table *table, const struct json_object *group,
		      const struct json_object *volume)
{
	table_cell(table, "%s/%s", fact_text(group, "name"), fact_text(volume, "name"));
	table_cell(table, "%s", unit_format((uint64_t)fact_number(volume, "length"), 'h').text);
}

static void volume_print(struct table *table, const struct json_object *group,
			 const struct json_object *volume)
{
	FACT_FOR_EACH (mirror, volume, "mirrors") {
		char disks[VX_REASON_MAX] = "";

		FACT_FOR_EACH (disk, mirror, "disks") {
			text_append(disks, sizeof(disks), "%s%s", disks[0] != '\0' ? "," : "",
				    fact_text(disk, "name"));
		}
		row_begin(table, group, volume);
		table_cell(table, "%s", fact_text(mirror, "name"));
		table_cell(table, "%s", disks);
		table_cell(table, "%s", fact_text(mirror, "state"));
		table_end_row(table);
	}
	if (!fact_is(volume, "refusal", "")) {
		row_begin(table, group, volume);
		table_cell(table, "-");
		table_cell(table, "-");
		table_cell(table, "cannot be copied: %s", fact_text(volume, "refusal"));
		table_end_row(table);
	}
}

static void groups_print(const struct json_object *root, bool has_header, FILE *out)
{
	static const struct table_column columns[] = {
		{ 16, false }, { 8, true }, { 12, false }, { 8, false }, { 0, false },
	};
	struct table *table = table_new(columns, VX_COUNT_OF(columns));

	if (has_header) {
		table_words(table, "VOLUME LENGTH MIRROR DISKS STATE");
	}
	FACT_FOR_EACH (group, root, "groups") {
		FACT_FOR_EACH (volume, group, "volumes") {
			volume_print(table, group, volume);
		}
	}
	table_print(table, out);
}

/* A group that cannot be read does not hide the others. */
static int list_run(const struct tool_io *io, const struct command *command,
		    const struct rescue_groups *groups)
{
	struct json_object *root = facts_new(), *list = json_list(root, "groups");
	int exit_code = 0;

	for (size_t i = 0; i < groups->count; i++) {
		const int failure = rescue_group_read(groups->group[i], io->err);

		if (failure == 0) {
			group_describe(json_entry(list), groups->group[i]);
		}
		exit_code = exit_code ?: failure;
	}
	if (command_has(command, "json")) {
		json_print(root, io->out);
	} else {
		groups_print(root, !command_has(command, "quiet"), io->out);
		json_object_put(root);
	}
	return exit_code;
}

/* ---- copy ---- */

static int group_select(const struct rescue_groups *groups, const char *name, FILE *err,
			struct rescue_group **out_group)
{
	struct rescue_group *found = NULL;

	for (size_t i = 0; i < groups->count; i++) {
		struct rescue_group *group = groups->group[i];

		if (strcmp(group->name, name) != 0 && strcmp(group->dgid, name) != 0) {
			continue;
		}
		if (found != NULL) {
			return complain(err, vxrescue_tool.name, SAY_RESCUE_GROUP_TWICE, name,
					found->dgid, group->dgid);
		}
		found = group;
	}
	*out_group = found;
	return found != NULL ? rescue_group_read(found, err)
			     : complain(err, vxrescue_tool.name, SAY_RESCUE_NO_GROUP, name);
}

static int copy_run(const struct tool_io *io, const struct command *command,
		    const struct rescue_groups *groups)
{
	const Vx__Request *request = command_request(command);
	char *name = proto_string(request->operand[0]), *volume = name;
	char *named = proto_string(request_attr(request, "plex") ?: "");
	struct rescue_group *group = NULL;
	int exit_code = group_select(groups, strsep(&volume, "/"), io->err, &group);

	for (char *comma = named; (comma = strchr(comma, ',')) != NULL;) {
		*comma = ' ';
	}
	if (exit_code == 0 && group != NULL) {
		const struct rescue_job job = {
			.group = group,
			.vol = config_vol(group->info.config, volume),
			.name = request->operand[0],
			.named = named,
			.target = request->operand[1],
			.takes_old_bytes =
				strcmp(request_attr(request, "init") ?: "", "active") == 0,
			.overwrites = command_has(command, "force"),
			.is_dry_run = command_has(command, "dry-run"),
			.is_verbose = command_has(command, "verbose"),
		};

		exit_code = job.vol != NULL ? rescue_copy(io, &job)
					    : complain(io->err, request->tool,
						       MSG_RECORD_UNKNOWN_IN, volume, name);
	}
	free(named);
	free(name);
	return exit_code;
}

static int rescue_run(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	const bool copies = command_is(command, VERB_vxrescue_copy);
	const size_t first_device = copies ? 2 : 0;
	struct rescue_groups groups;

	if (copies && strchr(request->operand[0], '/') == NULL) {
		return complain(io->err, request->tool, SAY_RESCUE_REFUSED, request->operand[0],
				"name it as GROUP/VOLUME, as vxrescue list does");
	}

	const int exit_code =
		rescue_groups_find(request->operand + first_device,
				   request->n_operand - first_device, io->err, &groups)
			?: (copies ? copy_run : list_run)(io, command, &groups);

	rescue_groups_free(&groups);
	return exit_code;
}

int vxrescue_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxrescue_tool, argc, argv, rescue_run);
}
