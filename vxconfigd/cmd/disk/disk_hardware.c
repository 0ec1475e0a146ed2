// SPDX-License-Identifier: GPL-2.0-or-later
/* What sysfs says about the array and the paths of a disk. */
#include "vxconfigd/cmd/disk/disk_hardware.h"

#include <ctype.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/device/disk_paths.h"
#include "base/device/sysfs.h"

/* A SCSI device's directory has the name HOST:CHANNEL:TARGET:LUN. */
static void path_find_controller(struct hardware_path *path, const char *dir)
{
	char link[PATH_MAX + 8];
	char device[PATH_MAX];

	snprintf(link, sizeof(link), "%s/device", dir);

	const char *address = realpath(link, device) != NULL ? strrchr(device, '/') + 1 : "";
	int digits = (int)strspn(address, "0123456789");
	bool is_scsi = digits > 0 && digits < 10 && address[digits] == ':';

	snprintf(path->controller, sizeof(path->controller), "c%.*s", is_scsi ? digits : 1,
		 is_scsi ? address : "-");
}

static void hardware_name_enclosure(struct disk_hardware *hardware)
{
	char *name = hardware->enclosure;

	if (hardware->product[0] == '\0') {
		return;
	}
	snprintf(name, sizeof(hardware->enclosure), "%.16s%s%.40s", hardware->vendor,
		 hardware->vendor[0] != '\0' ? "_" : "", hardware->product);
	for (; *name != '\0'; name++) {
		*name = isalnum((unsigned char)*name) ? (char)tolower((unsigned char)*name) : '_';
	}
}

static void hardware_add_path(void *ctx, const char *dir, bool up)
{
	struct disk_hardware *hardware = ctx;
	const char *name = strrchr(dir, '/') + 1;

	for (size_t i = 0; i < hardware->path_count; i++) {
		if (strcmp(hardware->path[i].name, name) == 0) {
			return;
		}
	}
	if (hardware->path_count == HARDWARE_PATHS_MAX) {
		return;
	}

	struct hardware_path *path = &hardware->path[hardware->path_count++];

	snprintf(path->name, sizeof(path->name), "%s", name);
	path_find_controller(path, dir);
	path->enabled = up;
	hardware->enabled_count += path->enabled;
	if (hardware->product[0] == '\0') {
		sysfs_read(dir, "device/vendor", hardware->vendor, sizeof(hardware->vendor));
		sysfs_read(dir, "device/model", hardware->product, sizeof(hardware->product));
		hardware_name_enclosure(hardware);
	}
}

void disk_hardware_add(struct disk_hardware *hardware, const char *dir)
{
	(void)disk_paths_visit(dir, hardware_add_path, hardware);
}

static void hardware_add_node(struct disk_hardware *hardware, const char *node)
{
	char dir[PATH_MAX];
	struct stat status;

	if (node[0] == '/' && stat(node, &status) == 0 && S_ISBLK(status.st_mode) &&
	    sysfs_block_dir(status.st_rdev, dir) == 0) {
		disk_hardware_add(hardware, dir);
	}
}

void disk_hardware_read(const Vx__DiskInfo *disk, struct disk_hardware *out_hardware)
{
	*out_hardware = (struct disk_hardware){ .enclosure = "disk" };
	hardware_add_node(out_hardware, disk->target);
	for (size_t i = 0; i < disk->n_alias; i++) {
		hardware_add_node(out_hardware, disk->alias[i]);
	}
	if (out_hardware->path_count == 0) {
		struct hardware_path *path = &out_hardware->path[out_hardware->path_count++];

		*path = (struct hardware_path){ .controller = "c-", .enabled = true };
		snprintf(path->name, sizeof(path->name), "%s", disk->device);
		out_hardware->enabled_count = 1;
	}
	/* vxconfigd cannot read the device, whatever sysfs says. */
	if (strcmp(disk->status, "error") == 0) {
		for (size_t i = 0; i < out_hardware->path_count; i++) {
			out_hardware->path[i].enabled = false;
		}
		out_hardware->enabled_count = 0;
	}
}
