// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads one block of each plex from the disks, and describes the versions. */
#include "vxconfigd/cmd/volume/plex_versions.h"

#include <ctype.h>
#include <stdlib.h>

#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/disk/plex_reader.h"
#include "vxconfigd/metadata/record/record.h"

#define BLOCK_SECTORS (VX_BLOCK / VX_SECTOR)
#define SHOWN_BYTES 16

struct versions {
	struct plex_reader reader;
	const Vx__Verified *verified;
	uint64_t sector;
	uint8_t (*block)[VX_BLOCK]; /* one for each plex that was compared */
};

/* Returns the first byte in which the plexes differ, or VX_BLOCK if they do not or cannot be read.
 */
static size_t versions_read(struct versions *versions)
{
	size_t first = VX_BLOCK;

	for (size_t i = 0; i < versions->verified->n_plex; i++) {
		const Vx__Plex *plex =
			config_plex(versions->reader.group->config, versions->verified->plex[i]);

		if (plex == NULL || plex_read(&versions->reader, plex, versions->sector,
					      BLOCK_SECTORS, versions->block[i]) != 0) {
			return VX_BLOCK;
		}
		for (size_t at = 0; at < first; at++) {
			first = versions->block[i][at] != versions->block[0][at] ? at : first;
		}
	}
	return first;
}

static void version_describe(const struct versions *versions, size_t index, size_t first,
			     char out[VX_REASON_MAX])
{
	const Vx__Config *config = versions->reader.group->config;
	const Vx__Plex *plex = config_plex(config, versions->verified->plex[index]);
	const Vx__Dm *dm = subdisk_disk(config, plex_locate(config, plex, versions->sector).sd);
	const uint8_t *block = versions->block[index],
		      *shown = block + first - (first % SHOWN_BYTES);
	size_t zeroes = 0;

	for (size_t at = 0; at < VX_BLOCK; at++) {
		zeroes += block[at] == 0;
	}
	snprintf(out, VX_REASON_MAX,
		 "the block at sector %llu, on %sdisk %s, has %zu zero bytes of %d, and from byte "
		 "%zu on:",
		 (unsigned long long)versions->sector, dm->failing ? "the failing " : "", dm->name,
		 zeroes, VX_BLOCK, (size_t)(shown - block));
	for (size_t at = 0; at < SHOWN_BYTES; at++) {
		text_append(out, VX_REASON_MAX, " %02x", shown[at]);
	}
	for (size_t at = 0; at < SHOWN_BYTES; at++) {
		text_append(out, VX_REASON_MAX, "%s%c", at == 0 ? "  " : "",
			    isprint(shown[at]) ? shown[at] : '.');
	}
}

/* Returns the place that it has shown, or NULL. A majority may have repaired the first ones. */
static const Vx__Place *versions_show(const struct tool_io *io, const Vx__Request *request,
				      const Vx__Verified *verified)
{
	Vx__Reply *reply = NULL;
	const Vx__GroupInfo *group = plex_reader_query(&io->client, request->group, &reply);
	struct versions versions = { .verified = verified,
				     .block =
					     aligned_alloc(VX_BLOCK, verified->n_plex * VX_BLOCK) };
	const Vx__Place *shown = NULL;
	char text[VX_REASON_MAX];

	plex_reader_open(&versions.reader, group);
	for (size_t i = 0;
	     group != NULL && versions.block != NULL && shown == NULL && i < verified->n_place;
	     i++) {
		versions.sector = verified->place[i]->offset;

		const size_t first = versions_read(&versions);

		for (size_t k = 0; first < VX_BLOCK && k < verified->n_plex; k++) {
			version_describe(&versions, k, first, text);
			complain(io->err, request->tool, SAY_VERIFY_VERSION, verified->plex[k],
				 text);
			shown = verified->place[i];
		}
	}
	plex_reader_close(&versions.reader);
	free(versions.block);
	proto_free(reply);
	return shown;
}

int plex_versions_ask(const struct tool_io *io, const Vx__Request *request,
		      const Vx__Verified *verified)
{
	const bool has_tried = request_flags(request).fix;
	const Vx__Place *place = has_tried ? versions_show(io, request, verified) : NULL;
	const char *reason = "no majority or checksum shows which is right";

	if (request_attr(request, "source") != NULL) {
		reason = "the plex that you have named could not be read everywhere";
	} else if (!has_tried && verified->n_plex > 2) {
		reason = "-o fix alone repairs only where most of them agree";
	}
	place = place
			?: verified->n_place > 0 ? verified->place[0]
						 : &(Vx__Place){ .len = BLOCK_SECTORS };
	return complain(io->err, request->tool, SAY_VERIFY_DIFFERS, request->operand[0], reason,
			request->group, (unsigned long long)place->offset,
			(unsigned long long)place->len, request->group, request->operand[0]);
}
