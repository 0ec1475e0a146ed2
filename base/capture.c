// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Runs jobs in child processes. Their output goes to memory files instead of pipes, so that a child
 * that cannot be killed holds nothing open that the caller, or the caller's reader, waits for.
 */
#include "base/capture.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/loop.h"

#define CAPTURE_POLL_MS 5
#define CAPTURE_KILL_MS 50
#define CAPTURE_OUTPUT_MAX (64 * 1024 * 1024)

struct capture_child {
	pid_t pid; /* 0: it has ended, or was never started */
	int out, err;
	int error; /* the errno of a start that failed */
};

static int capture_exec(const char *const *argv)
{
	const char *inherited = getenv("PATH");
	char *path;

	if (asprintf(&path, "%s:/usr/sbin:/sbin", inherited != NULL ? inherited : "/usr/bin") > 0) {
		setenv("PATH", path, 1);
		free(path);
	}
	setenv("LC_ALL", "C", 1);
	execvp(argv[0], (char *const *)argv);
	fprintf(stderr, "%s: %s\n", argv[0], strerror(errno));
	return CAPTURE_NOT_RUN;
}

static _Noreturn void capture_child_main(const struct capture *job,
					 const struct capture_child *child)
{
	int status;

	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (dup2(child->out, STDOUT_FILENO) < 0 || dup2(child->err, STDERR_FILENO) < 0 ||
	    freopen("/dev/null", "r", stdin) == NULL) {
		_exit(CAPTURE_NOT_RUN);
	}
	close_range(STDERR_FILENO + 1, ~0U, 0);
	status = job->argv != NULL ? capture_exec(job->argv) : job->run(job->ctx);
	fflush(stdout);
	_exit(status);
}

static void capture_start(const struct capture *job, struct capture_child *child)
{
	child->out = memfd_create("out", 0);
	child->err = memfd_create("err", 0);

	pid_t pid = child->out >= 0 && child->err >= 0 ? fork() : -1;

	if (pid == 0) {
		capture_child_main(job, child);
	}
	child->error = pid < 0 ? errno : 0;
	child->pid = pid < 0 ? 0 : pid;
}

/* Returns true if the child has ended. */
static bool capture_reap(struct capture *job, struct capture_child *child)
{
	int status;

	if (child->pid != 0 && waitpid(child->pid, &status, WNOHANG) == child->pid) {
		job->status = WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
		child->pid = 0;
	}
	return child->pid == 0;
}

/* Closes the file. */
static char *capture_text(int fd)
{
	struct stat file;
	size_t size = fd >= 0 && fstat(fd, &file) == 0 ? (size_t)file.st_size : 0;

	size = size < CAPTURE_OUTPUT_MAX ? size : CAPTURE_OUTPUT_MAX;

	char *text = calloc(1, size + 1);

	if (text == NULL) {
		abort();
	}
	if (size > 0 && pread(fd, text, size, 0) < 0) {
		text[0] = '\0';
	}
	if (fd >= 0) {
		close(fd);
	}
	return text;
}

static void capture_finish(struct capture *job, struct capture_child *child)
{
	job->timed_out = child->pid != 0;
	if (job->timed_out) {
		kill(child->pid, SIGKILL);
		/* A child that hangs in the kernel stays; any other must not remain a zombie. */
		for (int ms = 0; ms < CAPTURE_KILL_MS && !capture_reap(job, child);
		     ms += CAPTURE_POLL_MS) {
			poll(NULL, 0, CAPTURE_POLL_MS);
		}
		job->status = -SIGKILL;
	}
	job->out = capture_text(child->out);
	job->err = capture_text(child->err);
	job->err[strcspn(job->err, "\n")] = '\0';
	if (child->error != 0) {
		job->status = CAPTURE_NOT_RUN;
		free(job->err);
		if (asprintf(&job->err, "cannot start a process: %s", strerror(child->error)) < 0) {
			abort();
		}
	}
}

void capture_run(struct capture *job, size_t count, unsigned int timeout_ms)
{
	struct capture_child child[CAPTURE_JOBS_MAX];
	uint64_t end_ms = clock_ms() + timeout_ms;

	assert(count <= CAPTURE_JOBS_MAX);
	signal(SIGCHLD, SIG_DFL); /* an inherited SIG_IGN would discard the exit statuses */
	fflush(NULL);
	for (size_t i = 0; i < count; i++) {
		capture_start(&job[i], &child[i]);
	}
	for (;;) {
		size_t ended = 0;

		for (size_t i = 0; i < count; i++) {
			ended += capture_reap(&job[i], &child[i]);
		}
		if (ended == count || clock_ms() >= end_ms) {
			break;
		}
		poll(NULL, 0, CAPTURE_POLL_MS);
	}
	for (size_t i = 0; i < count; i++) {
		capture_finish(&job[i], &child[i]);
	}
}

void capture_free(struct capture *job, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		free(job[i].out);
		free(job[i].err);
		job[i].out = job[i].err = NULL;
	}
}
