/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Another process's position in the file of a volume. FUSE does not report an lseek(). */
#ifndef VX_VOLIO_FILE_POSITION_H
#define VX_VOLIO_FILE_POSITION_H

#include <stdint.h>
#include <sys/types.h>

/*
 * Returns the lowest position among the descriptors that the thread has open for writing on the
 * file system with this device number; 0 if /proc shows none. For a worker thread.
 */
uint64_t file_position_of_writer(pid_t thread, dev_t file_system);

#endif
