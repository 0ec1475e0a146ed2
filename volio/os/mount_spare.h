/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V66: a spare copy of the mount of a volume, attached nowhere. It keeps the FUSE connection alive
 * when a user unmounts the volume, and it takes the place of the lost mount. So programs that have
 * the volume open notice nothing. The functions may block.
 */
#ifndef VX_VOLIO_MOUNT_SPARE_H
#define VX_VOLIO_MOUNT_SPARE_H

/* Returns a descriptor that holds a copy of the mount at path, or -errno. */
[[nodiscard]] int mount_spare_make(const char *path);

/* Mounts the spare at path and replaces *spare with a new one, or -errno. Returns 0 or -errno. */
[[nodiscard]] int mount_spare_attach(int *spare, const char *path);

#endif
