// SPDX-License-Identifier: GPL-2.0-or-later
/* A child process that prints JSON lines, and that is started again when it ends. */
#include "agent/snmp/source.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/child.h"

#define DELAY_MIN_MS 1000
#define DELAY_MAX_MS 16000
#define READ_BYTES 65536
#define EXIT_NOT_RUN 127

int source_init(struct source *source, const char *const *argv,
		void (*deliver)(void *ctx, struct json_object *object), void *ctx)
{
	*source = (struct source){ .argv = argv, .fd = -1, .delay_ms = DELAY_MIN_MS };
	return lines_init(&source->lines, deliver, ctx);
}

void source_kill(struct source *source)
{
	if (source->pid > 0) {
		kill(source->pid, SIGKILL);
	}
	if (source->fd >= 0) {
		close(source->fd);
		source->fd = -1;
		lines_reset(&source->lines);
	}
}

void source_release(struct source *source)
{
	source_kill(source);
	lines_release(&source->lines);
}

__attribute__((noreturn)) static void source_exec(const char *const *argv, int output, pid_t parent)
{
	char path[PATH_MAX];

	if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent ||
	    dup2(output, STDOUT_FILENO) < 0) {
		_exit(EXIT_NOT_RUN);
	}
	closefrom(STDERR_FILENO + 1); /* net-snmp's socket would outlive its session */
	signal(SIGPIPE, SIG_DFL);
	child_path_beside(argv[0], path);
	execvp(access(path, X_OK) == 0 ? path : argv[0], (char *const *)argv);
	fprintf(stderr, "vxsnmpd: cannot run %s: %s. Check that the package vxha is installed.\n",
		argv[0], strerror(errno));
	_exit(EXIT_NOT_RUN);
}

static int source_start(struct source *source)
{
	pid_t parent = getpid(), child;
	int ends[2], rc;

	if (pipe2(ends, O_CLOEXEC) != 0) {
		return -errno;
	}
	child = fcntl(ends[0], F_SETFL, O_NONBLOCK) == 0 ? fork() : -1;
	rc = -errno;
	if (child == 0) {
		source_exec(source->argv, ends[1], parent);
	}
	close(ends[1]);
	if (child < 0) {
		close(ends[0]);
		return rc;
	}
	source->pid = child;
	source->fd = ends[0];
	return 0;
}

static void source_retry(struct source *source, uint64_t now_ms, const char *what, const char *why)
{
	if (now_ms - source->started_ms > DELAY_MAX_MS) {
		source->delay_ms = DELAY_MIN_MS;
	}
	fprintf(stderr, "vxsnmpd: %s %s (%s); the next start is in %u s\n", source->argv[0], what,
		why, (unsigned int)(source->delay_ms / 1000));
	source->started_ms = now_ms + source->delay_ms;
	if (source->delay_ms < DELAY_MAX_MS) {
		source->delay_ms *= 2;
	}
}

static void source_reap(struct source *source, uint64_t now_ms)
{
	char why[32];
	int status = 0;

	if (waitpid(source->pid, &status, WNOHANG) == 0) {
		return;
	}
	if (WIFSIGNALED(status)) {
		snprintf(why, sizeof(why), "signal %d", WTERMSIG(status));
	} else {
		snprintf(why, sizeof(why), "exit status %d", WEXITSTATUS(status));
	}
	source->pid = 0;
	source_retry(source, now_ms, "has ended", why);
}

void source_tick(struct source *source, uint64_t now_ms)
{
	int rc;

	if (source->fd >= 0) {
		return;
	}
	if (source->pid > 0) {
		source_reap(source, now_ms);
	} else if (now_ms >= source->started_ms) {
		source->started_ms = now_ms;
		rc = source_start(source);
		if (rc != 0) {
			source_retry(source, now_ms, "cannot be started", strerror(-rc));
		}
	}
}

void source_read(struct source *source)
{
	char data[READ_BYTES];
	ssize_t length = read(source->fd, data, sizeof(data));

	if (length > 0) {
		lines_feed(&source->lines, data, (size_t)length);
	} else if (length == 0 || (errno != EAGAIN && errno != EINTR)) {
		source_kill(source);
	}
}
