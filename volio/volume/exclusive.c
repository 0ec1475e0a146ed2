// SPDX-License-Identifier: GPL-2.0-or-later
/* May this node open an exclusive volume? */
#include "volio/volume/exclusive.h"

#include <assert.h>

void exclusive_want(struct exclusive *exclusive)
{
	if (exclusive->state == EXCLUSIVE_IDLE) {
		exclusive->state = EXCLUSIVE_WANTED;
	}
}

void exclusive_ask(struct exclusive *exclusive, uint64_t serial, uint32_t members)
{
	assert(exclusive->state == EXCLUSIVE_WANTED && members > 0);
	exclusive->state = EXCLUSIVE_ASKING;
	exclusive->serial = serial;
	exclusive->missing = members - 1;
}

/* That a node received its own packet does not say that the others have it: only their answers do. */
static enum exclusive_result exclusive_decide(struct exclusive *exclusive)
{
	if (exclusive->missing > 0) {
		return EXCLUSIVE_UNDECIDED;
	}
	exclusive->state = EXCLUSIVE_IDLE;
	return EXCLUSIVE_OPENED;
}

enum exclusive_result exclusive_hear(struct exclusive *exclusive, uint64_t serial)
{
	if (exclusive->state != EXCLUSIVE_ASKING || exclusive->serial != serial) {
		return EXCLUSIVE_UNDECIDED; /* nobody wants that any more */
	}
	exclusive->state = EXCLUSIVE_HEARD;
	return exclusive_decide(exclusive);
}

enum exclusive_result exclusive_answer(struct exclusive *exclusive, uint64_t serial, bool taken)
{
	if (exclusive->state != EXCLUSIVE_HEARD || exclusive->serial != serial) {
		return EXCLUSIVE_UNDECIDED;
	}
	if (taken) {
		exclusive->state = EXCLUSIVE_IDLE;
		return EXCLUSIVE_REFUSED;
	}
	assert(exclusive->missing > 0);
	exclusive->missing--;
	return exclusive_decide(exclusive);
}

bool exclusive_is_taken(const struct exclusive *exclusive, bool open)
{
	return open || exclusive->state == EXCLUSIVE_HEARD;
}

void exclusive_cut(struct exclusive *exclusive)
{
	if (exclusive->state != EXCLUSIVE_IDLE) {
		exclusive->state = EXCLUSIVE_WANTED;
	}
}

void exclusive_drop(struct exclusive *exclusive)
{
	exclusive->state = EXCLUSIVE_IDLE;
}
