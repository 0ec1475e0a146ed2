/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V140: answers NBD's block status from the change maps and the links. Main thread only. */
#ifndef VX_VOLIO_FRONT_BLOCK_STATUS_H
#define VX_VOLIO_FRONT_BLOCK_STATUS_H

#include "volio/front/nbd/nbd_context.h"

struct volume;
struct block_status;

struct block_status_query {
	struct nbd_status_request request;
	const struct nbd_context *context; /* at least one; kept until done() or the cancel */
	uint32_t contexts;
	/* Gets 0 and the chunks of the reply, which it frees; or -errno and NULL. */
	void (*done)(void *ctx, int error, uint8_t *chunks, size_t length);
	void *ctx;
};

/* Returns the identity of a snapshot's present data. */
struct nbd_base block_status_base(const struct volume *snapshot);

/* Calls done() once, from the event loop. The volume must last until then, or until the cancel. */
struct block_status *block_status_begin(const struct volume *volume,
					const struct block_status_query *query);
/* done() is not called. */
void block_status_cancel(struct block_status *status);

#endif
