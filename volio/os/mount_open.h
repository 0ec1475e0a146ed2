/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Opens the file system on a block device, in whichever mount namespace it is mounted. */
#ifndef VX_VOLIO_OS_MOUNT_OPEN_H
#define VX_VOLIO_OS_MOUNT_OPEN_H

#include <sys/types.h>

/*
 * Returns a descriptor of one of its mount points. -ENOENT: no process has it mounted. -EACCES: it
 * is mounted, but each mount point is covered or inaccessible. The call may block.
 */
[[nodiscard]] int mount_open(dev_t device);

#endif
