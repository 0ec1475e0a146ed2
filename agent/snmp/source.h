/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A child process that prints JSON lines, and that is started again when it ends. No call waits for
 * it. Its standard error is ours, and it is killed when this process ends.
 */
#ifndef VX_AGENT_SNMP_SOURCE_H
#define VX_AGENT_SNMP_SOURCE_H

#include <stdint.h>
#include <sys/types.h>

#include "agent/snmp/lines.h"

struct source {
	const char *const *argv; /* argv[0] is looked for beside this program, then in PATH */
	struct lines lines;
	pid_t pid;	     /* 0 once it is reaped */
	int fd;		     /* its output; -1 while there is none */
	uint64_t started_ms; /* or when the next start is due */
	uint64_t delay_ms; /* before the next start; it grows while the child keeps ending early */
};

/* 0 or -ENOMEM. The first source_tick() starts the child. */
[[nodiscard]] int source_init(struct source *source, const char *const *argv,
			      void (*deliver)(void *ctx, struct json_object *object), void *ctx);
void source_release(struct source *source);

/* Reaps a child that has ended, and starts the next when that is due. */
void source_tick(struct source *source, uint64_t now_ms);
/* Reads once from fd, and delivers the lines that are complete. */
void source_read(struct source *source);
/* Kills the child. source_tick() starts another. */
void source_kill(struct source *source);

#endif
