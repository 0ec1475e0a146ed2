/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V65: what a truncation of the file of a volume means.
 *
 * A volume keeps its size and its data when a program truncates its file. But that program now
 * expects zeroes in every range that it does not write. So each open file that was truncated has an
 * apparent size, which is the size that a regular file would have. These pure functions follow
 * it, and decide which requests would leave old data where the program expects zeroes.
 *
 * The volume's I/O thread owns the set. The caller owns the memory of each file.
 */
#ifndef VX_VOLIO_FUSE_TRUNCATE_H
#define VX_VOLIO_FUSE_TRUNCATE_H

#include <stdint.h>
#include <sys/queue.h>
#include <sys/types.h>

/* A file that is open for writing. */
struct fuse_file {
	LIST_ENTRY(fuse_file) entry;
	uint64_t handle;
	pid_t thread;	      /* that opened it; once it is truncated, that used it last */
	bool of_block_device; /* a loop device has it open (V47) */
	bool truncated;
	uint64_t apparent_size; /* if truncated */
};

/* All zeroes: no file is open. */
struct fuse_files {
	LIST_HEAD(, fuse_file) list; /* the newest first */
	uint32_t truncated;	     /* of them */
	bool shrunk;		     /* no write has followed the last truncation */
	pid_t emptied_by; /* if shrunk: the opener of the file that ftruncate() emptied, or 0 */
};

/*
 * Judges an open for writing. Returns 0, or -ESPIPE once if the thread has just emptied the file
 * through another descriptor: it takes the volume for a new file that holds only zeroes.
 */
[[nodiscard]] int fuse_files_open(struct fuse_files *files, pid_t thread);

void fuse_files_add(struct fuse_files *files, struct fuse_file *file);

/* Returns the file that has left the set, or NULL if the handle was open for reading only. */
struct fuse_file *fuse_files_remove(struct fuse_files *files, uint64_t handle);

/* Returns true if a loop device has this handle. */
bool fuse_files_is_block_device(const struct fuse_files *files, uint64_t handle);

/* Returns a truncated file that the thread has used last, or NULL. */
const struct fuse_file *fuse_files_truncated_by(const struct fuse_files *files, pid_t thread);

/*
 * Judges a new size. handle is 0 for O_TRUNC and truncate(2), for which the kernel names no file.
 * Returns -errno, or 0 if the caller may confirm the size after it has zeroed the range from
 * *out_zero_from to size and has reported that with fuse_files_filled().
 */
[[nodiscard]] int fuse_files_resize(struct fuse_files *files, uint64_t handle, pid_t thread,
				    uint64_t size, uint64_t volume_size, uint64_t *out_zero_from);

/* Judges a write and counts it. Returns 0, or -ESPIPE if it would skip a range. */
[[nodiscard]] int fuse_files_write(struct fuse_files *files, uint64_t handle, pid_t thread,
				   uint64_t offset, uint64_t length);

/* Reports that the range from offset to end was zeroed for the thread. */
void fuse_files_filled(struct fuse_files *files, uint64_t handle, pid_t thread, uint64_t offset,
		       uint64_t end);

#endif
