/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The shapes of clusters and the troubles from which the stories are generated. */
#ifndef VX_TESTS_LIFESIM_TABLES_H
#define VX_TESTS_LIFESIM_TABLES_H

#include <stddef.h>

enum shape_trait {
	HAS_PEERS = 1 << 0,
	HAS_LINKS = 1 << 1, /* Hosts export disks to each other. */
	HAS_SAN = 1 << 2,
	HAS_QDEVICE = 1 << 3,
	HAS_ROOM = 1 << 4, /* The first disk can be evacuated. */
	HAS_SITES = 1 << 5,
};

struct shape {
	const char *name;
	const char *head;
	unsigned int traits;
	const char *places[2]; /* of the exclusive and of the shared volume, for vxassist */
	/* The others are alike, so only a second trouble needs to hit them. */
	unsigned int first_hosts, first_disks;
};

enum target { ON_ALL, ON_HOST, ON_DISK, ON_LUN /* a shared disk */, ON_PATH, AS_WORK };

/* In the lines, $H is the host and $D the disk. */
struct trouble {
	const char *name;
	enum target target;
	unsigned int needs;  /* traits */
	unsigned int wait_s; /* that its detection, or the return from it, may cost */
	/* Two troubles that take the same thing of one target cannot overlap. */
	const char *takes;
	const char *begin;
	const char *end; /* NULL: it is over at once, or for good */
};

extern const struct shape shapes[];
extern const struct trouble troubles[];
extern const size_t shape_count, trouble_count;

/* The lines that each shape begins with. $1 and $2 are its places. */
extern const char set_up_lines[];

#endif
