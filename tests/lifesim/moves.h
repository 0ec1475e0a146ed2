/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The second story: disks move between groups, and groups between hosts, while things go wrong. */
#ifndef VX_TESTS_LIFESIM_MOVES_H
#define VX_TESTS_LIFESIM_MOVES_H

#include "tests/lifesim/faults.h"

/* The other kinds know only the group "data", or destroy data. */
#define MOVES_FAULTS \
	(1u << FAULT_crash | 1u << FAULT_blackout | 1u << FAULT_daemon | 1u << FAULT_interrupt | \
	 1u << FAULT_path | 1u << FAULT_disk | 1u << FAULT_outage | 1u << FAULT_stall)

/* The administrator's part. The hosts are members, and the disks are set up. */
void moves_play(void);

#endif
