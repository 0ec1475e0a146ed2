/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides whether a disk shares the history of its disk group, or has diverged from it (D38, D39).
 * A history of NULL has no fork.
 *
 * Pure: no clock, I/O, thread, randomness or log.
 */
#ifndef VX_VXCONFIGD_FORMAT_HISTORY_H
#define VX_VXCONFIGD_FORMAT_HISTORY_H

#include <stddef.h>
#include <stdint.h>

#include "vxha.pb-c.h"

#define HISTORY_FORKS_MAX 8

/* A disk whose label names the group. */
struct history_disk {
	const char *diskid;
	uint64_t history_id;	     /* of its label */
	const Vx__CopySummary *copy; /* NULL: its private region has not been read */
};

enum history_verdict {
	HISTORY_SHARED,	  /* It is up to date, or merely behind. */
	HISTORY_UNPROVEN, /* Only missing disks could tell whether it was used elsewhere. */
	HISTORY_DIVERGED, /* It has been used elsewhere. */
};

/* Returns the id of the newest fork, or 0. */
uint64_t history_id(const Vx__History *history);

/* Judges disks[index]. The other disks are all of the group that are accessible. */
enum history_verdict history_judge(const Vx__History *history, const struct history_disk *disks,
				   size_t count, size_t index);

/*
 * Finds the one history that the disks of a group allow. Returns false if they hold two. Otherwise
 * it sets *out_copy to a copy with that history, or to NULL if no copy has been read.
 */
bool history_choose(const struct history_disk *disks, size_t count,
		    const Vx__CopySummary **out_copy);

/* Returns true if the disk was missing at one of the forks. */
bool history_has_left_out(const Vx__History *history, const char *diskid);

/* D56: returns true if the history neither has the fork of that disk, nor has left the disk out. */
bool history_lacks_fork(const Vx__History *history, const char *diskid, uint64_t id);

/* Returns the newest copy on the side of disks[index], or NULL if that side has none. */
const Vx__CopySummary *history_side(const struct history_disk *disks, size_t count, size_t index);

/*
 * Adds a fork to the configuration if the missing disks could have gone on without the others, or
 * if the administrator has chosen a side. The new fork is a copy of fork, with the missing disks
 * added.
 */
void history_fork(Vx__Config *config, const Vx__Fork *fork,
		  bool (*is_seen)(void *ctx, const char *diskid), void *ctx);

#endif
