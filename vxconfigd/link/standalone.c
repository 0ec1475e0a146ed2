// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The membership service of the private disk groups (T21). A reconfiguration has the steps of
 * vxconfigd only: vxiod needs none, because no other node writes to a private volume.
 */
#include "vxconfigd/link/standalone.h"

#include <stdlib.h>
#include <sys/queue.h>

#include "base/limits.h"
#include "base/proto.h"
#include "base/timeouts.h"

#define SELF_NODEID 1
#define EPOCH_SLOT_BITS 8

enum stage { PRESTOP, STOP, SURVEY, CLAIM, CONFIG, RESUME, SETTLED };

struct queued {
	STAILQ_ENTRY(queued) link;
	Vx__Ipc *msg;
};

struct standalone {
	struct loop *loop;
	void (*deliver)(void *ctx, const Vx__Ipc *msg);
	void *ctx;
	STAILQ_HEAD(, queued) queue;
	struct loop_timer queue_timer, retry_timer;
	Vx__Member member, *members[1];
	Vx__View view;
	enum stage stage;
	uint64_t serial; /* of the step that runs */
	bool again;	 /* the client has requested a view during this reconfiguration */
};

static void service_deliver_queue(void *ctx)
{
	struct standalone *service = ctx;

	while (!STAILQ_EMPTY(&service->queue)) {
		struct queued *first = STAILQ_FIRST(&service->queue);

		STAILQ_REMOVE_HEAD(&service->queue, link);
		if (service->member.incarnation != 0) {
			service->deliver(service->ctx, first->msg);
		}
		proto_free(first->msg);
		free(first);
	}
}

static void service_send(struct standalone *service, const Vx__Ipc *msg)
{
	struct queued *last = proto_grow(NULL, 0, sizeof(*last));

	last->msg = proto_clone(msg);
	STAILQ_INSERT_TAIL(&service->queue, last, link);
	loop_timer_set(service->loop, &service->queue_timer, 0, service_deliver_queue, service);
}

static void service_run(struct standalone *service, enum stage stage)
{
	static const Vx__Step steps[] = {
		[PRESTOP] = VX__STEP__STEP_STOP,  [STOP] = VX__STEP__STEP_STOP,
		[SURVEY] = VX__STEP__STEP_SURVEY, [CLAIM] = VX__STEP__STEP_CLAIM,
		[CONFIG] = VX__STEP__STEP_CONFIG, [RESUME] = VX__STEP__STEP_RESUME,
	};
	Vx__StepRun run = VX__STEP_RUN__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	service->stage = stage;
	run.step = steps[stage];
	run.serial = ++service->serial;
	run.view = &service->view;
	run.reason = stage == PRESTOP ? "prestop" : "";
	msg.body_case = VX__IPC__BODY_STEP_RUN;
	msg.step_run = &run;
	service_send(service, &msg);
}

static void service_request_view(void *ctx)
{
	struct standalone *service = ctx;

	service->again = service->stage != SETTLED;
	if (!service->again) {
		service_run(service, PRESTOP);
	}
}

static void service_install_view(struct standalone *service)
{
	Vx__Ipc msg = VX__IPC__INIT;

	msg.body_case = VX__IPC__BODY_VIEW;
	msg.view = &service->view;
	service_send(service, &msg);
}

/* A step that failed leaves its group disabled or unloaded, and a later view tries again. */
static void service_on_ack(struct standalone *service, const Vx__StepAck *ack)
{
	if (ack->serial != service->serial || ack->progress || service->stage == SETTLED) {
		return;
	}
	if (ack->error != 0) {
		loop_timer_set(service->loop, &service->retry_timer, VX_REJOIN_MS,
			       service_request_view, service);
	}
	if (service->stage == SURVEY) {
		uint64_t highest =
			ack->max_epoch > service->view.epoch ? ack->max_epoch : service->view.epoch;

		service->view.epoch = ((highest >> EPOCH_SLOT_BITS) + 1) << EPOCH_SLOT_BITS;
	} else if (service->stage == CLAIM) {
		service_install_view(service);
	}
	if (service->stage != RESUME) {
		service_run(service, service->stage + 1);
		return;
	}
	service->stage = SETTLED;
	if (service->again) {
		service_request_view(service);
	}
}

static void service_loop_back(struct standalone *service, const Vx__PortData *data)
{
	Vx__PortIn in = VX__PORT_IN__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	in.port = data->port;
	in.from = SELF_NODEID;
	in.epoch = service->view.epoch;
	in.data = data->data;
	msg.body_case = VX__IPC__BODY_PORT_IN;
	msg.port_in = &in;
	service_send(service, &msg);
}

void standalone_receive(struct standalone *service, const Vx__Ipc *msg)
{
	if (service->member.incarnation == 0) {
		return;
	}
	if (msg->body_case == VX__IPC__BODY_STEP_ACK) {
		service_on_ack(service, msg->step_ack);
	} else if (msg->body_case == VX__IPC__BODY_PORT_SEND) {
		service_loop_back(service, msg->port_send);
	} else if (msg->body_case == VX__IPC__BODY_RECONF_ASK ||
		   msg->body_case == VX__IPC__BODY_ADM_ABORT) {
		service_request_view(service); /* It reloads each group, so no abort is needed. */
	}
}

static void service_register(struct standalone *service, Vx__NodeState state)
{
	Vx__Registered registered = VX__REGISTERED__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	registered.self = SELF_NODEID;
	registered.node = service->member.name;
	registered.state = state;
	registered.view = &service->view;
	registered.fencing = true; /* There is no other member to fence. */
	msg.body_case = VX__IPC__BODY_REGISTERED;
	msg.registered = &registered;
	service->deliver(service->ctx, &msg);
}

void standalone_join(struct standalone *service, uint64_t incarnation)
{
	service->member.incarnation = incarnation;
	service->again = false;
	service_register(service, VX__NODE_STATE__NODE_MEMBER);
	service_run(service, STOP);
}

void standalone_leave(struct standalone *service)
{
	if (service->member.incarnation != 0) {
		service->member.incarnation = 0;
		loop_timer_cancel(&service->retry_timer);
		service_deliver_queue(service);
		service_register(service, VX__NODE_STATE__NODE_OUT);
	}
}

uint64_t standalone_incarnation(const struct standalone *service)
{
	return service->member.incarnation;
}

struct standalone *standalone_create(struct loop *loop, const char *host,
				     void (*deliver)(void *ctx, const Vx__Ipc *msg), void *ctx)
{
	struct standalone *service = proto_grow(NULL, 0, sizeof(*service));

	*service = (struct standalone){ .loop = loop, .deliver = deliver, .ctx = ctx };
	STAILQ_INIT(&service->queue);
	vx__member__init(&service->member);
	service->member.nodeid = SELF_NODEID;
	service->member.name = proto_string(host);
	service->members[0] = &service->member;
	vx__view__init(&service->view);
	service->view.member = service->members;
	service->view.n_member = 1;
	service->view.master = service->view.self = SELF_NODEID;
	service->view.protocol = VX_PROTOCOL_MAX;
	return service;
}
