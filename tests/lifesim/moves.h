/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disks move between groups, and groups between hosts, while things go wrong. */
#ifndef VX_TESTS_LIFESIM_MOVES_H
#define VX_TESTS_LIFESIM_MOVES_H

#include "tests/lifesim/faults.h"
#include "tests/lifesim/san.h"
#include "vxha.pb-c.h"

/* The other kinds know only the group "data", or destroy data. */
#define MOVES_FAULTS \
	(1u << FAULT_crash | 1u << FAULT_blackout | 1u << FAULT_daemon | 1u << FAULT_interrupt | \
	 1u << FAULT_path | 1u << FAULT_disk | 1u << FAULT_outage | 1u << FAULT_stall)

#define MOVE_US (400 * MS) /* A move without faults ends within this time. */

/* The groups of one host. */
struct sight {
	const Vx__Config *group[2 * DISKS_MAX]; /* the enabled ones */
	size_t count;
	bool is_complete; /* No group is disabled, and no move is pending. */
};

/* Returns the groups as the last step "moves-check" has found them. */
const struct sight *moves_groups(void);
/* Returns the host on which the administrator keeps them. */
struct host *moves_home(void);

#endif
