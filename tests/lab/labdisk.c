// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * labdisk - the shared disks of the test lab, with a cable per node that can be pulled
 *
 * A disk is one file. Each node reaches it through two loop devices of its own:
 *
 *	node a: "upper" loop -> "lower" loop -+
 *	                                      +-> disk file
 *	node b: "upper" loop -> "lower" loop -+
 *
 * The node opens the upper one only. To pull the cable of one node the lower one is moved past the
 * end of the file (reads end short) and made read-only (writes are refused); the upper one's driver
 * turns both into EIO, at once and also for those who have it open already. One loop device alone
 * would answer "end of file" and ENOSPC, which no broken disk does.
 *
 * All loop devices clear themselves when the last opener is gone; this process is that opener.
 *
 * The lab adds its own loop devices to the kernel. Each has an empty file, named by its number, in
 * the directory "loops" of the lab's state directory, which is the working directory of "hold",
 * "drain" and "forget". "drain" adds the devices of a node's volumes, and "forget" removes them all.
 */
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <inttypes.h>
#include <limits.h>
#include <linux/fs.h>
#include <linux/loop.h>
#include <sched.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/wait.h>
#include <unistd.h>

#define LOOP_MAJOR 7
#define WWID_PREFIX "wwid:" /* of the upper device's reference: the disk's identity (base/device/udid.h) */
#define LOOP_TRIES 200
#define NAME_SIZE 32
#define LOOP_FIRST 500000 /* above the numbers of vxiod, and far from what "losetup --find" offers */
#define LOOP_COUNT 500000
#define RECORDS "loops"
#define RECORDS_BEFORE "loops-before" /* the machine's devices at "lab up", as loopN */
#define PROCESSES_MAX 64

/* One line of the table: "NODE DISK UPPER LOWER BYTES"; UPPER and LOWER are minor numbers. */
struct cable {
	char node[NAME_SIZE];
	char disk[NAME_SIZE];
	unsigned int upper;
	unsigned int lower;
	uint64_t size_bytes;
};

static void die(const char *fmt, ...) __attribute__((noreturn, format(printf, 1, 2)));

static void die(const char *fmt, ...)
{
	va_list args;

	fputs("labdisk: ", stderr);
	va_start(args, fmt);
	vfprintf(stderr, fmt, args);
	va_end(args);
	fputc('\n', stderr);
	exit(1);
}

static void usage(FILE *to)
{
	fputs("usage: labdisk hold TABLE DEVDIR MARK NODE:DISK:FILE...\n"
	      "           make the loop devices, write TABLE, stay: they vanish with this process\n"
	      "       labdisk fail TABLE DEVDIR NODE DISK    pull NODE's cable to DISK: EIO\n"
	      "       labdisk heal TABLE DEVDIR NODE DISK    plug it in again\n"
	      "       labdisk protect TABLE DEVDIR NODE DISK refuse NODE's writes, until 'heal'\n"
	      "       labdisk uncache TABLE DEVDIR NODE DISK write and drop NODE's page cache\n"
	      "       labdisk drain TABLE DEVDIR NODE FD     wait until nothing is in flight; let go of loop\n"
	      "           devices that its vxiod made (FD: of the mounts of NODE)\n"
	      "       labdisk state TABLE DEVDIR NODE DISK   print 'ok', 'read-only' or 'failed'\n"
	      "       labdisk forget [MARK]                  remove the loop devices; 1: one is in use\n"
	      "DEVDIR is a private folder for device nodes; MARK tells whose devices they are.\n",
	      to);
}

/* Device nodes of our own, so that a /dev without new loop devices (a container's) is enough. */
static int loop_open(const char *devdir, unsigned int minor_number)
{
	char path[PATH_MAX];
	int fd;

	if (snprintf(path, sizeof(path), "%s/loop%u", devdir, minor_number) >= (int)sizeof(path)) {
		die("%s: name too long", devdir);
	}
	if (mknod(path, S_IFBLK | 0600, makedev(LOOP_MAJOR, minor_number)) != 0 &&
	    errno != EEXIST) {
		die("%s: cannot make the device node: %s", path, strerror(errno));
	}
	fd = open(path, O_RDWR | O_CLOEXEC);
	if (fd < 0 && errno != ENXIO) {
		die("%s: cannot open: %s", path, strerror(errno));
	}
	return fd;
}

/* Adds a loop device. Its record comes first, so that an interrupted start leaves none unrecorded. */
static int loop_add(int control)
{
	for (;;) {
		char record[NAME_SIZE];
		unsigned int number;

		if (getrandom(&number, sizeof(number), 0) < 0) {
			die("getrandom: %s", strerror(errno));
		}
		number = LOOP_FIRST + number % LOOP_COUNT;
		snprintf(record, sizeof(record), RECORDS "/%u", number);

		bool recorded = mknod(record, S_IFREG | 0600, 0) == 0;

		if (recorded && ioctl(control, LOOP_CTL_ADD, number) >= 0) {
			return (int)number;
		}
		if (errno != EEXIST) {
			die("cannot add loop%u: %s", number, strerror(errno));
		}
		if (recorded) {
			unlink(record);
		}
	}
}

/* Binds a new loop device to backing_fd; returns it open and its minor number. */
static int loop_create(const char *devdir, int backing_fd, const char *mark,
		       unsigned int *out_minor)
{
	const char *sector = getenv("LAB_SECTOR");
	struct loop_config config = {
		.fd = (uint32_t)backing_fd,
		.block_size = sector != NULL ? (uint32_t)atoi(sector) : 512,
		.info.lo_flags = LO_FLAGS_AUTOCLEAR | LO_FLAGS_DIRECT_IO,
	};
	int control;
	int tries;

	snprintf((char *)config.info.lo_file_name, sizeof(config.info.lo_file_name), "%s", mark);
	control = open("/dev/loop-control", O_RDWR | O_CLOEXEC);
	if (control < 0) {
		die("/dev/loop-control: %s", strerror(errno));
	}
	for (tries = 0; tries < LOOP_TRIES; tries++) {
		int minor_number = loop_add(control);
		int fd = loop_open(devdir, (unsigned int)minor_number);

		if (fd >= 0 && ioctl(fd, LOOP_CONFIGURE, &config) == 0) {
			close(control);
			*out_minor = (unsigned int)minor_number;
			return fd;
		}
		/* Someone else (another lab) was quicker: take the next. */
		if (fd >= 0 && errno != EBUSY && errno != ENXIO) {
			die("loop%d: %s", minor_number, strerror(errno));
		}
		if (fd >= 0) {
			close(fd);
		}
		usleep(10000);
	}
	die("no free loop device after %d tries", LOOP_TRIES);
}

/* The open loop devices stay with the process on purpose. */
static struct cable cable_create(const char *devdir, const char *mark, char *spec)
{
	struct cable cable = { 0 };
	struct stat st;
	char *save = NULL;
	char *node = strtok_r(spec, ":", &save);
	char *disk = strtok_r(NULL, ":", &save);
	char *path = strtok_r(NULL, "", &save);
	char wwid[LO_NAME_SIZE];
	int file_fd, lower_fd;

	if (!path || strlen(node) >= NAME_SIZE || strlen(disk) >= NAME_SIZE) {
		die("a disk is given as NODE:DISK:FILE");
	}
	file_fd = open(path, O_RDWR | O_CLOEXEC);
	if (file_fd < 0 || fstat(file_fd, &st) != 0) {
		die("%s: %s", path, strerror(errno));
	}
	strcpy(cable.node, node);
	strcpy(cable.disk, disk);
	cable.size_bytes = (uint64_t)st.st_size;
	lower_fd = loop_create(devdir, file_fd, mark, &cable.lower);
	snprintf(wwid, sizeof(wwid), WWID_PREFIX "%s-%s", mark, disk);
	loop_create(devdir, lower_fd, wwid, &cable.upper);
	close(file_fd);
	return cable;
}

static void hold(const char *table, const char *devdir, const char *mark, int count, char **specs)
{
	char tmp[PATH_MAX];
	FILE *out;
	int i;

	if (snprintf(tmp, sizeof(tmp), "%s.new", table) >= (int)sizeof(tmp)) {
		die("%s: name too long", table);
	}
	out = fopen(tmp, "we");
	if (!out) {
		die("%s: %s", tmp, strerror(errno));
	}
	for (i = 0; i < count; i++) {
		struct cable cable = cable_create(devdir, mark, specs[i]);

		fprintf(out, "%s %s %u %u %" PRIu64 "\n", cable.node, cable.disk, cable.upper,
			cable.lower, cable.size_bytes);
	}
	if (fclose(out) != 0 || rename(tmp, table) != 0) {
		die("%s: %s", table, strerror(errno));
	}
	for (;;) {
		pause();
	}
}

/*
 * Opens a device whose state is read and set again: one of us at a time. Without that a power-off that drains the
 * disks of a node could undo a "heal".
 */
static int loop_open_alone(const char *devdir, unsigned int minor_number)
{
	int fd = loop_open(devdir, minor_number);

	if (fd >= 0 && flock(fd, LOCK_EX) != 0) {
		die("loop%u: cannot lock: %s", minor_number, strerror(errno));
	}
	return fd;
}

/* Moving the lower device also waits for what is in flight in it: the driver freezes its queue. */
static void cable_set(const char *devdir, const struct cable *cable, bool failed)
{
	struct loop_info64 info;
	int read_only = failed;
	int lower_fd = loop_open_alone(devdir, cable->lower);
	int upper_fd = loop_open(devdir, cable->upper);

	if (lower_fd < 0 || upper_fd < 0 || ioctl(lower_fd, LOOP_GET_STATUS64, &info) != 0) {
		die("the disks are gone: %s", strerror(errno));
	}
	info.lo_offset = failed ? cable->size_bytes : 0;
	if (ioctl(lower_fd, BLKROSET, &read_only) != 0 ||
	    ioctl(lower_fd, LOOP_SET_STATUS64, &info) != 0) {
		die("loop%u: %s", cable->lower, strerror(errno));
	}
	/* What the node has in its page cache must not hide the failure. */
	if (ioctl(upper_fd, BLKFLSBUF, 0) != 0) {
		die("loop%u: cannot drop the cache: %s", cable->upper, strerror(errno));
	}
	close(lower_fd);
	close(upper_fd);
}

/*
 * Sets what is set already: nothing changes, but the queue is frozen for a moment, i.e. empty once.
 */
static void loop_drain(const char *devdir, unsigned int minor_number)
{
	struct loop_info64 info;
	int fd = loop_open_alone(devdir, minor_number);

	if (fd < 0 || ioctl(fd, LOOP_GET_STATUS64, &info) != 0 ||
	    ioctl(fd, LOOP_SET_STATUS64, &info) != 0) {
		die("loop%u: cannot drain: %s", minor_number, strerror(errno));
	}
	close(fd);
}

/* The node's device still looks writable, as a LUN does that the array has just write-protected. */
static void cable_protect(const char *devdir, const struct cable *cable)
{
	const int read_only = 1;
	int fd = loop_open_alone(devdir, cable->lower);

	if (fd < 0 || ioctl(fd, BLKROSET, &read_only) != 0) {
		die("loop%u: %s", cable->lower, strerror(errno));
	}
	close(fd);
	loop_drain(devdir, cable->upper);
}

static void cable_uncache(const char *devdir, const struct cable *cable)
{
	int fd = loop_open(devdir, cable->upper);

	if (fd < 0 || ioctl(fd, BLKFLSBUF, 0) != 0) {
		die("loop%u: cannot drop the cache: %s", cable->upper, strerror(errno));
	}
	close(fd);
}

static void cable_print(const char *devdir, const struct cable *cable)
{
	int read_only;
	struct loop_info64 info;
	int fd = loop_open(devdir, cable->lower);

	if (fd < 0 || ioctl(fd, LOOP_GET_STATUS64, &info) != 0 || ioctl(fd, BLKROGET, &read_only) != 0) {
		die("the disks are gone: %s", strerror(errno));
	}
	puts(info.lo_offset ? "failed" : read_only ? "read-only" : "ok");
	close(fd);
}

static int each_cable(const char *verb, const char *table, const char *devdir, const char *node,
		      const char *disk)
{
	FILE *in = fopen(table, "re");
	struct cable cable;
	int found = 0;

	if (!in) {
		die("%s: %s", table, strerror(errno));
	}
	while (fscanf(in, "%31s %31s %u %u %" SCNu64, cable.node, cable.disk, &cable.upper,
		      &cable.lower, &cable.size_bytes) == 5) {
		if (strcmp(cable.node, node) != 0 || (disk && strcmp(cable.disk, disk) != 0)) {
			continue;
		}
		found++;
		if (strcmp(verb, "fail") == 0) {
			cable_set(devdir, &cable, true);
		} else if (strcmp(verb, "heal") == 0) {
			cable_set(devdir, &cable, false);
		} else if (strcmp(verb, "state") == 0) {
			cable_print(devdir, &cable);
		} else if (strcmp(verb, "protect") == 0) {
			cable_protect(devdir, &cable);
		} else if (strcmp(verb, "uncache") == 0) {
			cable_uncache(devdir, &cable);
		} else {
			cable_uncache(devdir, &cable); /* or the kernel would write dirty pages later */
			loop_drain(devdir, cable.upper);
			loop_drain(devdir, cable.lower);
		}
	}
	fclose(in);
	if (!found && disk) {
		die("node %s has no disk %s", node, disk);
	}
	return 0;
}

/*
 * Calls fn() for each path that matches, in several processes, because the loop driver sleeps for tens of
 * milliseconds in each call. Returns true if all calls did.
 */
static bool each_path(const char *pattern, bool (*fn)(const char *path, const void *ctx), const void *ctx)
{
	bool ok = true;
	glob_t found;
	int status;

	if (glob(pattern, GLOB_BRACE | GLOB_NOSORT, NULL, &found) != 0) {
		return true;
	}
	for (size_t first = 0; first < found.gl_pathc && first < PROCESSES_MAX; first++) {
		pid_t pid = fork();

		if (pid < 0) {
			die("fork: %s", strerror(errno));
		}
		if (pid == 0) {
			for (size_t i = first; i < found.gl_pathc; i += PROCESSES_MAX) {
				ok = fn(found.gl_pathv[i], ctx) && ok;
			}
			_exit(ok ? 0 : 1);
		}
	}
	while (wait(&status) > 0) {
		ok = ok && status == 0;
	}
	globfree(&found);
	return ok;
}

static unsigned int record_number(const char *path)
{
	return (unsigned int)strtoul(strrchr(path, '/') + 1, NULL, 10);
}

/*
 * Has another program bound the device since? A device on a dead FUSE file has no status. It is detached here, because
 * release() misses it if the node lost power at a moment when the device had no name in its /dev.
 */
static bool loop_is_foreign(const char *mark, unsigned int number)
{
	struct loop_info64 info = { 0 };
	char path[NAME_SIZE];
	bool bound;
	int fd;

	snprintf(path, sizeof(path), "/dev/loop%u", number);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0) {
		return false;
	}
	bound = ioctl(fd, LOOP_GET_STATUS64, &info) == 0;
	if (!bound && errno == ENOTCONN) {
		(void)ioctl(fd, LOOP_CLR_FD);
	}
	close(fd);
	return bound && strstr((const char *)info.lo_file_name, mark) == NULL;
}

/* Returns false while the lab still uses the device. Without a mark, any busy device counts as that. */
static bool loop_forget(const char *record, const void *mark)
{
	unsigned int number = record_number(record);
	int control = open("/dev/loop-control", O_RDWR | O_CLOEXEC);
	bool busy;

	if (control < 0) {
		die("/dev/loop-control: %s", strerror(errno));
	}
	busy = ioctl(control, LOOP_CTL_REMOVE, number) < 0 && errno != ENODEV;
	if (busy && errno != EBUSY) {
		die("loop%u: cannot remove: %s", number, strerror(errno));
	}
	close(control);
	if (busy && mark != NULL && loop_is_foreign(mark, number)) {
		fprintf(stderr, "labdisk: loop%u stays, because another program has bound it\n", number);
		busy = false;
	}
	return !busy && unlink(record) == 0;
}

/* One process at a time: during an attempt to remove a busy device, the kernel answers a second one with ENODEV. */
static int forget(const char *mark)
{
	int lock = open(RECORDS, O_RDONLY | O_CLOEXEC);

	if (lock < 0 || flock(lock, LOCK_EX) != 0) {
		die(RECORDS ": %s", strerror(errno));
	}
	return each_path(RECORDS "/*", loop_forget, mark) ? 0 : 1;
}

static void record_add(int state_fd, unsigned int number)
{
	char record[NAME_SIZE];

	snprintf(record, sizeof(record), RECORDS "/%u", number);
	if (mknodat(state_fd, record, S_IFREG | 0600, 0) != 0 && errno != EEXIST) {
		die("%s: %s", record, strerror(errno));
	}
}

/* Takes over a record of vxiod (volio/front/loop/loop_registry.h). */
static bool volume_record(const char *path, const void *state_fd)
{
	record_add(*(const int *)state_fd, record_number(path));
	return true;
}

/* Older releases of vxiod keep no records. Their device is the lab's if the machine did not have it before. */
static bool volume_detach(const char *path, const void *ctx)
{
	const int *state_fd = ctx;
	char before[NAME_SIZE];
	struct stat st;
	int fd;

	if (lstat(path, &st) != 0 || !S_ISBLK(st.st_mode) || major(st.st_rdev) != LOOP_MAJOR) {
		return true;
	}
	snprintf(before, sizeof(before), RECORDS_BEFORE "/loop%u", minor(st.st_rdev));
	if (faccessat(*state_fd, before, F_OK, 0) != 0) {
		record_add(*state_fd, minor(st.st_rdev));
	}
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd >= 0 && ioctl(fd, LOOP_CLR_FD) != 0 && errno != ENXIO) {
		die("%s: %s", path, strerror(errno));
	}
	if (fd >= 0) {
		close(fd);
	}
	return true;
}

/*
 * Block devices of volumes (volio/front/front_block.c) belong to the machine and would outlive their node. They are found by
 * their names in its /dev.
 */
static int release(int mounts_fd)
{
	int state_fd = open(".", O_PATH | O_CLOEXEC);
	struct stat machine, node;

	if (state_fd < 0 || stat("/dev", &machine) != 0 || setns(mounts_fd, CLONE_NEWNS) != 0) {
		die("the mounts of the node: %s", strerror(errno));
	}
	if (stat("/dev", &node) != 0 || node.st_dev == machine.st_dev) {
		return 0; /* the node lost power before it had its own root */
	}
	return each_path("/run/vxha/vxiod.loops/*", volume_record, &state_fd) &&
	       each_path("/dev/vx/{.block,blk}/*/{,.}[!.]*", volume_detach, &state_fd) ? 0 : 1;
}

int main(int argc, char **argv)
{
	const char *verb = argc > 1 ? argv[1] : "";

	if (strcmp(verb, "--help") == 0) {
		usage(stdout);
		return 0;
	}
	if (strcmp(verb, "hold") == 0 && argc >= 5) {
		hold(argv[2], argv[3], argv[4], argc - 5, argv + 5);
	}
	if (strcmp(verb, "forget") == 0 && argc <= 3) {
		return forget(argv[2]);
	}
	if ((strcmp(verb, "fail") == 0 || strcmp(verb, "heal") == 0 ||
	     strcmp(verb, "protect") == 0 || strcmp(verb, "uncache") == 0 ||
	     strcmp(verb, "state") == 0) && argc == 6) {
		return each_cable(verb, argv[2], argv[3], argv[4], argv[5]);
	}
	if (strcmp(verb, "drain") == 0 && argc == 6) {
		if (access(argv[2], F_OK) == 0) {
			each_cable(verb, argv[2], argv[3], argv[4], NULL);
		}
		return release(atoi(argv[5]));
	}
	usage(stderr);
	return 2;
}
