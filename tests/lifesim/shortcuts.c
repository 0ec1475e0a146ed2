// SPDX-License-Identifier: GPL-2.0-or-later
/* Answers that never change during a run. The daemons ask for them at each scan of the disks, and
 * the real calls would take a large part of the CPU time. */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>

#include "tests/lifesim/backups.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/wrap.h"

/* The simulated disks have no symbolic links, and are not in sysfs. */
WRAP(char *, realpath, const char *path, char *out)
{
	if (strncmp(path, "/sys/", strlen("/sys/")) == 0) {
		errno = ENOENT;
		return NULL;
	}

	char *backups = backups_directory(path);

	if (backups != NULL) {
		return backups;
	}
	return out == NULL && path[0] == '/' && san_disk_at_path(path) != NULL
		       ? strdup(path)
		       : __real_realpath(path, out);
}

static struct stat disk_status[DISKS_MAX];

WRAP(int, stat, const char *path, struct stat *out)
{
	const struct san_disk *disk = san_disk_at_path(path);

	if (disk == NULL) {
		return __real_stat(path, out);
	}

	struct stat *known = &disk_status[disk - san.disk];
	const int result = known->st_mode != 0 ? 0 : __real_stat(path, known);

	*out = *known;
	return result;
}

WRAP(int, fstat, int fd, struct stat *out)
{
	const struct san_disk *disk = san_disk_of_fd(fd);

	if (disk == NULL || disk_status[disk - san.disk].st_mode == 0) {
		return __real_fstat(fd, out);
	}
	*out = disk_status[disk - san.disk];
	return 0;
}

WRAP(int, statx, int fd, const char *path, int flags, unsigned int mask, struct statx *out)
{
	static struct statx answers[DISKS_MAX];
	const struct san_disk *disk = path[0] != '\0' ? san_disk_at_path(path) : san_disk_of_fd(fd);

	if (disk == NULL) {
		return __real_statx(fd, path, flags, mask, out);
	}

	struct statx *known = &answers[disk - san.disk];
	const int result = known->stx_mask != 0
				   ? 0
				   : __real_statx(fd, path, flags, mask | STATX_BASIC_STATS, known);

	*out = *known;
	return result;
}

/* libblkid would read the empty file that stands for the disk, and find no signature. */
WRAP(int, blkid_do_probe, void *)
{
	return 1;
}

/* All hosts have one vxha.conf, and the real function clears a large buffer for it. */
WRAP(int, conf_text_read, FILE *file, char **out_text)
{
	static char *text;
	const int error = text != NULL ? 0 : __real_conf_text_read(file, &text);

	if (error == 0) {
		*out_text = strdup(text);
	}
	return error;
}
