/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * T46: the last fencing of each node, kept in the state directory because an administrator can
 * clear Pacemaker's history. The calls block.
 */
#ifndef VX_AGENT_FENCE_STORE_H
#define VX_AGENT_FENCE_STORE_H

#include <stdint.h>

/* Returns the time of the fencing, or 0 if the node's file is missing or damaged. */
uint64_t fence_store_get(const char *node);

/* Stores the time unless a later one is stored. Returns 0 or -errno. */
[[nodiscard]] int fence_store_add(const char *node, uint64_t when_s);

#endif
