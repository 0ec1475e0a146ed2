// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The snapshot verbs of vxassist and vxsnap.
 *
 * Each step of a verb is one transaction, and leaves records from which the administrator can go
 * on. So an interrupted utility, or a lost master, loses no data.
 */
#include "vxconfigd/cmd/snapshot/snapshot_verbs.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "base/id.h"
#include "base/limits.h"
#include "base/loop.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/cmd/print/listing.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/snapshot/print_snapshot.h"
#include "vxconfigd/cmd/snapshot/restore_cost.h"
#include "vxconfigd/cmd/snapshot/snapshot_diff.h"
#include "vxconfigd/cmd/snapshot/snapshot_wait.h"
#include "vxconfigd/cmd/snapshot/source_probe.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/record/renames.h"
#include "vxconfigd/metadata/snapshot/instant.h"

struct run {
	const struct tool_io *io;
	const struct command *command;
	const Vx__Request *typed;
	/* The plex that the step takes from its volume, unless the master does it first (V95). */
	const Vx__Plex *leaving;
	Vx__Reply **reply; /* the reply to the last step, or NULL */
};

/* ---- requests ---- */

/* Returns a further request, without operands, attributes or flags. The caller frees it. */
static Vx__Request *step_new(const struct run *run, const char *verb)
{
	Vx__Request head = *run->typed;

	head.n_operand = head.n_attr = head.n_flag = 0;
	head.verb = (char *)verb;

	Vx__Request *request = proto_clone(&head);

	id_make_txn(request->txid.data);
	return request;
}

/* Returns true for the refusal of V84, and for an abort by a new master. Both change nothing. */
static bool reply_is_transient(const Vx__Reply *reply)
{
	return reply->n_message == 1 && (reply->message[0]->number == MSG_NODE_NOT_YET ||
					 reply->message[0]->number == MSG_NODE_LEFT);
}

/* V95: returns true if the master has taken the step before the utility's request came. */
static bool step_is_done(const struct run *run)
{
	Vx__Reply *reply = NULL;
	bool is_done = run->leaving != NULL && copy_wait_query(run->io, run->typed, &reply) == 0 &&
		       reply->n_group > 0;
	const Vx__Plex *plex =
		is_done ? config_plex_rid(reply->group[0]->config, run->leaving->rid) : NULL;

	is_done = is_done && (plex == NULL || !plex->snapshot);
	proto_free(reply);
	return is_done;
}

/* Returns the exit code. If may_repeat, a transient refusal is not printed and returns -1. */
[[nodiscard]] static int step_send(const struct run *run, const Vx__Request *request,
				   bool may_repeat)
{
	struct client client = run->io->client;
	Vx__Reply *reply = NULL;

	client.progress |= command_has(run->command, "verbose");
	client.caller_tells = true;

	int exit_code = client_call(&client, request, command_changes(run->command), &reply);

	proto_free(*run->reply);
	*run->reply = reply;
	if (reply == NULL) {
		return exit_code;
	}
	if (may_repeat && reply_is_transient(reply)) {
		exit_code = -1;
	} else if (exit_code != 0 && step_is_done(run)) {
		exit_code = 0;
	} else {
		complain_reply(run->io->err, request->tool, reply);
		tool_print_lines(reply, run->io->out);
	}
	return exit_code;
}

[[nodiscard]] static int verb_send(const struct run *run)
{
	return step_send(run, run->typed, false);
}

/* ---- taking a snapshot ---- */

/* V84: the nodes refuse while plexes may differ. A recovery or a detach soon ends that. */
static int snapshot_take(const struct run *run, Vx__Request *request)
{
	int exit_code = step_send(run, request, true);
	uint64_t until_ms = clock_ms() + VX_PARK_MS;

	while (exit_code < 0) {
		bool waited = false;

		exit_code = snapshot_wait_recovery(run->io, request, &waited);
		if (exit_code != 0) {
			return exit_code;
		}
		if (waited) {
			until_ms = clock_ms() + VX_PARK_MS;
		} else {
			poll(NULL, 0, VX_TASK_MS);
		}
		id_make_txn(request->txid.data);
		exit_code = step_send(run, request, clock_ms() < until_ms);
	}
	return exit_code;
}

static int verb_take(const struct run *run)
{
	if (request_flags(run->typed).no_freeze) {
		fprintf(run->io->err,
			"note: -o nofreeze has no effect: a mounted file system is frozen "
			"for the moment of the snapshot\n");
	}
	return snapshot_take(run, command_request(run->command));
}

/* ---- attaching ---- */

static const Vx__Config *reply_config(const Vx__Reply *reply)
{
	return reply->group[0]->config;
}

static const Vx__Vol *origin_of(const Vx__Reply *reply, const char *snapshot)
{
	const Vx__Vol *vol = reply_volume(reply, snapshot);

	return vol != NULL ? listing_origin_of(reply_config(reply), vol) : NULL;
}

/* V93: the copy goes from the origin to the snapshot, or the other way round in a restore. */
static int source_check(const struct run *run, const Vx__Reply *before, const char *snapshot,
			bool restores)
{
	const Vx__Vol *origin = origin_of(before, snapshot);

	if (origin == NULL || request_flags(run->typed).force) {
		return 0;
	}
	return source_probe(run->io, run->typed, restores ? snapshot : origin->name);
}

/* Waits for the attaches of the last step, which was that request. */
static int attaches_wait(const struct run *run, const Vx__Request *request, const Vx__Reply *before)
{
	if (before->n_group == 0 || !command_changes(run->command) ||
	    command_is_background(run->command)) {
		return 0;
	}
	return operation_wait(run->io, request, reply_config(before), *run->reply);
}

static int verb_back(const struct run *run)
{
	Vx__Reply *before = NULL;
	int exit_code = copy_wait_query(run->io, run->typed, &before);

	for (size_t i = 0; exit_code == 0 && i < run->typed->n_operand; i++) {
		exit_code = source_check(run, before, run->typed->operand[i],
					 request_flags(run->typed).from_replica);
	}
	exit_code = exit_code ?: verb_send(run) ?: attaches_wait(run, run->typed, before);
	proto_free(before);
	return exit_code;
}

static int verb_wait(const struct run *run)
{
	const char *count = request_attr(run->typed, "nmirror");
	struct snapshot_mirrors awaited = { .plex = request_attr(run->typed, "mirror") };
	int exit_code = 0;

	if (count != NULL) {
		unsigned long number = strtoul(count, NULL, 10);

		if (count[strspn(count, "0123456789")] != '\0' || number < 1 ||
		    number >= VX_PLEXES_MAX) {
			return complain(run->io->err, run->typed->tool, MSG_ATTR_INVALID, "nmirror",
					count, "a number of snapshot mirrors is needed");
		}
		awaited.enough = (uint32_t)number;
	}
	for (size_t i = 0; exit_code == 0 && i < run->typed->n_operand; i++) {
		awaited.volume = run->typed->operand[i];
		exit_code = operation_wait_mirrors(run->io, run->typed, &awaited);
	}
	return exit_code;
}

/* ---- refresh and restore ---- */

/*
 * Returns true for a data plex of the snapshot that is not detached. If the snapshot does not
 * exist, an interrupted command may have reattached its plexes already; they remember its name.
 */
static bool plex_is_of_snapshot(const Vx__Plex *plex, const Vx__Vol *vol, const char *name)
{
	if (plex->is_log || plex_is_detached(plex)) {
		return false;
	}
	return vol != NULL ? plex->vol_rid == vol->rid
			   : plex->snapshot && strcmp(plex->snapshot_name, name) == 0;
}

/* Returns the origin of a snapshot whose refresh was interrupted, or NULL. */
static const Vx__Vol *origin_of_interrupted(const struct run *run, const Vx__Reply *reply,
					    const char *name)
{
	const char *source = request_attr(run->typed, "source");

	if (reply->n_group == 0 || reply_volume(reply, name) != NULL) {
		return NULL;
	}
	for_each_plex (plex, reply_config(reply)) {
		const Vx__Vol *vol = plex_volume(reply_config(reply), plex);

		if (vol != NULL && plex_is_of_snapshot(plex, NULL, name) &&
		    (source == NULL || strcmp(source, vol->name) == 0)) {
			return vol;
		}
	}
	return NULL;
}

/* Records may have been renamed during the copy. */
static const char *name_now(const Vx__Reply *before, const Vx__Reply *now, const char *name)
{
	return now->n_group > 0 ? renames_find(reply_config(before), reply_config(now), name)
				: name;
}

/* Adds the tuple that makes the snapshot again from the plexes that it had. Returns one of them. */
static const Vx__Plex *retake_add(Vx__Request *make, const Vx__Reply *before, const Vx__Reply *now,
				  const char *name, const Vx__Vol *origin)
{
	const Vx__Plex *named = NULL;
	const Vx__Config *config = reply_config(before);
	const Vx__Vol *vol = reply_volume(before, name);
	const char *separator = "/plex=";
	char *tuple = NULL;
	size_t length = 0;
	FILE *text = memory_stream(&tuple, &length);

	fprintf(text, "source=%s/newvol=%s", name_now(before, now, origin->name), name);
	for_each_plex (plex, config) {
		if (plex_is_of_snapshot(plex, vol, name) &&
		    (vol != NULL || plex->vol_rid == origin->rid)) {
			fprintf(text, "%s%s", separator, name_now(before, now, plex->name));
			separator = ",";
			named = plex;
		}
	}
	fclose(text);
	request_add_operand(make, tuple);
	free(tuple);
	return named;
}

/* Takes the snapshot again from the plexes of the origin that were reattached. */
static int snapshot_retake(const struct run *run, const Vx__Reply *before, const char *name,
			   const Vx__Vol *origin)
{
	Vx__Reply *now = NULL;
	int exit_code = copy_wait_query(run->io, run->typed, &now);

	if (exit_code != 0) {
		return exit_code;
	}
	Vx__Request *make = step_new(run, "make");
	struct run last_step = *run;

	last_step.leaving = retake_add(make, before, now, name, origin);
	if (!command_changes(run->command)) {
		PROTO_ADD(make->flag, make->n_flag, proto_string("dry-run"));
	}
	exit_code = snapshot_take(&last_step, make);
	proto_free(now);
	proto_free(make);
	return exit_code;
}

static int refresh_by_reattach(const struct run *run, const Vx__Reply *before)
{
	const char *name = run->typed->operand[0];
	int exit_code = 0;
	const Vx__Vol *origin = origin_of_interrupted(run, before, name);

	if (origin == NULL) {
		Vx__Request reattach = *run->typed;

		reattach.verb = "reattach";
		reattach.refreshes = true;
		exit_code =
			source_check(run, before, name, false) ?: step_send(run, &reattach, false);
		exit_code = exit_code ?: attaches_wait(run, &reattach, before);
		origin = command_changes(run->command) ? origin_of(before, name) : NULL;
	} else {
		const struct snapshot_mirrors mirrors = { .volume = origin->name };

		exit_code = operation_wait_mirrors(run->io, run->typed, &mirrors);
	}
	if (exit_code == 0 && origin != NULL) {
		exit_code = snapshot_retake(run, before, name, origin);
	}
	return exit_code;
}

/* Returns the request in the form that reattach takes, with source= as an attribute. */
static Vx__Request *refresh_request(const struct run *run)
{
	Vx__Request *request = step_new(run, run->typed->verb);

	for (size_t i = 0; i < run->typed->n_operand; i++) {
		const char *word = run->typed->operand[i];

		if (strncmp(word, "source=", strlen("source=")) == 0) {
			request_add_attr(request, "source", word + strlen("source="));
		} else {
			request_add_operand(request, word);
		}
	}
	for (size_t i = 0; i < run->typed->n_flag; i++) {
		if (strcmp(run->typed->flag[i], "o:nofreeze") != 0) {
			PROTO_ADD(request->flag, request->n_flag,
				  proto_string(run->typed->flag[i]));
		}
	}
	memcpy(request->txid.data, run->typed->txid.data, request->txid.len);
	return request;
}

/* As in release 0.2.0, the refresh of one break-off snapshot without syncing= waits for its end. */
static int verb_refresh(const struct run *run)
{
	Vx__Request *request = refresh_request(run);
	Vx__Reply *before = NULL;
	int exit_code = copy_wait_query(run->io, run->typed, &before);
	bool is_single = exit_code == 0 && request->n_operand == 1 && request->n_attr <= 1 &&
			 run->typed->n_attr == 0 && strchr(request->operand[0], '=') == NULL;
	const Vx__Vol *vol = is_single ? reply_volume(before, request->operand[0]) : NULL;
	struct run single = *run;

	single.typed = request;
	if (is_single && (vol == NULL || !snapshot_is_instant(vol))) {
		exit_code = refresh_by_reattach(&single, before);
	} else {
		for (size_t i = 0; exit_code == 0 && i < request->n_operand; i++) {
			vol = reply_volume(before, request->operand[i]);
			exit_code = vol != NULL && vol->link == NULL
					    ? source_check(run, before, vol->name, false)
					    : 0;
		}
		exit_code = exit_code ?: verb_take(run);
	}
	proto_free(request);
	proto_free(before);
	return exit_code;
}

static int restore_remove_mirrors(const struct run *run, const Vx__Reply *before, const char *name)
{
	const Vx__Vol *vol = reply_volume(before, name), *origin = origin_of(before, name);
	Vx__Reply *now = NULL;
	int exit_code = copy_wait_query(run->io, run->typed, &now);

	for_each_plex_of (plex, reply_config(before), vol) {
		if (exit_code == 0 && !plex->is_log) {
			Vx__Request *remove = step_new(run, "rmmir");
			struct run last_step = *run;

			last_step.leaving = plex;
			request_add_operand(remove, name_now(before, now, origin->name));
			request_add_attr(remove, "plex", name_now(before, now, plex->name));
			exit_code = step_send(&last_step, remove, false);
			proto_free(remove);
		}
	}
	proto_free(now);
	return exit_code;
}

/* The restore needs its snapshot until the origin is filled. */
static int restore_remove_snapshot(const struct run *run, const Vx__Reply *before, const char *name)
{
	Vx__Reply *now = NULL;
	int exit_code = snapshot_wait_filled(run->io, run->typed, run->typed->operand[0])
				?: copy_wait_query(run->io, run->typed, &now);

	if (exit_code != 0) {
		return exit_code;
	}
	Vx__Request *remove = step_new(run, "remove");

	proto_string_set(&remove->tool, "vxassist");
	request_add_operand(remove, "volume");
	request_add_operand(remove, name_now(before, now, name));
	exit_code = step_send(run, remove, false);
	proto_free(remove);
	proto_free(now);
	return exit_code;
}

/*
 * V252: the plexes of a snapshot become mirrors of its origin only if the snapshot is to go. Every
 * other restore is an instant one, for which the command waits if the snapshot is a break-off one.
 */
static int restore_from(const struct run *run, const Vx__Reply *before, const Vx__Vol *snapshot,
			bool keep)
{
	const bool is_instant = restore_is_instant(origin_of(before, snapshot->name), snapshot) ||
				request_attr(run->typed, "syncing") != NULL;
	Vx__Request *request = command_request(run->command);

	if (keep && !is_instant && !LIFE_MUTANT(V252_RESTORE)) {
		request_add_attr(request, "syncing", "yes");
	}

	int exit_code = snapshot_take(run, request);

	if (exit_code != 0 || !command_changes(run->command) || (keep && is_instant)) {
		return exit_code;
	}
	if (keep) {
		return command_is_background(run->command)
			       ? 0
			       : snapshot_wait_filled(run->io, request, request->operand[0]);
	}
	return is_instant ? restore_remove_snapshot(run, before, snapshot->name)
			  : attaches_wait(run, request, before) ?: restore_remove_mirrors(run, before, snapshot->name);
}

static int verb_restore(const struct run *run)
{
	const char *name = request_attr(run->typed, "source");
	const char *destroy = request_attr(run->typed, "destroy");
	bool keep = destroy == NULL || strcmp(destroy, "no") == 0;
	Vx__Reply *before = NULL;

	if (name == NULL) {
		return verb_send(run); /* The daemon replies with the usage. */
	}
	if (!keep && strcmp(destroy, "yes") != 0) {
		return complain(run->io->err, run->typed->tool, MSG_ATTR_INVALID, "destroy",
				destroy, "yes or no");
	}

	int exit_code = copy_wait_query(run->io, run->typed, &before);
	const Vx__Vol *origin = exit_code == 0 ? origin_of(before, name) : NULL;
	const Vx__Vol *vol = origin != NULL ? reply_volume(before, name) : NULL;

	if (exit_code == 0 && (vol == NULL || vol->link == NULL)) {
		exit_code = source_check(run, before, name, true);
	}
	if (exit_code == 0 && vol != NULL) {
		exit_code = restore_cost_check(run->io, run->typed, before->group[0], vol);
	}
	if (exit_code == 0) {
		exit_code = vol != NULL ? restore_from(run, before, vol, keep) : verb_take(run);
	}
	proto_free(before);
	return exit_code;
}

/* ---- fills ---- */

[[nodiscard]] static int verb_sync_wait(const struct run *run)
{
	int exit_code = 0;

	for (size_t i = 0; exit_code == 0 && i < run->typed->n_operand; i++) {
		exit_code = snapshot_wait_filled(run->io, run->typed, run->typed->operand[i]);
	}
	return exit_code;
}

/* A full-sized snapshot needs its origin until it is filled, so the command waits for the fill. */
static int verb_dissociate(const struct run *run)
{
	Vx__Reply *reply = NULL;
	bool may_wait = command_changes(run->command) && !request_flags(run->typed).force;
	int exit_code = may_wait ? copy_wait_query(run->io, run->typed, &reply) : 0;

	for (size_t i = 0; reply != NULL && exit_code == 0 && i < run->typed->n_operand; i++) {
		const Vx__Vol *vol = reply_volume(reply, run->typed->operand[i]);

		if (vol != NULL && vol->link != NULL &&
		    vol->link->kind == VX__LINK_KIND__LINK_FULL) {
			exit_code = snapshot_wait_filled(run->io, run->typed, vol->name);
		}
	}
	proto_free(reply);
	return exit_code ?: operation_command(run->io, run->command);
}

/* ---- snapclear VOLUME SNAP-OBJECT ---- */

/* VxVM names a snap object after the volume at its other end: NAME_snp, perhaps with a number. */
static bool snap_object_parse(const char *word, char out_volume[VX_NAME_MAX + 1])
{
	const char *suffix = strrchr(word, '_');

	if (suffix == NULL || suffix == word || suffix - word > VX_NAME_MAX ||
	    strncmp(suffix, "_snp", strlen("_snp")) != 0) {
		return false;
	}
	snprintf(out_volume, VX_NAME_MAX + 1, "%.*s", (int)(suffix - word), word);
	suffix += strlen("_snp");
	return suffix[strspn(suffix, "0123456789")] == '\0';
}

/* Returns the one of the two volumes whose record ties them, or NULL. other may be NULL. */
static const Vx__Vol *snapshot_of_pair(const Vx__Vol *vol, const Vx__Vol *other)
{
	if (other == NULL) {
		return vol->apart != NULL ? vol : NULL; /* D53: its origin is in another group */
	}
	if (other->snapshot_of == vol->rid) {
		return other;
	}
	return vol->snapshot_of == other->rid ? vol : NULL;
}

static int snap_object_clear(const struct run *run, const Vx__Vol *vol, const Vx__Vol *other)
{
	const Vx__Vol *snapshot = snapshot_of_pair(vol, other);

	if (snapshot == NULL) {
		(void)complain(run->io->err, run->typed->tool, SAY_NO_EFFECT, "snapclear",
			       "no record of this disk group ties the two volumes (vxsnap list)");
		return 0;
	}

	Vx__Request request = *run->typed;
	char *name = snapshot->name;

	request.operand = &name;
	request.n_operand = 1;
	return step_send(run, &request, false);
}

/* VxVM needs one command for each of the two volumes. Here the first one clears both. */
static int verb_clear(const struct run *run)
{
	char other[VX_NAME_MAX + 1];
	Vx__Reply *reply = NULL;

	if (run->typed->n_operand != 2 || !snap_object_parse(run->typed->operand[1], other)) {
		return operation_command(run->io, run->command);
	}

	int exit_code = copy_wait_query(run->io, run->typed, &reply);
	const Vx__Vol *vol = exit_code == 0 ? reply_volume(reply, run->typed->operand[0]) : NULL;

	if (vol != NULL && reply_volume(reply, run->typed->operand[1]) == NULL) {
		exit_code = snap_object_clear(run, vol, reply_volume(reply, other));
	} else if (exit_code == 0) {
		exit_code = operation_command(run->io, run->command);
	}
	proto_free(reply);
	return exit_code;
}

/* ---- listing ---- */

static int verb_list(const struct run *run)
{
	Vx__Reply *reply = NULL;
	int exit_code = copy_wait_query(run->io, run->typed, &reply);

	if (exit_code != 0) {
		return exit_code;
	}

	bool *found = record_alloc(run->typed->n_operand, sizeof(*found));

	print_snapshots(reply, run->typed, found, command_has(run->command, "json"), run->io->out);
	exit_code = tool_missing(run->command, found, run->io->err);
	free(found);
	proto_free(reply);
	return exit_code;
}

static int verb_run(const struct run *run)
{
	switch ((int)command_verb(run->command)->id) {
	case VERB_vxassist_snapshot:
	case VERB_vxsnap_make:
		return verb_take(run);
	case VERB_vxassist_snapback:
	case VERB_vxsnap_reattach:
		return verb_back(run);
	case VERB_vxassist_snapwait:
	case VERB_vxsnap_snapwait:
		return verb_wait(run);
	case VERB_vxsnap_refresh:
		return verb_refresh(run);
	case VERB_vxsnap_restore:
		return verb_restore(run);
	case VERB_vxsnap_diff:
		return snapshot_diff(run->io, run->command);
	case VERB_vxsnap_syncwait:
		return verb_sync_wait(run);
	case VERB_vxsnap_dis:
		return verb_dissociate(run);
	case VERB_vxassist_snapclear:
		return verb_clear(run);
	case VERB_vxassist_snapprint:
	case VERB_vxsnap_list:
	case VERB_vxsnap_print:
		return verb_list(run);
	default:
		return operation_command(run->io, run->command);
	}
}

int snapshot_run(const struct tool_io *io, const struct command *command)
{
	Vx__Reply *reply = NULL;
	const struct run run = {
		.io = io, .command = command, .typed = command_request(command), .reply = &reply
	};
	int exit_code = verb_run(&run);

	proto_free(reply);
	return exit_code;
}
