// SPDX-License-Identifier: GPL-2.0-or-later
/* The client of vxclustd: registration, view, port v. */
#include "volio/link/cluster.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/paths.h"
#include "base/proto.h"
#include "volio/link/cluster_own.h"

#define CLUSTER_PORT 'v'

/* ---- sending ---- */

static void cluster_say(struct cluster *cluster, const Vx__Ipc *msg)
{
	int rc = ipc_client_send(cluster->client, msg);

	if (rc != 0 && rc != -ENOTCONN) {
		log_err("vxclustd: cannot send: %s", vx_strerror(rc));
	}
}

void cluster_register(struct cluster *cluster)
{
	Vx__Register reg = VX__REGISTER__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	reg.client = VX__CLIENT__CLIENT_IOD;
	reg.has_links = true;
	reg.pid = (uint32_t)getpid();
	reg.clean = cluster->ops->is_clean(cluster->iod);
	cluster->said_unclean = !reg.clean;
	msg.body_case = VX__IPC__BODY_REG;
	msg.reg = &reg;
	cluster_say(cluster, &msg);
}

static void cluster_say_ack(struct cluster *cluster, Vx__StepAck *ack)
{
	Vx__Ipc msg = VX__IPC__INIT;

	msg.body_case = VX__IPC__BODY_STEP_ACK;
	msg.step_ack = ack;
	cluster_say(cluster, &msg);
}

void cluster_ack(struct cluster *cluster, Vx__Step step, uint64_t serial, bool progress, int error,
		 const char *reason)
{
	Vx__StepAck ack = VX__STEP_ACK__INIT;

	ack.step = step;
	ack.serial = serial;
	ack.progress = progress;
	ack.error = error;
	ack.reason = (char *)(uintptr_t)(reason != NULL ? reason : "");
	cluster_say_ack(cluster, &ack);
}

void cluster_ack_running(struct cluster *cluster)
{
	Vx__StepAck ack = VX__STEP_ACK__INIT;

	ack.step = VX__STEP__STEP_STOP;
	ack.serial = cluster->serial;
	ack.io_runs = true;
	cluster_say_ack(cluster, &ack);
}

void cluster_ack_own_disk(struct cluster *cluster)
{
	Vx__StepAck ack = VX__STEP_ACK__INIT;

	ack.step = cluster->step;
	ack.serial = cluster->serial;
	ack.progress = ack.waits = true;
	ack.reason = (char *)"a disk inside this host does not answer";
	cluster_say_ack(cluster, &ack);
}

void cluster_ack_left(struct cluster *cluster, bool unclean)
{
	Vx__StepAck ack = VX__STEP_ACK__INIT;

	ack.step = VX__STEP__STEP_LEAVE;
	ack.serial = cluster->leave_serial;
	ack.unclean = unclean;
	cluster_say_ack(cluster, &ack);
}

void cluster_send(struct cluster *cluster, const Vx__IodMsg *iod_msg)
{
	Vx__PortData data = VX__PORT_DATA__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	if (!cluster->live) {
		return; /* R17: the next view begins again what this was about */
	}
	data.port = CLUSTER_PORT;
	data.data.data = proto_pack(iod_msg, &data.data.len);
	msg.body_case = VX__IPC__BODY_PORT_SEND;
	msg.port_send = &data;
	cluster_say(cluster, &msg);
	free(data.data.data);
}

void cluster_notify(struct cluster *cluster, Vx__Ipc *event)
{
	cluster_say(cluster, event);
}

void cluster_abort_on_conflict(struct cluster *cluster, const char *reason)
{
	Vx__AdmAbort request = VX__ADM_ABORT__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	if (cluster->view == NULL || cluster->asked_abort) {
		return;
	}
	cluster->asked_abort = true;
	log_err("this node cannot go on in the cluster: %s", reason);
	request.reason = (char *)(uintptr_t)reason;
	request.conflict = true;
	msg.body_case = VX__IPC__BODY_ADM_ABORT;
	msg.adm_abort = &request;
	cluster_say(cluster, &msg);
}

/* ---- view ---- */

void cluster_set_view(struct cluster *cluster, const Vx__View *view)
{
	if (cluster->view != NULL) {
		vx__view__free_unpacked(cluster->view, NULL);
		cluster->view = NULL;
	}
	cluster->live = false;
	cluster->hears = 0;
	cluster->asked_abort = false;
	if (view == NULL) {
		return;
	}
	for (size_t i = 0; i < view->n_member; i++) {
		if (view->member[i]->nodeid == view->self && view->member[i]->nid < VX_NODES_MAX) {
			cluster->view = proto_clone(view);
			cluster->nid = view->member[i]->nid;
			cluster->live = true;
		}
	}
	if (cluster->view == NULL) {
		log_err("vxclustd: view %llu does not have this node (%u)",
			(unsigned long long)view->epoch, view->self);
	} else {
		log_info("view=%llu: %zu members, this node is %u in slot %u",
			 (unsigned long long)view->epoch, view->n_member, view->self, cluster->nid);
	}
}

bool cluster_has_view(const struct cluster *cluster)
{
	return cluster->view != NULL;
}

bool cluster_is_live(const struct cluster *cluster)
{
	return cluster->live;
}

bool cluster_is_provisional(const struct cluster *cluster)
{
	return cluster->view != NULL && cluster->view->provisional;
}

bool cluster_all_hear(const struct cluster *cluster)
{
	return cluster->live && cluster->hears + 1 == UINT64_C(1) << cluster->view->n_member;
}

bool cluster_is_self(const struct cluster *cluster, uint32_t nodeid)
{
	const Vx__View *view = cluster->view;

	return view != NULL && view->self == nodeid;
}

const char *cluster_name(const struct cluster *cluster, uint32_t nodeid)
{
	const Vx__Member *member = cview_member(cluster->view, nodeid);

	return member != NULL ? member->name : "?";
}

bool cluster_has_left(const struct cluster *cluster)
{
	return (cluster->leave == LEAVE_REMOVING && !MUTANT(V16_LOAD)) ||
	       cluster->leave == LEAVE_LEFT;
}

bool cluster_is_leaving(const struct cluster *cluster)
{
	return cluster->leave != LEAVE_NONE;
}

bool cluster_gate_is_open(const struct cluster *cluster)
{
	return cluster->gate_open;
}

bool cluster_is_master(const struct cluster *cluster)
{
	const Vx__View *view = cluster->view;

	return view != NULL && view->master == view->self;
}

const Vx__View *cluster_view(const struct cluster *cluster)
{
	return cluster->view;
}

uint32_t cluster_nid(const struct cluster *cluster)
{
	return cluster->nid;
}

bool cluster_has_joiners(const struct cluster *cluster)
{
	const Vx__View *view = cluster->view;

	return view != NULL && view->n_joiner > 0;
}

void cluster_poke(struct cluster *cluster)
{
	if (cluster != NULL) {
		cluster->ops->poke(cluster);
	}
}

/* ---- receiving ---- */

static void cluster_on_connected(void *ctx)
{
	struct cluster *cluster = ctx;

	log_info("vxclustd: connected");
	cluster_register(cluster);
}

static void cluster_on_closed(void *ctx)
{
	struct cluster *cluster = ctx;

	cluster->ops->lost(cluster);
}

static void cluster_on_port(struct cluster *cluster, const Vx__PortIn *in)
{
	/* V19: what was said in another view is about windows that are gone. */
	if (cluster->live && in->port == CLUSTER_PORT && in->epoch == cluster->view->epoch) {
		cluster->ops->message(cluster->iod, in->from, in->data.data, in->data.len);
	}
}

void cluster_on_port_event(struct cluster *cluster, const Vx__PortEvent *event)
{
	bool all_heard = cluster_all_hear(cluster);

	if (!event->up && event->port == CLUSTER_PORT) {
		cluster->ops->node_lost(cluster->iod, event->nodeid);
	}
	if (!cluster->live || event->port != CLUSTER_PORT) {
		return;
	}
	for (size_t i = 0; i < cluster->view->n_member; i++) {
		if (cluster->view->member[i]->nodeid == event->nodeid) {
			uint64_t bit = UINT64_C(1) << i;

			cluster->hears = event->up ? cluster->hears | bit : cluster->hears & ~bit;
		}
	}
	if (!all_heard && cluster_all_hear(cluster)) {
		cluster->ops->all_connected(cluster->iod);
	}
}

static void cluster_on_ring_timing(struct cluster *cluster, const Vx__RingTiming *timing)
{
	uint32_t stall_ms = timing != NULL ? timing->stall_ms : 0;

	cluster->pause_ms = timing != NULL ? stall_ms - timing->vote_ms : 0;
	if (stall_ms != cluster->stall_ms) {
		log_info("vxclustd: Corosync may stall for %u ms", stall_ms);
		cluster->stall_ms = stall_ms;
		cluster->ops->stall_changed(cluster->iod, stall_ms);
	}
}

static void cluster_on_message(void *ctx, const Vx__Ipc *msg)
{
	struct cluster *cluster = ctx;

	cluster->owes_answer = false;
	if (msg->body_case == VX__IPC__BODY_REGISTERED) {
		log_info("vxclustd: registered as node %u (%s)", msg->registered->self,
			 msg->registered->node);
		cluster_on_ring_timing(cluster, msg->registered->ring_timing);
		if (msg->registered->state == VX__NODE_STATE__NODE_OUT &&
		    cluster->leave == LEAVE_LEFT) {
			cluster->leave = LEAVE_NONE; /* the next membership may begin */
			/* Another node's leave may have brought a view since. V188 must not judge by it. */
			cluster_set_view(cluster, NULL);
		}
	} else if (msg->body_case == VX__IPC__BODY_RING_TIMING) {
		cluster_on_ring_timing(cluster, msg->ring_timing);
	} else if (msg->body_case == VX__IPC__BODY_MEMBER_LEASE) {
		cluster->ops->lease(cluster->iod, msg->member_lease->until_ms * 1000);
	} else if (msg->body_case == VX__IPC__BODY_PEERS) {
		cluster->ops->peers(cluster->iod, msg->peers);
	} else if (msg->body_case == VX__IPC__BODY_VIEW) {
		cluster_set_view(cluster, msg->view);
	} else if (msg->body_case == VX__IPC__BODY_STEP_RUN) {
		cluster->ops->step(cluster, msg->step_run);
	} else if (msg->body_case == VX__IPC__BODY_PORT_IN) {
		cluster_on_port(cluster, msg->port_in);
	} else if (msg->body_case == VX__IPC__BODY_PORT_EVENT) {
		cluster_on_port_event(cluster, msg->port_event);
	}
}

int cluster_create(struct loop *loop, const struct cluster_ops *cluster_ops, struct iod *iod,
		   struct cluster **out_cluster)
{
	static const struct ipc_client_ops ops = {
		.connected = cluster_on_connected,
		.message = cluster_on_message,
		.closed = cluster_on_closed,
	};
	struct cluster *cluster = record_alloc(1, sizeof(*cluster));
	int rc;

	cluster->ops = cluster_ops;
	cluster->iod = iod;
	rc = ipc_client_create(loop, IPC_CLUSTD, &ops, cluster, &cluster->client);
	if (rc != 0) {
		free(cluster);
		return rc;
	}
	*out_cluster = cluster;
	return 0;
}

void cluster_free(struct cluster *cluster)
{
	if (cluster != NULL) {
		loop_timer_cancel(&cluster->progress);
		loop_timer_cancel(&cluster->grace);
		loop_timer_cancel(&cluster->poke);
		loop_timer_cancel(&cluster->sessions);
		ipc_client_destroy(cluster->client);
		cluster_set_view(cluster, NULL);
		free(cluster);
	}
}

bool cluster_stays(const struct cluster *cluster)
{
	return cluster_view(cluster) != NULL && cluster->leave != LEAVE_REMOVING && cluster->leave != LEAVE_LEFT;
}
