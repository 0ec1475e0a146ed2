// SPDX-License-Identifier: GPL-2.0-or-later
/* Adds loop devices to the kernel, records them, and removes them. */
#include "volio/front/loop/loop_registry.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <linux/loop.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/device/sysfs.h"

#define DIRECTORY "%s/vxiod.loops"
#define RELEASED ".released"

/*
 * LOOP_CTL_GET_FREE returns the lowest free device, so other programs rarely get one of this range.
 * A random choice needs no search, and makes it unlikely that a number is soon used again.
 */
#define MINOR_FIRST 100000
#define MINOR_COUNT 400000

/* A removal sleeps for tens of milliseconds in RCU grace periods, which parallel ones share. */
#define SWEEP_THREADS 64
#define SWEEP_STACK_BYTES (128 * 1024) /* the memory of vxiod is locked */

/* udev opens a device for a moment after its detach. */
#define CLEANUP_TRIES 5
#define CLEANUP_PAUSE_US 20000

struct sweep {
	glob_t records;
	int control_fd;
	int minors_per_device;
	atomic_size_t next_index;
	atomic_size_t removed_count;
};

static void record_path(int minor_number, const char *state, char *out_path)
{
	snprintf(out_path, PATH_MAX, DIRECTORY "/%d%s", path_run_dir(), minor_number, state);
}

static int record_minor(const char *path)
{
	return (int)strtol(strrchr(path, '/') + 1, NULL, 10);
}

static int records_find(const char *state, glob_t *out_records)
{
	char pattern[PATH_MAX];

	snprintf(pattern, sizeof(pattern), DIRECTORY "/[1-9]*[0-9]%s", path_run_dir(), state);
	return glob(pattern, GLOB_NOSORT, NULL, out_records);
}

/* Keeps a sweep and a retain apart. Returns the descriptor that holds the lock, or -errno. */
static int records_lock(void)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), DIRECTORY, path_run_dir());

	int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fd < 0) {
		return -errno;
	}
	(void)TEMP_FAILURE_RETRY(flock(fd, LOCK_EX));
	return fd;
}

/* The driver may reserve minor numbers for partitions. The control device counts whole devices. */
static int minors_per_device(void)
{
	char text[16];

	if (!sysfs_read("/sys/module/loop/parameters", "max_part", text, sizeof(text))) {
		return 1;
	}
	return (int)strtol(text, NULL, 10) + 1;
}

int loop_registry_add(int control_fd)
{
	char path[PATH_MAX];
	unsigned int choice;

	snprintf(path, sizeof(path), DIRECTORY, path_run_dir());
	if ((mkdir(path, 0700) != 0 && errno != EEXIST) ||
	    getrandom(&choice, sizeof(choice), 0) < 0) {
		return -errno;
	}

	int minors = minors_per_device();
	int index = (MINOR_FIRST + (int)(choice % MINOR_COUNT)) / minors;

	record_path(index * minors, RELEASED, path);
	if (access(path, F_OK) == 0) {
		return -EEXIST;
	}
	record_path(index * minors, "", path);
	if (mknod(path, S_IFREG | 0600, 0) != 0) {
		return -errno;
	}
	if (ioctl(control_fd, LOOP_CTL_ADD, index) < 0) {
		int error = errno;

		(void)unlink(path);
		return -error;
	}
	return index * minors;
}

void loop_registry_release(int minor_number)
{
	char used[PATH_MAX], released[PATH_MAX];

	record_path(minor_number, "", used);
	record_path(minor_number, RELEASED, released);
	(void)rename(used, released);
}

bool loop_registry_retain(int minor_number)
{
	char used[PATH_MAX], released[PATH_MAX];
	int lock_fd = records_lock();

	if (lock_fd < 0) {
		return false;
	}
	record_path(minor_number, "", used);
	record_path(minor_number, RELEASED, released);
	(void)rename(released, used);
	close(lock_fd);
	return access(used, F_OK) == 0;
}

/* The kernel refuses with EBUSY to remove a device that is bound or open. */
static void *sweep_thread(void *ctx)
{
	struct sweep *sweep = ctx;
	size_t i;

	while ((i = atomic_fetch_add(&sweep->next_index, 1)) < sweep->records.gl_pathc) {
		const char *path = sweep->records.gl_pathv[i];
		int index = record_minor(path) / sweep->minors_per_device;

		if (ioctl(sweep->control_fd, LOOP_CTL_REMOVE, index) >= 0 || errno == ENODEV) {
			(void)unlink(path);
			atomic_fetch_add(&sweep->removed_count, 1);
		}
	}
	return NULL;
}

/* The calling thread takes part, so the sweep works even if no thread can be started. */
static bool sweep_run(struct sweep *sweep)
{
	pthread_t threads[SWEEP_THREADS];
	pthread_attr_t attr;
	size_t count = 0;

	sweep->minors_per_device = minors_per_device();
	sweep->control_fd = open(LOOP_CONTROL_PATH, O_RDWR | O_CLOEXEC);
	if (sweep->control_fd < 0) {
		return false;
	}
	pthread_attr_init(&attr);
	pthread_attr_setstacksize(&attr, SWEEP_STACK_BYTES);
	while (count < SWEEP_THREADS && count + 1 < sweep->records.gl_pathc &&
	       pthread_create(&threads[count], &attr, sweep_thread, sweep) == 0) {
		count++;
	}
	pthread_attr_destroy(&attr);
	sweep_thread(sweep);
	while (count > 0) {
		pthread_join(threads[--count], NULL);
	}
	close(sweep->control_fd);
	return atomic_load(&sweep->removed_count) == sweep->records.gl_pathc;
}

bool loop_registry_sweep(void)
{
	struct sweep sweep = { 0 };
	int lock_fd = records_lock();

	if (lock_fd < 0) {
		return lock_fd == -ENOENT;
	}

	int rc = records_find(RELEASED, &sweep.records);
	bool complete = rc == GLOB_NOMATCH || (rc == 0 && sweep_run(&sweep));

	globfree(&sweep.records);
	close(lock_fd);
	return complete;
}

void loop_registry_cleanup(void)
{
	glob_t records;

	if (records_find("", &records) == 0) {
		for (size_t i = 0; i < records.gl_pathc; i++) {
			loop_registry_release(record_minor(records.gl_pathv[i]));
		}
		globfree(&records);
	}
	for (int tries = 1; !loop_registry_sweep() && tries < CLEANUP_TRIES; tries++) {
		usleep(CLEANUP_PAUSE_US);
	}
}
