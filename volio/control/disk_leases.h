/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The leases that vxiod keeps on the disks of private disk groups (D41 to D43). They outlive
 * vxconfigd, as the volumes do. Main thread only.
 */
#ifndef VX_VOLIO_CONTROL_DISK_LEASES_H
#define VX_VOLIO_CONTROL_DISK_LEASES_H

#include "base/gather.h"
#include "volio/volume/iod.h"

/* Returns 0 or -errno. */
[[nodiscard]] int disk_leases_create(struct iod *iod);
/* Frees nothing if a disk hangs, because the process is about to end anyway. */
void disk_leases_free(struct iod *iod);

/* Serves an IodLease. */
void disk_leases_request(struct iod *iod, uint64_t client_id, const Vx__Ipc *msg);
/* Returns the gate for the I/O of a private volume to the disk, or NULL if it has no lease. */
struct lease_gate *disk_leases_gate(const struct iod *iod, const char *diskid);
/* Releases all leases. The gather's part ends after that, or when a disk takes too long. */
void disk_leases_release_all(struct iod *iod, struct gather *gather);

#endif
