/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxbackup's images. Each directory below /backups/ exists, and all hosts share it. */
#ifndef VX_TESTS_LIFESIM_BACKUPS_H
#define VX_TESTS_LIFESIM_BACKUPS_H

#include <stdint.h>

/* Returns the real directory, which the caller frees, or NULL for any other path. */
char *backups_directory(const char *path);
/* An application has opened the volume. */
void backups_on_open(uint64_t vol_rid);

#endif
