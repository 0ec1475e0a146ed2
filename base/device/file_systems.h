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

#endif
