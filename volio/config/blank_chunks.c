// SPDX-License-Identifier: GPL-2.0-or-later
/* What a node knows of the zeroes in blank space. */
#include "volio/config/blank_chunks.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/format/drl_size.h"
#include "base/limits.h"

#define CHUNKS_LEAST 16 /* of a small volume, whose chunks are shorter than a window */

static size_t word_index(const struct blank_chunks *chunks, enum blank_set set, uint32_t chunk)
{
	return set * bits_words(chunks->count) + chunk / 64;
}

struct blank_chunks *blank_chunks_create(uint64_t region_bytes, uint32_t regions,
					 uint64_t blank_from)
{
	const uint64_t coarse_bytes = MAX(drl_changes_unit(regions), 1) * region_bytes;
	const uint64_t least_bytes = MIN(regions * region_bytes / CHUNKS_LEAST, VX_WINDOW_BYTES);
	const uint64_t bytes = roundup(least_bytes, coarse_bytes);
	const uint32_t count = (uint32_t)howmany(regions * region_bytes, bytes);
	struct blank_chunks *chunks = calloc(1, sizeof(*chunks) + BLANK_SETS * bits_words(count) *
									  sizeof(chunks->word[0]));

	if (chunks != NULL) {
		chunks->bytes = bytes;
		chunks->count = count;
		for (uint32_t chunk = 0; chunk < MIN(blank_from / bytes, count); chunk++) {
			blank_chunks_add(chunks, BLANK_ZEROED, chunk);
		}
	}
	return chunks;
}

void blank_chunks_inherit(struct blank_chunks *chunks, const struct blank_chunks *old)
{
	if (chunks->bytes == old->bytes && chunks->count == old->count) {
		for (size_t i = 0; i < bits_words(chunks->count); i++) {
			chunks->word[word_index(chunks, BLANK_ZEROED, 0) + i] |=
				old->word[word_index(old, BLANK_ZEROED, 0) + i];
		}
	}
}

bool blank_chunks_have(const struct blank_chunks *chunks, enum blank_set set, uint32_t chunk)
{
	return (chunks->word[word_index(chunks, set, chunk)] >> chunk % 64 & 1) != 0;
}

void blank_chunks_add(struct blank_chunks *chunks, enum blank_set set, uint32_t chunk)
{
	chunks->word[word_index(chunks, set, chunk)] |= UINT64_C(1) << chunk % 64;
}

static uint32_t chunks_next(const struct blank_chunks *chunks, enum blank_set set, uint32_t from)
{
	for (; from < chunks->count; from = (from / 64 + 1) * 64) {
		const uint64_t word = chunks->word[word_index(chunks, set, from)] >> from % 64;

		if (word != 0) {
			return from + (uint32_t)__builtin_ctzll(word);
		}
	}
	return chunks->count;
}

uint32_t blank_chunks_take(struct blank_chunks *chunks, enum blank_set set, uint32_t from)
{
	uint32_t chunk = chunks_next(chunks, set, from);

	chunk = chunk < chunks->count ? chunk : chunks_next(chunks, set, 0);
	if (chunk < chunks->count) {
		chunks->word[word_index(chunks, set, chunk)] &= ~(UINT64_C(1) << chunk % 64);
	}
	return chunk;
}

bool blank_chunks_any(const struct blank_chunks *chunks, enum blank_set set)
{
	return chunks_next(chunks, set, 0) < chunks->count;
}
