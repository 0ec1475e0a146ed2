/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V183: tells when one node alone asks for the copies of a family of stores. Pure. */
#ifndef VX_VOLIO_COW_COW_WRITERS_H
#define VX_VOLIO_COW_COW_WRITERS_H

#include <stdint.h>

/* So many requests in a row outweigh the cost of a new session. */
#define COW_WRITER_REQUESTS 8

/* All zeroes: no node has asked yet. */
struct cow_writers {
	uint32_t member;   /* the one that has asked last, ... */
	uint32_t requests; /* ... so often in a row, */
	uint64_t last_ms;  /* ... and when */
	uint64_t other_ms; /* when another one last asked; 0: never */
};

/* Counts a request. Returns true if that member is the only writer now. */
bool cow_writers_note(struct cow_writers *writers, uint32_t member, uint64_t now_ms);

#endif
