/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs a command that starts copies, and waits until they are complete. */
#include "vxconfigd/cmd/tools/copy_command.h"

#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/compat.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/tools/copy_goal.h"
#include "vxconfigd/cmd/tools/copy_wait.h"
#include "vxconfigd/cmd/tools/last_words.h"

#define BACKGROUND_FLAG "o:bg"

struct follow {
	const struct tool_io *io;
	const Vx__Request *request;
	struct copy_goal *goal;
	bool judged; /* the wait has ended with a verdict, not with a failed query */
};

bool copy_command_is_background(const struct command *command)
{
	return command_has(command, "background") ||
	       request_has_flag(command_request(command), BACKGROUND_FLAG);
}

bool copy_command_waits(const struct command *command)
{
	return compat_is_vxvm() && command_changes(command) && !copy_command_is_background(command);
}

void copy_request_drop_background(Vx__Request *request)
{
	size_t kept = 0;

	for (size_t i = 0; i < request->n_flag; i++) {
		if (strcmp(request->flag[i], BACKGROUND_FLAG) == 0) {
			free(request->flag[i]);
		} else {
			request->flag[kept++] = request->flag[i];
		}
	}
	request->n_flag = kept;
}

static int follow_check(void *ctx, struct copy_waiter *waiter, const Vx__Reply *reply)
{
	struct follow *follow = ctx;
	const char *tool = follow->request->tool, *group = follow->request->group;
	FILE *err = follow->io->err;

	/* A group of which the node knows only the name has no disks, and proves nothing. */
	if (reply->n_group == 0 || reply->group[0]->config->n_dm == 0) {
		copy_waiter_erase(waiter);
		return complain(err, tool, MSG_GROUP_UNKNOWN, group);
	}

	struct copy_verdict verdict = copy_goal_judge(follow->goal, reply->group[0]);

	if (verdict.state == COPY_RUNNING) {
		copy_waiter_follow(waiter, verdict.volume);
		return COPY_WAIT_MORE;
	}
	follow->judged = true;
	copy_waiter_erase(waiter);
	if (verdict.state == COPY_PLEX_FAILED) {
		return complain(err, tool, SAY_COPY_FAILED, verdict.volume,
				verdict.plex != NULL ? "plex " : "its new plex",
				verdict.plex != NULL ? verdict.plex : "", verdict.reason, group,
				verdict.volume);
	}
	if (verdict.state == COPY_RESYNC_FAILED) {
		return complain(err, tool, SAY_RESYNC_FAILED, verdict.volume, verdict.reason, group,
				verdict.volume);
	}
	return 0;
}

static int follow_run(const struct tool_io *io, const Vx__Request *request,
		      const Vx__Config *before)
{
	struct follow follow = { io, request, copy_goal_new(request, before), false };
	FILE *text = last_words_open();

	fflush(io->out);
	complain(text, request->tool, SAY_COPY_GOES_ON);
	last_words_arm(text);

	int exit_code = copy_wait(io, request, follow_check, &follow);

	last_words_disarm();
	if (!follow.judged) {
		complain(io->err, request->tool, SAY_COPY_GOES_ON);
	}
	copy_goal_free(follow.goal);
	return exit_code;
}

int copy_request_run(const struct tool_io *io, const Vx__Request *request, bool waits)
{
	bool changes = !request_has_flag(request, "dry-run");
	Vx__Reply *before = NULL, *reply = NULL;
	int exit_code = waits && changes ? copy_wait_query(io, request, &before) : 0;

	if (exit_code != 0) {
		return exit_code;
	}
	exit_code = client_call(&io->client, request, changes, &reply);
	if (reply != NULL) {
		tool_print_lines(reply, io->out);
	}

	/* vxrecover fails for what it cannot do, and still starts the other copies. */
	bool begun = exit_code == 0 || (reply != NULL && strcmp(reply->outcome, "committed") == 0);

	if (begun && before != NULL && before->n_group > 0) {
		int copy_exit_code = follow_run(io, request, before->group[0]->config);

		exit_code = exit_code != 0 ? exit_code : copy_exit_code;
	}
	proto_free(reply);
	proto_free(before);
	return exit_code;
}

int copy_command_run(const struct tool_io *io, const struct command *command)
{
	struct tool_io verbose_io = *io;
	bool waits = copy_command_waits(command);

	verbose_io.client.progress |= command_has(command, "verbose");
	copy_request_drop_background(command_request(command));
	return copy_request_run(&verbose_io, command_request(command), waits);
}
