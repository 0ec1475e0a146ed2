// SPDX-License-Identifier: GPL-2.0-or-later
/* So many at a time, the others in order. */
#include "volio/resync/turnstile.h"

#include <stddef.h>

bool turnstile_enter(struct turnstile *turnstile, struct pass *pass, uint32_t most)
{
	if (turnstile->inside == 0) {
		TAILQ_INIT(&turnstile->waiting);
	}
	if (pass->state == PASS_OUTSIDE && turnstile->inside < most) {
		pass->state = PASS_INSIDE;
		turnstile->inside++;
	} else if (pass->state == PASS_OUTSIDE) {
		pass->state = PASS_WAITS;
		TAILQ_INSERT_TAIL(&turnstile->waiting, pass, link);
	}
	return pass->state == PASS_INSIDE;
}

struct pass *turnstile_leave(struct turnstile *turnstile, struct pass *pass)
{
	struct pass *next = pass->state == PASS_INSIDE ? TAILQ_FIRST(&turnstile->waiting) : NULL;

	if (next != NULL) {
		TAILQ_REMOVE(&turnstile->waiting, next, link);
		next->state = PASS_INSIDE;
	} else if (pass->state == PASS_INSIDE) {
		turnstile->inside--;
	} else if (pass->state == PASS_WAITS) {
		TAILQ_REMOVE(&turnstile->waiting, pass, link);
	}
	pass->state = PASS_OUTSIDE;
	return next;
}
