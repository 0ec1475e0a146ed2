// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The membership service of the private disk groups (T21). A reconfiguration has the steps of
 * vxconfigd only: vxiod needs none, because no other node writes to a private volume.
 */
#include "vxconfigd/link/solo.h"

#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "base/limits.h"
#include "base/proto.h"
#include "base/timeouts.h"

#define SOLO_NODEID 1
#define EPOCH_SLOT_BITS 8

enum stage { PRESTOP, STOP, SURVEY, CLAIM, CONFIG, RESUME, SETTLED };

struct queued {
	STAILQ_ENTRY(queued) link;
	Vx__Ipc *msg;
};

struct solo {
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

static void solo_deliver_queue(void *ctx)
{
	struct solo *solo = ctx;

	while (!STAILQ_EMPTY(&solo->queue)) {
		struct queued *first = STAILQ_FIRST(&solo->queue);

		STAILQ_REMOVE_HEAD(&solo->queue, link);
		if (solo->member.incarnation != 0) {
			solo->deliver(solo->ctx, first->msg);
		}
		proto_free(first->msg);
		free(first);
	}
}

static void solo_send(struct solo *solo, const Vx__Ipc *msg)
{
	struct queued *last = proto_grow(NULL, 0, sizeof(*last));

	last->msg = proto_clone(msg);
	STAILQ_INSERT_TAIL(&solo->queue, last, link);
	loop_timer_set(solo->loop, &solo->queue_timer, 0, solo_deliver_queue, solo);
}

static void solo_run(struct solo *solo, enum stage stage)
{
	static const Vx__Step steps[] = {
		[PRESTOP] = VX__STEP__STEP_STOP,  [STOP] = VX__STEP__STEP_STOP,
		[SURVEY] = VX__STEP__STEP_SURVEY, [CLAIM] = VX__STEP__STEP_CLAIM,
		[CONFIG] = VX__STEP__STEP_CONFIG, [RESUME] = VX__STEP__STEP_RESUME,
	};
	Vx__StepRun run = VX__STEP_RUN__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	solo->stage = stage;
	run.step = steps[stage];
	run.serial = ++solo->serial;
	run.view = &solo->view;
	run.reason = stage == PRESTOP ? "prestop" : "";
	msg.body_case = VX__IPC__BODY_STEP_RUN;
	msg.step_run = &run;
	solo_send(solo, &msg);
}

static void solo_request_view(void *ctx)
{
	struct solo *solo = ctx;

	solo->again = solo->stage != SETTLED;
	if (!solo->again) {
		solo_run(solo, PRESTOP);
	}
}

static void solo_install_view(struct solo *solo)
{
	Vx__Ipc msg = VX__IPC__INIT;

	msg.body_case = VX__IPC__BODY_VIEW;
	msg.view = &solo->view;
	solo_send(solo, &msg);
}

/* A step that failed leaves its group disabled or unloaded, and a later view tries again. */
static void solo_on_ack(struct solo *solo, const Vx__StepAck *ack)
{
	if (ack->serial != solo->serial || ack->progress || solo->stage == SETTLED) {
		return;
	}
	if (ack->error != 0) {
		loop_timer_set(solo->loop, &solo->retry_timer, VX_REJOIN_MS, solo_request_view,
			       solo);
	}
	if (solo->stage == SURVEY) {
		uint64_t highest =
			ack->max_epoch > solo->view.epoch ? ack->max_epoch : solo->view.epoch;

		solo->view.epoch = ((highest >> EPOCH_SLOT_BITS) + 1) << EPOCH_SLOT_BITS;
	} else if (solo->stage == CLAIM) {
		solo_install_view(solo);
	}
	if (solo->stage != RESUME) {
		solo_run(solo, solo->stage + 1);
		return;
	}
	solo->stage = SETTLED;
	if (solo->again) {
		solo_request_view(solo);
	}
}

static void solo_loop_back(struct solo *solo, const Vx__PortData *data)
{
	Vx__PortIn in = VX__PORT_IN__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	in.port = data->port;
	in.from = SOLO_NODEID;
	in.epoch = solo->view.epoch;
	in.data = data->data;
	msg.body_case = VX__IPC__BODY_PORT_IN;
	msg.port_in = &in;
	solo_send(solo, &msg);
}

void solo_receive(struct solo *solo, const Vx__Ipc *msg)
{
	if (solo->member.incarnation == 0) {
		return;
	}
	if (msg->body_case == VX__IPC__BODY_STEP_ACK) {
		solo_on_ack(solo, msg->step_ack);
	} else if (msg->body_case == VX__IPC__BODY_PORT_SEND) {
		solo_loop_back(solo, msg->port_send);
	} else if (msg->body_case == VX__IPC__BODY_RECONF_ASK ||
		   msg->body_case == VX__IPC__BODY_ADM_ABORT) {
		solo_request_view(solo); /* It loads each group anew, so no abort is needed. */
	}
}

static void solo_register(struct solo *solo, Vx__NodeState state)
{
	Vx__Registered registered = VX__REGISTERED__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	registered.self = SOLO_NODEID;
	registered.node = solo->member.name;
	registered.state = state;
	registered.view = &solo->view;
	registered.fencing = true; /* There is no other member to fence. */
	msg.body_case = VX__IPC__BODY_REGISTERED;
	msg.registered = &registered;
	solo->deliver(solo->ctx, &msg);
}

void solo_join(struct solo *solo, uint64_t incarnation)
{
	solo->member.incarnation = incarnation;
	solo->again = false;
	solo_register(solo, VX__NODE_STATE__NODE_MEMBER);
	solo_run(solo, STOP);
}

void solo_leave(struct solo *solo)
{
	if (solo->member.incarnation != 0) {
		solo->member.incarnation = 0;
		loop_timer_cancel(&solo->retry_timer);
		solo_deliver_queue(solo);
		solo_register(solo, VX__NODE_STATE__NODE_OUT);
	}
}

uint64_t solo_incarnation(const struct solo *solo)
{
	return solo->member.incarnation;
}

struct solo *solo_create(struct loop *loop, const char *host,
			 void (*deliver)(void *ctx, const Vx__Ipc *msg), void *ctx)
{
	struct solo *solo = proto_grow(NULL, 0, sizeof(*solo));

	*solo = (struct solo){ .loop = loop, .deliver = deliver, .ctx = ctx };
	STAILQ_INIT(&solo->queue);
	vx__member__init(&solo->member);
	solo->member.nodeid = SOLO_NODEID;
	solo->member.name = proto_string(host);
	solo->members[0] = &solo->member;
	vx__view__init(&solo->view);
	solo->view.member = solo->members;
	solo->view.n_member = 1;
	solo->view.master = solo->view.self = SOLO_NODEID;
	solo->view.protocol = VX_PROTOCOL_MAX;
	return solo;
}
