// SPDX-License-Identifier: GPL-2.0-or-later
/* The commands of /dev/ublk-control. */
#include "volio/front/ublk/ublk_control.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/paths.h"
#include "base/process/spawn.h"
#include "base/timeouts.h"
#include "volio/front/ublk/ublk_limit.h"
#include "volio/front/ublk/ublk_translate.h"
#include "volio/os/ring.h"

#define CONTROL_RING_ENTRIES 2
#define CONTROL_DELETE_WAIT_MS 1000
#define CONTROL_MARK UINT64_C(0x7678686100000000) /* "vxha" */

struct control_op {
	struct ring_op op;
	bool ended;
	int result;
};

static void control_op_done(struct ring_op *op, int result)
{
	struct control_op *control = (struct control_op *)op;

	control->ended = true;
	control->result = result;
}

/* Only a command without a buffer may have a time limit, because the kernel goes on with it. */
static int control_run(struct ring *ring, int fd, uint32_t number,
		       const struct ublk_command *command, uint32_t limit_ms)
{
	struct control_op call = { .op.done = control_op_done };
	struct control_op limit = { .op.done = control_op_done };
	int rc = 0;

	if (!ring_has_commands(ring)) {
		return -EOPNOTSUPP;
	}
	ring_command(ring, &call.op, fd, number, NULL, 0, command, sizeof(*command));
	if (limit_ms != 0) {
		ring_after(ring, &limit.op, limit_ms);
	}
	while (rc == 0 && !call.ended && !limit.ended) {
		rc = ring_wait(ring, false);
		ring_dispatch(ring);
	}
	if (call.ended) {
		return call.result;
	}
	return rc != 0 ? rc : -ETIMEDOUT;
}

static int control_call(uint32_t number, struct ublk_command command, uint32_t limit_ms)
{
	int fd = open(UBLK_CONTROL_PATH, O_RDWR | O_CLOEXEC);
	struct ring *ring = nullptr;
	int rc = fd < 0 ? -errno : ring_create(RING_IO_URING, CONTROL_RING_ENTRIES, &ring);

	if (rc == 0) {
		command.queue = UBLK_NO_QUEUE;
		rc = control_run(ring, fd, number, &command, limit_ms);
		ring_destroy(ring);
	}
	if (fd >= 0) {
		close(fd);
	}
	return rc;
}

static int control_exchange(uint32_t number, uint32_t id, void *buffer, uint16_t bytes)
{
	const struct ublk_command command = { .id = id,
					      .buffer = (uintptr_t)buffer,
					      .buffer_bytes = bytes };

	return control_call(number, command, 0);
}

static int control_features(uint64_t *out_features)
{
	uint64_t offered = 0;
	int rc = control_exchange(UBLK_GET_FEATURES, UBLK_ANY_ID, &offered, sizeof(offered));

	*out_features = ublk_choose_features(offered);
	return rc;
}

/* The control device has no fixed number, so opening it cannot load the module. */
static void control_load_module(void)
{
	const struct spawn spawn = {
		.fd = { SPAWN_KEEP, SPAWN_KEEP, SPAWN_KEEP },
		.argv = (const char *const[]){ "/sbin/modprobe", "-qb", "ublk_drv", NULL },
	};
	pid_t pid = 0;

	if (access(UBLK_CONTROL_PATH, F_OK) != 0 && spawn_start(&spawn, &pid) == 0 &&
	    !spawn_wait(pid, VX_MODPROBE_MS, NULL)) {
		kill(pid, SIGKILL);
		spawn_wait(pid, VX_MODPROBE_MS, NULL);
	}
}

int ublk_control_probe(char *out_reason)
{
	uint64_t features;

	control_load_module();
	if (access(UBLK_CONTROL_PATH, F_OK) != 0) {
		return vx_fail(out_reason, -ENODEV,
			       UBLK_CONTROL_PATH
			       " does not exist, and modprobe ublk_drv did not make it");
	}

	int rc = control_features(&features);

	if (rc == -EPERM || rc == -EACCES || rc == -ENOMEM) {
		return vx_fail(out_reason, rc, UBLK_CONTROL_PATH ": %s", vx_strerror(rc));
	}
	if (features == 0) {
		return vx_fail(out_reason, -EOPNOTSUPP,
			       "the kernel's ublk driver lacks UBLK_F_USER_COPY (Linux 6.5)");
	}
	return 0;
}

/* ---- private nodes; kind is 'c' or 'b' ---- */

static void node_path(char kind, uint32_t id, char *out_path)
{
	snprintf(out_path, PATH_MAX, "%s/" PATH_UBLK_NODE "%c%u", path_device_dir(), kind, id);
}

static void node_remove(char kind, uint32_t id)
{
	char path[PATH_MAX];

	node_path(kind, id, path);
	(void)unlink(path);
}

static int node_make(char kind, uint32_t id, dev_t number)
{
	char path[PATH_MAX];

	node_path(kind, id, path);
	(void)unlink(path);
	return mknod(path, (kind == 'c' ? S_IFCHR : S_IFBLK) | 0600, number) == 0 ? 0 : -errno;
}

static int node_open(char kind, uint32_t id, int flags)
{
	char path[PATH_MAX];

	node_path(kind, id, path);

	int fd = open(path, flags | O_CLOEXEC);

	return fd >= 0 ? fd : -errno;
}

/* Containers share the kernel's devices, so the mark also identifies the device directory. */
static uint64_t control_mark(void)
{
	struct stat status = { 0 };

	(void)stat(path_device_dir(), &status);
	return CONTROL_MARK | (uint32_t)((status.st_dev << 20) ^ status.st_ino);
}

/* ---- the life of a device ---- */

static int control_get_params(uint32_t id, struct ublk_params *out_params)
{
	*out_params = (struct ublk_params){ .bytes = sizeof(*out_params) };
	return control_exchange(UBLK_GET_PARAMS, id, out_params, sizeof(*out_params));
}

/* Returns a descriptor of the character device, or -errno. */
static int control_configure(uint32_t id, const struct block_geometry *geometry)
{
	struct ublk_params params;
	int rc = control_get_params(id, &params);

	if (rc == 0) {
		rc = node_make('c', id, makedev(params.char_major, params.char_minor));
	}
	if (rc == 0) {
		params = ublk_params_of(geometry);
		rc = control_exchange(UBLK_SET_PARAMS, id, &params, sizeof(params));
	}
	return rc == 0 ? node_open('c', id, O_RDWR) : rc;
}

static int control_add(void *info)
{
	return control_exchange(UBLK_ADD_DEV, UBLK_ANY_ID, info, sizeof(struct ublk_info));
}

int ublk_control_add(const struct block_geometry *geometry, uint32_t *out_id, int *out_fd)
{
	struct ublk_info info = { .queues = 1,
				  .depth = VX_VOLUME_REQUESTS,
				  .request_bytes_max = VX_IO_BYTES,
				  .id = UBLK_ANY_ID };
	int rc = control_features(&info.features);

	(void)mkdir(path_device_dir(), 0755);
	info.server_mark = control_mark();
	if (rc == 0) {
		rc = ublk_limit_add(control_add, &info);
	}
	if (rc != 0) {
		return rc;
	}

	int fd = control_configure(info.id, geometry);

	if (fd < 0) {
		(void)ublk_control_delete(info.id);
		return fd;
	}
	*out_id = info.id;
	*out_fd = fd;
	return 0;
}

int ublk_control_start(uint32_t id, pid_t server)
{
	return control_call(UBLK_START_DEV,
			    (struct ublk_command){ .id = id, .argument = (uint64_t)server }, 0);
}

int ublk_control_find_disk(uint32_t id, dev_t *out_disk)
{
	struct ublk_params params;
	int rc = control_get_params(id, &params);
	dev_t disk = makedev(params.disk_major, params.disk_minor);

	if (rc == 0) {
		rc = disk != 0 ? node_make('b', id, disk) : -ENODEV;
	}
	if (rc == 0) {
		*out_disk = disk;
	}
	return rc;
}

int ublk_control_open_disk(uint32_t id, int flags)
{
	return node_open('b', id, flags);
}

bool ublk_control_can_resize(void)
{
	uint64_t features;

	return control_features(&features) == 0 && (features & UBLK_FEATURE_UPDATE_SIZE) != 0;
}

int ublk_control_resize(uint32_t id, uint64_t sectors)
{
	return control_call(UBLK_UPDATE_SIZE,
			    (struct ublk_command){ .id = id, .argument = sectors }, 0);
}

int ublk_control_stop(uint32_t id)
{
	node_remove('b', id); /* the kernel may give its number to any other disk */
	return control_call(UBLK_STOP_DEV, (struct ublk_command){ .id = id }, 0);
}

int ublk_control_delete(uint32_t id)
{
	const struct ublk_command command = { .id = id };

	/* The nodes go first, because the next device may get the same id. */
	node_remove('b', id);
	node_remove('c', id);

	int rc = control_call(UBLK_DEL_DEV_ASYNC, command, 0);

	if (rc != 0 && rc != -ENODEV) {
		/* An older kernel deletes the device at once too, but then waits for its users. */
		rc = control_call(UBLK_DEL_DEV, command, CONTROL_DELETE_WAIT_MS);
	}
	return rc == -ENODEV || rc == -ETIMEDOUT ? 0 : rc;
}

/* ---- after a killed vxiod ---- */

static void control_cleanup_one(uint32_t id)
{
	struct ublk_info info = { 0 };
	int rc = control_exchange(UBLK_GET_DEV_INFO, id, &info, sizeof(info));

	if (rc == 0 && info.server_mark == control_mark()) {
		rc = ublk_control_stop(id);
		rc = rc != 0 ? rc : ublk_control_delete(id);
	} else if (rc == 0 || rc == -ENODEV || rc == -ENOENT) {
		/* An administrator has deleted the device. Another program may have its id. */
		node_remove('b', id);
		node_remove('c', id);
		rc = 0;
	}
	if (rc != 0) {
		fprintf(stderr, "vxiod: cannot delete ublk device %u: %s\n", id, vx_strerror(rc));
	}
}

void ublk_control_cleanup(void)
{
	char pattern[PATH_MAX];
	glob_t found;

	snprintf(pattern, sizeof(pattern), "%s/" PATH_UBLK_NODE "c[0-9]*", path_device_dir());
	if (glob(pattern, GLOB_NOSORT, NULL, &found) != 0) {
		return;
	}
	for (size_t i = 0; i < found.gl_pathc; i++) {
		control_cleanup_one(
			(uint32_t)strtoul(strrchr(found.gl_pathv[i], 'c') + 1, NULL, 10));
	}
	globfree(&found);
}
