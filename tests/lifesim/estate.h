/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The model for moves between groups (moves.c): a few volumes that are known by their names, in
 * whichever disk group they are.
 */
#ifndef VX_TESTS_LIFESIM_ESTATE_H
#define VX_TESTS_LIFESIM_ESTATE_H

#include "tests/lifesim/san.h"
#include "vxconfigd/format/disk_label.h"
#include "vxha.pb-c.h"

/* The model knows the first block of each cell, which is one grain of the change maps. */
#define CELLS 8
#define CELL_BYTES (UINT64_C(256) * 1024)

enum { ORIGIN, SNAPSHOT, PLAIN, MIRRORED, ESTATE_VOLUMES };

struct estate_volume {
	const char *name;
	uint32_t stamp[CELLS]; /* of the last acknowledged write; 0: not known */
	char comment[16];      /* the last one that was acknowledged; "": not known */
	bool is_lost;	       /* A refresh has failed, so the snapshot may not exist. */
};

struct estate {
	bool is_played; /* The run is between moves-begin and moves-end. */
	bool is_set_up; /* From now on each disk is in a group. */
	struct estate_volume volume[ESTATE_VOLUMES];
	uint32_t changed;	   /* a bit for each cell in which origin and snapshot may differ */
	unsigned int cells_stored; /* counts the cells that are written to a disk */
	uint32_t stored;	   /* has a bit for each of them */
};

extern struct estate estate;

/* These two check ONE. They see each message between daemons, and each write to a disk. */
void estate_observe(const Vx__Ipc *msg);
void estate_on_write(const struct san_disk *disk, const struct san_io *io);
struct disk_label estate_label(const struct san_disk *disk);

/* Returns a host on which the volume has a device, or NULL. */
struct host *estate_host_of(const struct estate_volume *volume);
/* Starts an application that writes the cells of the mask. Returns NULL without a device. */
struct process *estate_write(struct estate_volume *volume, uint32_t cells);
/* Reads all cells, checks the known ones (READ), and stores their stamps. Returns 0 or an error. */
int estate_read(struct estate_volume *volume, uint32_t *out_stamp);

#endif
