// SPDX-License-Identifier: GPL-2.0-or-later
/* vxvol verify. */
#include "vxconfigd/cmd/volume/verify_volume.h"

#include <inttypes.h>
#include <poll.h>
#include <string.h>
#include <sys/param.h>

#include "base/id.h"
#include "base/limits.h"
#include "base/loop.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/listing.h"
#include "vxconfigd/cmd/print/print_table.h"
#include "vxconfigd/cmd/volume/plex_compare.h"
#include "vxconfigd/cmd/volume/plex_versions.h"

#define VERIFY_PAUSE_FRACTION 4 /* of the time waited so far, so that a short comparison is noticed soon */
#define VERIFY_GONE_TIMES 5 /* vxconfigd may know of its end before vxiod has told the result */

/* ---- waiting ---- */

static int verify_ask(const struct tool_io *io, const Vx__Request *request, const char *tool,
		      const char *verb, char **operand, size_t count, Vx__Reply **out_reply)
{
	Vx__Request question = *request;

	question.tool = (char *)(uintptr_t)tool;
	question.verb = (char *)(uintptr_t)verb;
	question.operand = operand;
	question.n_operand = count;
	question.n_flag = question.n_attr = 0;
	return client_call(&io->client, &question, false, out_reply);
}

static bool verify_has_result(const Vx__Reply *reply)
{
	return reply->io != NULL && reply->io->n_finished == 1 &&
	       reply->io->finished[0]->verified != NULL;
}

/* Returns true if the pause has reached its full length. */
static bool verify_pause(uint64_t began_ms)
{
	const uint64_t pause_ms = MIN(2 + (clock_ms() - began_ms) / VERIFY_PAUSE_FRACTION, VX_VERIFY_POLL_MS);

	poll(NULL, 0, (int)pause_ms);
	return pause_ms == VX_VERIFY_POLL_MS;
}

/* The next verification is refused until the end of this one is recorded. The result counts also if that takes long. */
static void verify_wait_recorded(const struct tool_io *io, const Vx__Request *request, char **operand)
{
	const uint64_t began_ms = clock_ms();
	Vx__Request question = *request;
	bool waits = true;

	request_set_verb(&question, VERB_vxvol_verified);
	question.operand = operand;
	question.n_operand = 2;
	question.n_flag = question.n_attr = 0;
	while (waits && !verify_pause(began_ms)) {
		Vx__Reply *reply = NULL;

		waits = client_query(&io->client, &question, &reply) == 0 && strcmp(reply->outcome, "waits") == 0;
		proto_free(reply);
	}
}

/* Until there is a result; *out_reply has it. */
static int verify_wait(const struct tool_io *io, const Vx__Request *request, Vx__Reply **out_reply)
{
	char number[24], *operand[] = { request->operand[0], number };
	const uint64_t began_ms = clock_ms();
	bool has_waited_long = false;
	unsigned int gone = 0;

	snprintf(number, sizeof(number), "%" PRIu64, id_number(request->txid.data));
	for (;;) {
		int exit_code =
			verify_ask(io, request, "vxvol", "verified", operand, 2, out_reply);

		if (exit_code == 0 && verify_has_result(*out_reply) && strcmp((*out_reply)->outcome, "waits") == 0) {
			verify_wait_recorded(io, request, operand);
		}
		if (exit_code != 0 || verify_has_result(*out_reply)) {
			return exit_code;
		}
		gone = strcmp((*out_reply)->outcome, "waits") == 0 ? 0 : gone + has_waited_long;
		vx__reply__free_unpacked(*out_reply, NULL);
		*out_reply = NULL;
		if (gone == VERIFY_GONE_TIMES) {
			return complain(io->err, request->tool, SAY_VERIFY_LOST,
					request->operand[0]);
		}
		has_waited_long = verify_pause(began_ms);
	}
}

/* Until nothing of the volume is to be recovered. */
static int verify_wait_fixed(const struct tool_io *io, const Vx__Request *request)
{
	bool waits = true, given_up = false;

	while (waits && !given_up) {
		Vx__Reply *reply;
		int exit_code = verify_ask(io, request, "vxinfo", "info", request->operand, 1, &reply);

		waits = false;
		for (size_t i = 0; exit_code == 0 && i < reply->n_group; i++) {
			const Vx__GroupInfo *group = reply->group[i];

			for (size_t k = 0; k < group->n_vol; k++) {
				if (strcmp(group->vol[k]->name, request->operand[0]) == 0) {
					waits = group->vol[k]->recover_regions > 0;
					given_up = waits && group->config->vol[k]->state ==
								    VX__VOL_STATE__VOL_NEEDSYNC;
				}
			}
		}
		proto_free(reply);
		if (exit_code != 0) {
			return exit_code;
		}
		poll(NULL, 0, waits ? VX_VERIFY_POLL_MS : 0);
	}
	return given_up ? complain(io->err, request->tool, SAY_VERIFY_FIXING, request->operand[0]) : 0;
}

/* ---- the result ---- */

static void verify_plexes(const Vx__Verified *verified, const Vx__Place *place, char *out,
			  size_t size)
{
	size_t used = 0;

	out[0] = '\0';
	for (size_t i = 0; i < verified->n_plex && used < size; i++) {
		if ((place->plexes >> i & 1) != 0) {
			used += (size_t)snprintf(out + used, size - used, "%s%s",
						 used > 0 ? "," : "", verified->plex[i]);
		}
	}
}

static Vx__Places verify_differences(const Vx__Verified *verified)
{
	return (Vx__Places){ .place = verified->place, .n_place = verified->n_place, .count = verified->places, .len = verified->len };
}

static bool places_exist(const Vx__Places *places)
{
	return places != NULL && places->count > 0;
}

/* The caller has begun the line. */
static void verify_print_places(const Vx__Verified *verified, const Vx__Places *places, const char *outcome, FILE *out)
{
	static const struct table_column column[] = { { 10, true }, { 8, true }, { 6, false } };
	struct table *table = table_new(column, VX_COUNT_OF(column));

	fprintf(out, " at %" PRIu64 " place%s, %" PRIu64 " sectors%s\n", places->count, places->count > 1 ? "s" : "", places->len,
		outcome);
	table_words(table, "OFFSET LENGTH PLEXES");
	for (size_t i = 0; i < places->n_place; i++) {
		char plexes[VX_PLEXES_MAX * (VX_NAME_MAX + 1)];

		verify_plexes(verified, places->place[i], plexes, sizeof(plexes));
		table_cell(table, "%" PRIu64, places->place[i]->offset);
		table_cell(table, "%" PRIu64, places->place[i]->len);
		table_cell(table, "%s", plexes);
		table_end_row(table);
	}
	table_print(table, out);
	if (places->count > places->n_place) {
		fprintf(out, "and %" PRIu64 " more\n", places->count - places->n_place);
	}
}

/* fixed: they are equal by now. */
static void verify_print(const Vx__Verified *verified, const char *volume, bool fixed, FILE *out)
{
	const Vx__Places differences = verify_differences(verified);

	if (places_exist(verified->repaired)) {
		fprintf(out, "%s: had decayed", volume);
		verify_print_places(verified, verified->repaired, ": repaired by its checksums", out);
	}
	if (places_exist(verified->decayed)) {
		fprintf(out, "%s: differs from its checksums", volume);
		verify_print_places(verified, verified->decayed, "", out);
	}
	if (verified->places > 0) {
		fprintf(out, "%s: differs from plex %s", volume, verified->plex[0]);
		verify_print_places(verified, &differences, fixed ? ": made equal" : "", out);
	} else if (verified->n_plex == 1 && verified->decayed != NULL) {
		fprintf(out, "%s: %" PRIu64 " sectors of its only plex were checked against checksums\n", volume,
			verified->checked_len);
	} else {
		fprintf(out, "%s: %zu plexes are equal\n", volume, verified->n_plex);
	}
}

static void verify_json_places(struct json_object *root, const char *key, const Vx__Verified *verified,
			       const Vx__Places *places)
{
	struct json_object *list = json_list(root, key);

	for (size_t i = 0; i < places->n_place; i++) {
		struct json_object *entry = json_entry(list), *plexes;

		json_add_number(entry, "offset", places->place[i]->offset);
		json_add_number(entry, "length", places->place[i]->len);
		plexes = json_list(entry, "plexes");
		for (size_t k = 0; k < verified->n_plex; k++) {
			if ((places->place[i]->plexes >> k & 1) != 0) {
				json_object_array_add(plexes,
						      json_object_new_string(verified->plex[k]));
			}
		}
	}
}

static void verify_json(const Vx__Request *request, const Vx__Verified *verified, bool fixed,
			FILE *out)
{
	const Vx__Places differences = verify_differences(verified);
	struct json_object *root = json_object_new_object();

	json_add_text(root, "group", request->group);
	json_add_text(root, "volume", request->operand[0]);
	json_add_bool(root, "equal", verified->places == 0 || fixed);
	json_add_bool(root, "fixed", fixed);
	json_add_text(root, "source", verified->n_plex > 0 ? verified->plex[0] : "");
	json_add_number(root, "places", verified->places);
	json_add_number(root, "length", verified->len);
	json_add_number(root, "elapsed_ms", verified->ms);
	verify_json_places(root, "differences", verified, &differences);
	json_add_number(root, "skipped_length", verified->skipped_len);
	if (verified->repaired != NULL && verified->decayed != NULL) {
		json_add_number(root, "checked_length", verified->checked_len);
		verify_json_places(root, "repaired", verified, verified->repaired);
		verify_json_places(root, "decayed", verified, verified->decayed);
	}
	json_print(root, out);
}

static int verify_subvolumes(const struct tool_io *io, const struct command *command, const Vx__Request *whole);

/* V100: the utility itself compares the plexes of an undecided volume. */
static bool verify_compares(const struct command *command, const Vx__Reply *reply)
{
	return reply != NULL && reply->n_message > 0 && reply->message[0]->number == MSG_VOLUME_UNDECIDED &&
	       command_changes(command);
}

static int verify_undecided(const struct tool_io *io, const struct command *command, const Vx__Request *request)
{
	int exit_code = plex_compare_undecided(io, request, request->group, request->operand[0]);

	if (command_has(command, "json")) {
		struct json_object *root = json_object_new_object();

		json_add_text(root, "group", request->group);
		json_add_text(root, "volume", request->operand[0]);
		json_add_bool(root, "undecided", exit_code != 0);
		json_print(root, io->out);
	} else if (exit_code == 0) {
		fprintf(io->out, "%s: can be started\n", request->operand[0]);
	}
	return exit_code;
}

/* verifyall leaves a volume to the node that was quicker. */
static bool verify_is_taken(const struct command *command, const Vx__Reply *reply)
{
	return command_is(command, VERB_vxvol_verifyall) && reply != NULL && reply->n_message > 0 &&
	       reply->message[0]->number == MSG_VERIFY_BUSY;
}

/* Asks for it. *out_reply is NULL if the volume is layered, and nothing was told. */
static int verify_begin(const struct tool_io *io, const struct command *command,
			const Vx__Request *request, Vx__Reply **out_reply)
{
	struct client client = io->client;
	Vx__Reply *reply;
	int exit_code;

	client.progress |= command_has(command, "verbose");
	client.caller_tells = true;
	exit_code = client_call(&client, request, command_changes(command), &reply);
	if (reply != NULL && reply->n_message > 0 && reply->message[0]->number == MSG_VOLUME_LAYERED) {
		vx__reply__free_unpacked(reply, NULL);
		*out_reply = NULL;
		return 0;
	}
	if (verify_is_taken(command, reply)) {
		exit_code = 0;
	} else if (reply != NULL && !verify_compares(command, reply)) {
		complain_reply(io->err, request->tool, reply);
	}
	*out_reply = reply;
	return exit_code;
}

int verify_request(const struct tool_io *io, const struct command *command, const Vx__Request *request)
{
	const Vx__Verified *verified;
	Vx__Reply *reply;
	int exit_code = verify_begin(io, command, request, &reply);
	bool fixed;

	if (exit_code == 0 && reply == NULL) {
		return verify_subvolumes(io, command, request);
	}
	if (verify_compares(command, reply)) {
		vx__reply__free_unpacked(reply, NULL);
		return verify_undecided(io, command, request);
	}
	if (exit_code != 0 || !command_changes(command) || command_is_background(command) || verify_is_taken(command, reply)) {
		if (reply != NULL) {
			tool_print_lines(reply, io->out);
			vx__reply__free_unpacked(reply, NULL);
		}
		return exit_code;
	}
	vx__reply__free_unpacked(reply, NULL);
	exit_code = verify_wait(io, request, &reply);
	if (exit_code == 0) {
		verified = reply->io->finished[0]->verified;
		exit_code = verified->fix ? verify_wait_fixed(io, request) : 0;
		fixed = verified->fix && exit_code == 0;
		if (command_has(command, "json")) {
			verify_json(request, verified, fixed, io->out);
		} else {
			verify_print(verified, request->operand[0], fixed, io->out);
		}
		if (verified->skipped_len > 0 && !command_has(command, "json")) {
			complain(io->err, request->tool, SAY_VERIFY_SKIPPED, request->operand[0], (unsigned long long)verified->skipped_len);
		}
		if (places_exist(verified->decayed)) {
			exit_code = complain(io->err, request->tool, SAY_VERIFY_DECAYED, request->operand[0],
					     verified->accepts_decay ? "they now have new checksums" : "-o fix accepts their data as it is");
		}
		if (verified->rewrites) {
			complain(io->err, request->tool, SAY_VERIFY_REWRITES, request->operand[0]);
		}
		if (verified->places > 0 && !verified->fix) {
			exit_code = plex_versions_ask(io, request, verified);
		}
	}
	proto_free(reply);
	return exit_code;
}

/* One after the other, all of them whatever is found. */
static int verify_subvolumes(const struct tool_io *io, const struct command *command, const Vx__Request *whole)
{
	Vx__Request request = *whole;
	const char *name = request.operand[0];
	uint8_t txid[ID_BYTES];
	Vx__Reply *reply;
	int exit_code = verify_ask(io, &request, "vxinfo", "info", request.operand, 1, &reply);
	const Vx__Config *config = exit_code == 0 && reply->n_group > 0 ? reply->group[0]->config : NULL;

	for (size_t i = 0; config != NULL && i < config->n_vol; i++) {
		const Vx__Vol *upper = listing_upper_of(config, config->vol[i]);
		int code;

		if (upper != NULL && strcmp(upper->name, name) == 0) {
			id_make_txn(txid);
			request.txid.data = txid;
			request.operand = &config->vol[i]->name;
			code = verify_request(io, command, &request);
			exit_code = exit_code != 0 ? exit_code : code;
		}
	}
	proto_free(reply);
	return exit_code;
}
