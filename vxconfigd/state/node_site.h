/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V155: the site of this node, which is kept in the state directory. */
#ifndef VX_VXCONFIGD_STATE_NODE_SITE_H
#define VX_VXCONFIGD_STATE_NODE_SITE_H

/* Reads the file. A missing or damaged one means no site. */
void node_site_load(void);
/* Returns the site, or "". */
const char *node_site(void);
/* Takes a valid name or "", and stores it. Returns 0 or -errno. */
[[nodiscard]] int node_site_set(const char *name);

#endif
