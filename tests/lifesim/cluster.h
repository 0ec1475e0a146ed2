/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The models of Corosync and Pacemaker. One host or all can be isolated; vxsim plays all
 * partitions. */
#ifndef VX_TESTS_LIFESIM_CLUSTER_H
#define VX_TESTS_LIFESIM_CLUSTER_H

#include "agent/adm/votes.h"
#include "tests/lifesim/world.h"

/* ---- corosync.c ---- */

/* A host has booted, or has lost its power. */
void corosync_on_power(const struct host *host);
void corosync_drop(const struct process *process);
/* The host gets a ring of its own, until it loses its power or is reunited. It keeps its disks. */
void corosync_isolate(struct host *host);
/* Each host gets a ring of its own, and none is fenced. */
void corosync_partition(void);
void corosync_reunite(void);
/* The host is isolated, and learns that only a stall after corosync_wake(). */
void corosync_pause(struct host *host);
void corosync_wake(void);
bool corosync_is_isolated(const struct host *host);
/* Returns true if the host is in a ring that has quorum, also with so many votes fewer. */
bool corosync_has_quorum(const struct host *host, unsigned int fewer);
struct votes corosync_votes(const struct host *host);
/* pcs quorum unblock, and pcs quorum expected-votes with the votes of the host's ring. */
void corosync_unblock(const struct host *host);
void corosync_expect_own_ring(const struct host *host);

/* ---- pacemaker.c ---- */

/* Pacemaker fences the host, unless it is doing so already. */
void fencer_begin(struct host *host);
bool fencer_is_pending(const struct host *host);
/* No fencing succeeds while the fencer is broken. It gives up on a host that is back in the ring.
 */
void fencer_set_broken(bool is_broken);
bool fencer_is_broken(void);
/* An administrator says that the host is off, whether it is or not. */
void fencer_confirm(struct host *host);

#endif
