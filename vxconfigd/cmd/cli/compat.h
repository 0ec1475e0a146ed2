/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The compatibility level of this node, as the utilities see it (docs/compat.md). */
#ifndef VX_CMD_COMPAT_H
#define VX_CMD_COMPAT_H

#include <stdbool.h>

/* Returns the key compat of vxha.conf, or 1 if the file cannot be read. */
unsigned int compat_level(void);
/* Overrides the file, for unit tests. */
void compat_level_set(unsigned int level);

static inline bool compat_is_vxvm(void)
{
	return compat_level() >= 2;
}

#endif
