/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The models of Corosync and Pacemaker. All hosts that are up share one ring: vxsim plays
 * partitions. */
#ifndef VX_TESTS_LIFESIM_CLUSTER_H
#define VX_TESTS_LIFESIM_CLUSTER_H

#include "tests/lifesim/world.h"

/* ---- corosync.c ---- */

/* A host has booted, or has lost its power. */
void corosync_on_power(const struct host *host);
void corosync_drop(const struct process *process);

/* ---- pacemaker.c ---- */

/* Pacemaker fences the host, unless it is doing so already. */
void fencer_begin(struct host *host);
bool fencer_is_pending(const struct host *host);

#endif
