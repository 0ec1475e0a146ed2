// SPDX-License-Identifier: GPL-2.0-or-later
/* A program that was started. */
#include "base/process/child.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/process/oom.h"
#include "base/process/pidfd.h"
#include "base/process/spawn.h"
#include "base/proto.h"

#define CHILD_PATH "/usr/sbin:/usr/bin:/sbin:/bin"
#define CHILD_PATH_MAX 4096
#define CHILD_ENVIRONMENT_MAX 16

struct child {
	struct loop *loop;
	void (*ended)(void *ctx, const struct child_end *end);
	void *ctx;
	int pid_fd;
	int output_fd; /* -1: the child has a socket */
	struct loop_timer timer;
	bool timed_out;
	char output[VX_TOOL_OUTPUT_MAX + 1];
};

static void child_free(struct child *child)
{
	loop_timer_cancel(&child->timer);
	if (child->output_fd >= 0) {
		close(child->output_fd);
	}
	if (child->pid_fd >= 0) {
		loop_fd_del(child->loop, child->pid_fd);
		close(child->pid_fd);
	}
	free(child);
}

/*
 * The output goes to memory that cannot grow, not to a pipe: nobody has to read while the child
 * runs, and it is not killed by SIGPIPE when we end before it.
 */
static int child_output_open(void)
{
	int fd = memfd_create("vxha-tool", MFD_CLOEXEC | MFD_ALLOW_SEALING);

	if (fd < 0) {
		return -errno;
	}
	if (ftruncate(fd, VX_TOOL_OUTPUT_MAX) != 0 ||
	    fcntl(fd, F_ADD_SEALS, F_SEAL_GROW | F_SEAL_SHRINK) != 0) {
		int error = errno;

		close(fd);
		return -error;
	}
	return fd;
}

static void child_output_read(struct child *child)
{
	/* the file position is shared with the child: it is the length of what it wrote */
	off_t length = lseek(child->output_fd, 0, SEEK_CUR);
	ssize_t got = pread(child->output_fd, child->output, VX_TOOL_OUTPUT_MAX, 0);

	length = length < got ? length : got;
	child->output[length > 0 ? length : 0] = '\0';
}

static void child_on_end(void *ctx, int revents)
{
	struct child *child = ctx;
	siginfo_t info = { 0 };
	struct child_end end = { .status = -SIGKILL };

	(void)revents;
	if (waitid(PIDFD_ID_TYPE, (id_t)child->pid_fd, &info, WEXITED | WNOHANG) == 0) {
		if (info.si_pid == 0) {
			return;
		}
		end.status = info.si_code == CLD_EXITED ? info.si_status : -info.si_status;
	}
	if (child->output_fd >= 0) {
		child_output_read(child);
	}
	end.output = child->output;
	end.timed_out = child->timed_out;
	child->ended(child->ctx, &end);
	child_free(child);
}

void child_kill(struct child *child)
{
	(void)pidfd_kill(child->pid_fd, SIGKILL); /* It fails if the child has ended. */
}

void child_forget(struct child *child)
{
	if (child != NULL) {
		child_free(child);
	}
}

static void child_on_timeout(void *ctx)
{
	struct child *child = ctx;

	child->timed_out = true;
	child_kill(child);
}

/* A tool does not inherit our environment, but for where the files of vxha are (base/paths.h). */
static void child_environment(char *path, char *out[CHILD_ENVIRONMENT_MAX])
{
	const char *own_path = getenv("PATH");
	size_t count = 0;

	snprintf(path, CHILD_PATH_MAX, "PATH=%s", own_path != NULL ? own_path : CHILD_PATH);
	out[count++] = path;
	out[count++] = (char *)(uintptr_t) "LC_ALL=C";
	for (char **own = environ; *own != NULL && count < CHILD_ENVIRONMENT_MAX - 1; own++) {
		if (strncmp(*own, "VXHA_", strlen("VXHA_")) == 0) {
			out[count++] = *own;
		}
	}
	out[count] = NULL;
}

static int child_start(const struct child_spec *spec, int output, pid_t *out_pid)
{
	char path[CHILD_PATH_MAX], *environment[CHILD_ENVIRONMENT_MAX];
	const struct spawn spawn = { .fd = { spec->socket < 0 ? SPAWN_NULL : spec->socket, output,
					     spec->socket < 0 ? output : SPAWN_KEEP },
				     .argv = spec->argv,
				     .environment = environment };

	child_environment(path, environment);
	return spawn_start(&spawn, out_pid);
}

static int child_watch(struct child *child, pid_t pid)
{
	int rc;

	child->pid_fd = pidfd_of(pid);
	rc = child->pid_fd < 0
		     ? -errno
		     : loop_fd_add(child->loop, child->pid_fd, POLLIN, child_on_end, child);
	if (rc != 0) {
		kill(pid, SIGKILL); /* not reaped yet, so the number is still its own */
		waitpid(pid, NULL, 0);
	}
	return rc;
}

static int child_begin(struct child *child, const struct child_spec *spec)
{
	int output = spec->socket;
	pid_t pid;
	int rc;

	if (output < 0) {
		output = child->output_fd = child_output_open();
		if (output < 0) {
			return output;
		}
	}
	rc = child_start(spec, output, &pid);
	if (rc == 0 && spec->expendable) {
		(void)oom_unprotect(pid);
	}
	return rc != 0 ? rc : child_watch(child, pid);
}

int child_spawn(struct loop *loop, const struct child_spec *spec,
		void (*ended)(void *ctx, const struct child_end *end), void *ctx,
		struct child **out_child)
{
	struct child *child = record_alloc(1, sizeof(*child));
	int rc;

	*child = (struct child){
		.loop = loop, .ended = ended, .ctx = ctx, .pid_fd = -1, .output_fd = -1
	};
	rc = child_begin(child, spec);
	if (rc != 0) {
		child_free(child);
		return rc;
	}
	if (spec->timeout_ms > 0) {
		loop_timer_set(loop, &child->timer, spec->timeout_ms, child_on_timeout, child);
	}
	*out_child = child;
	return 0;
}

void child_path_beside(const char *name, char *out_path)
{
	ssize_t length = readlink("/proc/self/exe", out_path, PATH_MAX - 1);

	while (length > 0 && out_path[length - 1] != '/') {
		length--;
	}
	if (length < 0 || (size_t)length + strlen(name) >= PATH_MAX) {
		length = 0; /* looked up in PATH */
	}
	snprintf(out_path + length, PATH_MAX - (size_t)length, "%s", name);
}
