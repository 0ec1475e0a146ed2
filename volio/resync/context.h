/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of resync/ that belongs to no single volume. Main thread only. */
#ifndef VX_VOLIO_RESYNC_CONTEXT_H
#define VX_VOLIO_RESYNC_CONTEXT_H

#include <stdint.h>

#include "volio/resync/task.h"
#include "volio/resync/turnstile.h"

struct notes;

struct resyncs {
	struct notes *notes; /* messages of other nodes about volumes that are not loaded yet */
	struct turnstile windows; /* V52 */
	struct task_history history;
	uint64_t task_ids;   /* the highest task id that this node has seen */
	uint64_t reached_ms; /* when this node last reported a resume point */
};

[[nodiscard]] int notes_create(struct notes **out_notes);
void notes_free(struct notes *notes);
/* Records an out-of-sync report (V12) about a volume that is not loaded here. */
void notes_differs(struct notes *notes, const char *dgid, uint64_t rid);

#endif
