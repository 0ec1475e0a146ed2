// SPDX-License-Identifier: GPL-2.0-or-later
/* vxsplitlines: show the sides of disk groups whose disks have diverged. */
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/unit.h"

static const struct tool_option vxsplitlines_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_JSON,
	OPTION_ROW_END,
};

static const struct tool_example vxsplitlines_examples[] = {
	{ "see where and when each side of group data was used", "vxsplitlines -g data" },
	EXAMPLE_ROW_END,
};

const struct tool vxsplitlines_tool = {
	.name = "vxsplitlines",
	.purpose = "show the sides of a disk group whose disks have diverged",
	.option = vxsplitlines_options,
	.verbless = true,
	.example = vxsplitlines_examples,
	.see_also = "vxdg(8), vxdisk(8), vxstatus(8), vxintro(8)",
};

static bool disks_share_side(const Vx__DiskInfo *a, const Vx__DiskInfo *b)
{
	return a->side != NULL && b->side != NULL && strcmp(a->side_dgid, b->side_dgid) == 0 &&
	       proto_equal(a->side, b->side);
}

/* Returns true if the disk is the first of its side, and the side belongs to the wanted group. */
static bool disk_leads_side(const Vx__Reply *reply, size_t index, const char *group)
{
	const Vx__DiskInfo *disk = reply->disk[index];

	for (size_t i = 0; i < index; i++) {
		if (disks_share_side(reply->disk[i], disk)) {
			return false;
		}
	}
	return disk->side != NULL && (group[0] == '\0' || strcmp(disk->side_group, group) == 0 ||
				      strcmp(disk->side_dgid, group) == 0);
}

static size_t side_forced_imports(const Vx__CopySummary *side)
{
	return side->history != NULL ? side->history->n_fork : 0;
}

static void side_add(struct json_object *sides, const Vx__Reply *reply, const Vx__DiskInfo *first)
{
	const Vx__Author *author = first->side->author;
	struct json_object *side = json_entry(sides);

	json_add_text(side, "group", first->side_group);
	json_add_text(side, "group_id", first->side_dgid);
	json_add_bool(side, "imported", first->imported);
	json_add_number(side, "forced_imports", side_forced_imports(first->side));
	json_add_text(side, "node", author != NULL ? author->node : "");
	json_add_number(side, "time_ms", author != NULL ? author->time_ms : 0);
	json_add_text(side, "command", author != NULL ? author->command_line : "");

	struct json_object *disks = json_list(side, "disks");

	for (size_t i = 0; i < reply->n_disk; i++) {
		if (disks_share_side(reply->disk[i], first)) {
			struct json_object *disk = json_entry(disks);

			json_add_text(disk, "name", reply->disk[i]->side_disk);
			json_add_text(disk, "device", reply->disk[i]->device);
			json_add_text(disk, "id", reply->disk[i]->side_diskid);
		}
	}
}

static void side_print(FILE *out, const Vx__Reply *reply, const Vx__DiskInfo *first)
{
	const Vx__Author *author = first->side->author;

	fprintf(out, "Disk group %s, the side with disk %s%s\n", first->side_group,
		first->side_disk, first->imported ? " (imported)" : "");
	if (author != NULL) {
		fprintf(out, "  last change:     %s on %s: %s\n",
			unit_format_time((time_t)(author->time_ms / 1000), "%Y-%m-%d %H:%M:%S")
				.text,
			author->node, author->command_line);
	}
	fprintf(out, "  forced imports:  %zu\n", side_forced_imports(first->side));
	for (size_t i = 0; i < reply->n_disk; i++) {
		const Vx__DiskInfo *disk = reply->disk[i];

		if (disks_share_side(disk, first)) {
			fprintf(out, "  disk:            %s on %s (%s)\n", disk->side_disk,
				disk->device, disk->side_diskid);
		}
	}
	if (!first->imported && first->side->epoch != 0) {
		fprintf(out, "  to choose it:    vxdg [-s] -o selectcp=%s import %s\n",
			first->side_diskid, first->side_group);
	}
}

static void sides_print(FILE *out, const Vx__Reply *reply, const char *group, bool as_json)
{
	struct json_object *root = as_json ? json_object_new_object() : NULL;
	struct json_object *sides = as_json ? json_list(root, "sides") : NULL;
	bool has_any = false;

	for (size_t i = 0; i < reply->n_disk; i++) {
		if (!disk_leads_side(reply, i, group)) {
			continue;
		}
		has_any = true;
		if (as_json) {
			side_add(sides, reply, reply->disk[i]);
		} else {
			side_print(out, reply, reply->disk[i]);
		}
	}
	if (as_json) {
		json_print(root, out);
	} else if (!has_any) {
		fputs("No accessible disk has diverged.\n", out);
	}
}

static int splitlines_run(const struct tool_io *io, const struct command *command)
{
	Vx__Reply *reply = NULL;
	int exit_code = client_list(&io->client, VERB_vxdisk_list, "", &reply);

	if (exit_code == 0) {
		sides_print(io->out, reply, command_request(command)->group ?: "",
			    command_has(command, "json"));
	}
	proto_free(reply);
	return exit_code;
}

int vxsplitlines_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxsplitlines_tool, argc, argv, splitlines_run);
}
