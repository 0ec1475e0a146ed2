/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state that cluster.c (connection, view) and iosteps.c (steps) share. */
#ifndef VX_VOLIO_CLUSTER_OWN_H
#define VX_VOLIO_CLUSTER_OWN_H

#include "base/ipc/ipc.h"
#include "base/limits.h"
#include "base/loop.h"
#include "volio/link/cluster.h"

/* From REMOVING on, until this membership is over, nothing shared is loaded any more (V16). */
enum leave_state { LEAVE_NONE, LEAVE_WAITING, LEAVE_REMOVING, LEAVE_LEFT };

struct cluster {
	const struct cluster_ops *ops;
	struct iod *iod; /* cluster.c only passes it to ops */
	struct ipc_client *client;
	Vx__View *view; /* the last one; NULL: none, or given up */
	uint32_t nid;
	uint32_t stall_ms; /* as vxclustd reported it last (V61) */
	uint32_t pause_ms; /* the same without the wait for a quorum device (R29) */
	bool live;	   /* between View and stop: port v may be used (R17) */
	uint64_t hears;	   /* members of the view, by place, whose port v is up: who has stored it */
	bool gate_open;	   /* between resume and stop */
	bool asked_abort;  /* in this view */
	bool owes_answer;  /* vxclustd has said nothing since the query of the safety timer */
	bool said_unclean; /* at the last registration */
	/* the step that runs; a newer one takes its place */
	Vx__Step step;
	uint64_t serial;
	Vx__IoScope scope;
	uint64_t resumed_ms; /* R57: when a provisional view has resumed its volumes */
	bool step_waits; /* its parts ended, it waits for steps_poke() */
	enum leave_state leave;
	uint64_t leave_serial;
	char told[VX_REASON_MAX]; /* who has what open, as told last while leaving */
	uint64_t left;		  /* what the step still waited for when progress was told last */
	struct loop_timer progress, grace, poke, sessions;
};

/* LEAVE is done. unclean: what was removed needs recovery (V16). */
void cluster_ack_left(struct cluster *cluster, bool unclean);
/* STOP is done, but for the volumes that go on (V206). */
void cluster_ack_running(struct cluster *cluster);
/* R11: the step makes no progress, because a disk inside this host hangs. */
void cluster_ack_own_disk(struct cluster *cluster);
void cluster_ack(struct cluster *cluster, Vx__Step step, uint64_t serial, bool progress, int error,
		 const char *reason);
void cluster_register(struct cluster *cluster);
void cluster_set_view(struct cluster *cluster, const Vx__View *view);
/* Who has not stored the view yet hears nothing, and would count other than the rest what is told (V12). */
void cluster_on_port_event(struct cluster *cluster, const Vx__PortEvent *event);

#endif
