// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Runs a command that moves subdisks. The records alone tell how it went: a selected subdisk that
 * is still there, and has no temporary plex, was not moved.
 */
#include "vxconfigd/cmd/tools/move_command.h"

#include <stdlib.h>

#include "base/id.h"
#include "base/proto.h"
#include "vxconfigd/metadata/move_select.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/tools/copy_wait.h"

struct move_wait {
	const struct tool_io *io;
	const Vx__Request *request;
	uint32_t moves_left;  /* that the last transaction had no room for */
	uint64_t *failed_rid; /* the failed plexes, which are rebuilt without a temporary plex */
	size_t failed_count;
	bool more;     /* selected subdisks remain for the next transaction */
	bool answered; /* vxconfigd has answered up to the end of the wait */
};

static const Vx__Plex *plex_find(const Vx__Config *config, uint64_t rid)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		if (config->plex[i]->rid == rid) {
			return config->plex[i];
		}
	}
	return NULL;
}

static int wait_note_failed(struct move_wait *wait)
{
	Vx__Reply *reply = NULL;
	int exit_code = copy_wait_query(wait->io, wait->request, &reply);
	const Vx__Config *config =
		exit_code == 0 && reply->n_group > 0 ? reply->group[0]->config : NULL;

	for (size_t i = 0; config != NULL && i < config->n_sd; i++) {
		const Vx__Sd *sd = config->sd[i];
		const Vx__Plex *plex = move_selects(wait->request, config, sd)
					       ? plex_find(config, sd->plex_rid)
					       : NULL;

		if (plex != NULL && plex->state == VX__PLEX_STATE__PLEX_IOFAIL) {
			PROTO_ADD(wait->failed_rid, wait->failed_count, plex->rid);
		}
	}
	proto_free(reply);
	return exit_code;
}

static bool wait_is_rebuilding(const struct move_wait *wait, const Vx__Config *config)
{
	for (size_t i = 0; i < wait->failed_count; i++) {
		const Vx__Plex *plex = plex_find(config, wait->failed_rid[i]);

		if (plex != NULL && plex->kstate == VX__KSTATE__KS_ENABLED &&
		    plex->state == VX__PLEX_STATE__PLEX_STALE) {
			return true;
		}
	}
	return false;
}

static int wait_check(void *ctx, struct copy_waiter *waiter, const Vx__Reply *reply)
{
	struct move_wait *wait = ctx;
	const Vx__Request *request = wait->request;
	const Vx__Config *config = reply->n_group > 0 ? reply->group[0]->config : NULL;
	const Vx__Sd *first = NULL;
	size_t unmoved = 0;

	/* A group of which the node knows only the name has no disks, and proves nothing. */
	if (config == NULL || config->n_dm == 0) {
		copy_waiter_erase(waiter);
		return complain(wait->io->err, request->tool, MSG_GROUP_UNKNOWN, request->group);
	}
	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Sd *sd = config->sd[i];

		if (!move_selects(request, config, sd)) {
			continue;
		}

		const Vx__Plex *temporary = move_of_subdisk(config, sd);

		if (temporary != NULL && temporary->kstate == VX__KSTATE__KS_ENABLED) {
			return COPY_WAIT_MORE;
		}
		first = unmoved++ == 0 ? sd : first;
	}
	if (wait_is_rebuilding(wait, config)) {
		return COPY_WAIT_MORE;
	}
	wait->answered = true;
	wait->more = unmoved > 0;
	if (unmoved <= wait->moves_left) {
		return 0;
	}
	copy_waiter_erase(waiter);
	return complain(wait->io->err, request->tool, SAY_MOVE_FAILED, first->name, unmoved,
			request->group);
}

static int wait_run(struct move_wait *wait)
{
	wait->answered = false;

	int exit_code = copy_wait(wait->io, wait->request, wait_check, wait);

	if (!wait->answered) {
		complain(wait->io->err, wait->request->tool, SAY_MOVE_GOES_ON,
			 wait->moves_left > 0 ? "; repeat the command for the other subdisks" : "");
	}
	return exit_code;
}

static int move_send(const struct tool_io *io, const struct command *command, uint32_t *out_left)
{
	Vx__Reply *reply = NULL;
	int exit_code = tool_ask(io, command, &reply);

	*out_left = reply != NULL ? reply->moves_left : 0;
	if (reply != NULL) {
		tool_print_lines(reply, io->out);
	}
	if (exit_code == 0 && *out_left > 0 && !command_changes(command)) {
		fprintf(io->out,
			"dry run: %u more subdisks would follow; their space is not checked\n",
			*out_left);
	}
	proto_free(reply);
	return exit_code;
}

int move_command_run(const struct tool_io *io, const struct command *command)
{
	struct move_wait wait = { .io = io, .request = command_request(command), .more = true };
	bool waits = command_changes(command) && !command_has(command, "background");
	int exit_code = waits ? wait_note_failed(&wait) : 0;

	while (exit_code == 0 && wait.more) {
		exit_code = move_send(io, command, &wait.moves_left);
		wait.more = wait.moves_left > 0 && command_changes(command);
		if (exit_code == 0 && waits) {
			exit_code = wait_run(&wait);
		}
		id_make_txn(wait.request->txid.data);
	}
	free(wait.failed_rid);
	return exit_code;
}
