/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V242: what a node knows of the zeroes in blank space, chunk by chunk. A chunk is whole regions,
 * and no coarse bit covers parts of two. Any thread may use it, unless a function says otherwise.
 */
#ifndef VX_VOLIO_CONFIG_BLANK_CHUNKS_H
#define VX_VOLIO_CONFIG_BLANK_CHUNKS_H

#include <stdatomic.h>
#include <stdint.h>

enum blank_set {
	BLANK_ZEROED,  /* on all plexes, and flushed */
	BLANK_UNASKED, /* A request waits for it, and the main thread is to ask the owner. */
	BLANK_WANTED,  /* Some node has asked this one for it. */
	BLANK_SETS,
};

struct blank_chunks {
	uint64_t bytes; /* of a chunk */
	uint32_t count;
	_Atomic uint64_t word[];
};

/* The chunks that end at or before blank_from count as zeroed. NULL: no memory. free() it. */
struct blank_chunks *blank_chunks_create(uint64_t region_bytes, uint32_t regions,
					 uint64_t blank_from);
/* Takes over what is known of the same blank space, if the chunks are the same. */
void blank_chunks_inherit(struct blank_chunks *chunks, const struct blank_chunks *old);

bool blank_chunks_have(const struct blank_chunks *chunks, enum blank_set set, uint32_t chunk);
void blank_chunks_add(struct blank_chunks *chunks, enum blank_set set, uint32_t chunk);
/* Removes the first chunk from that one on, or else the first of all. Returns count if none is. */
uint32_t blank_chunks_take(struct blank_chunks *chunks, enum blank_set set, uint32_t from);
bool blank_chunks_any(const struct blank_chunks *chunks, enum blank_set set);

#endif
