// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Compares the plexes of a volume that was made from a backup (V100). vxiod verifies only started
 * volumes, and a start would write. So the utility reads the disks itself.
 */
#include "vxconfigd/cmd/volume/plex_compare.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/id.h"
#include "base/loop.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/disk/plex_reader.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/undecided.h"

#define CHUNK_BYTES ((size_t)4 << 20)
#define CHUNK_SECTORS (CHUNK_BYTES / VX_SECTOR)

struct comparison {
	const struct tool_io *io;
	const Vx__Request *typed;
	const Vx__Config *config;
	const Vx__Vol *vol;
	const Vx__Plex *source; /* one that the backup shows as up to date */
	struct plex_reader reader;
	uint8_t *expected, *found;
	uint64_t checked_ms, reported_ms;
	bool on_terminal, line_is_open;
	char reason[VX_REASON_MAX]; /* why the volume stays undecided */
};

enum outcome { OUTCOME_EQUAL, OUTCOME_UNDECIDED, OUTCOME_CHOSEN };

bool volume_needs_comparison(const Vx__Config *config, const char *volume)
{
	const Vx__Vol *vol = config_vol(config, volume);

	if (vol == NULL) {
		return false;
	}
	for_each_part (part, config, vol) {
		if (volume_is_undecided(config, part)) {
			return true;
		}
	}
	return false;
}

/* The administrator may choose a plex, or remove the volume, while the comparison runs. */
static bool volume_is_decided(const struct comparison *comparison)
{
	Vx__Reply *reply = NULL;
	const Vx__GroupInfo *group =
		plex_reader_query(&comparison->io->client, comparison->config->dg->name, &reply);
	bool is_decided =
		group != NULL && !volume_needs_comparison(group->config, comparison->vol->name);

	proto_free(reply);
	return is_decided;
}

static void comparison_report(struct comparison *comparison, uint64_t done_sectors)
{
	FILE *err = comparison->io->err;
	const Vx__Vol *vol = comparison->vol;

	if (comparison->reported_ms == 0) {
		fprintf(err,
			"Comparing the plexes of volume %s. You need not wait: vxmend -g %s fix "
			"clean PLEX chooses one at any time.\n",
			vol->name, comparison->config->dg->name);
	} else if (!comparison->on_terminal &&
		   comparison->checked_ms - comparison->reported_ms < VX_COMPARE_LOG_MS) {
		return;
	}
	comparison->reported_ms = comparison->checked_ms;
	comparison->line_is_open = comparison->on_terminal;
	fprintf(err, "%s: %" PRIu64 " of %" PRIu64 " MiB compared (%" PRIu64 "%%)%c", vol->name,
		done_sectors * VX_SECTOR >> 20, vol->len * VX_SECTOR >> 20,
		done_sectors * 100 / vol->len, comparison->on_terminal ? '\r' : '\n');
	fflush(err);
}

static bool comparison_read(struct comparison *comparison, const Vx__Plex *plex, uint64_t offset,
			    uint64_t length, uint8_t *out)
{
	int error = plex_read(&comparison->reader, plex, offset, length, out);

	if (error != 0) {
		snprintf(comparison->reason, sizeof(comparison->reason),
			 "plex %s cannot be read on disk %s (%s)", plex->name,
			 comparison->reader.failed_disk, vx_strerror(error));
	}
	return error == 0;
}

static bool chunk_is_equal(struct comparison *comparison, uint64_t offset, uint64_t length)
{
	if (!comparison_read(comparison, comparison->source, offset, length,
			     comparison->expected)) {
		return false;
	}
	for_each_plex_of (plex, comparison->config, comparison->vol) {
		if (plex == comparison->source || !plex_is_candidate(comparison->vol, plex)) {
			continue;
		}
		if (!comparison_read(comparison, plex, offset, length, comparison->found)) {
			return false;
		}
		for (uint64_t k = 0; k < length; k++) {
			if (memcmp(comparison->expected + k * VX_SECTOR,
				   comparison->found + k * VX_SECTOR, VX_SECTOR) != 0) {
				snprintf(comparison->reason, sizeof(comparison->reason),
					 "%s differs from %s at sector %" PRIu64, plex->name,
					 comparison->source->name, offset + k);
				return false;
			}
		}
	}
	return true;
}

static enum outcome comparison_run(struct comparison *comparison)
{
	const Vx__Vol *vol = comparison->vol;

	for_each_plex_of (plex, comparison->config, vol) {
		if (plex_is_candidate(vol, plex) && plex_awaits_comparison(plex)) {
			comparison->source = plex;
			break;
		}
	}
	if (comparison->source == NULL) {
		snprintf(comparison->reason, sizeof(comparison->reason),
			 "each plex that it shows as up to date has failed or is offline");
		return OUTCOME_UNDECIDED;
	}
	comparison->checked_ms = clock_ms();
	for (uint64_t offset = 0; offset < vol->len; offset += CHUNK_SECTORS) {
		if (clock_ms() - comparison->checked_ms >= VX_COMPARE_CHECK_MS) {
			if (volume_is_decided(comparison)) {
				return OUTCOME_CHOSEN;
			}
			comparison->checked_ms = clock_ms();
			comparison_report(comparison, offset);
		}
		if (!chunk_is_equal(comparison, offset, MIN(CHUNK_SECTORS, vol->len - offset))) {
			return OUTCOME_UNDECIDED;
		}
	}
	return OUTCOME_EQUAL;
}

[[nodiscard]] static int comparison_commit(const struct comparison *comparison)
{
	char *operand[] = { "clean", comparison->vol->name, comparison->source->name };
	char *flag = "o:equal";
	Vx__Request request = request_of_verb(VERB_vxvol_init);
	struct client client = comparison->io->client;
	uint8_t txid[ID_BYTES];

	client.caller_tells = true;
	request.group = comparison->config->dg->name;
	request.command_line = comparison->typed->command_line;
	request.txid = (ProtobufCBinaryData){ sizeof(txid), txid };
	request.operand = operand;
	request.n_operand = VX_COUNT_OF(operand);
	request.flag = &flag;
	request.n_flag = 1;
	id_make_txn(txid);

	Vx__Reply *reply = NULL;
	int exit_code = client_call(&client, &request, true, &reply);

	if (reply != NULL) {
		complain_reply(client.err, comparison->typed->tool, reply);
	}
	proto_free(reply);
	return exit_code;
}

static int part_compare(const struct tool_io *io, const Vx__Request *typed,
			const Vx__GroupInfo *group, const Vx__Vol *vol)
{
	struct comparison comparison = { .io = io,
					 .typed = typed,
					 .config = group->config,
					 .vol = vol,
					 .expected = aligned_alloc(VX_BLOCK, CHUNK_BYTES),
					 .found = aligned_alloc(VX_BLOCK, CHUNK_BYTES),
					 .on_terminal = isatty(fileno(io->err)) != 0 };
	const char *group_name = group->config->dg->name;
	enum outcome outcome = OUTCOME_UNDECIDED;
	char names[UNDECIDED_NAMES_SIZE];

	snprintf(comparison.reason, sizeof(comparison.reason), "no memory is left to compare them");
	if (comparison.expected != NULL && comparison.found != NULL) {
		plex_reader_open(&comparison.reader, group);
		outcome = comparison_run(&comparison);
		plex_reader_close(&comparison.reader);
	}
	free(comparison.expected);
	free(comparison.found);
	if (comparison.line_is_open) {
		fputc('\n', io->err);
	}
	if (outcome == OUTCOME_CHOSEN || volume_is_decided(&comparison)) {
		return 0;
	}
	if (outcome == OUTCOME_EQUAL) {
		return comparison_commit(&comparison);
	}
	return complain(io->err, typed->tool, SAY_UNDECIDED, vol->name,
			undecided_names(group->config, vol, names), comparison.reason, group_name,
			group_name);
}

int plex_compare_undecided(const struct tool_io *io, const Vx__Request *typed, const char *group,
			   const char *volume)
{
	Vx__Reply *reply = NULL;
	const Vx__GroupInfo *info = plex_reader_query(&io->client, group, &reply);
	const Vx__Vol *vol = info != NULL ? config_vol(info->config, volume) : NULL;
	int exit_code = 0;

	if (vol == NULL) {
		proto_free(reply);
		return complain(io->err, typed->tool, MSG_VOLUME_UNKNOWN, volume, group);
	}
	for_each_part (part, info->config, vol) {
		if (volume_is_undecided(info->config, part)) {
			exit_code = part_compare(io, typed, info, part) ?: exit_code;
		}
	}
	proto_free(reply);
	return exit_code;
}
