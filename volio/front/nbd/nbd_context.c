// SPDX-License-Identifier: GPL-2.0-or-later
/* The metadata contexts of NBD's block status. */
#include "volio/front/nbd/nbd_context.h"

#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "volio/net/nbd_proto.h"

bool nbd_context_matches(const char *name, const uint8_t *query, size_t length, bool is_listing)
{
	if (length == 0 || length > strlen(name) || memcmp(name, query, length) != 0) {
		return false;
	}
	return name[length] == '\0' || (is_listing && query[length - 1] == ':');
}

static bool unit_is_set(const struct nbd_status_bits *status, uint32_t unit)
{
	return status->bits == NULL || bits_get(status->bits, unit);
}

static uint32_t extent_flags(const struct nbd_context *context, bool is_set)
{
	if (context->base.rid != 0) {
		return is_set ? NBD_STATE_DIRTY : 0;
	}
	return is_set ? 0 : NBD_STATE_HOLE | NBD_STATE_ZERO;
}

size_t nbd_context_encode(const struct nbd_context *context,
			  const struct nbd_status_request *request,
			  const struct nbd_status_bits *status, bool is_last, uint8_t *out_chunk)
{
	const uint64_t origin = request->offset - (request->offset % status->unit_bytes);
	const size_t limit = request->wants_one ? 24 + 8 : NBD_STATUS_CHUNK_MAX;
	uint64_t offset = request->offset;
	size_t used = 24;

	for (uint32_t unit = 0; unit < status->count && used < limit; used += 8) {
		const bool is_set = unit_is_set(status, unit);

		while (unit < status->count && unit_is_set(status, unit) == is_set) {
			unit++;
		}

		const uint64_t end = MIN(origin + (unit * status->unit_bytes),
					 request->offset + request->length);

		nbd_put(out_chunk + used, 4, end - offset);
		nbd_put(out_chunk + used + 4, 4, extent_flags(context, is_set));
		offset = end;
	}
	nbd_put(out_chunk, 4, NBD_CHUNK_MAGIC);
	nbd_put(out_chunk + 4, 2, is_last ? NBD_CHUNK_DONE : 0);
	nbd_put(out_chunk + 6, 2, NBD_CHUNK_BLOCK_STATUS);
	nbd_put(out_chunk + 8, 8, request->cookie);
	nbd_put(out_chunk + 16, 4, used - 20);
	nbd_put(out_chunk + 20, 4, context->id);
	return used;
}
