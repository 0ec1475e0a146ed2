// SPDX-License-Identifier: GPL-2.0-or-later
/* The file system on a block device of this node, and the programs that resize it. */
#include "vxconfigd/cmd/volume/file_system.h"

#include <errno.h>
#include <fcntl.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <blkid.h>

#include "base/device/sysfs.h"
#include "base/process/spawn.h"

static const struct file_system_kind kinds[] = {
	{ .type = "ext4", .title = "ext4", .tool = "resize2fs", .package = "e2fsprogs" },
	{ .type = "xfs",
	  .title = "XFS",
	  .tool = "xfs_growfs",
	  .package = "xfsprogs",
	  .only_grows_mounted = true },
	{ .type = "gfs2",
	  .title = "GFS2",
	  .tool = "gfs2_grow",
	  .package = "gfs2-utils",
	  .only_grows_mounted = true,
	  .is_shared = true },
};

const struct file_system_kind *file_system_kind(const char *type)
{
	for (size_t i = 0; i < VX_COUNT_OF(kinds); i++) {
		if (strcmp(kinds[i].type, type) == 0) {
			return &kinds[i];
		}
	}
	return NULL;
}

/* ---- what is on the device ---- */

static bool mount_is_of(const struct mntent *mount, dev_t device)
{
	struct stat st;

	/* The type comes first, because a stat() of a network file system may hang. */
	return file_system_kind(mount->mnt_type) != NULL && stat(mount->mnt_dir, &st) == 0 &&
	       S_ISDIR(st.st_mode) && st.st_dev == device;
}

void file_system_find_mount(struct file_system *fs)
{
	struct stat st;
	FILE *mounts = stat(fs->device, &st) == 0 ? setmntent("/proc/self/mounts", "re") : NULL;
	const struct mntent *mount;

	if (mounts == NULL) {
		return;
	}
	while ((mount = getmntent(mounts)) != NULL) {
		if ((fs->mount_point[0] == '\0' || fs->read_only) &&
		    mount_is_of(mount, st.st_rdev)) {
			snprintf(fs->mount_point, sizeof(fs->mount_point), "%s", mount->mnt_dir);
			snprintf(fs->type, sizeof(fs->type), "%s", mount->mnt_type);
			fs->read_only = hasmntopt(mount, MNTOPT_RO) != NULL;
		}
	}
	endmntent(mounts);
}

static int signature_read(struct file_system *fs, int fd)
{
	blkid_probe probe = blkid_new_probe();
	const char *value;

	if (probe == NULL) {
		return -ENOMEM;
	}

	int rc = blkid_probe_set_device(probe, fd, 0, 0) == 0 ? blkid_do_safeprobe(probe) : -1;

	if (rc == 0 && blkid_probe_lookup_value(probe, "TYPE", &value, NULL) == 0) {
		snprintf(fs->type, sizeof(fs->type), "%s", value);
	}
	if (rc == 0 && blkid_probe_lookup_value(probe, "BLOCK_SIZE", &value, NULL) == 0) {
		fs->block_bytes = strtoull(value, NULL, 10);
	}
	blkid_free_probe(probe);
	return rc == -1 ? -EIO : 0; /* With no signature, or several, the type is not known. */
}

int file_system_probe(struct file_system *fs)
{
	int fd = open(fs->device, O_RDONLY | O_EXCL | O_CLOEXEC);
	int read_only = 0;
	char byte;

	if (fd < 0) {
		return -errno;
	}
	fs->read_only = ioctl(fd, BLKROGET, &read_only) == 0 && read_only != 0;

	/* libblkid may take a device that cannot be read for an empty one. */
	int error = pread(fd, &byte, 1, 0) == 1 ? signature_read(fs, fd) : -EIO;

	close(fd);
	return error;
}

uint64_t file_system_minimum_sectors(const struct file_system *fs)
{
	static const char label[] = "minimum size of the filesystem: ";
	const char *const argv[] = { "resize2fs", "-P", fs->device, NULL };
	char output[FILE_SYSTEM_OUTPUT_MAX];
	const char *found = file_system_run(argv, output) == 0 ? strstr(output, label) : NULL;

	if (found == NULL) {
		return 0;
	}
	return strtoull(found + strlen(label), NULL, 10) * (fs->block_bytes / VX_SECTOR);
}

/* ---- the device ---- */

static bool device_sysfs_dir(const struct file_system *fs, char *out_dir)
{
	struct stat st;

	return stat(fs->device, &st) == 0 && S_ISBLK(st.st_mode) &&
	       sysfs_block_dir(st.st_rdev, out_dir) == 0;
}

uint64_t file_system_device_sectors(const struct file_system *fs)
{
	char dir[PATH_MAX];
	char text[32];

	if (!device_sysfs_dir(fs, dir) || !sysfs_read(dir, "size", text, sizeof(text))) {
		return 0;
	}
	return strtoull(text, NULL, 10);
}

bool file_system_device_grows_in_use(const struct file_system *fs)
{
	char dir[PATH_MAX];
	struct utsname kernel;

	if (fs->driver_grows_in_use || !device_sysfs_dir(fs, dir) ||
	    strstr(dir, "/ublkb") == NULL) {
		return true;
	}
	return uname(&kernel) == 0 && strverscmp(kernel.release, "6.16") >= 0;
}

/* ---- programs ---- */

static bool tool_find_in(const char *dirs, const char *name, char *out_path)
{
	while (dirs != NULL && *dirs != '\0') {
		size_t length = strcspn(dirs, ":");
		struct stat st;

		snprintf(out_path, PATH_MAX, "%.*s/%s", (int)length, dirs, name);
		if (dirs[0] == '/' && stat(out_path, &st) == 0 && S_ISREG(st.st_mode) &&
		    access(out_path, X_OK) == 0) {
			return true;
		}
		dirs += length + (dirs[length] == ':');
	}
	return false;
}

bool file_system_find_tool(const char *name, char *out_path)
{
	return tool_find_in(getenv("PATH"), name, out_path) ||
	       tool_find_in("/usr/sbin:/sbin", name, out_path);
}

static int tool_exec(const void *ctx)
{
	const char *const *argv = (const char *const *)ctx;
	char path[PATH_MAX];

	if (setsid() >= 0 && setenv("LC_ALL", "C", 1) == 0 &&
	    file_system_find_tool(argv[0], path)) {
		/* NOLINTNEXTLINE(clang-analyzer-optin.taint.*): the user chooses the PATH */
		execv(path, (char *const *)argv);
	}
	perror(argv[0]);
	return SPAWN_NOT_RUN;
}

static void output_read_tail(int fd, char *out_output)
{
	off_t start = lseek(fd, 0, SEEK_END) - (FILE_SYSTEM_OUTPUT_MAX - 1);
	ssize_t length = pread(fd, out_output, FILE_SYSTEM_OUTPUT_MAX - 1, start > 0 ? start : 0);

	for (ssize_t i = 0; i < length; i++) {
		if ((unsigned char)out_output[i] < ' ') {
			out_output[i] = ' ';
		}
	}
	out_output[length > 0 ? length : 0] = '\0';
}

int file_system_run(const char *const *argv, char *out_output)
{
	/* With a pipe, the death of this process would send the program SIGPIPE. */
	int fd = memfd_create(argv[0], MFD_CLOEXEC);
	const struct spawn spawn = { .fd = { SPAWN_NULL, fd, fd },
				     .run = tool_exec,
				     .ctx = (const void *)argv,
				     .outlives_caller = true };
	pid_t pid = 0;
	int error = fd >= 0 ? spawn_start(&spawn, &pid) : -errno;
	int status = -1;

	if (fd < 0 || error != 0) {
		snprintf(out_output, FILE_SYSTEM_OUTPUT_MAX, "%s", strerror(-error));
	} else {
		spawn_wait(pid, -1, &status);
		output_read_tail(fd, out_output);
	}
	if (fd >= 0) {
		close(fd);
	}
	return status >= 0 ? status : -1;
}
