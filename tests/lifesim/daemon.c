// SPDX-License-Identifier: GPL-2.0-or-later
/* What the daemons expect of their host: base/process/daemon.h, child.h, log.h and paths.h. */
#include "base/process/daemon.h"

#include <errno.h>
#include <getopt.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/process/child.h"
#include "base/errors.h"
#include "base/limits.h"
#include "base/log.h"
#include "base/paths.h"
#include "tests/lifesim/host.h"
#include "volio/front/loop/loop_helper.h"
#include "volio/front/ublk/ublk_helper.h"
#include "volio/os/io_lock.h"
#include "volio/settle.h"

#define TOOL_US (20 * MS) /* longer than the last write of a killed vxiod takes to land */

struct child {
	struct process *parent;
	void (*ended)(void *ctx, const struct child_end *end); /* NULL: it was forgotten */
	void *ctx;
	int status;
};

/* simulators.mk gives the main() of each daemon this name. */
int vxclustd_main(int argc, char **argv);
int vxconfigd_main(int argc, char **argv);
int vxiod_main(int argc, char **argv);

static const struct program {
	const char *name;
	int (*main)(int argc, char **argv);
} programs[] = {
	{ "vxclustd", vxclustd_main },
	{ "vxconfigd", vxconfigd_main },
	{ "vxiod", vxiod_main },
};

/* ---- daemons ---- */

static int program_run(void *ctx)
{
	const struct program *program = ctx;
	char *argv[] = { (char *)program->name, NULL };

	thread_sleep(world_delay(TOOL_US, 10 * TOOL_US));
	optind = 0;
	return program->main(1, argv);
}

struct process *daemon_spawn(struct host *host, const char *name)
{
	for (size_t i = 0; i < VX_COUNT_OF(programs); i++) {
		if (strcmp(programs[i].name, name) == 0) {
			return process_start(host, programs[i].name, program_run,
					     (void *)&programs[i]);
		}
	}
	abort();
}

static void daemon_report_start(struct process *process, int status)
{
	if (process->started != NULL) {
		process->started(process->started_ctx, status);
		process->started = NULL;
	}
}

void daemon_on_end(struct process *process)
{
	daemon_report_start(process, 1);
}

pid_t daemon_running(const char *name)
{
	for (struct process *process = LIST_FIRST(&world.processes); process != NULL;
	     process = LIST_NEXT(process, link)) {
		if (process->is_daemon && process->host == world.running->host &&
		    strcmp(process->name, name) == 0) {
			return process->pid;
		}
	}
	return 0;
}

int daemon_start(const char *name, bool, struct daemon **out_daemon, pid_t *out_pid)
{
	*out_daemon = NULL;
	*out_pid = daemon_running(name);
	world.running->is_daemon = *out_pid == 0;
	return *out_pid == 0 ? 0 : -VX_E_BUSY;
}

int daemon_ready(struct daemon *)
{
	daemon_report_start(world.running, 0);
	return 0;
}

/* No daemon is stopped on purpose here. */
bool daemon_died(const char *name)
{
	return daemon_running(name) == 0;
}

void daemon_end(struct daemon *)
{
}

int daemon_told(const char *)
{
	return 0;
}

int daemon_lock_memory(void)
{
	return 0;
}

int daemon_realtime(void)
{
	world.running->is_realtime = true;
	return 0;
}

bool daemon_may_be_held_up(pid_t pid)
{
	const struct process *process = LIST_FIRST(&world.processes);

	while (process != NULL && process->pid != pid) {
		process = LIST_NEXT(process, link);
	}
	return process == NULL || !process->is_realtime;
}

void daemon_keep_alive(void)
{
}

/* ---- children ---- */

static void child_report(void *ctx)
{
	struct child *child = ctx;
	const struct child_end end = { .status = child->status, .output = "" };

	if (child->ended != NULL) {
		child->ended(child->ctx, &end);
	}
	free(child);
}

static void child_on_end(void *ctx, int status)
{
	struct child *child = ctx;

	child->status = status;
	world_later(TOOL_US, child->parent, child_report, child);
}

/* The other children, "vxiod --settle" and "vxclustadm coverage", find nothing wrong. */
int child_spawn(struct loop *, const struct child_spec *spec,
		void (*ended)(void *ctx, const struct child_end *end), void *ctx,
		struct child **out_child)
{
	struct child *child = world_alloc(sizeof(*child));

	*child = (struct child){ .parent = world.running, .ended = ended, .ctx = ctx };
	*out_child = child;
	if (strcmp(spec->argv[0], "vxconfigd") == 0) {
		struct process *process = daemon_spawn(world.running->host, spec->argv[0]);

		process->started = child_on_end;
		process->started_ctx = child;
	} else {
		child_on_end(child, 0);
	}
	return 0;
}

void child_kill(struct child *)
{
}

void child_forget(struct child *child)
{
	child->ended = NULL;
}

void child_path_beside(const char *name, char *out_path)
{
	snprintf(out_path, PATH_MAX, "%s", name);
}

int settle_run(bool starts, unsigned int limit_ms, char *out_reason)
{
	(void)starts, (void)limit_ms;
	out_reason[0] = '\0';
	return 0;
}

int io_lock_take(int)
{
	return 0;
}

/* vxiod starts these helpers only for block devices, which the simulator has none of. */
int loop_helper_main(void)
{
	abort();
}

int ublk_helper_main(void)
{
	abort();
}

/* ---- the log ---- */

/* base/log.c replaces this function of libc too. */
void __assert_fail(const char *assertion, const char *file, unsigned int line, const char *function)
{
	world_fail("CRASH %s:%u: %s: assertion \"%s\" has failed", file, line, function, assertion);
}

int log_start(const char *name, bool foreground, bool debug)
{
	(void)name, (void)foreground, (void)debug;
	return 0;
}

void log_stop(void)
{
}

void log_debug_set(bool)
{
}

void log_bug(const char *format, ...)
{
	char text[VX_REASON_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	world_fail("CRASH %s: %s", world.running->name, text);
}

/* ---- paths ---- */

const char *path_run_dir(void)
{
	return world.running->host->run_dir;
}

const char *path_state_dir(void)
{
	return world.running->host->state_dir;
}

const char *path_log_dir(void)
{
	return path_state_dir();
}

const char *path_device_dir(void)
{
	return path_run_dir();
}

const char *path_conf_file(void)
{
	static char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/vxha.conf", world.dir);
	return path;
}

int path_conf_file_use(const char *)
{
	return -ENOTSUP;
}
