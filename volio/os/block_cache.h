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
[[nodiscard]] int block_cache_inspect(const char *path);
/*
 * Returns -EBUSY if the device is claimed. Unlike loopdev_probe_claim() it does not wait for the
 * lock of udev, whose read may wait for the result.
 */
[[nodiscard]] int block_cache_probe_claim(const char *path);
/* Writes the dirty pages back, whether that succeeds or not, and drops the pages. 0 or -errno. */
[[nodiscard]] int block_cache_purge(const char *path);
/*
 * V231: makes the device read-only, or purges its cache and makes it writable. Returns -ESTALE if
 * that has succeeded, and the cache had dirty pages.
 */
[[nodiscard]] int block_cache_protect(const char *path, bool is_read_only);
/* Returns 0 when the kernel has no file system on the device, or -EBUSY if one stays. */
[[nodiscard]] int block_cache_await_unmount(const char *path);

#endif
