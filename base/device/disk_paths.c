// SPDX-License-Identifier: GPL-2.0-or-later
/* The paths from this node to a disk. */
#include "base/device/disk_paths.h"

#include <ctype.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include <linux/dm-ioctl.h>

#include "base/device/sysfs.h"

#define MAPPER_CONTROL "/dev/mapper/control"
#define MAPPER_STATUS_BYTES 8192
#define NVME_SUBSYSTEM "/nvme-subsys"
#define ISCSI_SESSION "device/../../iscsi_session/session*"
#define ISCSI_CONNECTION "device/../../connection*/iscsi_connection/connection*"
#define FC_PORT "device/../../fc_remote_ports/rport-*"
#define WORD_BYTES 32

struct visitor {
	void (*visit)(void *ctx, const char *dir, bool up);
	void *ctx;
	const char *map_status;
};

/* Returns true if the attribute is missing or has one of the two values. */
static bool attribute_allows(const char *dir, const char *name, const char *one, const char *other)
{
	char value[WORD_BYTES];

	return !sysfs_read(dir, name, value, sizeof(value)) || strcmp(value, one) == 0 ||
	       strcmp(value, other) == 0;
}

/* SCSI calls a usable device "running", and NVMe calls a usable controller "live". */
static bool path_is_up(const char *dir)
{
	return attribute_allows(dir, "device/state", "running", "live") &&
	       attribute_allows(dir, "ana_state", "optimized", "non-optimized");
}

/* ---- dm-multipath ---- */

struct map_status {
	struct dm_ioctl head;
	struct dm_target_spec target;
	char text[MAPPER_STATUS_BYTES];
};

/*
 * Returns the line that `dmsetup status` shows for the map, or with DM_STATUS_TABLE_FLAG that of
 * `dmsetup table`. Returns "" if it is not known.
 */
static const char *map_read_status(const char *dir, uint32_t flags, struct map_status *status)
{
	*status = (struct map_status){ .head = { .version = { DM_VERSION_MAJOR },
						 .data_size = sizeof(*status) - 1,
						 .data_start = sizeof(status->head),
						 .flags = DM_NOFLUSH_FLAG | flags } };
	if (!sysfs_read(dir, "dm/name", status->head.name, sizeof(status->head.name))) {
		return "";
	}

	int fd = open(MAPPER_CONTROL, O_RDWR | O_CLOEXEC);

	if (fd < 0) {
		return "";
	}

	bool known = ioctl(fd, DM_TABLE_STATUS, status) == 0 && status->head.target_count > 0 &&
		     status->head.data_start == sizeof(status->head);

	close(fd);
	return known ? status->text : "";
}

/* The status has "MAJOR:MINOR A" for an active path, and "MAJOR:MINOR F" for a failed one. */
static bool map_visit_path(void *ctx, const char *dir)
{
	const struct visitor *visitor = ctx;
	char number[WORD_BYTES];
	char failed[WORD_BYTES + sizeof("  F ")];

	sysfs_read(dir, "dev", number, sizeof(number));
	snprintf(failed, sizeof(failed), " %s F ", number);
	visitor->visit(visitor->ctx, dir,
		       path_is_up(dir) && strstr(visitor->map_status, failed) == NULL);
	return false;
}

static bool map_queues(const char *dir)
{
	struct map_status status;
	char parent[PATH_MAX];

	dir = sysfs_parent(dir, parent) ? parent : dir;
	return sysfs_is_multipath(dir) &&
	       strstr(map_read_status(dir, DM_STATUS_TABLE_FLAG, &status), " queue_if_no_path ") !=
		       NULL;
}

/* ---- NVMe ---- */

/*
 * With native multipath, the parent of the namespace nvmeSnN is its subsystem. That has a link to
 * each controller, and a controller that reaches the namespace has the hidden device nvmeScCnN.
 */
static bool nvme_find_paths(const char *dir, glob_t *out_paths)
{
	const char *name = strrchr(dir, '/');
	char pattern[PATH_MAX + (2 * WORD_BYTES)];
	char parent[PATH_MAX];

	snprintf(pattern, sizeof(pattern), "%s/device", dir);
	if (name == NULL || strncmp(name, "/nvme", strlen("/nvme")) != 0 ||
	    realpath(pattern, parent) == NULL ||
	    strncmp(strrchr(parent, '/'), NVME_SUBSYSTEM, strlen(NVME_SUBSYSTEM)) != 0) {
		return false;
	}
	snprintf(pattern, sizeof(pattern), "%s/nvme*/nvme*c*%.16s", parent, strrchr(name, 'n'));
	(void)glob(pattern, 0, NULL, out_paths);
	return true;
}

/* A local drive with one port has no second path to lose. */
static bool nvme_is_local(const glob_t *paths)
{
	char transport[WORD_BYTES];

	return paths->gl_pathc == 1 &&
	       sysfs_read(paths->gl_pathv[0], "device/transport", transport, sizeof(transport)) &&
	       strcmp(transport, "pcie") == 0;
}

static bool nvme_visit_paths(const char *dir, const glob_t *paths, const struct visitor *visitor)
{
	if (nvme_is_local(paths)) {
		visitor->visit(visitor->ctx, dir, path_is_up(paths->gl_pathv[0]));
		return false;
	}
	if (paths->gl_pathc == 0) {
		visitor->visit(visitor->ctx, dir, false);
	}
	for (size_t i = 0; i < paths->gl_pathc; i++) {
		visitor->visit(visitor->ctx, paths->gl_pathv[i], path_is_up(paths->gl_pathv[i]));
	}
	return true;
}

/* ---- time-outs of transports ---- */

/* Returns the number in an attribute of the directory that DIR/PATTERN names, or -1. */
static long transport_number(const char *dir, const char *pattern, const char *name)
{
	char path[2 * PATH_MAX], value[WORD_BYTES];
	long number = -1;
	glob_t found;

	snprintf(path, sizeof(path), "%s/%s", dir, pattern);
	if (glob(path, 0, NULL, &found) == 0 &&
	    sysfs_read(found.gl_pathv[0], name, value, sizeof(value)) && isdigit(value[0])) {
		number = strtol(value, NULL, 10);
	}
	globfree(&found);
	return number;
}

/*
 * A SCSI device lies in its target, and that in an iSCSI session or in a remote port. iSCSI sends a
 * ping after recv_tmo of silence, waits ping_tmo for the answer, and then holds I/O for
 * recovery_tmo. Without pings, the time-out of a command notices the silence. A remote port whose
 * fast_io_fail_tmo is "off" holds I/O for dev_loss_tmo. multipathd sets recovery_tmo and
 * fast_io_fail_tmo.
 */
static unsigned int path_failover_s(const char *dir)
{
	long seconds = transport_number(dir, ISCSI_SESSION, "recovery_tmo");

	if (seconds >= 0) {
		long idle_s = transport_number(dir, ISCSI_CONNECTION, "recv_tmo");
		long ping_s = transport_number(dir, ISCSI_CONNECTION, "ping_tmo");

		seconds += idle_s > 0 && ping_s > 0
				   ? idle_s + ping_s
				   : MAX(transport_number(dir, "device", "timeout"), 0);
	} else if ((seconds = transport_number(dir, FC_PORT, "fast_io_fail_tmo")) < 0) {
		seconds = transport_number(dir, FC_PORT, "dev_loss_tmo");
	}
	return (unsigned int)MAX(seconds, 0);
}

/* ---- any disk ---- */

bool disk_paths_visit(const char *dir, void (*visit)(void *ctx, const char *dir, bool up),
		      void *ctx)
{
	struct visitor visitor = { .visit = visit, .ctx = ctx };
	char parent[PATH_MAX];
	glob_t paths = { 0 };

	dir = sysfs_parent(dir, parent) ? parent : dir;
	if (sysfs_is_multipath(dir)) {
		struct map_status status;

		visitor.map_status = map_read_status(dir, 0, &status);
		sysfs_any(dir, "slaves", map_visit_path, &visitor);
		return true;
	}
	if (nvme_find_paths(dir, &paths)) {
		bool multipath = nvme_visit_paths(dir, &paths, &visitor);

		globfree(&paths);
		return multipath;
	}
	visit(ctx, dir, path_is_up(dir));
	return false;
}

static void count_path(void *ctx, const char *dir, bool up)
{
	struct disk_paths *count = ctx;
	unsigned int failover_s = path_failover_s(dir);

	count->failover_s = MAX(count->failover_s, failover_s);
	count->all++;
	count->up += up;
}

struct disk_paths disk_paths_count(const char *device)
{
	struct disk_paths count = { .multipath = true };
	char dir[PATH_MAX];
	struct stat node;

	if (stat(device, &node) == 0 && S_ISBLK(node.st_mode) &&
	    sysfs_block_dir(node.st_rdev, dir) == 0 && disk_paths_visit(dir, count_path, &count)) {
		count.queues = map_queues(dir);
		return count;
	}
	return (struct disk_paths){ 0 };
}
