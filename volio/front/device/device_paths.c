// SPDX-License-Identifier: GPL-2.0-or-later
/* Where the devices of a volume are (V69). */
#include "volio/front/device/device_paths.h"

#include <stdio.h>

#include "base/paths.h"
#include "volio/volume/iod.h"

bool device_path(const struct iod *iod, enum device_path which, const char *group,
		 const char *volume, char *out, size_t size)
{
	static const char *const directories[][2] = {
		[DEVICE_PATH_FILE] = { "dsk", "rdsk" },
		[DEVICE_PATH_FILE_LINK] = { "rdsk", NULL },
		[DEVICE_PATH_BLOCK_ALWAYS] = { NULL, "dsk" },
		[DEVICE_PATH_BLOCK_ON] = { "blk", "blk" },
		[DEVICE_PATH_ANCHOR] = { ".block", ".block" },
	};
	const char *directory = directories[which][iod->dsk_is_block];

	out[0] = '\0';
	if (directory != NULL) {
		snprintf(out, size, "%s/%s/%s/%s", path_device_dir(), directory, group, volume);
	}
	return directory != NULL;
}
