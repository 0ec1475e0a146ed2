/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What sysfs says about the array and the paths of a disk. */
#ifndef VX_CMD_DISK_HARDWARE_H
#define VX_CMD_DISK_HARDWARE_H

#include <stddef.h>

#include "vxha.pb-c.h"

#define HARDWARE_PATHS_MAX 32
#define HARDWARE_NAME_SIZE 64

struct hardware_path {
	char name[HARDWARE_NAME_SIZE];	     /* the kernel's: "sdb" */
	char controller[HARDWARE_NAME_SIZE]; /* "c3" for SCSI host 3; "c-" without a SCSI host */
	bool enabled;
};

struct disk_hardware {
	char vendor[HARDWARE_NAME_SIZE], product[HARDWARE_NAME_SIZE]; /* "": unknown */
	char enclosure[HARDWARE_NAME_SIZE]; /* one word from the two, or "disk" */
	struct hardware_path path[HARDWARE_PATHS_MAX];
	size_t path_count, enabled_count;
};

/* A disk that is a file has one path, with the disk's own name. */
void disk_hardware_read(const Vx__DiskInfo *disk, struct disk_hardware *out_hardware);
/* Adds the device with that directory in sysfs, or the paths of that multipath disk. */
void disk_hardware_add(struct disk_hardware *hardware, const char *dir);

#endif
