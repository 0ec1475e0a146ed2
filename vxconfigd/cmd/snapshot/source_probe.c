// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads the source of a snapshot's copy. */
#include "vxconfigd/cmd/snapshot/source_probe.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/loop.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/disk/plex_reader.h"
#include "vxconfigd/cmd/operation/copy_wait.h"

#define PIECE_SECTORS 2048

static const Vx__Plex *only_current_plex(const Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Plex *found = NULL;

	for_each_plex_of (plex, config, vol) {
		found = plex_is_current(vol, plex) ? plex : found;
	}
	return volume_plexes(config, vol).current == 1 ? found : NULL;
}

/* Returns true, and its first sector, if a piece cannot be read from a disk that is accessible. */
static bool plex_has_bad_piece(struct plex_reader *reader, const Vx__Plex *plex, uint64_t length,
			       uint64_t *out_offset)
{
	uint8_t *buffer = aligned_alloc(VX_BLOCK, (size_t)PIECE_SECTORS * VX_SECTOR);
	uint64_t until_ms = clock_ms() + VX_SOURCE_PROBE_MS;
	int error = buffer != NULL ? 0 : -ENOMEM;

	for (uint64_t offset = 0; error == 0 && offset < length && clock_ms() < until_ms;
	     offset += PIECE_SECTORS) {
		error = plex_read(reader, plex, offset, MIN(PIECE_SECTORS, length - offset),
				  buffer);
		*out_offset = offset;
	}

	bool is_bad = (error == -EIO || error == -ENODATA) &&
		      plex_reader_disk_is_accessible(reader, buffer);

	free(buffer);
	return is_bad;
}

int source_probe(const struct tool_io *io, const Vx__Request *typed, const char *volume)
{
	Vx__Reply *reply = NULL;
	const Vx__GroupInfo *group = plex_reader_query(&io->client, typed->group, &reply);
	const Vx__Vol *vol = group != NULL ? reply_volume(reply, volume) : NULL;
	const Vx__Plex *plex = vol != NULL ? only_current_plex(group->config, vol) : NULL;
	struct plex_reader reader;
	uint64_t offset = 0;
	int exit_code = 0;

	plex_reader_open(&reader, group);
	if (plex != NULL && plex->unreadable[0] == '\0' &&
	    plex_has_bad_piece(&reader, plex, vol->len, &offset)) {
		exit_code = complain(io->err, typed->tool, SAY_SOURCE_UNREADABLE, vol->name,
				     reader.failed_disk, (unsigned long long)offset);
	}
	plex_reader_close(&reader);
	proto_free(reply);
	return exit_code;
}
