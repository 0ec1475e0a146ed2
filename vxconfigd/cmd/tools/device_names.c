// SPDX-License-Identifier: GPL-2.0-or-later
/* Resolves the device names that the administrator types. */
#include "vxconfigd/cmd/tools/device_names.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/limits.h"
#include "base/proto.h"
#include "base/sysfs.h"

static bool device_is_called(const Vx__DiskInfo *disk, const char *name)
{
	return strcmp(disk->device, name) == 0 || strcmp(disk->path, name) == 0;
}

static bool device_has_alias(const Vx__DiskInfo *disk, const char *name)
{
	bool found = strcmp(disk->target, name) == 0;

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

	disk = disk != NULL ? disk : device_search(list, name, device_has_alias);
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
