// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Runs jobs in child processes. Their output goes to memory files instead of pipes, so that a child
 * that cannot be killed holds nothing open that the caller, or the caller's reader, waits for.
 */
#include "base/process/capture.h"

#include <assert.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/loop.h"
#include "base/proto.h"

#define CAPTURE_KILL_MS 50
#define CAPTURE_OUTPUT_MAX (64 * 1024 * 1024)

struct capture_child {
	pid_t pid; /* 0: it was never started */
	int out, err;
	int error; /* the errno of a start that failed */
};

static int capture_exec(const void *ctx)
{
	const char *const *argv = (const char *const *)ctx;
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

static void capture_start(const struct capture *job, struct capture_child *child)
{
	*child = (struct capture_child){ .out = memfd_create("out", 0),
					 .err = memfd_create("err", 0) };

	const struct spawn spawn = { .fd = { SPAWN_NULL, child->out, child->err },
				     .run = job->argv != NULL ? capture_exec : job->run,
				     .ctx = job->argv != NULL ? (const void *)job->argv
							      : job->ctx };

	child->error = child->out < 0 || child->err < 0 ? errno : -spawn_start(&spawn, &child->pid);
}

/* Returns the content of the file, and closes it. The caller frees the text. */
static char *capture_text(int fd)
{
	struct stat file;
	size_t size = fd >= 0 && fstat(fd, &file) == 0 ? (size_t)file.st_size : 0;

	size = size < CAPTURE_OUTPUT_MAX ? size : CAPTURE_OUTPUT_MAX;

	char *text = record_alloc(1, size + 1);

	if (size > 0 && pread(fd, text, size, 0) < 0) {
		text[0] = '\0';
	}
	if (fd >= 0) {
		close(fd);
	}
	return text;
}

static void capture_finish(struct capture *job, struct capture_child *child, uint64_t end_ms)
{
	uint64_t now_ms = clock_ms();

	job->timed_out =
		child->pid != 0 &&
		!spawn_wait(child->pid, now_ms < end_ms ? (int)(end_ms - now_ms) : 0, &job->status);
	if (job->timed_out) {
		kill(child->pid, SIGKILL);
		/* A child that hangs in the kernel stays; any other must not remain a zombie. */
		spawn_wait(child->pid, CAPTURE_KILL_MS, NULL);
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
	for (size_t i = 0; i < count; i++) {
		capture_finish(&job[i], &child[i], end_ms);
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
