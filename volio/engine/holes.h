/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V173: a disk gets one hole punch or zeroing at a time, each cut to what the disk does in a
 * quarter of a second. For the I/O threads only.
 */
#ifndef VX_VOLIO_ENGINE_HOLES_H
#define VX_VOLIO_ENGINE_HOLES_H

#include "volio/engine/vio.h"

struct hole {
	struct vio *vio;
	struct iodisk *disk;
	/* Gets 0 when the hole has the turn, or -ETIMEDOUT if the disk is given up. */
	void (*go)(struct hole *hole, int error);
	bool has_turn;

	TAILQ_ENTRY(hole) entry;
	uint32_t turns; /* the disk's count of finished turns at the last poll */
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
