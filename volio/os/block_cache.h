/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The page cache of a block device (V101). The functions open the device, and may block until its
 * requests have ended. A device that is gone has no cache, and gives 0.
 */
#ifndef VX_VOLIO_OS_BLOCK_CACHE_H
#define VX_VOLIO_OS_BLOCK_CACHE_H

/*
 * Returns -ESTALE if a page is dirty or being written. Otherwise it drops the clean pages, and
 * returns 0. -ENOSYS means that the dirty pages cannot be counted: the kernel is older than 6.5,
 * or the node does not exist at present.
 */
int block_cache_inspect(const char *path);
/* Writes the dirty pages back, whether that succeeds or not, and drops the pages. 0 or -errno. */
int block_cache_purge(const char *path);

#endif
