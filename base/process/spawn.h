/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Starts a child process, and waits for it. child.h does that from an event loop, and capture.h
 * for several jobs whose output is wanted.
 */
#ifndef VX_BASE_PROCESS_SPAWN_H
#define VX_BASE_PROCESS_SPAWN_H

#include <signal.h>
#include <sys/types.h>

#define SPAWN_KEEP (-1)	  /* The child shares this descriptor with the caller. */
#define SPAWN_NULL (-2)	  /* It is /dev/null. */
#define SPAWN_NOT_RUN 127 /* the status of a child that could not do its job */

/* The child has no descriptor but its three standard ones. */
struct spawn {
	int fd[3]; /* its standard input, output and error */

	/* Either a program, which any thread may start, */
	const char *const *argv;
	const char *path;	  /* NULL: argv[0], which is looked up in PATH */
	char *const *environment; /* NULL: the caller's */
	const sigset_t *blocked;  /* NULL: no signal is blocked, and none is ignored */
	bool has_own_group;	  /* so that kill(-pid) reaches its children too */

	/* or a function, which returns the exit status. The caller must have no other threads. */
	int (*run)(const void *ctx);
	const void *ctx;
	bool outlives_caller; /* Without this, the caller's end kills the function. */
};

/* Returns 0 or -errno. */
[[nodiscard]] int spawn_start(const struct spawn *spawn, pid_t *out_pid);

/*
 * Returns false if the child still runs after timeout_ms; -1 is no limit. Otherwise it reaps the
 * child, and sets *out_status (unless NULL) to its exit status or minus the signal that ended it.
 */
bool spawn_wait(pid_t pid, int timeout_ms, int *out_status);

#endif
