// SPDX-License-Identifier: GPL-2.0-or-later
/* A utility waits for a copy, with progress bars on a terminal. */
#include "vxconfigd/cmd/operation/copy_wait.h"

#include <poll.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/loop.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/operation/progress_bars.h"
#include "vxconfigd/metadata/record/record.h"

/* Each pause is this fraction of the time waited so far, so that a short copy is noticed soon. */
#define PAUSE_FRACTION 16
/* It is at least this multiple of the last query, which in a large group would slow the copies
 * down. */
#define PAUSE_QUERIES 4

struct copy_waiter {
	const struct tool_io *io;
	const Vx__Request *request;
	struct progress_bars bars;
	bool with_bars;
	uint64_t began_ms, drawn_ms;
	char volume[VX_NAME_MAX + 1]; /* "": all volumes */
	char only_volume[VX_NAME_MAX + 1];
};

static int query_as(const struct tool_io *io, const Vx__Request *request, const char *tool,
		    const char *verb, Vx__Reply **out_reply)
{
	Vx__Request question = *request;
	struct client client = io->client;

	question.tool = (char *)tool;
	question.verb = (char *)verb;
	question.n_operand = question.n_attr = question.n_flag = 0;
	client.caller_tells = true;

	int exit_code = client_call(&client, &question, false, out_reply);

	if (exit_code != 0 && *out_reply != NULL) {
		for (size_t i = 0; i < (*out_reply)->n_message; i++) {
			proto_string_set(&(*out_reply)->message[i]->tool, request->tool);
		}
		complain_reply(io->err, request->tool, *out_reply);
		proto_free(*out_reply);
		*out_reply = NULL;
	}
	return exit_code;
}

int copy_wait_query(const struct tool_io *io, const Vx__Request *request, Vx__Reply **out_reply)
{
	return query_as(io, request, "vxinfo", "info", out_reply);
}

int copy_wait_query_volume(const struct tool_io *io, const Vx__Request *request, const char *volume,
			   Vx__Reply **out_reply)
{
	Vx__Request question = *request;

	question.only_volume = (char *)volume;
	return query_as(io, &question, "vxprint", "print", out_reply);
}

int copy_wait_tasks(const struct tool_io *io, const Vx__Request *request, Vx__Reply **out_reply)
{
	return query_as(io, request, "vxtask", "list", out_reply);
}

int command_with_group(const struct tool_io *io, const struct command *command,
		       int (*run)(const struct tool_io *io, const struct command *command,
				  const Vx__GroupInfo *group))
{
	const Vx__Request *request = command_request(command);
	Vx__Reply *reply = NULL;
	int exit_code = copy_wait_query(io, request, &reply);

	if (exit_code == 0) {
		exit_code = reply->n_group > 0 ? run(io, command, reply->group[0])
					       : complain(io->err, request->tool, MSG_GROUP_UNKNOWN,
							  request->group);
	}
	proto_free(reply);
	return exit_code;
}

const Vx__Vol *reply_volume(const Vx__Reply *reply, const char *name)
{
	return reply->n_group > 0 ? config_vol(reply->group[0]->config, name) : NULL;
}

int copy_wait_loaded(const struct tool_io *io, const Vx__Request *request)
{
	Vx__Reply *reply = NULL;
	int exit_code = query_as(io, request, "vxinfo", "loaded", &reply);

	proto_free(reply);
	return exit_code;
}

void copy_waiter_follow(struct copy_waiter *waiter, const char *volume)
{
	snprintf(waiter->volume, sizeof(waiter->volume), "%s", volume);
}

void copy_waiter_narrow(struct copy_waiter *waiter, const char *volume)
{
	snprintf(waiter->only_volume, sizeof(waiter->only_volume), "%s", volume);
}

bool copy_waiter_is_narrow(const struct copy_waiter *waiter)
{
	return waiter->only_volume[0] != '\0';
}

void copy_waiter_erase(struct copy_waiter *waiter)
{
	if (waiter->with_bars) {
		progress_bars_erase(&waiter->bars);
	}
}

static void waiter_draw(struct copy_waiter *waiter)
{
	char *volume = waiter->volume;
	const struct task_choice choice = { .group = waiter->request->group,
					    .word = &volume,
					    .word_count = volume[0] != '\0' };
	struct task_row *row = NULL;
	Vx__Reply *reply = NULL;

	if (copy_wait_tasks(waiter->io, waiter->request, &reply) != 0) {
		return;
	}

	size_t count = print_task_collect(reply, &choice, &row);

	progress_bars_draw(&waiter->bars, row, count);
	free(row);
	proto_free(reply);
}

static void waiter_pause(struct copy_waiter *waiter, uint64_t asked_ms)
{
	uint64_t now_ms = clock_ms();
	uint64_t query_ms =
		now_ms - MIN(asked_ms + 1, now_ms); /* The clock may tick in any query. */
	uint64_t pause_ms =
		1 + MAX((now_ms - waiter->began_ms) / PAUSE_FRACTION, query_ms * PAUSE_QUERIES);

	if (waiter->with_bars && now_ms - waiter->drawn_ms >= VX_TASK_MS) {
		waiter->drawn_ms = now_ms;
		waiter_draw(waiter);
	}
	poll(NULL, 0, pause_ms < VX_SNAPSHOT_POLL_MS ? (int)pause_ms : VX_SNAPSHOT_POLL_MS);
}

int copy_wait(const struct tool_io *io, const Vx__Request *request,
	      int (*check)(void *ctx, struct copy_waiter *waiter, const Vx__Reply *reply),
	      void *ctx)
{
	struct copy_waiter waiter = { .io = io, .request = request, .began_ms = clock_ms() };
	Vx__Request question = *request;

	waiter.drawn_ms = waiter.began_ms;
	waiter.with_bars = progress_bars_open(&waiter.bars, io->err);
	copy_waiter_narrow(&waiter, request->only_volume);
	question.only_volume = waiter.only_volume;
	for (;;) {
		const uint64_t asked_ms = clock_ms();
		Vx__Reply *reply = NULL;
		int exit_code = copy_wait_query(io, &question, &reply);

		if (exit_code != 0) {
			return exit_code;
		}
		exit_code = check(ctx, &waiter, reply);
		proto_free(reply);
		if (exit_code != COPY_WAIT_MORE) {
			copy_waiter_erase(&waiter);
			return exit_code;
		}
		waiter_pause(&waiter, asked_ms);
	}
}
