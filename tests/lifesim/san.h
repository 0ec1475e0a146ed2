/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The shared disks, the paths of the hosts to them, and what can be wrong with both. */
#ifndef VX_TESTS_LIFESIM_SAN_H
#define VX_TESTS_LIFESIM_SAN_H

#include "base/limits.h"
#include "tests/lifesim/world.h"

#define DISKS_MAX 6
#define DISK_BYTES (UINT64_C(9) << 20)
#define DISK_PRIVATE_SECTORS 2048
#define DISK_PUBLIC_OFFSET (UINT64_C(1) << 20)

struct san_path {
	unsigned int cuts;	  /* the faults that have cut it */
	unsigned int hangs;	  /* the faults that hold up all its I/O */
	unsigned int slowdowns;	  /* the faults that delay each transfer, */
	uint64_t delay_us;	  /* by so much */
	uint64_t holes_end_us;	  /* The holes of a slow disk run one after the other. */
	uint64_t writes_stall_us; /* No write lands before this time. */
};

struct san_disk {
	char name[8];
	int fd; /* of the empty file that stands for it */
	uint8_t *bytes;
	struct host *host;		     /* that has it inside (local.h); NULL: it is shared */
	bool is_used[DISK_BYTES / VX_BLOCK]; /* The other blocks hold zeroes. */
	struct san_path path[HOSTS_MAX];
	bool dead; /* It never returns. */
	unsigned int refuses_writes, refuses_new_blocks, overwrites_need_space, refuses_holes;
	bool ignores_holes;
	unsigned int swaps;  /* So often a blank disk has taken its place. */
	uint64_t bad_offset; /* of a sector that is unreadable until it is written; 0: none */
};

struct san {
	unsigned int disk_count;
	struct san_disk disk[DISKS_MAX];
};

extern struct san san;

enum san_op { SAN_READ, SAN_WRITE, SAN_FLUSH };

struct san_io {
	enum san_op op;
	int fd;
	void *data; /* NULL for a write of zeroes */
	uint64_t offset, length;
	void (*done)(void *ctx, int result); /* the bytes transferred, or -errno */
	void *ctx;
	bool is_durable; /* The write passes the cache of the disk. */
};

/* Makes the disks, and an empty file for each, which the daemons find and open. */
void san_create(unsigned int disk_count);
/* Gives the public regions the bytes of a former user. */
void san_fill(void);
/* A blank disk with another WWID takes the place. What had the old one open gets errors. */
void san_swap(struct san_disk *disk);
struct san_disk *san_disk_at_path(const char *path);
/* Returns the disk whose label has this id, or NULL. */
struct san_disk *san_disk_with_id(const char *diskid);
bool san_is_reachable(const struct san_disk *disk, const struct host *host);
/* Returns true if every host that is up can reach the disk. */
bool san_is_shared(const struct san_disk *disk);

/* From now on the descriptor is the running process's path to the disk; NULL: it is closed. */
void san_attach(int fd, struct san_disk *disk);
struct san_disk *san_disk_of_fd(int fd);
/* Closes the descriptors of a process that has ended. */
void san_drop(const struct process *process);
void san_submit(const struct san_io *io);
/* The same for a thread, which blocks. */
int san_transfer(struct san_io io);

#endif
