/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What is possible in the simulated world. It follows from the hosts, the links and the bytes on
 * the disks. The records only say where the plexes and the configuration copies lie.
 */
#ifndef VX_TESTS_LIFESIM_TRUTH_H
#define VX_TESTS_LIFESIM_TRUTH_H

#include "tests/lifesim/model.h"

/* Returns true if the host is up, has quorum, is not in standby, and no daemon hangs there. */
bool truth_host_can_run(const struct host *host);
/* Returns a bit for each disk that the host can read and write, directly or over a link. */
unsigned int truth_disks_of(const struct host *host);
/* The same for any host; for those that any host can read; for those that are not gone for good. */
unsigned int truth_disks_in_reach(void);
unsigned int truth_disks_readable(void);
unsigned int truth_disks_alive(void);
/* Counts the plexes that lie on these disks, and have all acknowledged writes. */
unsigned int truth_copies(const struct model_volume *volume, unsigned int disks);
/* Returns the disks of such plexes. */
unsigned int truth_disks_with_data(const struct model_volume *volume);
/* Returns the sign of the configuration copies on these disks minus those on all others. */
int truth_share_of_copies(unsigned int disks);

#endif
