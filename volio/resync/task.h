/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Resyncs as this node tells of them (vxtask): one of a volume at a time, whoever owns it. Main thread
 * only.
 *
 * Its number comes from the owner and stays when another one goes on with it.
 */
#ifndef VX_VOLIO_TASK_H
#define VX_VOLIO_TASK_H

#include <stdint.h>

#include "base/limits.h"
#include "vxha.pb-c.h"

struct iod;
struct volume;

/* The tasks that ended last. */
struct task_history {
	Vx__Task *finished[VX_TASKS_FINISHED]; /* a ring; the newest is at finished_count - 1 */
	uint64_t finished_count;
};

/* A task is named after one plex. These are the others that it fills, with what they lacked. */
struct further_plexes {
	struct {
		char name[VX_NAME_MAX + 1];
		uint32_t regions;
	} plex[VX_PLEXES_MAX];
	uint32_t count;
};

void further_plexes_add(struct further_plexes *further, const char *name, uint32_t regions);

const struct task_history *task_history(const struct iod *iod);
void task_history_free(struct task_history *history);

/* The number of the resync that this node begins, or goes on with. */
uint64_t task_number(struct volume *volume);
uint64_t task_new_number(struct volume *volume);
void task_progress(struct volume *volume, const Vx__Progress *progress);
void task_done(struct volume *volume, const Vx__SyncDone *done);
/* A comparison of plexes ended: what it found is kept with it. */
void task_verified(struct volume *volume, const Vx__Verified *verified);
/* It ended before its end: nothing is left to copy, or it was given up. */
void task_aborted(struct volume *volume);
/* The view closed: its next owner tells it again. */
void task_forget(struct volume *volume);

#endif
