/* SPDX-License-Identifier: GPL-2.0-or-later */
/* T23: watches the disks of a group for a lease that is renewed, or a heartbeat that advances. */
#ifndef VX_VXCONFIGD_DISK_DISK_WATCH_H
#define VX_VXCONFIGD_DISK_DISK_WATCH_H

#include "vxconfigd/disk/disk.h"

/*
 * Compares further scans with the last one, and ignores the leases of this holder. done() comes
 * after VX_OWNER_WATCH_MS, or sooner if the owner releases its leases.
 */
void disk_watch(struct disk_set *set, const char *dgid, uint64_t holder,
		void (*done)(void *ctx, bool is_alive), void *ctx);

/* Returns true if the last scan has found this device to be a disk of the group. */
bool disk_is_of_group(const struct disk *disk, const char *dgid);
/* Returns the lease of another holder that may still use a disk of the group, or NULL. */
const struct lease_record *disk_find_occupant(const struct disk_set *set, const char *dgid,
					      uint64_t holder);

#endif
