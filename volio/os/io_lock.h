/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V29: the proof that a dead vxiod has no I/O left.
 *
 * vxiod holds an open file description lock on each descriptor that it uses for I/O. The kernel
 * keeps the description, and so the lock, until the last request on it has ended, wherever that
 * request waits. /proc/locks lists the lock even if the path of the disk has gone or has changed.
 * The lock covers one byte far behind the end of any disk, whose offset identifies the node.
 */
#ifndef VX_VOLIO_IO_LOCK_H
#define VX_VOLIO_IO_LOCK_H

/* Locks the open file description of fd until its last reference goes. Returns 0 or -errno. */
[[nodiscard]] int io_lock_take(int fd);

/* Returns 1 if a vxiod of this node, alive or dead, holds a lock; 0 if none does; or -errno. */
[[nodiscard]] int io_lock_any_held(void);

#endif
