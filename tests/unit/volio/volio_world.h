/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The main thread around a lane that the test turns by hand: one group with one volume. What is said to vxconfigd
 * and to the other nodes is only counted. Instead of control.c and ipc_client.c.
 */
#ifndef VX_TESTS_UNIT_VOLIO_WORLD_H
#define VX_TESTS_UNIT_VOLIO_WORLD_H

#include "volio/link/cluster_own.h"
#include "base/gather.h"
#include "volio/volume/volume.h"
#include "tests/unit/volio/volio_hand.h"

#define SELF 1 /* node ids */
#define OTHER 2

struct world {
	struct cluster *cluster;
	Vx__Member member[2];
	Vx__View view; /* of world_share() */
	struct iod_group group;
	struct volume *volume;
	struct gather gather;
	unsigned int synced; /* said to vxconfigd */
	uint64_t verified;   /* the same */
	unsigned int answers; /* to it; the last one: */
	int answer;
	unsigned int sent;   /* to the other nodes; the last one: */
	uint8_t said[4096];
	size_t said_size;
	bool gone; /* what the gather waited for */
};

extern struct world world;

/* A private group with a volume that runs, all of it to be recovered if full. */
void world_open(struct volconf *conf, bool full);
/* Its group becomes a shared one, in an open view of SELF and OTHER ("b"). */
void world_share(void);
void world_close(void);
/* Of a volume that is gone. */
void world_end(void);
/* Begins the gather, with one part. */
void world_begin(void);
void world_hold(void);
void world_release(void);
/* Sends it; the lane and this thread have not taken it yet. */
void world_apply(struct volconf *conf, uint64_t *map);
/* Its timers that are due run. */
void world_loop(void);

#endif
