// SPDX-License-Identifier: GPL-2.0-or-later
/* A child process that prints JSON lines, and that is started again when it ends. */
#include "agent/snmp/source.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/process/spawn.h"

#define DELAY_MIN_MS 1000
#define DELAY_MAX_MS 16000
#define READ_BYTES 65536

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

static int source_exec(const void *ctx)
{
	const char *const *argv = (const char *const *)ctx;
	char path[PATH_MAX];

	signal(SIGPIPE, SIG_DFL);
	child_path_beside(argv[0], path);
	execvp(access(path, X_OK) == 0 ? path : argv[0], (char *const *)argv);
	fprintf(stderr, "vxsnmpd: cannot run %s: %s. Check that the package vxha is installed.\n",
		argv[0], strerror(errno));
	return SPAWN_NOT_RUN;
}

static int source_start(struct source *source)
{
	int ends[2];

	if (pipe2(ends, O_CLOEXEC) != 0) {
		return -errno;
	}

	const struct spawn spawn = { .fd = { SPAWN_KEEP, ends[1], SPAWN_KEEP },
				     .run = source_exec,
				     .ctx = (const void *)source->argv };
	int rc = fcntl(ends[0], F_SETFL, O_NONBLOCK) == 0 ? spawn_start(&spawn, &source->pid)
							  : -errno;

	close(ends[1]);
	if (rc != 0) {
		close(ends[0]);
		return rc;
	}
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

	if (!spawn_wait(source->pid, 0, &status)) {
		return;
	}
	snprintf(why, sizeof(why), "%s %d", status < 0 ? "signal" : "exit status", abs(status));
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
