// SPDX-License-Identifier: GPL-2.0-or-later
/* The files of the configuration backups. */
#include "vxconfigd/describe/backup_file.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/file_sum.h"
#include "base/limits.h"
#include "base/model/own_name.h"
#include "base/paths.h"
#include "base/proto.h"

#define SUFFIX ".cfg"
#define SUFFIX_REMOVAL ".removal.cfg"
#define TEMPORARY "new" /* one name, so that crashes leave at most one such file */

void backup_root(char *out_path)
{
	snprintf(out_path, PATH_MAX, "%s/backup", path_state_dir());
}

void backup_directory(const char *root, const Vx__Dg *dg, char *out_path)
{
	int start = snprintf(out_path, PATH_MAX, "%.3500s/", root);

	snprintf(out_path + start, PATH_MAX - (size_t)start, "%.64s.%.128s", dg_own_name(dg),
		 dg->dgid);
	for (char *slash = out_path + start; (slash = strchr(slash, '/')) != NULL;) {
		*slash = '_';
	}
}

void backup_path(const char *directory, const Vx__Config *config, bool before_removal,
		 char *out_path)
{
	snprintf(out_path, PATH_MAX, "%.3900s/%08" PRIx64 ".%06" PRIu64 "%s", directory,
		 config->epoch, config->seq, before_removal ? SUFFIX_REMOVAL : SUFFIX);
}

static bool file_read_name(const char *name, struct backup_file *out_file)
{
	char *end;

	out_file->epoch = strtoull(name, &end, 16);
	if (end == name || *end != '.') {
		return false;
	}
	name = end + 1;
	out_file->seq = strtoull(name, &end, 10);
	out_file->before_removal = strcmp(end, SUFFIX_REMOVAL) == 0;
	return end != name && (out_file->before_removal || strcmp(end, SUFFIX) == 0);
}

static int file_compare(const void *left, const void *right)
{
	const struct backup_file *a = left;
	const struct backup_file *b = right;

	if (a->epoch != b->epoch) {
		return a->epoch > b->epoch ? -1 : 1;
	}
	if (a->seq != b->seq) {
		return a->seq > b->seq ? -1 : 1;
	}
	return a->before_removal - b->before_removal;
}

int backup_files_list(const char *directory, struct backup_files *out_files)
{
	DIR *dir = opendir(directory);
	const struct dirent *entry;

	*out_files = (struct backup_files){ 0 };
	if (dir == NULL) {
		return -errno;
	}
	while ((entry = readdir(dir)) != NULL) {
		struct backup_file file;

		if (file_read_name(entry->d_name, &file) &&
		    asprintf(&file.path, "%s/%s", directory, entry->d_name) > 0) {
			PROTO_ADD(out_files->file, out_files->count, file);
		}
	}
	closedir(dir);
	if (out_files->count > 0) {
		qsort(out_files->file, out_files->count, sizeof(*out_files->file), file_compare);
	}
	return 0;
}

void backup_files_free(struct backup_files *files)
{
	for (size_t i = 0; i < files->count; i++) {
		free(files->file[i].path);
	}
	free(files->file);
	*files = (struct backup_files){ 0 };
}

/* ---- writing ---- */

static void path_cut_last(char *path)
{
	char *slash = strrchr(path, '/');

	if (slash != NULL && slash != path) {
		*slash = '\0';
	}
}

/* Returns a descriptor of the directory that is to hold path, or -errno. */
static int directory_open(const char *path)
{
	char directory[PATH_MAX];
	char root[PATH_MAX];
	int fd;

	snprintf(directory, sizeof(directory), "%s", path);
	path_cut_last(directory);
	memcpy(root, directory, sizeof(root));
	path_cut_last(root);
	if ((mkdir(root, 0750) != 0 && errno != EEXIST) ||
	    (mkdir(directory, 0750) != 0 && errno != EEXIST)) {
		return -errno;
	}
	fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	return fd >= 0 ? fd : -errno;
}

[[nodiscard]] static int temporary_write(int directory, const char *text, size_t length)
{
	struct statvfs space;
	int error = 0;
	int fd;

	unlinkat(directory, TEMPORARY, 0);
	if (fstatvfs(directory, &space) == 0 && space.f_blocks > 0 &&
	    (uint64_t)space.f_bavail * space.f_frsize < length + VX_BACKUP_RESERVE) {
		return -ENOSPC;
	}
	fd = openat(directory, TEMPORARY, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0640);
	if (fd < 0) {
		return -errno;
	}
	for (size_t done = 0; done < length && error == 0;) {
		ssize_t count = write(fd, text + done, length - done);

		error = count < 0 && errno != EINTR ? -errno : 0;
		done += count > 0 ? (size_t)count : 0;
	}
	error = error == 0 && fsync(fd) != 0 ? -errno : error;
	return close(fd) != 0 && error == 0 ? -errno : error;
}

int backup_file_write(const char *path, const char *text, size_t length)
{
	int directory = directory_open(path);
	int error;

	if (directory < 0) {
		return directory;
	}
	error = temporary_write(directory, text, length);
	if (error == 0 &&
	    (renameat(directory, TEMPORARY, AT_FDCWD, path) != 0 || fsync(directory) != 0)) {
		error = -errno;
	}
	if (error != 0) {
		unlinkat(directory, TEMPORARY, 0);
	}
	close(directory);
	return error;
}

int backup_file_save(const char *path, const Vx__Config *config, const Vx__Description *head,
		     const struct description_style *style)
{
	char *text = NULL;
	size_t length = 0;
	FILE *out = open_memstream(&text, &length);
	int error;

	if (out == NULL) {
		return -errno;
	}
	__fsetlocking(out, FSETLOCKING_BYCALLER);
	fputs("# " FILE_SUM_BLANK "; remove this line if you edit the file.\n", out); /* D70 */
	description_write_backup(config, head, style, out);
	error = ferror(out) ? -ENOMEM : 0;
	error = fclose(out) != 0 ? -ENOMEM : error;
	if (error == 0) {
		/* A copy through a shell's variable would lose an empty last line. */
		length -= text[length - 2] == '\n';
		file_sum_fill(text, length);
		error = backup_file_write(path, text, length);
	}
	free(text);
	return error;
}

int backup_file_read(int fd, size_t limit, char **out_text, size_t *out_length)
{
	size_t size = 4096;
	size_t length = 0;
	char *text = proto_grow(NULL, size, 1);

	while (length < limit) {
		ssize_t count;

		if (length == size) {
			size *= 2;
			text = proto_grow(text, size, 1);
		}
		count = read(fd, text + length, (size < limit ? size : limit) - length);
		if (count == 0) {
			break;
		}
		if (count < 0 && errno != EINTR) {
			int error = -errno;

			free(text);
			return error;
		}
		length += count > 0 ? (size_t)count : 0;
	}
	text[length] = '\0';
	*out_text = text;
	*out_length = length;
	return 0;
}

/* ---- bounds ---- */

static void directory_prune(const char *directory, size_t keep)
{
	struct backup_files files;
	size_t count[2] = { 0, 0 };

	(void)backup_files_list(directory, &files); /* The next backup prunes again. */
	for (size_t i = 0; i < files.count; i++) {
		if (++count[files.file[i].before_removal] > keep) {
			unlink(files.file[i].path);
		}
	}
	backup_files_free(&files);
}

void backup_prune_files(const char *directory)
{
	directory_prune(directory, VX_BACKUPS_MAX);
}

/* Counts the groups that have backups, and finds the one that is idle for the longest time. */
static size_t root_find_oldest(const char *root, bool (*in_use)(void *ctx, const char *directory),
			       void *ctx, char *out_oldest)
{
	DIR *dir = opendir(root);
	const struct dirent *entry;
	time_t oldest = 0;
	size_t count = 0;

	out_oldest[0] = '\0';
	while (dir != NULL && (entry = readdir(dir)) != NULL) {
		char path[PATH_MAX];
		struct stat status;

		snprintf(path, sizeof(path), "%.3500s/%s", root, entry->d_name);
		if (entry->d_name[0] == '.' || lstat(path, &status) != 0 ||
		    !S_ISDIR(status.st_mode)) {
			continue;
		}
		count++;
		if ((out_oldest[0] == '\0' || status.st_mtime < oldest) && !in_use(ctx, path)) {
			oldest = status.st_mtime;
			memcpy(out_oldest, path, sizeof(path));
		}
	}
	if (dir != NULL) {
		closedir(dir);
	}
	return count;
}

void backup_prune_groups(const char *root, bool (*in_use)(void *ctx, const char *directory),
			 void *ctx)
{
	char oldest[PATH_MAX];

	while (root_find_oldest(root, in_use, ctx, oldest) > VX_BACKUP_GROUPS_MAX &&
	       oldest[0] != '\0') {
		directory_prune(oldest, 0);
		if (rmdir(oldest) != 0) {
			return; /* The directory holds a file that is not a backup. */
		}
	}
}
