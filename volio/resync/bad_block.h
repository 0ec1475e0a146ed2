/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A block that one plex could not read and another one could is written anew (V23): disks mend it then. Other nodes
 * may be writing there, so it is not done in passing: its region is told to differ, and a resync does it. Main thread.
 */
#ifndef VX_VOLIO_BAD_BLOCK_H
#define VX_VOLIO_BAD_BLOCK_H

#include <stdint.h>

struct volume;

/* offset, length: bytes of the volume. One at a time: what is told meanwhile is found by its next read. */
void bad_block_mend(struct volume *volume, uint64_t plex_rid, uint64_t offset, uint64_t length);

#endif
