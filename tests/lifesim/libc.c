// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The calls of libc that would reach the real machine, block, or differ between two runs. The
 * linker redirects those that LIFE_WRAP in simulators.mk names. The files of the hosts are real.
 */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#include "base/log.h"
#include "base/loop.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/wrap.h"

#define BOOT_ID_FD INT_MAX /* vxconfigd reads that file for each request. */

/* ---- disks and eventfds ---- */

WRAP(int, open, const char *path, int flags, mode_t mode)
{
	if (strncmp(path, "/proc/0/", strlen("/proc/0/")) == 0) { /* Applications have pid 0. */
		errno = ENOENT;
		return -1;
	}
	if (strcmp(path, "/proc/sys/kernel/random/boot_id") == 0) {
		return BOOT_ID_FD;
	}

	struct san_disk *disk = san_disk_at_path(path);
	int fd = disk != NULL ? dup(disk->fd) : __real_open(path, flags, mode);

	if (fd >= 0 && disk != NULL) {
		san_attach(fd, disk);
	}
	return fd;
}

WRAP(int, close, int fd)
{
	if (san_disk_of_fd(fd) != NULL) {
		san_attach(fd, NULL);
	}
	return fd >= EVENTFD_FIRST ? 0 : __real_close(fd);
}

/* All simulated processes share the descriptors of the real one. */
WRAP(int, close_range, unsigned int first, unsigned int last, int flags)
{
	(void)first, (void)last, (void)flags;
	return 0;
}

static int transfer(enum san_op op, int fd, const void *data, size_t length, off_t offset)
{
	int result = san_transfer(
		(struct san_io){ op, fd, (void *)data, offset, length, .is_durable = false });

	if (result < 0) {
		errno = -result;
		return -1;
	}
	return result;
}

WRAP(ssize_t, pread, int fd, void *data, size_t length, off_t offset)
{
	return san_disk_of_fd(fd) != NULL ? transfer(SAN_READ, fd, data, length, offset)
					  : __real_pread(fd, data, length, offset);
}

WRAP(ssize_t, pwrite, int fd, const void *data, size_t length, off_t offset)
{
	return san_disk_of_fd(fd) != NULL ? transfer(SAN_WRITE, fd, data, length, offset)
					  : __real_pwrite(fd, data, length, offset);
}

/* vxconfigd uses it for one durable block of a disk. */
WRAP(ssize_t, pwritev2, int fd, const struct iovec *vector, int count, off_t offset, int flags)
{
	if (san_disk_of_fd(fd) == NULL || count != 1) {
		return __real_pwritev2(fd, vector, count, offset, flags);
	}
	return transfer(SAN_WRITE, fd, vector->iov_base, vector->iov_len, offset);
}

WRAP(int, fallocate, int fd, int mode, off_t offset, off_t length)
{
	return san_disk_of_fd(fd) != NULL ? transfer(SAN_WRITE, fd, NULL, length, offset)
					  : __real_fallocate(fd, mode, offset, length);
}

WRAP(int, fdatasync, int fd)
{
	if (fd < 0) {
		return __real_fdatasync(fd);
	}
	return san_disk_of_fd(fd) != NULL ? transfer(SAN_FLUSH, fd, NULL, 0, 0) : 0;
}

WRAP(int, fsync, int fd)
{
	return __wrap_fdatasync(fd);
}

WRAP(int, eventfd, unsigned int count, int flags)
{
	(void)count, (void)flags;
	return eventfd_make();
}

WRAP(ssize_t, read, int fd, void *data, size_t length)
{
	if (fd == BOOT_ID_FD) {
		memset(data, 'b', length);
	}
	return fd >= EVENTFD_FIRST ? (ssize_t)length : __real_read(fd, data, length);
}

WRAP(ssize_t, write, int fd, const void *data, size_t length)
{
	if (fd < EVENTFD_FIRST) {
		return __real_write(fd, data, length);
	}
	eventfd_signal(fd);
	return (ssize_t)length;
}

/* ---- a worker of vxiod waits for a remote disk; the semaphore's memory holds the thread ---- */

WRAP(int, sem_wait, sem_t *semaphore)
{
	struct thread *thread = thread_self();

	memcpy(semaphore, (void *)&thread, sizeof(struct thread *));
	thread_wait(FOREVER);
	return 0;
}

WRAP(int, sem_post, sem_t *semaphore)
{
	struct thread *thread = NULL;

	memcpy((void *)&thread, semaphore, sizeof(struct thread *));
	thread_wake(thread);
	return 0;
}

/* ---- time and chance ---- */

WRAP(int, poll, struct pollfd *fds, nfds_t count, int timeout_ms)
{
	if (count > 0) {
		return __real_poll(fds, count, 0);
	}
	thread_sleep((uint64_t)timeout_ms * MS);
	return 0;
}

WRAP(int, usleep, useconds_t delay_us)
{
	thread_sleep(delay_us);
	return 0;
}

WRAP(unsigned int, sleep, unsigned int seconds)
{
	thread_sleep(seconds * SECONDS);
	return 0;
}

/* Transaction ids compare CLOCK_BOOTTIME if the boot id is the same, as it is for all hosts here.
 */
WRAP(int, clock_gettime, clockid_t clock, struct timespec *out)
{
	if (world.running == NULL) {
		return __real_clock_gettime(clock, out);
	}

	uint64_t now_us = clock == CLOCK_REALTIME   ? clock_wall_ms() * MS
			  : clock == CLOCK_BOOTTIME ? world.now_us
						    : clock_us();

	*out = (struct timespec){ (time_t)(now_us / SECONDS), (long)(now_us % SECONDS * 1000) };
	return 0;
}

WRAP(ssize_t, getrandom, void *data, size_t length, unsigned int)
{
	for (size_t i = 0; i < length; i++) {
		((uint8_t *)data)[i] = (uint8_t)random_below(FOR_IDS, 256);
	}
	return (ssize_t)length;
}

/* ---- the process and its host ---- */

WRAP(pid_t, getpid, void)
{
	return world.running != NULL ? world.running->pid : __real_getpid();
}

/* A real child would play the rest of the run a second time, in the same state directories. */
WRAP(pid_t, fork, void)
{
	if (world.running == NULL) {
		return __real_fork();
	}
	errno = EAGAIN;
	return -1;
}

/* A simulated pid must never reach the real kernel. */
WRAP(int, kill, pid_t pid, int signal)
{
	for (struct process *process = LIST_FIRST(&world.processes); process != NULL;
	     process = LIST_NEXT(process, link)) {
		if (process->pid == pid) {
			process_kill(signal != 0 ? process : NULL);
			return 0;
		}
	}
	errno = ESRCH;
	return -1;
}

WRAP(int, reboot, int how)
{
	world_fail("CRASH a daemon resets its host (%#x)", (unsigned int)how);
}

WRAP(int, gethostname, char *out, size_t size)
{
	snprintf(out, size, "%s", world.running->host->name);
	return 0;
}

/* The hosts give their administrator root, whoever runs the simulator. */
WRAP(uid_t, geteuid, void)
{
	return 0;
}

WRAP(int, sigprocmask, int how, const sigset_t *, sigset_t *out_old)
{
	return __real_sigprocmask(how, NULL, out_old);
}

WRAP(int, mlock2, const void *memory, size_t length, unsigned int flags)
{
	(void)memory, (void)length, (void)flags;
	return 0;
}

/* ---- libqb's log becomes the trace ---- */

WRAP(struct qb_log_callsite *, qb_log_callsite_get2, const char *message_id, const char *function,
     const char *file, const char *format, uint8_t priority, uint32_t line, uint32_t tags)
{
	static struct qb_log_callsite site;

	(void)message_id, (void)function, (void)file, (void)line, (void)tags;
	site.format = format;
	site.priority = priority;
	return &site;
}

WRAP(void, qb_log_real_, struct qb_log_callsite *site, ...)
{
	va_list args;

	va_start(args, site);
	world_log(site->priority >= LOG_DEBUG, site->format, args);
	va_end(args);
}
