// SPDX-License-Identifier: GPL-2.0-or-later
/* The main thread around a lane that the test turns by hand. */
#include "tests/unit/volio/volio_world.h"

#include <check.h>
#include <errno.h>
#include <string.h>

#include "volio/control/wiring.h"
#include "volio/link/control.h"

struct world world;

/* ---- instead of control.c ---- */

int control_create(struct loop *loop, const struct control_ops *control_ops, struct iod *iod,
		   struct control **out_control)
{
	(void)loop;
	(void)control_ops;
	(void)iod;
	*out_control = NULL;
	return 0;
}

void control_free(struct control *control)
{
	(void)control;
}

bool control_asker_is_there(const struct control *control, uint64_t asker)
{
	(void)control;
	(void)asker;
	return true;
}

void control_send(struct control *control, uint64_t asker, const Vx__Ipc *msg)
{
	(void)control;
	(void)asker;
	world.answers++;
	world.answer = msg->error;
}

void control_answer(struct control *control, uint64_t asker, uint64_t cookie, int error,
		    const char *reason)
{
	(void)control;
	(void)asker;
	(void)cookie;
	(void)reason;
	world.answers++;
	world.answer = error;
}

void control_event(struct control *control, const Vx__Ipc *msg)
{
	(void)control;
	if (msg->body_case != VX__IPC__BODY_IOD_SYNCED) {
		return;
	}
	if (msg->iod_synced->verified != 0) {
		world.verified = msg->iod_synced->verified;
	} else {
		world.synced++;
	}
}

/* ---- instead of ipc_client.c ---- */

int ipc_client_create(struct loop *loop, const char *name, const struct ipc_client_ops *ops,
		      void *ctx, struct ipc_client **out_client)
{
	(void)loop;
	(void)name;
	(void)ops;
	(void)ctx;
	*out_client = NULL;
	return 0;
}

void ipc_client_destroy(struct ipc_client *client)
{
	(void)client;
}

bool ipc_client_is_connected(const struct ipc_client *client)
{
	(void)client;
	return true;
}

int ipc_client_send(struct ipc_client *client, const Vx__Ipc *msg)
{
	(void)client;
	if (msg->body_case == VX__IPC__BODY_PORT_SEND) {
		const ProtobufCBinaryData *data = &msg->port_send->data;

		ck_assert_uint_le(data->len, sizeof(world.said));
		memcpy(world.said, data->data, data->len);
		world.said_size = data->len;
		world.sent++;
	}
	return 0;
}

/* ---- the world ---- */

static void ended(struct gather *part)
{
	world.gone = part == &world.gather;
}

void world_begin(void)
{
	world.gone = false;
	gather_begin(&world.gather, ended, NULL);
}

/* A private group with a volume that runs, all of it to be recovered if full. */
void world_open(struct volconf *conf, bool full)
{
	ck_assert_int_eq(loop_create(&hand.iod.loop), 0);
	ck_assert_int_eq(wiring_connect(&hand.iod), 0);
	world.cluster = hand.iod.cluster;
	world.group = (struct iod_group){ .iod = &hand.iod, .dgid = "1.a", .name = "data" };
	LIST_INSERT_HEAD(&hand.iod.groups, &world.group, link);
	world.synced = world.answers = 0;
	ck_assert_int_eq(volume_create(&world.group, conf, VIO_HOLD_MAPS, &world.volume), 0);
	world_begin();
	volume_read_maps(world.volume, full, &world.gather);
	gather_end(&world.gather, 0, NULL);
	hand_turn();
	ck_assert(world.gone);
}

void world_share(void)
{
	static Vx__Member *list[] = { &world.member[0], &world.member[1] };

	vx__view__init(&world.view);
	for (uint32_t i = 0; i < 2; i++) {
		vx__member__init(list[i]);
		list[i]->nodeid = SELF + i;
		list[i]->nid = i;
	}
	world.member[1].name = "b";
	world.view.member = list;
	world.view.n_member = 2;
	world.view.self = SELF;
	world.view.protocol = VX_PROTOCOL_MAX;
	world.cluster->view = &world.view;
	world.cluster->live = world.cluster->gate_open = world.group.shared = true;
	world.cluster->hears = 3;
	world.sent = 0;
}

void world_end(void)
{
	/* The view and the group belong to the test, and are not to be freed. */
	world.cluster->view = NULL;
	LIST_REMOVE(&world.group, link);
	wiring_disconnect(&hand.iod);
	loop_destroy(hand.iod.loop);
}

void world_close(void)
{
	world_begin();
	volume_remove(world.volume, false, -ENODEV, &world.gather);
	gather_end(&world.gather, 0, NULL);
	hand_end_disk(-1, 0);
	ck_assert(world.gone);
	world_end();
}

void world_hold(void)
{
	volume_hold(world.volume, VIO_HOLD_CONF, NULL);
	hand_turn();
}

/* Sends it; the lane and this thread have not taken it yet. */
void world_apply(struct volconf *conf, uint64_t *map)
{
	world_begin();
	volume_apply(world.volume, conf, map, &world.gather);
	gather_end(&world.gather, 0, NULL);
}

void world_release(void)
{
	volume_release(world.volume, VIO_HOLD_CONF);
	hand_turn();
}

static void world_stop_loop(void *ctx)
{
	loop_stop(ctx);
}

/* Its timers that are due run. */
void world_loop(void)
{
	struct loop_timer timer = { 0 };

	loop_timer_set(hand.iod.loop, &timer, 1, world_stop_loop, hand.iod.loop);
	loop_run(hand.iod.loop);
	hand_turn();
}
