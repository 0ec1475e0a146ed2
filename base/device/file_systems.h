/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What vxha knows about the types of file systems. Pure. */
#ifndef VX_BASE_DEVICE_FILE_SYSTEMS_H
#define VX_BASE_DEVICE_FILE_SYSTEMS_H

#include "base/text.h"

/* Returns true if several nodes may mount a file system of that type at once. */
static inline bool file_system_is_for_clusters(const char *type)
{
	return text_list_has("gfs2 ocfs2 vxfs", type);
}

/* Returns true if one host at a time may mount it writable, or have it as a journal. The names are
 * those of blkid(8). */
static inline bool file_system_is_for_one_host(const char *type)
{
	return text_list_has("ext2 ext3 ext4 jbd xfs xfs_external_log btrfs bcachefs f2fs jfs "
			     "nilfs2 reiserfs zfs_member vfat exfat ntfs hfsplus",
			     type);
}

#endif
