// SPDX-License-Identifier: GPL-2.0-or-later
/* vxplex dump. The utility reads the disks itself, so the plex may be in any state. */
#include "vxconfigd/cmd/volume/plex_dump.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/proto.h"
#include "base/size.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/disk/plex_reader.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/metadata/record/record.h"

#define CHUNK_SECTORS UINT64_C(2048)

static int dump_range(const struct tool_io *io, const Vx__GroupInfo *group, const Vx__Plex *plex,
		      uint64_t offset_sectors, uint64_t end_sectors)
{
	uint8_t *chunk = block_alloc(CHUNK_SECTORS * VX_SECTOR);
	struct plex_reader reader;
	int exit_code = 0;

	plex_reader_open(&reader, group);
	for (uint64_t at = offset_sectors; at < end_sectors && exit_code == 0;
	     at += CHUNK_SECTORS) {
		uint64_t length = MIN(CHUNK_SECTORS, end_sectors - at);
		int error = plex_read(&reader, plex, at, length, chunk);

		if (error != 0) {
			exit_code = complain(io->err, "vxplex", SAY_DUMP_READ, plex->name,
					     (unsigned long long)at, reader.failed_disk,
					     vx_strerror(error));
		} else if (fwrite(chunk, VX_SECTOR, length, io->out) != length ||
			   fflush(io->out) != 0) {
			exit_code = complain(io->err, "vxplex", SAY_DUMP_WRITE, plex->name,
					     vx_strerror(-errno));
		}
	}
	plex_reader_close(&reader);
	free(chunk);
	return exit_code;
}

static int dump_plex(const struct tool_io *io, const Vx__Request *request,
		     const Vx__GroupInfo *group)
{
	const char *name = request->operand[0];
	const Vx__Plex *plex = config_plex(group->config, name);
	const Vx__Vol *vol = plex != NULL ? plex_volume(group->config, plex) : NULL;
	uint64_t offset = 0, length = 0;

	if (plex == NULL) {
		return complain(io->err, request->tool, MSG_PLEX_UNKNOWN, name, request->group);
	}
	if (vol != NULL && vol->layered) {
		return complain(io->err, request->tool, SAY_DUMP_REFUSED, name,
				"its data lies in subvolumes; name one of their plexes");
	}
	if (size_parse(request->operand[1], &offset) != 0 ||
	    size_parse(request->operand[2], &length) != 0 || offset > plex->len ||
	    length > plex->len - offset) {
		return complain(io->err, request->tool, SAY_DUMP_REFUSED, name,
				"OFFSET and LENGTH must be sectors or sizes within its length "
				"(vxprint -ht)");
	}
	if (isatty(fileno(io->out)) != 0) {
		return complain(io->err, request->tool, SAY_DUMP_REFUSED, name,
				"its data would go to the terminal; redirect it to a file or pipe");
	}
	return dump_range(io, group, plex, offset, offset + length);
}

int plex_dump_run(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	Vx__Reply *reply = NULL;
	const Vx__GroupInfo *group = plex_reader_query(&io->client, request->group, &reply);
	int exit_code = 0;

	if (group != NULL) {
		exit_code = dump_plex(io, request, group);
	} else { /* The ordinary query says what is wrong. */
		proto_free(reply);
		reply = NULL;
		exit_code = copy_wait_query(io, request, &reply)
				    ?: complain(io->err, request->tool, MSG_PLEX_UNKNOWN,
						request->operand[0], request->group);
	}
	proto_free(reply);
	return exit_code;
}
