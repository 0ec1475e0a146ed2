// SPDX-License-Identifier: GPL-2.0-or-later
/* The one place that starts a child process. */
#include "base/process/spawn.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/loop.h"
#include "base/process/pidfd.h"

#define POLL_MS 5 /* where the kernel gives no process descriptor */

static int program_set_descriptors(const struct spawn *spawn, posix_spawn_file_actions_t *actions)
{
	int rc = 0;

	for (int fd = 0; rc == 0 && fd <= STDERR_FILENO; fd++) {
		if (spawn->fd[fd] == SPAWN_NULL) {
			rc = posix_spawn_file_actions_addopen(actions, fd, "/dev/null", O_RDWR, 0);
		} else if (spawn->fd[fd] != SPAWN_KEEP) {
			rc = posix_spawn_file_actions_adddup2(actions, spawn->fd[fd], fd);
		}
	}
	return rc ?: posix_spawn_file_actions_addclosefrom_np(actions, STDERR_FILENO + 1);
}

static int program_start(const struct spawn *spawn, pid_t *out_pid)
{
	posix_spawn_file_actions_t actions;
	posix_spawnattr_t attributes;
	sigset_t all, none;

	sigfillset(&all);
	sigemptyset(&none);
	posix_spawn_file_actions_init(&actions);
	posix_spawnattr_init(&attributes);
	posix_spawnattr_setsigdefault(&attributes, spawn->blocked != NULL ? &none : &all);
	posix_spawnattr_setsigmask(&attributes, spawn->blocked ?: &none);
	posix_spawnattr_setflags(&attributes,
				 POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK |
					 (spawn->has_own_group ? POSIX_SPAWN_SETPGROUP : 0));

	int rc = program_set_descriptors(spawn, &actions)
			 ?: posix_spawnp(out_pid, spawn->path ?: spawn->argv[0], &actions,
					 &attributes, (char *const *)spawn->argv,
					 spawn->environment ?: environ);

	posix_spawnattr_destroy(&attributes);
	posix_spawn_file_actions_destroy(&actions);
	return -rc;
}

static int function_run(const struct spawn *spawn, pid_t parent)
{
	if (!spawn->outlives_caller &&
	    (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent)) {
		return SPAWN_NOT_RUN;
	}
	for (int fd = 0; fd <= STDERR_FILENO; fd++) {
		int from = spawn->fd[fd] == SPAWN_NULL ? open("/dev/null", O_RDWR) : spawn->fd[fd];

		/* If from is fd already, dup2() leaves it marked close-on-exec. */
		if (spawn->fd[fd] != SPAWN_KEEP &&
		    (from < 0 || dup2(from, fd) < 0 || fcntl(fd, F_SETFD, 0) != 0)) {
			return SPAWN_NOT_RUN;
		}
	}
	closefrom(STDERR_FILENO + 1);

	int status = spawn->run(spawn->ctx);

	fflush(stdout);
	return status;
}

int spawn_start(const struct spawn *spawn, pid_t *out_pid)
{
	if (spawn->run == NULL) {
		return program_start(spawn, out_pid);
	}
	fflush(stdout); /* The child must not print the caller's output again. */

	pid_t parent = getpid(), pid = fork();

	if (pid == 0) {
		_exit(function_run(spawn, parent));
	}
	if (pid < 0) {
		return -errno;
	}
	*out_pid = pid;
	return 0;
}

bool spawn_wait(pid_t pid, int timeout_ms, int *out_status)
{
	struct pollfd end = { .fd = timeout_ms > 0 ? pidfd_of(pid) : -1, .events = POLLIN };
	uint64_t end_ms = clock_ms() + (uint64_t)timeout_ms;
	int status = SIGKILL; /* in case the child was reaped elsewhere */
	pid_t ended = 0;

	for (;;) {
		ended = (pid_t)TEMP_FAILURE_RETRY(
			waitpid(pid, &status, timeout_ms < 0 ? 0 : WNOHANG));

		uint64_t now_ms = clock_ms();

		if (ended != 0 || now_ms >= end_ms) {
			break;
		}
		poll(&end, 1, end.fd >= 0 ? (int)(end_ms - now_ms) : POLL_MS);
	}
	if (end.fd >= 0) {
		close(end.fd);
	}
	if (ended != 0 && out_status != NULL) {
		*out_status = WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
	}
	return ended != 0;
}
