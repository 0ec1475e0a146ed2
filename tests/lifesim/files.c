// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps the files of a run while a branch changes them. */
#include "tests/lifesim/files.h"

#include <fcntl.h>
#include <ftw.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/proto.h"
#include "tests/lifesim/world.h"

struct kept_file {
	const char *path;
	struct stat status;
	void *bytes;
	bool is_unchanged;
};

static struct kept_file **files;
static size_t file_count;

/* The clock of a file system can be too coarse to show that a branch has written a file. */
static bool file_age(struct kept_file *file)
{
	static const struct timespec long_ago[2] = { { .tv_sec = 1 }, { .tv_sec = 1 } };

	return utimensat(AT_FDCWD, file->path, long_ago, AT_SYMLINK_NOFOLLOW) == 0 &&
	       lstat(file->path, &file->status) == 0;
}

static int file_keep(const char *path, const struct stat *status, int type, struct FTW *walk)
{
	struct kept_file *file = world_alloc(sizeof(*file));

	(void)walk;
	*file = (struct kept_file){ .path = proto_string(path), .status = *status };
	PROTO_ADD(files, file_count, file);
	if (type == FTW_F && status->st_mtim.tv_sec != 1 && !file_age(file)) {
		abort();
	}
	/* The file of a disk has no content. */
	if (type != FTW_F || status->st_blocks == 0 || status->st_size == 0) {
		return 0;
	}

	FILE *in = fopen(path, "re");

	file->bytes = world_alloc(status->st_size);
	if (in == NULL || fread(file->bytes, status->st_size, 1, in) != 1) {
		abort();
	}
	return fclose(in);
}

void files_keep(void)
{
	file_count = 0;
	files = NULL;
	if (nftw(world.dir, file_keep, 16, FTW_PHYS) != 0) {
		abort();
	}
}

static int file_compare(const char *path, const struct stat *status, int type, struct FTW *walk)
{
	(void)walk;
	for (size_t i = 0; i < file_count; i++) {
		const struct stat *old = &files[i]->status;

		if (strcmp(files[i]->path, path) == 0 &&
		    (type != FTW_F ||
		     (old->st_ino == status->st_ino && old->st_size == status->st_size &&
		      old->st_blocks == status->st_blocks &&
		      memcmp(&old->st_mtim, &status->st_mtim, sizeof(old->st_mtim)) == 0))) {
			files[i]->is_unchanged = true;
			return 0;
		}
	}
	return remove(path);
}

static bool file_put_back(struct kept_file *file)
{
	if (S_ISDIR(file->status.st_mode)) {
		return mkdir(file->path, 0700) == 0;
	}

	FILE *out = fopen(file->path, "we");
	const size_t size = file->bytes != NULL ? file->status.st_size : 0;

	if (out == NULL || fwrite(file->bytes ?: "", 1, size, out) != size) {
		abort();
	}
	/* A daemon does less for a file whose space it has reserved before. */
	if (file->status.st_blocks > 0 && fallocate(fileno(out), FALLOC_FL_KEEP_SIZE, 0,
						    file->status.st_blocks * S_BLKSIZE) != 0) {
		abort();
	}
	return fclose(out) == 0 && file_age(file);
}

void files_put_back(void)
{
	bool is_done = nftw(world.dir, file_compare, 16, FTW_DEPTH | FTW_PHYS) == 0;

	for (size_t i = 0; i < file_count; i++) {
		is_done &= files[i]->is_unchanged || file_put_back(files[i]);
		files[i]->is_unchanged = false;
	}
	if (!is_done) {
		abort();
	}
}
