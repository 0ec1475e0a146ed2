// SPDX-License-Identifier: GPL-2.0-or-later
/* Answers NBD's block status, one context after the other. */
#include "volio/front/block_status.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/proto.h"
#include "volio/instant/extents.h"

/* A client that wants one extent asks once for each, so a long look ahead would be wasted. */
#define ONE_EXTENT_REGIONS 4096

static_assert(UINT32_MAX / COW_REGION_BYTES + 2 <= VX_EXTENT_REGIONS_MAX, "a request is one query");

struct block_status {
	struct block_status_query query;
	const struct volume *volume; /* NULL: the query was cancelled */
	uint32_t first, count;	     /* regions */
	uint32_t answered;	     /* contexts */
	size_t length;
	uint8_t *chunks;
};

static void status_ask(struct block_status *status);

struct nbd_base block_status_base(const struct volume *snapshot)
{
	const struct volconf *conf = snapshot->conf;

	/* The link of a full-sized snapshot ends with its fill, and its data stays the same. */
	return (struct nbd_base){ conf->rid, conf->is_cached ? conf->link.id : 0,
				  conf->snapshot.origin_since, conf->snapshot.own_since };
}

/* A snapshot without generations differs everywhere, which is true whatever it has held. */
static bool base_is_unchanged(const struct volume *volume, const struct nbd_base *was)
{
	const struct volume *base = iod_volume(volume->group->iod, volume->group->dgid, was->rid);
	const struct nbd_base now = base != NULL ? block_status_base(base) : (struct nbd_base){ 0 };

	return now.rid == was->rid && now.link == was->link &&
	       now.origin_since == was->origin_since && now.own_since == was->own_since;
}

static void status_on_extents(void *ctx, int error, const uint64_t *bits)
{
	struct block_status *status = ctx;
	const struct block_status_query *query = &status->query;

	if (status->volume == NULL) {
		free(status->chunks);
		free(status);
		return;
	}

	const struct nbd_context *context = &query->context[status->answered++];
	const bool is_last = status->answered == query->contexts;

	if (context->base.rid != 0 &&
	    (error != 0 || !base_is_unchanged(status->volume, &context->base))) {
		query->done(query->ctx, -EIO, NULL, 0);
		free(status->chunks);
		free(status);
		return;
	}
	/* After an error there are no bits, so the allocation is reported as data. */
	status->length += nbd_context_encode(
		context, &query->request,
		&(struct nbd_status_bits){ bits, COW_REGION_BYTES, status->count }, is_last,
		status->chunks + status->length);
	if (is_last) {
		query->done(query->ctx, 0, status->chunks, status->length);
		free(status);
	} else {
		status_ask(status);
	}
}

static void status_ask(struct block_status *status)
{
	const struct extent_query query = {
		.volume = status->volume->conf->rid,
		.base = status->query.context[status->answered].base.rid,
		.first = status->first,
		.count = status->count,
		.done = status_on_extents,
		.ctx = status,
	};

	extents_query(status->volume->group, &query);
}

struct block_status *block_status_begin(const struct volume *volume,
					const struct block_status_query *query)
{
	struct block_status *status = record_alloc(1, sizeof(*status));
	const struct nbd_status_request *request = &query->request;

	status->query = *query;
	status->volume = volume;
	status->first = (uint32_t)(request->offset / COW_REGION_BYTES);
	status->count = cow_regions((request->offset % COW_REGION_BYTES) + request->length);
	if (request->wants_one) {
		status->count = MIN(status->count, ONE_EXTENT_REGIONS);
	}
	status->chunks = record_alloc(query->contexts, NBD_STATUS_CHUNK_MAX);
	status_ask(status);
	return status;
}

void block_status_cancel(struct block_status *status)
{
	status->volume = NULL;
}
