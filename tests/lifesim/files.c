// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Keeps the files of a run while a branch changes them. The daemons have some of them open, so a
 * second link keeps each inode, and the old content goes back into that one.
 */
#include "tests/lifesim/files.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/proto.h"
#include "tests/lifesim/world.h"

#define LINKS "/.kept"
#define PID_MAX (1 << 22)

struct kept_file {
	const char *path;
	struct stat status;
	void *bytes;
	bool is_there, is_unchanged;
};

static struct kept_file **files;
static size_t file_count;

static void must(bool has_succeeded)
{
	if (!has_succeeded) {
		abort();
	}
}

static const char *link_path(const struct kept_file *file)
{
	static char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s" LINKS "/%ju", world.dir, (uintmax_t)file->status.st_ino);
	return path;
}

static void file_set_time(struct kept_file *file, time_t seconds)
{
	const struct timespec times[2] = { { .tv_sec = seconds }, { .tv_sec = seconds } };

	must(utimensat(AT_FDCWD, file->path, times, 0) == 0 &&
	     stat(file->path, &file->status) == 0);
}

static int file_keep(const char *path, const struct stat *status, int type, struct FTW *walk)
{
	if (strcmp(path + walk->base - 1, LINKS) == 0) {
		return FTW_SKIP_SUBTREE;
	}

	struct kept_file *file = world_alloc(sizeof(*file));

	*file = (struct kept_file){ .path = proto_string(path), .status = *status };
	PROTO_ADD(files, file_count, file);
	if (type == FTW_D) {
		return FTW_CONTINUE;
	}
	must(link(path, link_path(file)) == 0 || errno == EEXIST);
	/*
	 * The clock can be too coarse to show a write, so a file that was written gets an old time.
	 * That differs for each process, because those above it must see the change too.
	 */
	if (S_ISREG(status->st_mode) && status->st_mtim.tv_sec > PID_MAX) {
		file_set_time(file, getpid());
	}
	/* The file of a disk has no content. */
	if (S_ISREG(status->st_mode) && status->st_blocks > 0 && status->st_size > 0) {
		FILE *in = fopen(path, "re");

		file->bytes = world_alloc(status->st_size);
		must(in != NULL && fread(file->bytes, status->st_size, 1, in) == 1 &&
		     fclose(in) == 0);
	}
	return FTW_CONTINUE;
}

void files_keep(void)
{
	char links[PATH_MAX];

	snprintf(links, sizeof(links), "%s" LINKS, world.dir);
	must(mkdir(links, 0700) == 0 || errno == EEXIST);
	file_count = 0;
	files = NULL;
	must(nftw(world.dir, file_keep, 16, FTW_PHYS | FTW_ACTIONRETVAL) == 0);
}

static int file_compare(const char *path, const struct stat *status, int type, struct FTW *)
{
	if (strncmp(path + strlen(world.dir), LINKS, strlen(LINKS)) == 0) {
		return 0;
	}
	for (size_t i = 0; i < file_count; i++) {
		struct kept_file *file = files[i];
		const struct stat *old = &file->status;

		if (strcmp(file->path, path) == 0 &&
		    (type == FTW_DP || old->st_ino == status->st_ino)) {
			file->is_there = true;
			file->is_unchanged = old->st_size == status->st_size &&
					     old->st_blocks == status->st_blocks &&
					     old->st_mtim.tv_sec == status->st_mtim.tv_sec;
			return 0;
		}
	}
	return remove(path);
}

static void content_put_back(struct kept_file *file)
{
	const struct stat *old = &file->status;
	const int fd = open(file->path, O_WRONLY | O_TRUNC | O_CLOEXEC);

	must(fd >= 0 && ftruncate(fd, old->st_size) == 0);
	must(file->bytes == NULL || write(fd, file->bytes, old->st_size) == old->st_size);
	/* A daemon does less for a file whose space it has reserved before. */
	must(old->st_blocks == 0 ||
	     fallocate(fd, FALLOC_FL_KEEP_SIZE, 0, old->st_blocks * S_BLKSIZE) == 0);
	close(fd);
	file_set_time(file, old->st_mtim.tv_sec);
}

void files_put_back(void)
{
	must(nftw(world.dir, file_compare, 16, FTW_DEPTH | FTW_PHYS) == 0);
	for (size_t i = 0; i < file_count; i++) {
		struct kept_file *file = files[i];

		if (!file->is_there) {
			must(S_ISDIR(file->status.st_mode)
				     ? mkdir(file->path, 0700) == 0
				     : link(link_path(file), file->path) == 0);
		}
		if (S_ISREG(file->status.st_mode) && !file->is_unchanged) {
			content_put_back(file);
		}
		file->is_there = file->is_unchanged = false;
	}
}
