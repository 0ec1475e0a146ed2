/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V69: where the devices of a volume are, below /dev/vx. */
#ifndef VX_VOLIO_FRONT_DEVICE_PATHS_H
#define VX_VOLIO_FRONT_DEVICE_PATHS_H

#include <stddef.h>

enum device_path {
	DEVICE_PATH_FILE,   /* in rdsk */
	DEVICE_PATH_BLOCK,  /* in dsk */
	DEVICE_PATH_ANCHOR, /* in .block: a private node of the block device */
};

void device_path(enum device_path which, const char *group, const char *volume, char *out,
		 size_t size);
/* Makes blk a link to dsk, in place of an empty directory. Returns 0 or -errno. It may block. */
[[nodiscard]] int device_paths_link_blk(void);

#endif
