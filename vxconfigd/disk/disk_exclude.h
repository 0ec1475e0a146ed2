/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The devices that the administrator has taken out of use on this node. They are kept by UDID, so
 * another device that gets the same name later is not affected.
 */
#ifndef VX_VXCONFIGD_DISK_EXCLUDE_H
#define VX_VXCONFIGD_DISK_EXCLUDE_H

#include <errno.h>

#include "vxconfigd/disk/disk.h"

#define DISK_ERROR_OFFLINE (-ESHUTDOWN) /* in disk.error */

/*
 * vxdisk offline and online. The state holds from the next scan on, and across restarts once done()
 * reports 0. -VX_E_FULL: too many devices are offline.
 */
void disk_set_offline(struct disk_set *set, const struct disk *device, bool offline,
		      void (*done)(void *ctx, int error), void *ctx);

/* vxdisk rm: the scans leave the device out until disk_set_unhide(). */
void disk_set_hide(struct disk_set *set, const struct disk *device);
void disk_set_unhide(struct disk_set *set);
bool disk_is_hidden(const struct disk_set *set, const struct disk *device);

/* Lists the UDIDs of the devices that a worker thread must not read. The caller frees the list. */
char *disk_excluded_list(const struct disk_set *set);
bool disk_excluded_has(const char *list, const char *udid);

#endif
