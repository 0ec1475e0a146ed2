/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * D73: finds the disk groups on a list of devices, and reads their configurations without a
 * daemon. The devices are opened read-only. The calls block.
 */
#ifndef VX_CMD_RESCUE_DISKS_H
#define VX_CMD_RESCUE_DISKS_H

#include <stdio.h>

#include "base/format/disk_lease.h"
#include "vxconfigd/format/copy_image.h"
#include "vxconfigd/format/heartbeat.h"
#include "vxconfigd/metadata/setback.h"

struct rescue_disk {
	char *path;
	char udid[UDID_SIZE];
	struct disk_label label;
	struct heartbeat heartbeat;
	struct lease_pair lease;
	struct copy_image *image;   /* NULL: its configuration copy cannot be read, */
	int error;		    /* ... with this error, */
	char reason[VX_REASON_MAX]; /* ... for this reason */
};

struct rescue_group {
	struct rescue_disk **disk;
	size_t disk_count;
	const char *name, *dgid; /* as its first label has them */

	/* rescue_group_read() sets the rest. */
	Vx__GroupInfo info;	   /* the configuration, and the paths of the usable disks */
	struct setback stale;	   /* the plexes on stale disks (D25) */
	bool is_newest;		   /* No missing disk can have a newer configuration. */
	char users[VX_REASON_MAX]; /* the hosts that may be using it; "": none */
};

struct rescue_groups {
	struct rescue_group **group;
	size_t count;
};

/*
 * Reads the labels of the devices, or without any those that vxha.conf names. Returns 0, or the
 * exit code after a message. Call rescue_groups_free() in either case.
 */
[[nodiscard]] int rescue_groups_find(char *const *device, size_t count, FILE *err,
				     struct rescue_groups *out_groups);
void rescue_groups_free(struct rescue_groups *groups);

/* Returns 0 after its warnings, or the exit code after a message. */
[[nodiscard]] int rescue_group_read(struct rescue_group *group, FILE *err);
/* Returns the path of the disk, or NULL if it is missing. */
const char *rescue_disk_path(const struct rescue_group *group, const Vx__Dm *dm);
/* Returns true if a host has written a heartbeat or a lease since the labels were read. */
bool rescue_group_has_advanced(const struct rescue_group *group);
/* Returns true if the device or file, or a partition of it, has a label, even a damaged one. */
bool rescue_has_label(const char *path);

#endif
