/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What udev's probe learns about a volume without waiting for a daemon (V103). A name is
 * GROUP/VOLUME.
 *
 * A snapshot has the empty file vxiod.snapshots/GROUP/VOLUME in the run directory. The file
 * outlasts the snapshot, so that udev still recognizes the device while vxiod removes it.
 */
#ifndef VX_BASE_DEVICE_VOLUME_FACTS_H
#define VX_BASE_DEVICE_VOLUME_FACTS_H

#include <sys/types.h>

#include "base/limits.h"

#define VOLUME_FACTS_NAME_SIZE ((2 * VX_NAME_MAX) + 2)

/* Returns 0 or -errno. */
[[nodiscard]] int volume_facts_set_snapshot(const char *name, bool is_snapshot);
bool volume_facts_is_snapshot(const char *name);
/* out_name (VOLUME_FACTS_NAME_SIZE) gets the volume that has the block device, or "". */
void volume_facts_find_device(dev_t device, char *out_name);
/* Returns 0 if path is no block device. It does not ask the server of a FUSE file. */
dev_t volume_facts_node_device(const char *path);
/* Returns true if DIRECTORY/NAME below /dev/vx is a node of the device. */
bool volume_facts_has_node(const char *directory, const char *name, dev_t device);

#endif
