// SPDX-License-Identifier: GPL-2.0-or-later
/* Each plex after the source is a candidate in turn, and is compared with those after it. */
#include "volio/engine/vote.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "volio/engine/engine.h"

_Static_assert(VOTE_BYTES / VX_BLOCK <= 32, "a bit set has the blocks of a vote");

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
	request->plexes = 1;
	request->next = vote_write;
	legs_run(request);
}

static void vote_count(struct vote *vote)
{
	for (uint32_t left = vote->open; left != 0; left &= left - 1) {
		uint32_t block = (uint32_t)__builtin_ctz(left);

		vote->won |= (uint32_t)is_majority(vote, vote->agreeing[block]) << block;
	}
	vote->open &= ~vote->won;
	if (buffer_is_unsafe(vote)) {
		vote->done(vote, -ECANCELED);
		return;
	}
	vote->request->failed = 0;
	vote_write(vote->request);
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

void vote_run(struct vote *vote, const uint32_t *differs)
{
	vote->request->front = vote;
	vote->open = vote->won = vote->candidate = 0;
	for (uint32_t block = 0; block < howmany(vote->request->length, VX_BLOCK); block++) {
		uint32_t against = (uint32_t)__builtin_popcount(differs[block] & ~1U);

		vote->open |= (uint32_t)is_majority(vote, against) << block;
	}
	vote_next_candidate(vote);
}
