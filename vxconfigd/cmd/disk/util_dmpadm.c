// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdmpadm: shows the paths to this node's disks. multipath-tools manages them. */
#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/disk/print_disk.h"
#include "vxconfigd/cmd/disk/print_dmp.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/record/record.h"

static const struct tool_option vxdmpadm_options[] = {
	OPTION_ROW_JSON,
	OPTION_ROW_END,
};

static dmp_printer *const vxdmpadm_printers[] = {
	[VERB_vxdmpadm_listenclosure] = print_dmp_enclosures,
	[VERB_vxdmpadm_listctlr] = print_dmp_controllers,
	[VERB_vxdmpadm_getsubpaths] = print_dmp_paths,
	[VERB_vxdmpadm_getdmpnode] = print_dmp_nodes,
	[VERB_vxdmpadm_list] = print_dmp_details,
};

static const struct tool_example vxdmpadm_examples[] = {
	{ "the paths of one disk", "vxdmpadm getsubpaths dmpnodename=mpatha" },
	EXAMPLE_ROW_END,
};

const struct tool vxdmpadm_tool = {
	.name = "vxdmpadm",
	.purpose = "show the paths to the disks",
	.option = vxdmpadm_options,
	.example = vxdmpadm_examples,
	.see_also = "multipath(8), vxdisk(8), vxintro(8)",
};

/* Returns true if the node is selected. ctlr= also drops the node's other paths. */
static bool node_apply_filter(struct dmp_node *node, const char *key, const char *value)
{
	struct disk_hardware *hardware = &node->hardware;
	bool has_path = false;
	size_t kept = 0;

	if (strcmp(key, "enclosure") == 0) {
		return strcmp(dmp_node_enclosure(node), value) == 0;
	}
	if (strcmp(key, "dmpnodename") == 0) {
		return strcmp(node->name, value) == 0;
	}
	if (strcmp(key, "nodename") == 0) {
		for (size_t i = 0; i < hardware->path_count; i++) {
			has_path |= strcmp(hardware->path[i].name, value) == 0;
		}
		return has_path;
	}
	hardware->enabled_count = 0;
	for (size_t i = 0; i < hardware->path_count; i++) {
		if (strcmp(hardware->path[i].controller, value) == 0) {
			hardware->enabled_count += hardware->path[i].enabled;
			hardware->path[kept++] = hardware->path[i];
		}
	}
	hardware->path_count = kept;
	return kept > 0;
}

static int nodes_filter(struct dmp_node *node, size_t *count, const char *key, const char *value,
			FILE *err)
{
	size_t kept = 0;

	for (size_t i = 0; i < *count; i++) {
		if (node_apply_filter(&node[i], key, value)) {
			node[kept++] = node[i];
		}
	}
	*count = kept;
	return kept > 0 ? 0 : complain(err, vxdmpadm_tool.name, MSG_DMP_UNKNOWN, key, value);
}

static int nodes_select(const Vx__Request *request, struct dmp_node *node, size_t *count, FILE *err)
{
	bool is_list = strcmp(request->verb, "list") == 0;
	const char *word = request->n_operand > (size_t)is_list ? request->operand[is_list] : "all";
	int exit_code = 0;

	if (is_list && strcmp(request->operand[0], "dmpnode") != 0) {
		return complain(err, request->tool, MSG_USAGE,
				"usage: vxdmpadm list dmpnode [all]");
	}
	if (strcmp(word, "all") != 0) {
		exit_code = nodes_filter(node, count, "enclosure", word, err);
	}
	for (size_t i = 0; i < request->n_attr && exit_code == 0; i++) {
		exit_code = nodes_filter(node, count, request->attr[i]->key,
					 request->attr[i]->value, err);
	}
	return exit_code;
}

static const char *dm_find_enclosure(const Vx__Dm *dm)
{
	const char *value = disk_tag_value(dm, TAG_ENCLOSURE);

	return value != NULL && value[0] != '\0' ? value : NULL;
}

/* Returns the tag by which vxassist keeps mirrors apart, or NULL. It points into records. */
static const char *disk_find_enclosure(const Vx__DiskInfo *disk, const Vx__Reply *records)
{
	for (size_t i = 0; disk->diskid[0] != '\0' && i < records->n_group; i++) {
		const Vx__Config *config = records->group[i]->config;
		const Vx__Dm *dm = config != NULL ? config_dm_disk(config, disk->diskid) : NULL;

		if (dm != NULL) {
			return dm_find_enclosure(dm);
		}
	}
	return NULL;
}

static bool disk_is_accessible(const Vx__Reply *reply, const char *diskid)
{
	for (size_t i = 0; i < reply->n_disk; i++) {
		if (reply->disk[i]->device[0] != '\0' &&
		    strcmp(reply->disk[i]->diskid, diskid) == 0) {
			return true;
		}
	}
	return false;
}

/* A failed disk stays in its enclosure, without a path that works. Returns the new count. */
static size_t nodes_add_failed(struct dmp_node *node, size_t count, const Vx__DiskInfo *const *disk,
			       size_t devices, const Vx__Dm *dm)
{
	size_t at = 0;

	while (at < devices && (strcmp(disk[at]->device, dm->device) != 0 ||
				strcmp(disk[at]->status, "error") != 0)) {
		at++;
	}
	if (at == devices) {
		at = count++;
		node[at].name = dm->name;
	}
	node[at].enclosure = dm_find_enclosure(dm);
	node[at].hardware.enabled_count = 0;
	for (size_t i = 0; i < node[at].hardware.path_count; i++) {
		node[at].hardware.path[i].enabled = false;
	}
	return count;
}

static size_t records_count_disks(const Vx__Reply *records)
{
	size_t count = 0;

	for (size_t i = 0; i < records->n_group; i++) {
		count += records->group[i]->config != NULL ? records->group[i]->config->n_dm : 0;
	}
	return count;
}

static int vxdmpadm_show(const struct tool_io *io, const struct command *command,
			 const Vx__Reply *reply, const Vx__Reply *records)
{
	const Vx__Request *request = command_request(command);
	const Vx__DiskInfo **disk;
	size_t disks = print_disk_sort(reply, &(struct disk_choice){ .group = "" }, &disk);
	struct dmp_node *node =
		record_alloc(disks + records_count_disks(records) + 1, sizeof(*node));
	size_t count = 0;

	for (; count < disks && disk[count]->device[0] != '\0'; count++) {
		node[count].name = disk[count]->device;
		node[count].enclosure = disk_find_enclosure(disk[count], records);
		disk_hardware_read(disk[count], &node[count].hardware);
	}

	const size_t devices = count;

	for (size_t i = 0; i < records->n_group; i++) {
		const Vx__Config *config = records->group[i]->config;

		for (size_t k = 0; config != NULL && k < config->n_dm; k++) {
			const Vx__Dm *dm = config->dm[k];

			if (!dm->removed && dm_find_enclosure(dm) != NULL &&
			    !disk_is_accessible(reply, dm->diskid)) {
				count = nodes_add_failed(node, count, disk, devices, dm);
			}
		}
	}

	int exit_code = nodes_select(request, node, &count, io->err);

	if (exit_code == 0) {
		(command_has(command, "json")
			 ? print_dmp_json
			 : vxdmpadm_printers[command_verb(command)->id])(node, count, io->out);
	}
	free(node);
	free(disk);
	return exit_code;
}

static int dmpadm_list(const struct tool_io *io, const struct command *command)
{
	Vx__Reply *reply = NULL, *records = NULL;
	int exit_code = client_list(&io->client, VERB_vxdisk_list, "", &reply);

	exit_code = exit_code ?: client_list(&io->client, VERB_vxprint_print, "", &records);
	if (exit_code == 0 && reply != NULL && records != NULL) {
		exit_code = vxdmpadm_show(io, command, reply, records);
	}
	proto_free(records);
	proto_free(reply);
	return exit_code;
}

int vxdmpadm_run(const struct tool_io *io, int argc, char **argv)
{
	static const char changes[] =
		"enable disable setattr settune exclude include start stop iostat native";

	for (int i = 1; i < argc; i++) {
		if (text_list_has(changes, argv[i])) {
			return complain(io->err, vxdmpadm_tool.name, MSG_NOT_BUILT,
					"multipathing of its own",
					"multipath-tools manages the paths (multipathd(8), "
					"multipath.conf(5))");
		}
	}
	return tool_main(io, &vxdmpadm_tool, argc, argv, dmpadm_list);
}
