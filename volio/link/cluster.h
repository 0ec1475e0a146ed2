/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The client of vxclustd: registration, the steps of a reconfiguration, port v. Main thread only.
 *
 * All that is known of the cluster is here: the last view, this node's slot in it, whether the gate
 * of the shared groups is open.
 */
#ifndef VX_VOLIO_CLUSTER_H
#define VX_VOLIO_CLUSTER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/members.h"
#include "vxha.pb-c.h"

struct cluster;
struct iod;
struct loop;

/* The calls into the rest of vxiod. All are synchronous, and none may be NULL. */
struct cluster_ops {
	/* vxclustd asks for a step of a reconfiguration. */
	void (*step)(struct cluster *cluster, const Vx__StepRun *run);
	/* The connection to vxclustd has closed. */
	void (*lost)(struct cluster *cluster);
	/* cluster_poke() was called: a waiting step tests its condition again. */
	void (*poke)(struct cluster *cluster);
	/* A vxiod of the open view, possibly this one, has sent a message to port v. */
	void (*message)(struct iod *iod, uint32_t from, const uint8_t *data, size_t size);
	/* Port v is now up on every member of the view. */
	void (*all_connected)(struct iod *iod);
	/* The vxiod of that node has gone. This also comes while the view is closed. */
	void (*node_lost)(struct iod *iod, uint32_t nodeid);
	/* V61: Corosync may now deliver nothing for this long without losing a member. */
	void (*stall_changed)(struct iod *iod, uint32_t stall_ms);
	/* R40: shared volumes may be used until this value of clock_us(). */
	void (*lease)(struct iod *iod, uint64_t until_us);
	/* The nodes of the ring or their exported disks have changed. */
	void (*peers)(struct iod *iod, const Vx__Peers *peers);
	/* R4: returns true if no shared volume is loaded and no I/O to one is in flight. */
	bool (*is_clean)(const struct iod *iod);
};

int cluster_create(struct loop *loop, const struct cluster_ops *cluster_ops, struct iod *iod,
		   struct cluster **out_cluster);
void cluster_free(struct cluster *cluster);

bool cluster_has_view(const struct cluster *cluster);
/* It lets its shared volumes go, or has, and is on its way out of the cluster. */
bool cluster_has_left(const struct cluster *cluster);
/* It has let them go, or will when nobody uses them. */
bool cluster_is_leaving(const struct cluster *cluster);
bool cluster_gate_is_open(const struct cluster *cluster);
bool cluster_is_master(const struct cluster *cluster);
/* Returns the last view, or NULL. It is valid until the next message of vxclustd. */
const Vx__View *cluster_view(const struct cluster *cluster);
/* Returns the slot of this node in that view. */
uint32_t cluster_nid(const struct cluster *cluster);
bool cluster_has_joiners(const struct cluster *cluster);
/* Returns true from a view until its STOP. */
bool cluster_is_live(const struct cluster *cluster);
/* R57: returns true from a provisional view until the next one. */
bool cluster_is_provisional(const struct cluster *cluster);
/* Is the view open, and does the vxiod of each member hear what is said on port v? */
bool cluster_all_hear(const struct cluster *cluster);
/* Name of a member, "?" if there is none with that id. */
const char *cluster_name(const struct cluster *cluster, uint32_t nodeid);
/* Is that this node's id? */
bool cluster_is_self(const struct cluster *cluster, uint32_t nodeid);
/* Sends to port v; dropped when the view is not open. */
void cluster_send(struct cluster *cluster, const Vx__IodMsg *msg);
/* Sends an event to vxclustd itself. */
void cluster_notify(struct cluster *cluster, Vx__Ipc *event);
/* Asks vxclustd to abort the membership of this node, which a reservation excludes; once in a view. */
void cluster_abort_on_conflict(struct cluster *cluster, const char *reason);
/* Something changed that a step may wait for: an open, a volume, a job, an operation. */
void cluster_poke(struct cluster *cluster);
/* Returns true if the node has a view, and has not removed its volumes in order to leave. */
bool cluster_stays(const struct cluster *cluster);

#endif
