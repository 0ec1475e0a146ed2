/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The events of a simulator in order: by time, then as they were made. A sorted row with the next one at its end: most
 * events are due soon, and pass few others. It keeps its memory for the next run.
 */
#ifndef VX_TESTS_SIM_TURNS_H
#define VX_TESTS_SIM_TURNS_H

#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

/* A place in the row: small, for many are moved. */
struct turn {
	unsigned __int128 key; /* time, then order */
	void *event;
};

struct turns {
	struct turn *row;
	size_t count, room;
};

static inline void turns_push(struct turns *turns, uint64_t at, uint64_t order, void *event)
{
	const struct turn turn = { (unsigned __int128)at << 64 | order, event };
	size_t place = turns->count;

	if (turns->count == turns->room) {
		turns->room = turns->room > 0 ? 2 * turns->room : 1024;
		turns->row = realloc(turns->row, turns->room * sizeof(*turns->row));
		if (turns->row == NULL) {
			abort();
		}
	}
	for (; place > 0 && turns->row[place - 1].key < turn.key; place--) {
		turns->row[place] = turns->row[place - 1];
	}
	turns->row[place] = turn;
	turns->count++;
}

/* The first one; there is one. */
static inline void *turns_pop(struct turns *turns)
{
	return turns->row[--turns->count].event;
}

#endif
