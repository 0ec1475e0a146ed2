/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs jobs side by side in child processes and keeps their output. For utilities that must end in
 * time even if a job hangs in the kernel. The caller blocks, and must have no other threads.
 */
#ifndef VX_BASE_PROCESS_CAPTURE_H
#define VX_BASE_PROCESS_CAPTURE_H

#include <stddef.h>

#include "base/process/spawn.h"

#define CAPTURE_JOBS_MAX 16
#define CAPTURE_NOT_RUN SPAWN_NOT_RUN /* the status of a program that could not be started */

struct capture {
	/* A job is a program, which runs in the C locale from PATH, /usr/sbin or /sbin, */
	const char *const *argv;
	/* or a function, which returns the exit status. */
	int (*run)(const void *ctx);
	const void *ctx;

	bool timed_out;
	int status;	 /* the exit status, or minus the signal that ended the job */
	char *out, *err; /* standard output, and the first line of standard error; never NULL */
};

/* Fills in the results. A job that has not ended after timeout_ms is killed. */
void capture_run(struct capture *job, size_t count, unsigned int timeout_ms);
void capture_free(struct capture *job, size_t count);

#endif
