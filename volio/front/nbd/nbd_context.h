/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The metadata contexts of NBD's block status: their names, and their extents as bytes. Pure. */
#ifndef VX_VOLIO_FRONT_NBD_NBD_CONTEXT_H
#define VX_VOLIO_FRONT_NBD_NBD_CONTEXT_H

#include <stddef.h>
#include <stdint.h>

#define NBD_CONTEXTS_MAX 16  /* that one connection selects */
#define NBD_EXTENTS_MAX 8192 /* of one context in one reply; the client asks again for the rest */
#define NBD_STATUS_CHUNK_MAX (24 + (8 * NBD_EXTENTS_MAX))

/* A snapshot to compare with, and what a refresh changes in it. All zeroes: base:allocation. */
struct nbd_base {
	uint64_t rid, link, origin_since, own_since;
};

struct nbd_context {
	uint32_t id;
	struct nbd_base base;
};

struct nbd_status_request {
	uint64_t cookie, offset, length;
	bool wants_one; /* NBD_CMD_FLAG_REQ_ONE */
};

/* A bit for each unit from the one that has the request's offset: it holds data, or has changed. */
struct nbd_status_bits {
	const uint64_t *bits; /* NULL: all are set */
	uint64_t unit_bytes;
	uint32_t count;
};

/* Returns true if the query selects the context. In a listing, a namespace stands for all in it. */
bool nbd_context_matches(const char *name, const uint8_t *query, size_t length, bool is_listing);

/* Writes the reply chunk of one context, at most NBD_STATUS_CHUNK_MAX bytes. Returns its length. */
size_t nbd_context_encode(const struct nbd_context *context,
			  const struct nbd_status_request *request,
			  const struct nbd_status_bits *status, bool is_last, uint8_t *out_chunk);

#endif
