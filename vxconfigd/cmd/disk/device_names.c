// SPDX-License-Identifier: GPL-2.0-or-later
/* Resolves the device names that the administrator types. */
#include "vxconfigd/cmd/disk/device_names.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/device/sysfs.h"
#include "base/limits.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"

static bool device_is_called(const Vx__DiskInfo *disk, const char *name)
{
	return strcmp(disk->device, name) == 0 || strcmp(disk->path, name) == 0;
}

static bool device_has_alias(const Vx__DiskInfo *disk, const char *name)
{
	const size_t host = strlen(disk->exported_by);
	bool found = strcmp(disk->target, name) == 0 ||
		     (host > 0 && strncmp(name, disk->exported_by, host) == 0 &&
		      name[host] == '_' && strcmp(name + host + 1, disk->device) == 0);

	for (size_t i = 0; i < disk->n_alias && !found; i++) {
		found = strcmp(disk->alias[i], name) == 0;
	}
	return found;
}

static const Vx__DiskInfo *device_search(const Vx__Reply *list, const char *name,
					 bool (*matches)(const Vx__DiskInfo *, const char *))
{
	for (size_t i = 0; i < list->n_disk && name[0] != '\0'; i++) {
		if (matches(list->disk[i], name)) {
			return list->disk[i];
		}
	}
	return NULL;
}

/* Fills out_node (PATH_MAX) as vxconfigd would for this path. Returns false if nothing is there. */
static bool device_node(const char *path, char *out_node)
{
	char dir[PATH_MAX];
	struct stat status;

	if (realpath(path, out_node) == NULL || stat(out_node, &status) != 0) {
		return false;
	}
	if (S_ISBLK(status.st_mode) && sysfs_block_dir(status.st_rdev, dir) == 0) {
		(void)sysfs_multipath_node(dir, out_node);
	}
	return true;
}

const Vx__DiskInfo *device_find(const Vx__Reply *list, const char *name)
{
	static const char *const directories[] = { "/dev/", "/dev/mapper/", "/dev/disk/by-id/",
						   "/dev/disk/by-path/" };
	const Vx__DiskInfo *disk = device_search(list, name, device_is_called);
	char path[PATH_MAX];
	char node[PATH_MAX];

	disk = disk ?: device_search(list, name, device_has_alias);
	if (disk == NULL && strchr(name, '/') != NULL && device_node(name, node)) {
		disk = device_search(list, node, device_has_alias);
	}
	for (size_t i = 0; disk == NULL && i < VX_COUNT_OF(directories); i++) {
		snprintf(path, sizeof(path), "%s%s", directories[i], name);
		disk = device_node(path, node) ? device_search(list, node, device_has_alias) : NULL;
	}
	return disk;
}

static int device_list(const struct tool_io *io, const struct command *command,
		       Vx__Reply **out_list)
{
	Vx__Request request = VX__REQUEST__INIT;

	request.tool = command_request(command)->tool;
	request.verb = "devices";
	return client_query(&io->client, &request, out_list);
}

int device_resolve(const struct tool_io *io, const struct command *command)
{
	Vx__Request *request = command_request(command);
	Vx__Reply *list = NULL;
	int exit_code = device_list(io, command, &list);

	for (size_t i = 0; list != NULL && list->exit_code == 0 && i < request->n_operand; i++) {
		const char *equals = strchr(request->operand[i], '=');
		const Vx__DiskInfo *disk =
			device_find(list, equals != NULL ? equals + 1 : request->operand[i]);
		Vx__DiskInfo *meant = PROTO_NEW(vx__disk_info, Vx__DiskInfo);

		if (disk != NULL) {
			proto_string_set(&meant->device, disk->device);
			proto_string_set(&meant->status, disk->status);
			proto_string_set(&meant->diskid, disk->diskid);
			proto_string_set(&meant->reason, disk->reason);
		}
		PROTO_ADD(request->disk, request->n_disk, meant);
	}
	proto_free(list);
	return exit_code;
}

/* vxdisk list and path take the name of a disk in its group, too. That meaning comes first. */
static bool device_is_named(const Vx__DiskInfo *disk, const char *name)
{
	return device_is_called(disk, name) || strcmp(disk->disk, name) == 0;
}

static void device_rename_unless(Vx__Request *request, const Vx__Reply *list,
				 bool (*is_known)(const Vx__DiskInfo *, const char *))
{
	for (size_t i = 0; i < request->n_operand; i++) {
		const char *name = request->operand[i];
		const Vx__DiskInfo *disk = device_search(list, name, is_known) == NULL
						   ? device_find(list, name)
						   : NULL;

		if (disk != NULL) {
			proto_string_set(&request->operand[i], disk->device);
		}
	}
}

void device_rename_operands(Vx__Request *request, const Vx__Reply *list)
{
	device_rename_unless(request, list, device_is_named);
}

int device_rename(const struct tool_io *io, const struct command *command)
{
	Vx__Reply *list = NULL;
	int exit_code = device_list(io, command, &list);

	if (list != NULL) {
		device_rename_unless(command_request(command), list, device_is_called);
	}
	proto_free(list);
	return exit_code;
}

int device_rename_pairs(const struct tool_io *io, const struct command *command)
{
	Vx__Request *request = command_request(command);
	Vx__Reply *list = NULL;
	int exit_code = device_list(io, command, &list);
	char pair[PATH_MAX];

	for (size_t i = 0; list != NULL && i < request->n_operand; i++) {
		const char *equals = strchr(request->operand[i], '=');
		const Vx__DiskInfo *disk = equals != NULL ? device_find(list, equals + 1) : NULL;

		if (disk != NULL) {
			snprintf(pair, sizeof(pair), "%.*s=%s", (int)(equals - request->operand[i]),
				 request->operand[i], disk->device);
			proto_string_set(&request->operand[i], pair);
		}
	}
	if (list != NULL) {
		device_rename_operands(request, list);
	}
	proto_free(list);
	return exit_code;
}

/* Returns the only disk of that name, in the group if one is given; or NULL. */
static const Vx__DiskInfo *device_of_disk(const Vx__Reply *list, const char *group,
					  const char *name)
{
	const Vx__DiskInfo *found = NULL;

	for (size_t i = 0; i < list->n_disk; i++) {
		const Vx__DiskInfo *disk = list->disk[i];

		if (strcmp(disk->disk, name) == 0 &&
		    (group[0] == '\0' || strcmp(disk->group, group) == 0)) {
			if (found != NULL) {
				return NULL;
			}
			found = disk;
		}
	}
	return found;
}

static int device_name_disk(const struct tool_io *io, Vx__Request *request, const Vx__Reply *list)
{
	const char *name = request->operand[0];
	const Vx__DiskInfo *named = device_of_disk(list, request->group, name);
	const Vx__DiskInfo *device = device_find(list, name);
	const Vx__DiskInfo *disk =
		device != NULL && (named == NULL || request->group[0] == '\0') ? device : named;

	if (disk == NULL) {
		return request->group[0] != '\0' ? 0
						 : complain(io->err, request->tool, MSG_GROUP_NONE);
	}
	if (disk->group[0] == '\0') {
		return complain(
			io->err, request->tool, MSG_DISK_NOT_RESIZED, name,
			"it is in no disk group (vxdisk setup gives a free disk its whole size)");
	}
	if (request->group[0] != '\0' && strcmp(request->group, disk->group) != 0) {
		return complain(io->err, request->tool, MSG_DISK_MEDIA_UNKNOWN, name,
				request->group);
	}

	Vx__DiskInfo *meant = PROTO_NEW(vx__disk_info, Vx__DiskInfo);

	meant->device_len = disk->device_len;
	PROTO_ADD(request->disk, request->n_disk, meant);
	proto_string_set(&request->group, disk->group);
	proto_string_set(&request->operand[0], disk->disk);
	return 0;
}

int device_to_disk(const struct tool_io *io, const struct command *command)
{
	Vx__Reply *list = NULL;
	int exit_code = device_list(io, command, &list);

	if (exit_code == 0 && list != NULL) {
		exit_code = device_name_disk(io, command_request(command), list);
	}
	proto_free(list);
	return exit_code;
}
