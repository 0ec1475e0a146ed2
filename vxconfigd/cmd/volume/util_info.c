// SPDX-License-Identifier: GPL-2.0-or-later
/* vxinfo: which volumes are started or could be. */
#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/undecided.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_group.h"
#include "vxconfigd/cmd/volume/print_info.h"
#include "vxconfigd/cmd/cli/utilities.h"

static const struct tool_option vxinfo_options[] = {
	OPTION_ROW_GROUP,
	{ 'p', "plexes", NULL, OPTION_LOCAL, "show plexes too" },
	{ 'r', "redundancy", NULL, OPTION_LOCAL, "show each volume's redundancy instead of its condition" },
	OPTION_ROW_JSON,
	OPTION_ROW_END,
};

static const struct tool_example vxinfo_examples[] = {
	{ "which volumes are not started?", "vxinfo -g data | grep -v 'Started$'" },
	{ "a volume and its plexes", "vxinfo -g data -p vol1" },
	{ "which volumes lack a mirror or a log?", "vxinfo -g data -r | grep -Ew 'degraded|rebuilding'" },
	EXAMPLE_ROW_END,
};

const struct tool vxinfo_tool = {
	.name = "vxinfo",
	.purpose = "show which volumes are started or could be",
	.option = vxinfo_options,
	.verbless = true,
	.example = vxinfo_examples,
	.see_also = "vxvol(8), vxprint(8), vxintro(8)",
};

/* V79. Scripts read the columns, so this goes to standard error. */
static void vxinfo_warn_degraded(const Vx__GroupInfo *group, const Vx__VolInfo *info, FILE *err)
{
	if (strcmp(info->redundancy, "degraded") != 0 && strcmp(info->redundancy, "rebuilding") != 0) {
		return;
	}
	for (size_t i = 0; i < group->config->n_vol; i++) {
		if (group->config->vol[i]->rid == info->rid && group->config->vol[i]->upper_rid == 0) {
			complain(err, "vxinfo", SAY_DEGRADED, info->name, info->redundancy, info->redundancy_detail);
		}
	}
}

static void vxinfo_warn_undecided(const Vx__Config *config, const char *name, FILE *err)
{
	const Vx__Vol *vol = config_vol(config, name);
	const char *group = config->dg->name;
	char names[UNDECIDED_NAMES_SIZE];

	if (vol != NULL && vol->state == VX__VOL_STATE__VOL_EMPTY && volume_is_undecided(config, vol)) {
		complain(err, "vxinfo", SAY_UNDECIDED, name, undecided_names(config, vol, names),
			 "vxvol verify has not found them equal", group, group);
	}
}

/* What vxiod of this node would show if it could. */
static void vxinfo_warn(const Vx__GroupInfo *group, const Vx__Request *request, bool degraded, FILE *err)
{
	for (size_t i = 0; i < group->n_vol; i++) {
		bool meant = request->n_operand == 0;

		for (size_t k = 0; k < request->n_operand; k++) {
			meant = meant || strcmp(request->operand[k], group->vol[i]->name) == 0;
		}
		if (meant && group->vol[i]->trouble[0] != '\0') {
			complain(err, request->tool, SAY_NO_DEVICE, group->vol[i]->name,
				 group->vol[i]->trouble);
		}
		if (meant && degraded) {
			vxinfo_warn_undecided(group->config, group->vol[i]->name, err);
			vxinfo_warn_degraded(group, group->vol[i], err);
		}
	}
}

static int vxinfo_show(const struct command *command, const Vx__Reply *reply, FILE *out, FILE *err)
{
	const Vx__Request *request = command_request(command);
	bool *found = record_alloc(request->n_operand, sizeof(*found));
	bool json = command_has(command, "json"), redundancy = command_has(command, "redundancy");
	struct json_object *root = json ? json_object_new_object() : NULL;
	struct json_object *volumes = json ? json_list(root, "volumes") : NULL;
	const Vx__GroupInfo **group;
	size_t count = print_group_sort(reply, request->group, &group);

	for (size_t i = 0; i < count; i++) {
		vxinfo_warn(group[i], request, !json && !redundancy, err);
		if (json) {
			print_info_json(group[i], request->operand, request->n_operand, found,
					volumes);
		} else if (redundancy) {
			print_info_redundancy(group[i], request->operand, request->n_operand, found, out);
		} else {
			print_info(group[i], request->operand, request->n_operand, found,
				   command_has(command, "plexes"), out);
		}
	}
	if (json) {
		json_print(root, out);
	}

	int exit_code = tool_missing(command, found, err);

	free(found);
	free(group);
	return exit_code;
}

int vxinfo_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_run(io, &vxinfo_tool, argc, argv, vxinfo_show);
}
