// SPDX-License-Identifier: GPL-2.0-or-later
/* The connection to vxclustd. */
#include "vxconfigd/link/clust.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/ipc/ipc.h"
#include "base/limits.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/link/message_parts.h"
#include "vxconfigd/link/standalone.h"

#define PORT_CONFIG 'w'
#define PORT_COMMAND 'u'

/* R18: a message of which the last part has not arrived yet. */
struct arrival {
	uint32_t port, from;
	struct message_parts parts;
};

struct clust {
	struct ipc_client *ipc;
	struct standalone *standalone; /* in place of ipc */
	const struct clust_ops *ops;
	void *ctx;
	struct loop *loop;
	struct loop_timer life_timer;
	uint32_t stall_ms;
	uint64_t idle_ms; /* since when no step has run; UINT64_MAX: one runs */
	uint64_t epoch; /* of the last view */
	struct arrival arrival[2 * VX_NODES_MAX];
};

static int clust_send(struct clust *clust, const Vx__Ipc *msg)
{
	if (clust->standalone != NULL) {
		standalone_receive(clust->standalone, msg);
		return 0;
	}

	int rc = ipc_client_send(clust->ipc, msg);

	if (rc != 0) {
		log_warning("cannot send to vxclustd: %s", vx_strerror(rc));
	}
	return rc;
}

/* R56: no step has the serial number 0. */
static void clust_show_life(void *ctx)
{
	struct clust *clust = ctx;
	Vx__StepAck ack = VX__STEP_ACK__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	ack.progress = ack.waits = true;
	msg.body_case = VX__IPC__BODY_STEP_ACK;
	msg.step_ack = &ack;
	if (ipc_client_is_connected(clust->ipc)) {
		clust_send(clust, &msg);
		loop_timer_set(clust->loop, &clust->life_timer, VX_SAFETY_TICK_MS, clust_show_life, clust);
	}
}

static void clust_on_connected(void *ctx)
{
	struct clust *clust = ctx;
	Vx__Register reg = VX__REGISTER__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	reg.client = VX__CLIENT__CLIENT_CONFIGD;
	reg.pid = (uint32_t)getpid();
	reg.rounds = true;
	msg.body_case = VX__IPC__BODY_REG;
	msg.reg = &reg;
	clust_send(clust, &msg);
	clust_show_life(clust);
}

static void clust_on_port(struct clust *clust, const Vx__PortIn *in);

static void clust_on_part(struct clust *clust, const Vx__PortIn *in, const Vx__MessagePart *part)
{
	struct arrival *arrival = NULL;
	Vx__PortIn whole = *in;

	for (size_t i = 0; i < VX_COUNT_OF(clust->arrival); i++) {
		struct arrival *other = &clust->arrival[i];

		if (other->parts.data == NULL) {
			arrival = other;
		} else if (other->port == in->port && other->from == in->from) {
			arrival = other;
			break;
		}
	}
	if (arrival == NULL) {
		return; /* A view has no more senders than there are places. */
	}
	arrival->port = in->port;
	arrival->from = in->from;
	if (message_parts_add(&arrival->parts, part, &whole.data)) {
		clust_on_port(clust, &whole);
		free(whole.data.data);
	}
}

static void clust_drop_parts(struct clust *clust)
{
	for (size_t i = 0; i < VX_COUNT_OF(clust->arrival); i++) {
		message_parts_clear(&clust->arrival[i].parts);
	}
}

static void clust_on_port(struct clust *clust, const Vx__PortIn *in)
{
	if (in->port == PORT_CONFIG) {
		Vx__CfgMsg *msg = vx__cfg_msg__unpack(NULL, in->data.len, in->data.data);

		if (msg == NULL) {
			log_warning("node=%u sent a packet on port w that is not understood",
				    in->from);
			return;
		}
		if (msg->body_case == VX__CFG_MSG__BODY_PART) {
			clust_on_part(clust, in, msg->part);
		} else {
			clust->ops->config(clust->ctx, in->from, msg);
		}
		vx__cfg_msg__free_unpacked(msg, NULL);
	} else if (in->port == PORT_COMMAND) {
		Vx__CmdMsg *msg = vx__cmd_msg__unpack(NULL, in->data.len, in->data.data);

		if (msg == NULL) {
			log_warning("node=%u sent a packet on port u that is not understood",
				    in->from);
			return;
		}
		if (msg->part != NULL) {
			clust_on_part(clust, in, msg->part);
		} else {
			clust->ops->command(clust->ctx, in->from, msg);
		}
		vx__cmd_msg__free_unpacked(msg, NULL);
	}
}

/* Returns the view that the message brings, or NULL. */
static const Vx__View *clust_view_of(const Vx__Ipc *msg)
{
	if (msg->body_case == VX__IPC__BODY_REGISTERED) {
		return msg->registered->view;
	}
	return msg->body_case == VX__IPC__BODY_VIEW ? msg->view : NULL;
}

static void clust_on_message(void *ctx, const Vx__Ipc *msg)
{
	struct clust *clust = ctx;
	const Vx__View *view = clust_view_of(msg);

	if (view != NULL) {
		if (view->epoch != clust->epoch) {
			clust_drop_parts(clust); /* R2: the rest will not come. */
		}
		clust->epoch = view->epoch;
	}
	if (view != NULL && view->protocol < VX_PROTOCOL_MIN) { /* R21: a vxclustd of an older release has started this program. */
		clust_abort(clust, VX_PROTOCOL_TOO_OLD);
	} else if (msg->body_case == VX__IPC__BODY_REGISTERED) {
		clust->stall_ms = msg->registered->ring_timing != NULL ? msg->registered->ring_timing->stall_ms : 0;
		clust->ops->registered(clust->ctx, msg->registered);
	} else if (msg->body_case == VX__IPC__BODY_RING_TIMING) {
		clust->stall_ms = msg->ring_timing->stall_ms;
	} else if (msg->body_case == VX__IPC__BODY_PEERS) {
		clust->ops->peers(clust->ctx, msg->peers);
	} else if (msg->body_case == VX__IPC__BODY_VIEW) {
		clust->ops->view(clust->ctx, msg->view);
	} else if (msg->body_case == VX__IPC__BODY_STEP_RUN) {
		clust->idle_ms = UINT64_MAX;
		clust->ops->step(clust->ctx, msg->step_run);
	} else if (msg->body_case == VX__IPC__BODY_PORT_IN) {
		clust_on_port(clust, msg->port_in);
		for (size_t i = 0; i < msg->port_in->n_more; i++) {
			clust_on_port(clust, msg->port_in->more[i]);
		}
	} else if (msg->body_case == VX__IPC__BODY_PORT_EVENT) {
		if (msg->port_event->port == PORT_CONFIG) {
			clust->ops->peer(clust->ctx, msg->port_event->nodeid, msg->port_event->up);
		}
	} else if (msg->error != 0) {
		log_warning("vxclustd: %s %s", vx_strerror(msg->error), msg->reason);
	}
}

static void clust_on_closed(void *ctx)
{
	struct clust *clust = ctx;

	clust->ops->lost(clust->ctx);
}

int clust_create(struct loop *loop, const struct clust_ops *ops, void *ctx,
		 struct clust **out_clust)
{
	static const struct ipc_client_ops ipc_ops = {
		.connected = clust_on_connected,
		.message = clust_on_message,
		.closed = clust_on_closed,
	};
	struct clust *clust = record_alloc(1, sizeof(*clust));

	clust->loop = loop;
	clust->ops = ops;
	clust->ctx = ctx;

	int rc = ipc_client_create(loop, IPC_CLUSTD, &ipc_ops, clust, &clust->ipc);

	if (rc != 0) {
		free(clust);
		return rc;
	}
	*out_clust = clust;
	return 0;
}

struct clust *clust_create_standalone(struct loop *loop, const char *host, const struct clust_ops *ops, void *ctx)
{
	struct clust *clust = proto_grow(NULL, 0, sizeof(*clust));

	*clust = (struct clust){ .ops = ops, .ctx = ctx,
				 .standalone = standalone_create(loop, host, clust_on_message, clust) };
	return clust;
}

struct standalone *clust_standalone(const struct clust *clust)
{
	return clust->standalone;
}

void clust_destroy(struct clust *clust)
{
	if (clust != NULL) {
		loop_timer_cancel(&clust->life_timer);
		ipc_client_destroy(clust->ipc);
		clust_drop_parts(clust);
		free(clust);
	}
}

uint32_t clust_stall_ms(const struct clust *clust)
{
	return clust != NULL ? clust->stall_ms : 0;
}

static int clust_send_packet(struct clust *clust, Vx__PortData *data)
{
	Vx__Ipc msg = VX__IPC__INIT;

	msg.body_case = VX__IPC__BODY_PORT_SEND;
	msg.port_send = data;
	return data->data.len <= VX_CPG_MSG_MAX ? clust_send(clust, &msg) : -EMSGSIZE;
}

/* R18: the message counts as delivered where its last part is. */
static int clust_send_parts(struct clust *clust, const Vx__PortData *data)
{
	Vx__MessagePart part = VX__MESSAGE_PART__INIT;
	Vx__CfgMsg config = VX__CFG_MSG__INIT;
	Vx__CmdMsg command = VX__CMD_MSG__INIT;
	Vx__PortData packet = *data;
	const void *body = data->port == PORT_CONFIG ? (const void *)&config : &command;
	int rc = data->data.len <= VX_PORT_MSG_MAX ? 0 : -EMSGSIZE;

	config.body_case = VX__CFG_MSG__BODY_PART;
	config.part = command.part = &part;
	packet.round = 0;
	while (rc == 0 && message_parts_next(data->data, message_part_bytes(), &part)) {
		packet.data.data = proto_pack(body, &packet.data.len);
		rc = clust_send_packet(clust, &packet);
		free(packet.data.data);
	}
	return rc;
}

static int clust_send_port(struct clust *clust, uint32_t port, uint32_t to, uint64_t round,
			   const void *body)
{
	Vx__PortData data = VX__PORT_DATA__INIT;

	data.port = port;
	data.to = to;
	data.round = round;
	data.data.data = proto_pack(body, &data.data.len);

	const bool splits = data.data.len > message_part_bytes();
	const int rc = splits ? clust_send_parts(clust, &data) : clust_send_packet(clust, &data);

	free(data.data.data);
	return rc;
}

int clust_send_config(struct clust *clust, const Vx__CfgMsg *msg)
{
	return clust_send_port(clust, PORT_CONFIG, 0, 0, msg);
}

int clust_send_answer(struct clust *clust, uint32_t nodeid, uint64_t round, const Vx__CfgMsg *msg)
{
	return clust_send_port(clust, PORT_CONFIG, nodeid, round, msg);
}

int clust_send_command(struct clust *clust, uint32_t nodeid, const Vx__CmdMsg *msg)
{
	return clust_send_port(clust, PORT_COMMAND, nodeid, 0, msg);
}

static void clust_send_ack(struct clust *clust, Vx__StepAck *ack, const Vx__StepRun *run)
{
	Vx__Ipc msg = VX__IPC__INIT;

	ack->step = run->step;
	ack->serial = run->serial;
	clust->idle_ms = ack->progress ? clust->idle_ms : clock_ms();
	msg.body_case = VX__IPC__BODY_STEP_ACK;
	msg.step_ack = ack;
	clust_send(clust, &msg);
}

bool clust_is_idle_for(const struct clust *clust, uint64_t ms)
{
	return clust->idle_ms != UINT64_MAX && clock_ms() - clust->idle_ms >= ms;
}

void clust_ack(struct clust *clust, const Vx__StepRun *run, int error, const char *reason)
{
	Vx__StepAck ack = VX__STEP_ACK__INIT;

	ack.error = error;
	ack.reason = (char *)(reason != NULL ? reason : "");
	clust_send_ack(clust, &ack, run);
}

void clust_ack_found(struct clust *clust, const Vx__StepRun *run, Vx__StepAck *ack)
{
	clust_send_ack(clust, ack, run);
}

void clust_progress(struct clust *clust, const Vx__StepRun *run, bool waits, const char *what)
{
	Vx__StepAck ack = VX__STEP_ACK__INIT;

	ack.progress = true;
	ack.waits = waits;
	ack.reason = (char *)what;
	clust_send_ack(clust, &ack, run);
}

void clust_tell_disks_hang(struct clust *clust)
{
	Vx__StepAck ack = VX__STEP_ACK__INIT;

	ack.progress = ack.disks_hang = true;
	clust_send_ack(clust, &ack, &(Vx__StepRun)VX__STEP_RUN__INIT);
}

static void clust_ask(struct clust *clust, const char *reason, bool upgrade)
{
	Vx__ReconfAsk ask = VX__RECONF_ASK__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	ask.reason = (char *)reason;
	ask.upgrade = upgrade;
	msg.body_case = VX__IPC__BODY_RECONF_ASK;
	msg.reconf_ask = &ask;
	clust_send(clust, &msg);
}

void clust_ask_view(struct clust *clust, const char *reason)
{
	log_warning("requesting a reconfiguration: %s", reason);
	clust_ask(clust, reason, false);
}

void clust_ask_upgrade(struct clust *clust)
{
	log_notice("asks for the highest protocol of all members");
	clust_ask(clust, "protocol upgrade", true);
}

void clust_ask_master(struct clust *clust, const char *node)
{
	Vx__AdmSetmaster setmaster = VX__ADM_SETMASTER__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	log_warning("requesting node %s as master: it can access more disks of a disabled disk group", node);
	setmaster.node = (char *)node;
	msg.body_case = VX__IPC__BODY_ADM_SETMASTER;
	msg.adm_setmaster = &setmaster;
	clust_send(clust, &msg);
}

void clust_abort(struct clust *clust, const char *reason)
{
	Vx__AdmAbort abort_msg = VX__ADM_ABORT__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	log_err("this node cannot go on in the cluster: %s", reason);
	abort_msg.reason = (char *)reason;
	msg.body_case = VX__IPC__BODY_ADM_ABORT;
	msg.adm_abort = &abort_msg;
	clust_send(clust, &msg);
}

void clust_send_exports(struct clust *clust, const Vx__Exports *exports)
{
	Vx__Ipc msg = VX__IPC__INIT;

	msg.body_case = VX__IPC__BODY_EXPORTS;
	msg.exports = (Vx__Exports *)exports;
	if (ipc_client_is_connected(clust->ipc)) {
		clust_send(clust, &msg);
	}
}

void clust_goodbye(struct clust *clust)
{
	Vx__PortEvent event = VX__PORT_EVENT__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	event.port = PORT_CONFIG;
	event.clean = true;
	msg.body_case = VX__IPC__BODY_PORT_EVENT;
	msg.port_event = &event;
	if (clust->ipc != NULL && ipc_client_is_connected(clust->ipc)) {
		clust_send(clust, &msg);
	}
}
