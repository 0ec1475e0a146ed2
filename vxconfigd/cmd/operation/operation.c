// SPDX-License-Identifier: GPL-2.0-or-later
/* Sends a request, waits for its long operations, and reports how they ended. */
#include "vxconfigd/cmd/operation/operation.h"

#include <stdlib.h>
#include <string.h>

#include "base/id.h"
#include "base/loop.h"
#include "base/model/new_space.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/operation/interrupt_message.h"
#include "vxconfigd/metadata/operation.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/record/renames.h"
#include "vxconfigd/metadata/volume/move_select.h"

#define ZEROES_WAIT_MS 2000

struct wait {
	const struct tool_io *io;
	const Vx__Request *request;
	Vx__Request *own_request; /* the same request if renames may edit it, or NULL */
	enum verb_awaits awaits;
	const Vx__Config *before;
	struct snapshot_mirrors mirrors; /* If it names a volume, each poll finds them anew. */
	Vx__Reply *named;		 /* has the operations that are awaited */
	bool *was_running;
	bool has_ended;	 /* The records showed the end. A failed query leaves this false. */
	bool moves_more; /* Selected subdisks remain for the next transaction. */
};

static bool awaits_snapshots(enum verb_awaits awaits)
{
	return awaits == AWAITS_SNAPSHOT_MIRRORS || awaits == AWAITS_RETURN;
}

/* ---- messages ---- */

static const char *wait_noun(const struct wait *wait)
{
	return wait->named->n_operation > 0 && wait->named->operation[0]->kind == OPERATION(ZEROING)
		       ? "zeroing"
		       : "synchronization";
}

static void report_goes_on(const struct wait *wait, FILE *out, bool at_signal)
{
	const Vx__Request *request = wait->request;

	if (wait->awaits == AWAITS_NEW_VOLUME || wait->awaits == AWAITS_GROWTH) {
		complain(out, request->tool, SAY_SYNC_GOES_ON,
			 request->operand[request_is(request, VERB_vxvol_init)],
			 at_signal ? "task" : wait_noun(wait));
	} else if (wait->awaits == AWAITS_MOVES && !at_signal) {
		complain(out, request->tool, SAY_MOVE_GOES_ON,
			 wait->named->moves_left > 0 ? "; repeat the command for the other subdisks"
						     : "");
	} else if (wait->awaits != AWAITS_MOVES && !awaits_snapshots(wait->awaits)) {
		complain(out, request->tool, SAY_COPY_GOES_ON);
	}
}

static int report_verdict(const struct wait *wait, const struct verdict *verdict)
{
	const char *tool = wait->request->tool, *group = wait->request->group;
	FILE *err = wait->io->err;

	if (verdict->state == COPY_COMPLETE) {
		return 0;
	}

	const char *volume = verdict->operation->volume;

	if (verdict->state == COPY_PLEX_FAILED) {
		return complain(err, tool, SAY_COPY_FAILED, volume,
				verdict->plex != NULL ? "plex " : "its new plex",
				verdict->plex != NULL ? verdict->plex->name : "", verdict->reason,
				group, volume);
	}
	return verdict->state == COPY_RESYNC_FAILED ? complain(err, tool, SAY_RESYNC_FAILED, volume,
							       verdict->reason, group, volume)
						    : complain(err, tool, SAY_SYNC_ENDED, volume,
							       wait_noun(wait), verdict->reason);
}

/* A snapshot mirror that was removed meanwhile does not matter while the volume has another. */
static int report_snapshot(const struct wait *wait, const Vx__Operation *operation,
			   const Vx__GroupInfo *info)
{
	struct verdict verdict =
		operations_judge(wait->named, operation->vol_rid, wait->was_running, info);
	const char *tool = wait->request->tool, *group = wait->request->group;
	const char *volume = operation->volume;
	uint32_t enough = wait->mirrors.enough;
	FILE *err = wait->io->err;

	if (config_vol_rid(info->config, operation->vol_rid) == NULL) {
		return complain(err, tool, MSG_VOLUME_UNKNOWN, volume, group);
	}
	if (verdict.stalled != NULL && (enough == 0 || verdict.complete < enough)) {
		return complain(err, tool, SAY_SNAP_FAILED, volume, verdict.stalled->name, group,
				volume);
	}
	if (verdict.complete == 0) {
		return complain(err, tool, SAY_SNAP_NO_MIRROR, volume, group, volume);
	}
	return verdict.complete >= enough
		       ? 0
		       : complain(err, tool, MSG_SNAP_NO_MIRROR, volume, (size_t)verdict.complete,
				  (size_t)enough, group, volume);
}

/* A selected subdisk that is still there was not moved. */
static int report_moves(struct wait *wait, const Vx__Config *config)
{
	const Vx__Sd *first = NULL;
	size_t unmoved = 0;

	if (wait->own_request != NULL) {
		renames_follow(wait->before, config, wait->own_request);
	}
	for_each_subdisk (sd, config) {
		if (move_selects(wait->request, config, sd)) {
			first = unmoved++ == 0 ? sd : first;
		}
	}
	wait->moves_more = unmoved > 0;
	return unmoved <= wait->named->moves_left
		       ? 0
		       : complain(wait->io->err, wait->request->tool, SAY_MOVE_FAILED, first->name,
				  unmoved, wait->request->group);
}

/* ---- the wait ---- */

static int wait_check(void *ctx, struct copy_waiter *waiter, const Vx__Reply *reply)
{
	struct wait *wait = ctx;
	int exit_code = 0;

	/* A group without disks is one of which this node knows only the name. */
	if (reply->n_group == 0 || reply->group[0]->config->n_dm == 0) {
		copy_waiter_erase(waiter);
		return complain(wait->io->err, wait->request->tool, MSG_GROUP_UNKNOWN,
				wait->request->group);
	}

	const Vx__GroupInfo *group = reply->group[0];

	if (wait->mirrors.volume != NULL) {
		const Vx__Vol *vol =
			wait->named->n_operation > 0
				? config_vol_rid(group->config, wait->named->operation[0]->vol_rid)
				: NULL;

		operations_name_snapshot_mirrors(group->config,
						 vol != NULL ? vol->name : wait->mirrors.volume,
						 wait->mirrors.plex, wait->named);
		free(wait->was_running);
		wait->was_running = NULL;
	} else if (wait->was_running == NULL && wait->named->n_operation == 0) {
		operations_name(wait->request, wait->before, group->config, wait->named);
	}
	if (wait->was_running == NULL) {
		wait->was_running = record_alloc(wait->named->n_operation, sizeof(bool));
	}

	struct verdict verdict = operations_judge(wait->named, 0, wait->was_running, group);

	/* The volume may have been renamed, or its plex dissociated: only all records tell why it
	 * has failed. */
	if (copy_waiter_is_narrow(waiter) && verdict.state != COPY_RUNNING &&
	    verdict.state != COPY_COMPLETE) {
		copy_waiter_narrow(waiter, "");
		return COPY_WAIT_MORE;
	}
	if (verdict.state == COPY_RUNNING &&
	    (wait->mirrors.enough == 0 || verdict.complete < wait->mirrors.enough)) {
		copy_waiter_follow(waiter,
				   wait->awaits == AWAITS_MOVES ? "" : verdict.operation->volume);
		return COPY_WAIT_MORE;
	}
	wait->has_ended = true;
	copy_waiter_erase(waiter);
	if (wait->awaits == AWAITS_MOVES) {
		return report_moves(wait, group->config);
	}
	if (!awaits_snapshots(wait->awaits)) {
		return report_verdict(wait, &verdict);
	}
	for (size_t i = 0; exit_code == 0 && i < wait->named->n_operation; i++) {
		exit_code = report_snapshot(wait, wait->named->operation[i], group);
	}
	return exit_code;
}

/* Returns the one volume whose records tell the end of all operations, or "". */
static char *wait_only_volume(const struct wait *wait)
{
	const Vx__Reply *named = wait->named;
	bool is_one = named->n_operation > 0 && wait->awaits != AWAITS_MOVES &&
		      !awaits_snapshots(wait->awaits);

	for (size_t i = 0; is_one && i < named->n_operation; i++) {
		const Vx__Operation *operation = named->operation[i];

		is_one = operation->vol_rid == named->operation[0]->vol_rid &&
			 operation->kind != OPERATION(COPY) && operation->kind != OPERATION(MOVE) &&
			 operation->kind != OPERATION(RESYNC);
	}
	return is_one ? named->operation[0]->volume : "";
}

static int wait_run(struct wait *wait, const Vx__Reply *reply)
{
	FILE *text = interrupt_message_open();
	Vx__Request question = *wait->request;

	wait->named = reply != NULL ? proto_clone(reply) : PROTO_NEW(vx__reply, Vx__Reply);
	fflush(wait->io->out);
	report_goes_on(wait, text, true);
	interrupt_message_arm(text);
	question.only_volume = wait_only_volume(wait);

	int exit_code = copy_wait(wait->io, &question, wait_check, wait);

	interrupt_message_disarm();
	if (!wait->has_ended) {
		report_goes_on(wait, wait->io->err, false);
	}
	proto_free(wait->named);
	free(wait->was_running);
	/* A volume that was zeroed gets its devices only now. */
	return exit_code == 0 && wait->awaits == AWAITS_NEW_VOLUME
		       ? copy_wait_loaded(wait->io, wait->request)
		       : exit_code;
}

static struct wait wait_for(const struct tool_io *io, const Vx__Request *request)
{
	return (struct wait){ .io = io,
			      .request = request,
			      .awaits = request_verb(request)->awaits };
}

int operation_wait(const struct tool_io *io, const Vx__Request *request, const Vx__Config *before,
		   const Vx__Reply *reply)
{
	struct wait wait = wait_for(io, request);

	wait.before = before;
	return wait_run(&wait, reply);
}

int operation_wait_mirrors(const struct tool_io *io, const Vx__Request *request,
			   const struct snapshot_mirrors *mirrors)
{
	struct wait wait = wait_for(io, request);

	wait.awaits = AWAITS_SNAPSHOT_MIRRORS;
	wait.mirrors = *mirrors;
	return wait_run(&wait, NULL);
}

struct zeroes_wait {
	const char *volume;
	uint64_t until_ms;
};

static int zeroes_check(void *ctx, struct copy_waiter *, const Vx__Reply *reply)
{
	const struct zeroes_wait *wait = ctx;
	const Vx__Config *config = reply->n_group > 0 ? reply->group[0]->config : NULL;
	const Vx__Vol *vol = config != NULL ? config_vol(config, wait->volume) : NULL;

	if (vol == NULL || clock_ms() >= wait->until_ms) {
		return 0;
	}
	for_each_part (part, config, vol) {
		if (volume_is_started(part) && volume_awaits_pass(config, part)) {
			return COPY_WAIT_MORE;
		}
	}
	return 0;
}

void operation_wait_zeroes(const struct tool_io *io, const Vx__Request *request)
{
	struct zeroes_wait wait = { request->operand[0], clock_ms() + ZEROES_WAIT_MS };
	Vx__Request question = *request;

	question.only_volume = request->operand[0];
	(void)copy_wait(io, &question, zeroes_check, &wait);
}

/* ---- the request ---- */

static int operation_run_once(struct wait *wait, bool waits)
{
	const struct tool_io *io = wait->io;
	bool changes = !request_flags(wait->request).dry_run;
	Vx__Reply *before = NULL, *reply = NULL;

	if (waits && changes && wait->awaits != AWAITS_NEW_VOLUME) {
		int exit_code = copy_wait_query(io, wait->request, &before);

		if (exit_code != 0) {
			return exit_code;
		}
		wait->before = before->n_group > 0 ? before->group[0]->config : NULL;
		waits = wait->before != NULL;
	}

	int exit_code = client_call(&io->client, wait->request, changes, &reply);

	if (reply != NULL) {
		tool_print_lines(reply, io->out);
		wait->moves_more = reply->moves_left > 0 && changes;
	}
	if (exit_code == 0 && reply != NULL && reply->moves_left > 0 && !changes) {
		fprintf(io->out,
			"dry run: %u more subdisks would follow; their space is not checked\n",
			reply->moves_left);
	}

	/* vxrecover fails for what it cannot do, and still starts the other copies. */
	bool begun = exit_code == 0 || (reply != NULL && strcmp(reply->outcome, "committed") == 0);
	int wait_code = waits && changes && begun ? wait_run(wait, reply) : 0;

	if (!waits && changes && exit_code == 0 && wait->awaits == AWAITS_GROWTH) {
		operation_wait_zeroes(io, wait->request);
	}
	proto_free(reply);
	proto_free(before);
	return exit_code ?: wait_code;
}

int operation_run(const struct tool_io *io, const Vx__Request *request, bool waits)
{
	Vx__Request *own = proto_clone(request);

	for (;;) {
		struct wait wait = wait_for(io, own);

		wait.own_request = own;
		int exit_code = operation_run_once(&wait, waits);

		if (exit_code != 0 || !wait.moves_more) {
			proto_free(own);
			return exit_code;
		}
		id_make_txn(own->txid.data);
	}
}

bool command_waits(const struct command *command)
{
	return command_verb(command)->awaits != AWAITS_NOTHING && command_changes(command) &&
	       !command_is_background(command);
}

int operation_command(const struct tool_io *io, const struct command *command)
{
	struct tool_io verbose_io = *io;

	verbose_io.client.progress |= command_has(command, "verbose");
	return operation_run(&verbose_io, command_request(command), command_waits(command));
}
