// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxdisk settag, rmtag and listtag. A disk is named by its media name or by a device of this node.
 * The releases of VxVM differ in whether the tag comes first or last, so both orders work.
 */
#include "vxconfigd/cmd/disk/tag_command.h"

#include <string.h>

#include "base/limits.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/heap.h"
#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_group.h"
#include "vxconfigd/cmd/print/print_table.h"
#include "vxconfigd/cmd/disk/device_names.h"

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
	found = found != NULL ? found : device_find(devices, word);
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
	Vx__Attr *attr = PROTO_NEW(vx__attr, Vx__Attr);
	size_t length = strcspn(word, "=");

	attr->key = heap_zero(length + 1, 1);
	memcpy(attr->key, word, length);
	proto_string_set(&attr->value, word[length] == '=' ? word + length + 1 : "");
	PROTO_ADD(request->attr, request->n_attr, attr);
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
		PROTO_ADD(request->operand, request->n_operand, proto_string(disk->disk));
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
	struct table *table;	  /* NULL with --json */
	struct json_object *json; /* NULL without */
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
		static const char *const key[] = { "device", "name", "value", "disk", "group" };
		const char *cell[] = { device, dm->tag[i]->name, dm->tag[i]->value, dm->name,
				       group };
		struct json_object *entry = list->json != NULL ? json_entry(list->json) : NULL;

		for (size_t k = 0; k < VX_COUNT_OF(key); k++) {
			if (entry != NULL) {
				json_add_text(entry, key[k], cell[k]);
			} else {
				table_cell(list->table, "%s", cell[k]);
			}
		}
		if (entry == NULL) {
			table_end_row(list->table);
		}
	}
}

static void list_add_groups(const struct tag_list *list, const Vx__Reply *records)
{
	const Vx__GroupInfo **group = NULL;
	size_t count = print_group_sort(records, list->typed->group, &group);

	for (size_t i = 0; i < count; i++) {
		const Vx__Config *config = group[i]->config;

		for_each_disk (dm, config) {
			if (list_wants_disk(list, dm)) {
				list_add_disk(list, config->dg->name, dm);
			}
		}
	}
	free((void *)group);
}

static void list_print(const struct command *command, struct tag_list *list,
		       const Vx__Reply *records, FILE *out)
{
	static const struct table_column column[] = {
		{ 12, false }, { 16, false }, { 16, false }, { 12, false }, { 5, false }
	};

	if (command_has(command, "json")) {
		struct json_object *root = json_object_new_object();

		list->json = json_list(root, "tags");
		list_add_groups(list, records);
		json_print(root, out);
		return;
	}
	list->table = table_new(column, VX_COUNT_OF(column));
	if (!command_has(command, "quiet")) {
		table_words(list->table, "DEVICE NAME VALUE DISK GROUP");
	}
	list_add_groups(list, records);
	table_print(list->table, out);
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
