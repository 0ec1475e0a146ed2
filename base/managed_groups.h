/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * T45: the file that lists the disk groups which Pacemaker has a resource for. vxclustadm writes
 * it, and vxconfigd reads it. The run directory is in memory, so no call waits for a disk.
 */
#ifndef VX_BASE_MANAGED_GROUPS_H
#define VX_BASE_MANAGED_GROUPS_H

/* list has a name or an id in each line. An empty one removes the file. Returns 0 or -errno. */
[[nodiscard]] int managed_groups_save(const char *list);

/* A file that is missing or damaged lists no group. */
bool managed_groups_have(const char *name, const char *dgid);

#endif
