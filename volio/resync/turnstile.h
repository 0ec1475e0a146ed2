/* SPDX-License-Identifier: GPL-2.0-or-later */
/* So many at a time, the others in order. Pure; zeroes: nobody is there. A pass lives in its owner. */
#ifndef VX_VOLIO_TURNSTILE_H
#define VX_VOLIO_TURNSTILE_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

struct pass {
	TAILQ_ENTRY(pass) link;
	enum { PASS_OUTSIDE, PASS_WAITS, PASS_INSIDE } state;
};

struct turnstile {
	TAILQ_HEAD(pass_list, pass) waiting;
	uint32_t inside;
};

/* Is it inside now? Else it waits. May be asked again. */
bool turnstile_enter(struct turnstile *turnstile, struct pass *pass, uint32_t most);
/* It goes, wherever it was. Who is inside instead of it; NULL: nobody. */
struct pass *turnstile_leave(struct turnstile *turnstile, struct pass *pass);

#endif
