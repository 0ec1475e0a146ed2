// SPDX-License-Identifier: GPL-2.0-or-later
/* What a truncation of the file of a volume means. */
#include "volio/front/fuse/fuse_truncate.h"

#include <errno.h>
#include <stddef.h>

/* Without a handle it is the file that the thread has opened last. */
static struct fuse_file *files_find(const struct fuse_files *files, uint64_t handle, pid_t thread)
{
	struct fuse_file *file;

	LIST_FOREACH(file, &files->list, entry)
	{
		if (handle != 0 ? file->handle == handle : file->thread == thread) {
			return file;
		}
	}
	return NULL;
}

static struct fuse_file *files_find_truncated(const struct fuse_files *files, uint64_t handle,
					      pid_t thread)
{
	struct fuse_file *file = files->truncated > 0 ? files_find(files, handle, thread) : NULL;

	return file != NULL && file->truncated ? file : NULL;
}

static void file_extend(struct fuse_files *files, struct fuse_file *file, uint64_t end)
{
	files->shrunk = false;
	if (end > file->apparent_size) {
		file->apparent_size = end;
	}
}

int fuse_files_open(struct fuse_files *files, pid_t thread)
{
	if (!files->shrunk || thread == 0 || files->emptied_by != thread) {
		return 0;
	}
	files->emptied_by = 0;
	return -ESPIPE;
}

void fuse_files_add(struct fuse_files *files, struct fuse_file *file)
{
	file->truncated = false;
	LIST_INSERT_HEAD(&files->list, file, entry);
}

struct fuse_file *fuse_files_remove(struct fuse_files *files, uint64_t handle)
{
	struct fuse_file *file = handle != 0 ? files_find(files, handle, 0) : NULL;

	if (file != NULL) {
		files->truncated -= file->truncated;
		LIST_REMOVE(file, entry);
	}
	return file;
}

bool fuse_files_is_block_device(const struct fuse_files *files, uint64_t handle)
{
	const struct fuse_file *file = handle != 0 ? files_find(files, handle, 0) : NULL;

	return file != NULL && file->of_block_device;
}

const struct fuse_file *fuse_files_truncated_by(const struct fuse_files *files, pid_t thread)
{
	return files_find_truncated(files, 0, thread);
}

int fuse_files_resize(struct fuse_files *files, uint64_t handle, pid_t thread, uint64_t size,
		      uint64_t volume_size, uint64_t *out_zero_from)
{
	struct fuse_file *file = files_find(files, handle, thread);
	bool truncated = file != NULL && file->truncated;

	if (size > volume_size) {
		return -EFBIG;
	}
	if (truncated && size > file->apparent_size) {
		*out_zero_from = file->apparent_size;
		return 0;
	}
	if (size == volume_size && !truncated && files->shrunk) {
		return -ESPIPE; /* "truncate -s 0" and "truncate -s SIZE" have zeroed nothing */
	}
	if (size < (truncated ? file->apparent_size : volume_size)) {
		files->shrunk = true;
		files->emptied_by = file != NULL && handle != 0 && size == 0 ? file->thread : 0;
		if (file != NULL) {
			files->truncated += !truncated;
			file->truncated = true;
			file->thread = thread;
			file->apparent_size = size;
		}
	}
	*out_zero_from = size;
	return 0;
}

int fuse_files_write(struct fuse_files *files, uint64_t handle, pid_t thread, uint64_t offset,
		     uint64_t length)
{
	struct fuse_file *file = files_find_truncated(files, handle, thread);

	if (file == NULL) {
		files->shrunk = false;
		return 0;
	}
	if (offset > file->apparent_size) {
		return -ESPIPE;
	}
	file->thread = thread;
	file_extend(files, file, offset + length);
	return 0;
}

void fuse_files_filled(struct fuse_files *files, uint64_t handle, pid_t thread, uint64_t offset,
		       uint64_t end)
{
	struct fuse_file *file = files_find_truncated(files, handle, thread);

	if (file != NULL && offset <= file->apparent_size) {
		file_extend(files, file, end);
	}
}
