/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A utility talks to the vxconfigd of its node: one request, progress, one answer.
 *
 * What a change did is told only as vxconfigd says it: when the answer is lost (vxconfigd was
 * restarted, the master died), the outcome is asked for by transaction id, for up to
 * VX_OUTCOME_ASK_MS, and if it cannot be learned, that is what is said (exit code 6). That is said at
 * once when it depends on disks that are away.
 */
#ifndef VX_CMD_CLIENT_H
#define VX_CMD_CLIENT_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "vxconfigd/api/verb.h"

struct client {
	const char *service;	       /* IPC_CONFIGD */
	FILE *err;		       /* messages and progress */
	bool progress;		       /* show progress */
	bool caller_tells;	       /* the messages of the answer are not printed */
	uint32_t answer_ms;	       /* wait for an answer or for progress */
	uint32_t mute_ms;	       /* say that vxconfigd says nothing */
	uint32_t outcome_ms, retry_ms; /* asking for a lost outcome */
};

/* The client of a utility: standard service, time-outs of base/timeouts.h, progress on a terminal.
 */
void client_init(struct client *client, FILE *err);

/*
 * Sends request and waits for its last answer; prints messages as they come, and those of the answer
 * (unless caller_tells). change: the outcome
 * must be known. Returns the exit code; *out_reply is the answer (vx__reply__free_unpacked()) or
 * NULL when there is none.
 */
int client_call(const struct client *client, const Vx__Request *request, bool change,
		Vx__Reply **out_reply);
/* As client_call(), for a question without operands. group may be "". */
int client_list(const struct client *client, enum verb_id verb, char *group, Vx__Reply **out_reply);
/* Asks a question and prints none of the reply's messages. 0, or the exit code after a message if no reply came. */
int client_query(const struct client *client, const Vx__Request *request, Vx__Reply **out_reply);
/* As client_query(), with the name of the utility that a message is to carry. */
int client_query_for(const struct client *client, const char *tool, const Vx__Request *request,
		     Vx__Reply **out_reply);
/* Sends a request and waits for its reply, which it drops. It is no error if vxconfigd does not run. */
void client_try(const struct client *client, const Vx__Request *request);

#endif
