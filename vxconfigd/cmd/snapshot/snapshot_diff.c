// SPDX-License-Identifier: GPL-2.0-or-later
/* vxsnap diff: asks for the regions part by part, and prints them as ranges of bytes. */
#include "vxconfigd/cmd/snapshot/snapshot_diff.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/format/cow_size.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/metadata/record/record.h"

static void ranges_add(struct diff_ranges *ranges, uint64_t offset)
{
	const struct diff_range range = { offset, MIN(COW_REGION_BYTES, ranges->end - offset) };
	struct diff_range *last = ranges->count > 0 ? &ranges->range[ranges->count - 1] : NULL;

	ranges->bytes += range.length;
	if (last != NULL && last->offset + last->length == offset) {
		last->length += range.length;
	} else {
		PROTO_ADD(ranges->range, ranges->count, range);
	}
}

static int part_fetch(const struct tool_io *io, const Vx__Request *typed, uint64_t first,
		      struct diff_ranges *ranges)
{
	Vx__Request request = *typed;
	char number[24], *operand[] = { typed->operand[0], typed->operand[1], number };
	Vx__Reply *reply = NULL;

	snprintf(number, sizeof(number), "%" PRIu64, first);
	request_set_verb(&request, VERB_vxsnap_diffpart);
	request.operand = operand;
	request.n_operand = VX_COUNT_OF(operand);
	int exit_code = client_call(&io->client, &request, false, &reply);

	for (uint64_t i = 0; exit_code == 0 && i < 8 * reply->diff.len; i++) {
		if ((reply->diff.data[i / 8] >> i % 8 & 1) != 0 &&
		    (first + i) * COW_REGION_BYTES < ranges->end) {
			ranges_add(ranges, (first + i) * COW_REGION_BYTES);
		}
	}
	proto_free(reply);
	return exit_code;
}

static void ranges_print(const struct diff_ranges *ranges, const struct command *command, FILE *out)
{
	const Vx__Request *request = command_request(command);

	if (!command_has(command, "json")) {
		for (size_t i = 0; i < ranges->count; i++) {
			fprintf(out, "%" PRIu64 " %" PRIu64 "\n", ranges->range[i].offset,
				ranges->range[i].length);
		}
		return;
	}
	struct json_object *root = json_object_new_object();

	json_add_text(root, "from", request->operand[0]);
	json_add_text(root, "to", request->operand[1]);
	json_add_number(root, "length", ranges->end);
	json_add_number(root, "changed", ranges->bytes);
	struct json_object *list = json_list(root, "ranges");

	for (size_t i = 0; i < ranges->count; i++) {
		struct json_object *entry = json_entry(list);

		json_add_number(entry, "offset", ranges->range[i].offset);
		json_add_number(entry, "length", ranges->range[i].length);
	}
	json_print(root, out);
}

/* Returns the length of the longer snapshot, and a number that changes if one gets other data. */
static int snapshots_read(const struct tool_io *io, const Vx__Request *request, uint64_t *out_end,
			  uint64_t *out_identity)
{
	int exit_code = 0;

	*out_end = *out_identity = 0;
	for (size_t i = 0; exit_code == 0 && i < 2; i++) {
		Vx__Reply *reply = NULL;

		/* A checkpoint of vxbackup has no record. */
		if (!record_name_valid(request->operand[i])) {
			continue;
		}
		exit_code = copy_wait_query_volume(io, request, request->operand[i], &reply);

		const Vx__Vol *vol =
			exit_code == 0 ? reply_volume(reply, request->operand[i]) : NULL;

		if (vol != NULL) {
			*out_end = MAX(*out_end, vol->len * VX_SECTOR);
			*out_identity += vol->rid + vol->restored;
		}
		proto_free(reply);
	}
	return exit_code;
}

int snapshot_diff_fetch(const struct tool_io *io, const Vx__Request *request,
			struct diff_ranges *ranges)
{
	uint64_t identity = 0, end_after = 0, identity_after = 0, first = 0;
	int exit_code = snapshots_read(io, request, &ranges->end, &identity);

	do { /* vxconfigd says what is wrong with the names. */
		exit_code = exit_code ?: part_fetch(io, request, first, ranges);
		first += VX_EXTENT_REGIONS_MAX;
	} while (exit_code == 0 && first * COW_REGION_BYTES < ranges->end);
	exit_code = exit_code ?: snapshots_read(io, request, &end_after, &identity_after);
	if (exit_code == 0 && (end_after != ranges->end || identity_after != identity)) {
		exit_code =
			complain(io->err, request->tool, MSG_INSTANT_DIFF, request->operand[0],
				 request->operand[1], "one of them has just changed; try again");
	}
	return exit_code;
}

int snapshot_diff(const struct tool_io *io, const struct command *command)
{
	struct diff_ranges ranges = { 0 };
	int exit_code = snapshot_diff_fetch(io, command_request(command), &ranges);

	if (exit_code == 0) {
		ranges_print(&ranges, command, io->out);
	}
	free(ranges.range);
	return exit_code;
}
