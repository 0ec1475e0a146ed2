/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The cluster as this node sees it: the current view, and the vxconfigd of each member. */
#ifndef VX_VXCONFIGD_LINK_CVIEW_H
#define VX_VXCONFIGD_LINK_CVIEW_H

#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"
#include "base/members.h"
#include "vxha.pb-c.h"

/* vxconfigd of one member of the view. */
struct peer {
	uint32_t nodeid;
	bool up;		     /* its vxconfigd is running */
	uint64_t up_ms;		     /* when it came up */
	char refused[VX_REASON_MAX]; /* why it could not take the groups over; "": it could */
	bool ready; /* has the groups of this view; false during a restart (T1, T13) */
	bool join;  /* it came back and asked for the groups (T13) */
	uint64_t join_serial;
	Vx__CfgState *state; /* what it has reported in this view; NULL: nothing yet */
};

struct cview {
	bool registered;  /* vxclustd has accepted this daemon */
	bool member;	  /* this node is in a view */
	bool open;	  /* that view has not been stopped */
	bool was_settled; /* an earlier view has settled since the node joined */
	bool settled;	  /* the view has reached its last step: transactions may begin */
	bool fencing;
	bool has_key;	     /* Corosync has one, so the node may export disks */
	uint64_t closed_ms;  /* when a settled view was last closed */
	Vx__NodeState state; /* as vxclustd reported it at the registration */
	uint32_t self;
	char node[VX_NODENAME_MAX + 1], cluster[VX_CLUSTERNAME_MAX + 1];
	Vx__View *view; /* the last one; NULL: none yet */
	struct peer peer[VX_NODES_MAX];
	size_t peer_count;
	bool wait_view;	     /* nothing begins until the next view */
	bool wait_fencing;   /* that view must fence the former members of a group (T17) */
	bool held;	     /* vxclustd has asked for prestop (R9) */
	bool left;	     /* this daemon has reported that its part of the leave is done (R12) */
	uint64_t mastership; /* counts views in which another node was master */
	uint64_t epoch_floor;	/* the next view must have a higher epoch than this */
	char number[24];	/* for cview_name() */
	uint64_t heir_until_ms; /* until then a new master seeks a better one (sight.h) */
	uint64_t master_serial; /* of the master's vxconfigd, whose restart loses its queue */
};

void cview_registered(struct cview *cluster, const Vx__Registered *registered);
/* Installs a new view, in which no member is ready yet. */
void cview_set(struct cview *cluster, const Vx__View *view);
/* Forgets the view when the node is out of the cluster. */
void cview_clear(struct cview *cluster);
bool cview_is_master(const struct cview *cluster);
bool cview_is_provisional(const struct cview *cluster); /* R57 */
/* Returns true if the view has settled, and this vxconfigd need not wait for the next one. */
bool cview_is_settled(const struct cview *cluster);
struct peer *cview_peer(struct cview *cluster, uint32_t nodeid); /* NULL: no member */
/* Returns a node's name, or else its number. The text is valid until the next view or call. */
const char *cview_name(struct cview *cluster, uint32_t nodeid);
uint64_t cview_epoch(const struct cview *cluster);
uint64_t cview_incarnation(const struct cview *cluster); /* of this node's membership */
/* Returns true before a join and after a leave: no transaction may begin (R9). */
bool cview_is_held(const struct cview *cluster);

/* Returns what a member has reported of a group, or NULL. */
Vx__GroupState *exchange_find(const Vx__CfgState *state, const char *dgid);

#endif
