/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The last reconfigurations as this node lived them: cause, freeze, time of each step.
 * For `vxclustadm -v nodestate` and measurements; no decision depends on it.
 */
#ifndef VX_CPG_TIMELINE_H
#define VX_CPG_TIMELINE_H

#include <stdint.h>

#include "base/limits.h"
#include "cpg/membership/steps.h"
#include "vxha.pb-c.h"

#define TIMELINE_LENGTH 16 /* reconfigurations that are kept */

struct timeline_entry {
	uint64_t epoch, wall_ms; /* when I/O was told to stop */
	uint64_t begin_us, end_us;
	uint64_t resumed_us; /* this node's I/O goes on, others may still be busy; 0: not yet */
	uint64_t paused_us;  /* since when no volume goes on; 0: some do (R38) */
	uint64_t quorum_us;	      /* of it: without quorum */
	uint64_t step_us[STEP_COUNT]; /* length of each step */
	uint64_t step_begin_us[STEP_COUNT];
	bool done, running;
	bool has_view, has_loss; /* a view was made in it; ... because a node was lost */
	char cause[VX_REASON_MAX];
};

struct timeline {
	struct timeline_entry entry[TIMELINE_LENGTH];
	uint64_t count;		 /* ever begun: also the sequence number of reconfigurations */
	uint64_t quorum_lost_us; /* 0: there is quorum */
};

void timeline_begin(struct timeline *line, const char *cause, uint64_t now_us, uint64_t wall_ms);
void timeline_step(struct timeline *line, enum step step, uint64_t now_us);
/* R38: the stop has left some volumes running. */
void timeline_io_runs(struct timeline *line);
/* A view is made. */
void timeline_cause(struct timeline *line, const char *cause, bool has_loss);
/* The step in which fencing is waited for; 0 where it turned out that nobody was lost: then that time is our own. */
uint64_t timeline_fence_ms(const struct timeline_entry *entry, uint64_t now_us);
/* I/O of this node goes on: the freeze is over, though the reconfiguration may not be. */
void timeline_resumed(struct timeline *line, uint64_t now_us);
void timeline_quorum(struct timeline *line, bool quorate, uint64_t now_us);
void timeline_end(struct timeline *line, uint64_t epoch, uint64_t now_us);
const struct timeline_entry *timeline_last(const struct timeline *line);
/*
 * Appends the entries to state (oldest first); one that runs is told as it would be if it ended
 * now. Memory is freed with timeline_reports_free().
 */
void timeline_reports_make(const struct timeline *line, uint64_t now_us, Vx__AdmState *state);
void timeline_reports_free(Vx__AdmState *state);

#endif
