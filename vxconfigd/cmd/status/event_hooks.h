/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs the programs of a directory for an event. */
#ifndef VX_CMD_STATUS_EVENT_HOOKS_H
#define VX_CMD_STATUS_EVENT_HOOKS_H

#include <stdio.h>

struct json_object;

struct event_hooks {
	const char *directory;
	int timeout_ms; /* for each program, which is then killed with its process group */
	FILE *err;	/* gets a message for each program that failed or was skipped */
};

/* Runs one program after the other, in the order of their names. */
void event_hooks_run(const struct event_hooks *hooks, struct json_object *event);

#endif
