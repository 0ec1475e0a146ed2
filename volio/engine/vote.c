// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads one candidate after the other, and writes the blocks that it wins to the other plexes. */
#include "volio/engine/vote.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/crc32c.h"
#include "base/mutant.h"
#include "volio/engine/engine.h"

static_assert(VOTE_BYTES / VX_BLOCK <= 32, "a bit set has the blocks of a vote");

static void vote_next_candidate(struct vote *vote);

static bool is_majority(const struct vote *vote, uint32_t plexes)
{
	return 2 * plexes > vote->request->vio->conf->plexes;
}

static void vote_read(struct vote *vote, uint32_t plex, uint8_t *to,
		      void (*next)(struct io_request *request))
{
	struct io_request *request = vote->request;

	request->kind = IO_READ;
	request->buffer = to;
	request->cursor = request->start;
	request->end = request->start + request->length;
	request->error = 0;
	request->failed = 0;
	request->plexes = 1U << plex;
	request->next = next;
	legs_run(request);
}

/* V54: a read that has timed out may still change the buffer. */
static bool buffer_is_unsafe(const struct vote *vote)
{
	const struct io_buffer *own = vote->request->own;

	return own[vote->memory == own[1].memory].overdue > 0;
}

/* Writes the next run of the blocks that the candidate has won. */
static void vote_write(struct io_request *request)
{
	struct vote *vote = request->front;

	if (request->failed != 0) {
		io_tell_failed(request->vio, request->failed, request->offset, request->length,
			       request->error);
		vote->done(vote, request->error);
		return;
	}
	if (vote->won == 0) {
		vote_next_candidate(vote);
		return;
	}
	uint64_t block = (uint64_t)__builtin_ctz(vote->won);

	request->cursor = request->start + block * VX_BLOCK;
	for (; ((uint64_t)vote->won >> block & 1) != 0; block++) {
		vote->won &= ~(1U << block);
	}
	request->end = request->start + MIN(block * VX_BLOCK, request->length);
	request->kind = IO_WRITE;
	request->durable = true;
	request->buffer = vote->memory;
	request->plexes = bits_lowest(request->vio->conf->plexes) & ~(1U << vote->candidate);
	request->next = vote_write;
	legs_run(request);
}

static void vote_award(struct vote *vote, uint32_t blocks)
{
	vote->won = blocks;
	vote->open &= ~blocks;
	if (buffer_is_unsafe(vote)) {
		vote->done(vote, -ECANCELED);
		return;
	}
	vote->request->failed = 0;
	vote_write(vote->request);
}

/* ---- the majority: each plex is compared with those after it ---- */

static void vote_count(struct vote *vote)
{
	uint32_t won = 0;

	for (uint32_t left = vote->open; left != 0; left &= left - 1) {
		uint32_t block = (uint32_t)__builtin_ctz(left);

		won |= (uint32_t)is_majority(vote, vote->agreeing[block]) << block;
	}
	vote_award(vote, won);
}

static void vote_on_other(struct io_request *request);

static void vote_next_other(struct vote *vote)
{
	if (++vote->other < vote->request->vio->conf->plexes) {
		vote_read(vote, vote->other, vote->memory + VOTE_BYTES, vote_on_other);
	} else {
		vote_count(vote);
	}
}

/* A plex that cannot be read has no vote, although another one has served the read (V23). */
static void vote_on_other(struct io_request *request)
{
	struct vote *vote = request->front;

	for (uint64_t at = 0; at < request->length && request->failed == 0; at += VX_BLOCK) {
		size_t length = MIN(request->length - at, VX_BLOCK);

		if (memcmp(vote->memory + at, vote->memory + VOTE_BYTES + at, length) == 0) {
			vote->agreeing[at / VX_BLOCK]++;
		}
	}
	vote_next_other(vote);
}

static void vote_on_candidate(struct io_request *request)
{
	struct vote *vote = request->front;

	if (request->failed != 0) {
		vote_next_candidate(vote);
		return;
	}
	memset(vote->agreeing, 1, sizeof(vote->agreeing));
	vote->other = vote->candidate;
	vote_next_other(vote);
}

static void vote_next_candidate(struct vote *vote)
{
	vote->candidate++;
	if (vote->open != 0 &&
	    is_majority(vote, vote->request->vio->conf->plexes - vote->candidate)) {
		vote_read(vote, vote->candidate, vote->memory, vote_on_candidate);
	} else {
		vote->done(vote, 0);
	}
}

void vote_by_majority(struct vote *vote)
{
	vote->candidate = 0;
	if (vote->open != 0 && !LIFE_MUTANT(V174_MAJORITY)) {
		vote_read(vote, 0, vote->memory, vote_on_candidate);
	} else {
		vote->done(vote, 0);
	}
}

/* ---- one plex wins all blocks ---- */

static void vote_on_chosen(struct io_request *request)
{
	struct vote *vote = request->front;

	if (request->failed != 0) { /* No other plex becomes a candidate. */
		vote->candidate = request->vio->conf->plexes - 1;
	}
	vote_award(vote, request->failed == 0 ? vote->differing : 0);
}

void vote_for_plex(struct vote *vote, uint32_t plex)
{
	vote->candidate = plex;
	vote_read(vote, plex, vote->memory, vote_on_chosen);
}

/* Where the winner differs from the source, the losers are those that equal the source. */
static void vote_name_losers(struct vote *vote)
{
	for (uint32_t left = vote->differing; left != 0 && vote->candidate > 0; left &= left - 1) {
		uint32_t *differs = &vote->differs[__builtin_ctz(left)];

		if ((*differs >> vote->candidate & 1) != 0) {
			*differs = (bits_lowest(vote->request->vio->conf->plexes) & ~*differs) | 1;
		}
	}
}

static void vote_on_checked(struct io_request *request)
{
	struct vote *vote = request->front;

	vote->has_unread |= request->failed != 0;
	if (request->failed == 0 && crc32c(0, vote->memory, request->length) == vote->crc) {
		vote->has_winner = true;
		vote_name_losers(vote);
		vote_award(vote, vote->differing);
	} else if (++vote->candidate < request->vio->conf->plexes) {
		vote_read(vote, vote->candidate, vote->memory, vote_on_checked);
	} else {
		vote->done(vote, 0);
	}
}

void vote_by_checksum(struct vote *vote, uint32_t crc)
{
	vote->crc = crc;
	vote->candidate = 0;
	vote_read(vote, 0, vote->memory, vote_on_checked);
}

void vote_begin(struct vote *vote, struct io_request *request, uint8_t *memory, uint32_t *differs,
		uint32_t mismatched)
{
	*vote = (struct vote){ .request = request, .open = mismatched };
	vote->memory = memory;
	vote->differs = differs;
	request->front = vote;
	for (uint32_t block = 0; block < howmany(request->length, VX_BLOCK); block++) {
		vote->differing |= (uint32_t)(differs[block] != 0) << block;
	}
}
