/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V57: rings that help each other. Most of what a transfer costs is spent in the kernel, by the thread that submits it.
 * So a ring with much to submit in one round lends a part of it to those that have nothing of their own.
 *
 *   home    prepares it in a loan --mail--+                      +--> done()
 *   helper                                +--> submits it --mail-+
 *
 * The mails of a round go together. Of ring_uring.c only, but for the team as a whole; a mate is used by the thread of its ring.
 */
#ifndef VX_VOLIO_RING_TEAM_H
#define VX_VOLIO_RING_TEAM_H

#include <stddef.h>

#include "volio/os/ring.h"

struct ring_team;
struct ring_mate;

/* An entry of a submission queue, outside of one. */
struct ring_entry {
	uint64_t word[8];
};

/* For count rings, at most VX_LANES_MAX. 0 or -errno. */
int ring_team_create(unsigned int count, struct ring_team **out_team);
/* When all of them are destroyed. */
void ring_team_free(struct ring_team *team);
/* By the thread of the ring. All join, one after the other, before any has a transfer. */
void ring_team_join(struct ring_team *team, struct ring *ring);

/* Where a transfer of so many bytes is to be prepared for a helper; NULL: the own ring has to do it. */
struct ring_entry *ring_mate_lend(struct ring_mate *mate, struct ring_op *op, size_t bytes);
/* The round is over: what was lent in it, and what has ended for others, is sent. */
void ring_mate_send(struct ring_mate *mate);

/* ring_uring.c */
void ring_set_mate(struct ring *ring, struct ring_mate *mate);
void ring_take(struct ring *ring, struct ring_op *op, const struct ring_entry *prepared);

#endif
