// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxdisk settag, rmtag and listtag. A disk is named by its media name or by a device of this node.
 * The releases of VxVM differ in whether the tag comes first or last, so both orders work.
 */
#include "vxconfigd/cmd/disk/tag_command.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/disk/device_names.h"
#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/print/print_group.h"

static bool disk_is_in(const Vx__DiskInfo *disk, const char *group)
{
	return disk->disk[0] != '\0' && (group[0] == '\0' || strcmp(disk->group, group) == 0);
}

/* Returns the member of the group ("": of any) that the word names. NULL: none, or several. */
static const Vx__DiskInfo *disk_named(const Vx__Reply *devices, const char *group, const char *word)
{
	const Vx__DiskInfo *found = NULL;

	for (size_t i = 0; i < devices->n_disk; i++) {
		const Vx__DiskInfo *disk = devices->disk[i];

		if (!disk_is_in(disk, group) || strcmp(disk->disk, word) != 0) {
			continue;
		}
		if (found != NULL && strcmp(found->group, disk->group) != 0) {
			return NULL;
		}
		found = disk;
	}
	found = found ?: device_find(devices, word);
	return found != NULL && disk_is_in(found, group) ? found : NULL;
}

static int disk_unknown(const struct tool_io *io, const Vx__Request *typed, const char *word)
{
	if (typed->group[0] == '\0') {
		return complain(io->err, typed->tool, SAY_TAG_GROUP, word);
	}
	return complain(io->err, typed->tool, MSG_DISK_MEDIA_UNKNOWN, word, typed->group);
}

/* ---- settag, rmtag ---- */

/* Returns the index of the tag that has no value, or n_operand if every tag has one. */
static size_t bare_tag_index(const Vx__Reply *devices, const Vx__Request *typed)
{
	size_t last = typed->n_operand - 1;

	for (size_t i = 0; i <= last; i++) {
		if (strchr(typed->operand[i], '=') != NULL) {
			return typed->n_operand;
		}
	}
	if (disk_named(devices, typed->group, typed->operand[0]) == NULL &&
	    disk_named(devices, typed->group, typed->operand[last]) != NULL) {
		return 0;
	}
	return last;
}

static void request_add_tag(Vx__Request *request, const char *word)
{
	char *name = proto_string(word), *value = name;

	strsep(&value, "=");
	request_add_attr(request, name, value ?: "");
	free(name);
}

/* Sorts the typed words into the operands (media names) and attributes (tags) of request. */
static int request_fill(const struct tool_io *io, const Vx__Reply *devices,
			const Vx__Request *typed, Vx__Request *request)
{
	size_t bare = bare_tag_index(devices, typed);

	for (size_t i = 0; i < typed->n_operand; i++) {
		const char *word = typed->operand[i];

		if (i == bare || strchr(word, '=') != NULL) {
			request_add_tag(request, word);
			continue;
		}

		const Vx__DiskInfo *disk = disk_named(devices, request->group, word);

		if (disk == NULL) {
			return disk_unknown(io, typed, word);
		}
		proto_string_set(&request->group, disk->group);
		request_add_operand(request, disk->disk);
	}
	return 0;
}

static int tags_change(const struct tool_io *io, const struct command *command,
		       const Vx__Reply *devices)
{
	Vx__Request head = *command_request(command);

	head.n_operand = head.n_attr = 0;

	Vx__Request *request = proto_clone(&head);
	int exit_code = request_fill(io, devices, command_request(command), request)
				?: operation_run(io, request, false);

	proto_free(request);
	return exit_code;
}

/* ---- listtag ---- */

struct tag_list {
	const Vx__Request *typed;
	const Vx__Reply *devices;
	struct output output;
};

static bool list_wants_disk(const struct tag_list *list, const Vx__Dm *dm)
{
	for (size_t i = 0; i < list->typed->n_operand; i++) {
		const Vx__DiskInfo *disk =
			disk_named(list->devices, list->typed->group, list->typed->operand[i]);

		if (disk != NULL && strcmp(disk->diskid, dm->diskid) == 0) {
			return true;
		}
	}
	return list->typed->n_operand == 0;
}

static void list_add_disk(const struct tag_list *list, const char *group, const Vx__Dm *dm)
{
	const Vx__DiskInfo *disk = disk_named(list->devices, group, dm->name);
	const char *device = disk != NULL ? disk->device : "";

	for (size_t i = 0; i < dm->n_tag; i++) {
		const Vx__Tag *tag = dm->tag[i];

		if (list->output.table != NULL) {
			TABLE_ROW(list->output.table, device, tag->name, tag->value, dm->name,
				  group);
			continue;
		}
		struct json_object *entry = json_entry(list->output.list);

		json_add_text(entry, "device", device);
		json_add_text(entry, "name", tag->name);
		json_add_text(entry, "value", tag->value);
		json_add_text(entry, "disk", dm->name);
		json_add_text(entry, "group", group);
	}
}

static void list_print(const struct command *command, struct tag_list *list,
		       const Vx__Reply *records, FILE *out)
{
	static const struct table_column column[] = {
		{ 12, false }, { 16, false }, { 16, false }, { 12, false }, { 5, false }
	};
	const char *header = command_has(command, "quiet") ? NULL : "DEVICE NAME VALUE DISK GROUP";
	const Vx__GroupInfo **group = NULL;
	size_t count = print_group_sort(records, list->typed->group, &group);

	list->output = output_begin(command_has(command, "json"), "tags", column,
				    VX_COUNT_OF(column), header);
	for (size_t i = 0; i < count; i++) {
		for_each_disk (dm, group[i]->config) {
			if (list_wants_disk(list, dm)) {
				list_add_disk(list, group[i]->config->dg->name, dm);
			}
		}
	}
	output_end(&list->output, out);
	free((void *)group);
}

static int tags_list(const struct tool_io *io, const struct command *command,
		     const Vx__Reply *devices)
{
	struct tag_list list = { .typed = command_request(command), .devices = devices };
	Vx__Reply *records = NULL;

	for (size_t i = 0; i < list.typed->n_operand; i++) {
		if (disk_named(devices, list.typed->group, list.typed->operand[i]) == NULL) {
			return disk_unknown(io, list.typed, list.typed->operand[i]);
		}
	}

	int exit_code = client_list(&io->client, VERB_vxprint_print, list.typed->group, &records);

	if (exit_code == 0) {
		list_print(command, &list, records, io->out);
	}
	proto_free(records);
	return exit_code;
}

int tag_command_run(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *typed = command_request(command);
	Vx__Reply *devices = NULL;
	int exit_code = client_list(&io->client, VERB_vxdisk_devices, typed->group, &devices);

	if (exit_code == 0) {
		exit_code = command_is(command, VERB_vxdisk_listtag)
				    ? tags_list(io, command, devices)
				    : tags_change(io, command, devices);
	}
	proto_free(devices);
	return exit_code;
}
