/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When the master rewrites a config copy that has missed a write or is damaged (D23). */
#ifndef VX_VXCONFIGD_COPY_REPAIR_H
#define VX_VXCONFIGD_COPY_REPAIR_H

#include <stdint.h>

struct group;

struct copy_repair {
	uint64_t not_before_ms;
	uint32_t pause_ms; /* after the last attempt; 0: there was none lately */
};

/* Returns true if a copy is outdated, all disks with copies are accessible, and no pause runs. */
bool copy_repair_is_due(const struct group *group);

/* Begins the pause after an attempt. It doubles for as long as the attempts follow each other. */
void copy_repair_note_attempt(struct copy_repair *repair, uint64_t now_ms);

#endif
