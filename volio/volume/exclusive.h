/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * May this node open an exclusive volume (V46)? It asks the vxiods of the view; each says whether its node has
 * the volume open. Pure.
 *
 *         somebody opens it         all vxiods hear           it heard itself
 *   IDLE ------------------> WANTED ---------------> ASKING ------------------> HEARD
 *    ^                          ^                      |                          |
 *    |                          +--- the view closed --+--------------------------+
 *    +--- nobody has it: opened; somebody has it: refused; it is not wanted any more ---+
 *
 * Of two that ask at the same time the first one in the stream is HEARD when it hears the other one, and says that
 * it has it. Nobody remembers what it answered: who has it open says so to whoever asks, in any view.
 */
#ifndef VX_VOLIO_EXCLUSIVE_H
#define VX_VOLIO_EXCLUSIVE_H

#include <stdbool.h>
#include <stdint.h>

enum exclusive_state {
	EXCLUSIVE_IDLE,
	EXCLUSIVE_WANTED,
	EXCLUSIVE_ASKING,
	EXCLUSIVE_HEARD,
};

enum exclusive_result { EXCLUSIVE_UNDECIDED, EXCLUSIVE_OPENED, EXCLUSIVE_REFUSED };

/* Of a volume. All zero: IDLE. */
struct exclusive {
	enum exclusive_state state;
	uint64_t serial;  /* of the question; of this node never used again */
	uint32_t missing; /* answers */
};

/* Somebody wants to open the volume, which this node has not open. */
void exclusive_want(struct exclusive *exclusive);
/* WANTED: may be asked now. The question is to be sent to a view of so many members. */
void exclusive_ask(struct exclusive *exclusive, uint64_t serial, uint32_t members);
/* A question of this node comes back. */
enum exclusive_result exclusive_hear(struct exclusive *exclusive, uint64_t serial);
/* What another node answers. */
enum exclusive_result exclusive_answer(struct exclusive *exclusive, uint64_t serial, bool taken);
/* What this node answers another one; open: it has it open. */
bool exclusive_is_taken(const struct exclusive *exclusive, bool open);
/* The view closed: answers may be lost. */
void exclusive_cut(struct exclusive *exclusive);
/* Nobody wants it any more. */
void exclusive_drop(struct exclusive *exclusive);

#endif
