/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds and erases the signatures of other software on a disk, with libblkid.
 *
 * The calls block: they are for worker threads.
 */
#ifndef VX_VXCONFIGD_DISK_CONTENT_H
#define VX_VXCONFIGD_DISK_CONTENT_H

#include "vxconfigd/disk/disk_io.h"

#define DISK_CONTENT_LVM "LVM2_member"

/* What another program keeps on a disk. All texts are "" if nothing is found. */
struct disk_content {
	char type[32];	/* one word: the name in blkid(8), or "unknown" */
	char words[96]; /* for a sentence: "an LVM physical volume" */
	char uuid[48];	/* "" if it has none */
};

/* Returns 0, or -errno if the disk cannot be examined. */
[[nodiscard]] int disk_content_find(struct disk_io *io, struct disk_content *out_content);

/*
 * Erases every signature that libblkid finds, as wipefs does, wherever it is. The caller has opened
 * the disk for writing. Returns 0 or -errno.
 */
[[nodiscard]] int disk_content_wipe(struct disk_io *io);

#endif
