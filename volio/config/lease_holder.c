// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The lease of one disk.
 *
 * The bid is Lamport's splitter: write the home block, check that the other block is unchanged,
 * write that one too, and check that the home block is unchanged. At most one of several bidders
 * passes both checks, however long any of their writes takes.
 */
#include "volio/config/lease_holder.h"

#include <stdio.h>

#include "base/mutant.h"
#include "base/timeouts.h"

static bool claim_is(struct lease_claim one, struct lease_claim other)
{
	return one.holder == other.holder && one.generation == other.generation;
}

static bool holder_is_shown(const struct lease_holder *holder, const struct lease_pair *pair)
{
	return claim_is(pair->block[0].claim, holder->record.claim) ||
	       claim_is(pair->block[1].claim, holder->record.claim);
}

[[nodiscard]] static int holder_write(struct lease_holder *holder, enum lease_phase phase,
				      uint32_t block)
{
	holder->record.phase = phase;
	holder->record.count++;
	return (int)block;
}

static int holder_lose(struct lease_holder *holder)
{
	holder->stage = HOLDER_LOST;
	holder->read_until_ms = holder->write_until_ms = 0;
	return HOLDER_NO_WRITE;
}

void lease_holder_bid(struct lease_holder *holder, struct lease_claim claim, const char *host)
{
	holder->stage = HOLDER_UNREAD;
	holder->record.claim = claim;
	snprintf(holder->record.host, sizeof(holder->record.host), "%s", host);
}

/* The former holder never writes the new home block, so it cannot erase the bid. */
static int holder_mark(struct lease_holder *holder, const struct lease_pair *pair)
{
	const struct lease_record *newest = lease_newest(pair);
	bool is_own = newest->claim.holder == holder->record.claim.holder;

	if (!is_own && newest->claim.generation >= holder->record.claim.generation) {
		return holder_lose(holder);
	}
	holder->must_wait = newest->phase == LEASE_BID || (newest->phase == LEASE_KEPT && !is_own);
	holder->record.home = 1 - newest->home;
	holder->former = pair->block[newest->home].claim;
	holder->stage = HOLDER_MARKED;
	return holder_write(holder, LEASE_BID, holder->record.home);
}

static int holder_cross(struct lease_holder *holder, const struct lease_pair *pair)
{
	uint32_t other = 1 - holder->record.home;

	if (!claim_is(pair->block[other].claim, holder->former)) {
		return holder_lose(holder);
	}
	holder->stage = HOLDER_CROSSED;
	return holder_write(holder, LEASE_BID, other);
}

static int holder_keep(struct lease_holder *holder)
{
	holder->stage = HOLDER_KEEPING;
	holder->read_until_ms = holder->write_until_ms = holder->read_began_ms + VX_LEASE_VALID_MS;
	return holder_write(holder, LEASE_KEPT, holder->record.home);
}

static int holder_wait(struct lease_holder *holder, uint64_t until_ms)
{
	holder->stage = HOLDER_WAITING;
	holder->wait_until_ms = until_ms;
	return holder_write(holder, LEASE_BID, holder->record.home);
}

int lease_holder_on_read(struct lease_holder *holder, const struct lease_pair *pair,
			 uint64_t began_ms, uint64_t now_ms)
{
	holder->read_began_ms = began_ms;
	if (holder->stage == HOLDER_LOST || lease_is_superseded(pair, holder->record.claim)) {
		return holder_lose(holder);
	}
	switch (holder->stage) {
	case HOLDER_UNREAD:
		return holder_mark(holder, pair);
	case HOLDER_MARKED:
		return LIFE_MUTANT(D42_BID) && !holder->must_wait ? holder_keep(holder)
								  : holder_cross(holder, pair);
	case HOLDER_CROSSED:
		if (!claim_is(pair->block[holder->record.home].claim, holder->record.claim)) {
			return holder_lose(holder);
		}
		return holder->must_wait && !LIFE_MUTANT(D43_WAIT)
			       ? holder_wait(holder, now_ms + VX_LEASE_WAIT_MS)
			       : holder_keep(holder);
	case HOLDER_WAITING:
		/* The former holder may have missed the bid. */
		if (!holder_is_shown(holder, pair)) {
			holder->stage = HOLDER_UNREAD;
			return holder_mark(holder, pair);
		}
		return began_ms < holder->wait_until_ms ? holder_wait(holder, holder->wait_until_ms)
							: holder_keep(holder);
	case HOLDER_KEEPING:
	case HOLDER_LOST:
		break;
	}
	return holder_keep(holder);
}

/* A bid that has not waited for the former holder must not tell the next host that all is free. */
int lease_holder_release(struct lease_holder *holder, const struct lease_pair *pair)
{
	bool is_free = holder->stage == HOLDER_KEEPING && holder_is_shown(holder, pair) &&
		       !lease_is_superseded(pair, holder->record.claim);

	holder_lose(holder);
	return is_free ? holder_write(holder, LEASE_RELEASED, holder->record.home)
		       : HOLDER_NO_WRITE;
}

/* A disk that takes no bid can still be read, so that its data can be rescued. */
void lease_holder_on_write_error(struct lease_holder *holder)
{
	if (holder->stage == HOLDER_MARKED || holder->stage == HOLDER_CROSSED) {
		holder->stage = HOLDER_UNREAD;
		holder->read_until_ms = holder->read_began_ms + VX_LEASE_VALID_MS;
	}
}

uint64_t lease_holder_due_ms(const struct lease_holder *holder)
{
	uint64_t renewal_ms = holder->read_began_ms + VX_LEASE_RENEW_MS;

	switch (holder->stage) {
	case HOLDER_WAITING:
		return renewal_ms < holder->wait_until_ms ? renewal_ms : holder->wait_until_ms;
	case HOLDER_KEEPING:
		return renewal_ms;
	case HOLDER_LOST:
		return UINT64_MAX;
	case HOLDER_UNREAD:
	case HOLDER_MARKED:
	case HOLDER_CROSSED:
		break;
	}
	return 0;
}

struct lease_quorum lease_quorum_of(const struct lease_holder *const *copy, size_t count)
{
	struct lease_quorum quorum = { .until_ms = count == 0 ? UINT64_MAX : 0 };
	size_t lost = 0;

	for (size_t i = 0; i < count; i++) {
		size_t lasting = 0;

		for (size_t k = 0; k < count; k++) {
			lasting += copy[k]->read_until_ms >= copy[i]->read_until_ms;
		}
		if (2 * lasting >= count && copy[i]->read_until_ms > quorum.until_ms) {
			quorum.until_ms = copy[i]->read_until_ms;
		}
		lost += copy[i]->stage == HOLDER_LOST;
	}
	quorum.is_lost = 2 * lost > count;
	return quorum;
}
