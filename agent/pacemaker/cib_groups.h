/* SPDX-License-Identifier: GPL-2.0-or-later */
/* T45: finds the disk groups that have a resource ocf:vxha:vxdg in Pacemaker's configuration. */
#ifndef VX_AGENT_CIB_GROUPS_H
#define VX_AGENT_CIB_GROUPS_H

#include <stddef.h>

/*
 * Returns a line for each such resource: its dgid, or else its diskgroup. The caller frees the
 * text. NULL means that there is no memory.
 */
char *cib_groups_list(const char *xml, size_t length);

/*
 * Asks Pacemaker, and saves the list for vxconfigd. The list is empty if Pacemaker does not run.
 * Blocks. Returns 0 or -errno.
 */
[[nodiscard]] int cib_groups_refresh(void);

#endif
