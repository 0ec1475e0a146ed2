/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How transactions ended in the sight of this vxconfigd, of all groups, those that are gone
 * included (T11). A member without whose vote nothing is written, that missed nothing since then
 * and forgot nothing, knows that what is not among them was not committed.
 *
 * Pure; times are this process's clock_ms().
 */
#ifndef VX_VXCONFIGD_ENDINGS_H
#define VX_VXCONFIGD_ENDINGS_H

#include <stdbool.h>
#include <stdint.h>

enum ending {
	ENDING_NONE, /* not among them */
	ENDING_COMMITTED,
	ENDING_OPEN, /* decided, but not stored: it may turn out either way */
	ENDING_DROPPED, /* it was OPEN, and did not come about: as if it were not among them */
};

struct ending_ring;

int endings_create(struct ending_ring **out_ring); /* 0, -ENOMEM */
/* This node takes part from now on; nothing if it did already. */
void endings_begin(struct ending_ring *ring, uint64_t now_ms);
/* It does not any more: others may change what they have without its vote. */
void endings_break(struct ending_ring *ring);
/* The oldest beyond VX_ENDINGS_MAX is forgotten. */
void endings_add(struct ending_ring *ring, const uint8_t *txid, enum ending ending,
		 uint64_t now_ms);
/* The last word on it. */
enum ending endings_find(const struct ending_ring *ring, const uint8_t *txid);
/* Everything that was committed in the last so many ms is among them; 0: nothing can be said. */
uint64_t endings_reach(const struct ending_ring *ring, uint64_t now_ms);

/* What else is known of a transaction here. */
struct ending_facts {
	const char *content;  /* what a configuration says: "committed" or "aborted"; NULL: nothing */
	const char *answered; /* what was answered; "" and NULL: nothing */
	bool waits;	      /* it waits, or is under way */
};
/* "committed", "aborted", "unknown" (it may turn out either way); NULL: it is not known here. */
const char *endings_known(const struct ending_ring *ring, const uint8_t *txid,
			  const struct ending_facts *facts);
/* The same of one that began age_ms ago, if all that was committed in the last reach_ms is known here; never NULL. */
const char *endings_judge(const struct ending_ring *ring, const uint8_t *txid,
			  const struct ending_facts *facts, uint64_t age_ms, uint64_t reach_ms);

#endif
