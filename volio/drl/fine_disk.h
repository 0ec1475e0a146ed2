/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V180: reads and writes the fine map of a log. The calls block, so they are for worker threads.
 * A fine map that is lost only makes a recovery longer, so neither call fails.
 */
#ifndef VX_VOLIO_DRL_FINE_DISK_H
#define VX_VOLIO_DRL_FINE_DISK_H

#include "volio/drl/drl_disk.h"
#include "volio/drl/fine_map.h"

/* Returns the identity of a block, and its offset in a log plex. */
struct drl_block_id fine_disk_id(const struct volconf *conf, uint32_t index, uint64_t *out_offset);

/* Reads the fine map that has this hash, as far as any log plex has it. The hash may be 0. */
struct fine_map fine_disk_read(struct drl_disk *log, uint64_t hash);
/* Writes those parts without a flush. Returns their hash, or 0 if they divide no region. */
uint64_t fine_disk_write(struct drl_disk *log, uint64_t *parts);

#endif
