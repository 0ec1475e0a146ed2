/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V173: the holes and zeroings of a disk take turns, and are cut to what it does in a quarter of a
 * second. For the I/O threads only.
 */
#ifndef VX_VOLIO_ENGINE_HOLES_H
#define VX_VOLIO_ENGINE_HOLES_H

#include "volio/engine/vio.h"

struct hole {
	struct vio *vio;
	struct iodisk *disk;
	/* Its wait has ended: with 0 it has the turn, with -ETIMEDOUT the disk is given up. */
	void (*go)(struct hole *hole, int error);
	bool has_turn;

	TAILQ_ENTRY(hole) link;
	uint32_t turns; /* that the disk had ended when this one last looked */
	uint64_t waited_ms;
};

/* Returns true if the hole has the turn. Otherwise go() is called later. */
bool hole_take_turn(struct hole *hole);
/* Returns how many bytes of this range of the disk belong into one hole. */
uint64_t hole_cut(const struct iodisk *disk, uint64_t offset, uint64_t length);
/* The disk has made a hole of that length in that time. */
void hole_measure(struct iodisk *disk, uint64_t length, uint64_t took_ms);
/* This may call go() of the next hole. */
void hole_end_turn(struct hole *hole);

#endif
