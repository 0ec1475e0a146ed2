/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disks that a group misses are looked for until they are there (T14). Main thread only. */
#ifndef VX_VXCONFIGD_LOOKOUT_H
#define VX_VXCONFIGD_LOOKOUT_H

struct configd;

void monitor_context_create(struct configd *configd);

/* From now on, every VX_LOOKOUT_MS while something is missing. */
void lookout_start(struct configd *configd);
/* A view runs: the next look comes as soon as all have settled in it. */
void lookout_soon(struct configd *configd);
/* The disks were looked at, and what was decided about the groups of this view is by that look. */
void lookout_note(struct configd *configd);
/* The disks were looked at again: what can be used now is used. */
void lookout_use(struct configd *configd);

#endif
