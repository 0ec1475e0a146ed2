// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator: what vxclustd tells its clients, and the port of vxconfigd, as cpg/node/node_client.c. */
#include <string.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "tests/sim/sim_check.h"
#include "tests/sim/sim_disk.h"

#define BIT(node) (1u << (node))

static void configd_gets_message(struct sim *sim, uint32_t node, uint64_t arg, void *ptr)
{
	const struct sim_msg *msg = ptr;

	(void)arg;
	if (sim->node[node].configd.view.epoch == msg->epoch) { /* as clust.c: of the view that it was told last */
		configd_message(sim, node, msg->from, msg->cfg);
	}
}

/* To who is connected. Who is gone gets nothing, nor does another one that runs by now: vxclustd hears of both later. */
static void client_send(struct sim *sim, uint32_t node, enum sim_proc client, sim_fn *fn, uint64_t arg, void *ptr)
{
	if (sim->node[node].clustd.client[client] == sim->node[node].proc[client].life) {
		sim_later(sim, SIM_IPC_US, client, node, fn, arg, ptr);
	}
}

/* ---- answers that wait for the others of their round ---- */

/* What a kept packet carries here. */
struct port_kept {
	const struct sim_msg *msg;
	uint64_t number; /* of all that was for vxconfigd */
};

/* R23 */
static void check_order(struct sim *sim, uint32_t node, uint64_t number)
{
	if (number != ++sim->node[node].clustd.handed) {
		sim_fail(sim, "I27 node %u: vxconfigd is told something out of its order", node);
	}
}

static void port_hand_over(struct sim *sim, uint32_t node)
{
	Vx__PortIn *first = round_take(&sim->node[node].clustd.kept);
	struct port_kept kept;

	for (size_t i = 0; first != NULL && i <= first->n_more; i++) {
		memcpy(&kept, (i == 0 ? first : first->more[i - 1])->data.data, sizeof(kept));
		check_order(sim, node, kept.number);
		client_send(sim, node, PROC_CONFIGD, configd_gets_message, 0, (void *)(uintptr_t)kept.msg);
	}
	proto_free(first);
}

static void port_on_late(struct sim *sim, uint32_t node, uint64_t number, void *ptr)
{
	(void)ptr;
	if (sim->node[node].clustd.handed < number) {
		port_hand_over(sim, node);
	}
}

/* false: nobody waits for it. To keep takes time, and only makes fewer schedules: one seed in five has it. */
static bool port_keep(struct sim *sim, uint32_t node, const struct sim_msg *msg)
{
	struct sim_clustd *clustd = &sim->node[node].clustd;
	const struct sim_cfg_msg *cfg = msg->cfg;
	uint64_t round = (uint64_t)cfg->ref.attempt << 16 | (uint64_t)cfg->ref.txn << 8 | cfg->kind;
	Vx__PortIn in = VX__PORT_IN__INIT;
	struct port_kept kept = { .msg = msg };

	if (sim->options.seed % 5 != 3 || cfg->error != 0 ||
	    (cfg->kind != CFG_VOTE && cfg->kind != CFG_PREPARED && cfg->kind != CFG_ACK)) {
		return false;
	}
	kept.number = ++clustd->to_hand;
	in.data = (ProtobufCBinaryData){ sizeof(kept), (uint8_t *)&kept };
	if (round_keep(&clustd->kept, round, msg->from, clustd->peers_up & ~BIT(cfg->to), &in)) {
		port_hand_over(sim, node);
	} else if (clustd->kept.first->n_more == 0) {
		sim_later(sim, VX_ROUND_MS * SIM_MS, PROC_CLUSTD, node, port_on_late, kept.number, NULL);
	}
	return true;
}

void clustd_tell(struct sim *sim, uint32_t node, enum sim_proc client, sim_fn *fn, uint64_t arg, void *ptr)
{
	if (client == PROC_CONFIGD) {
		port_hand_over(sim, node);
		check_order(sim, node, ++sim->node[node].clustd.to_hand);
	}
	client_send(sim, node, client, fn, arg, ptr);
}

/* ---- the port ---- */

void clustd_port_say(struct sim *sim, uint32_t node, bool up)
{
	struct sim_msg *msg = sim_alloc(sim, sizeof(*msg));
	const struct view *view = view_current(sim->node[node].clustd.core);

	msg->port_state = true;
	msg->up = up;
	msg->epoch = view != NULL ? view->epoch : 0;
	net_send(sim, node, msg);
}

static void configd_gets_peer(struct sim *sim, uint32_t node, uint64_t arg, void *ptr)
{
	(void)ptr;
	configd_peer(sim, node, (uint32_t)arg >> 1, (arg & 1) != 0);
}

static void port_on_state(struct sim *sim, uint32_t node, uint32_t from, bool up)
{
	struct sim_clustd *clustd = &sim->node[node].clustd;

	clustd->peers_up = up ? clustd->peers_up | BIT(from) : clustd->peers_up & ~BIT(from);
	if (from == node) {
		clustd->port_local = up && clustd->client[PROC_CONFIGD] != 0;
		for (uint32_t i = 1; clustd->port_local && i <= sim->options.nodes; i++) {
			if ((clustd->peers_up & BIT(i)) != 0 && i != node) {
				clustd_tell(sim, node, PROC_CONFIGD, configd_gets_peer, i << 1 | 1, NULL);
			}
		}
	}
	if (clustd->port_local) {
		clustd_tell(sim, node, PROC_CONFIGD, configd_gets_peer, from << 1 | up, NULL);
	}
}

void clustd_message(struct sim *sim, uint32_t node, const struct sim_msg *msg)
{
	struct sim_clustd *clustd = &sim->node[node].clustd;
	const struct view *view = view_current(clustd->core);
	const struct view_member *member;

	if (msg->packet != NULL) {
		struct view_event event = { .type = VE_PACKET, .packet = msg->packet };

		if (msg->packet->type == VP_LEAVE && msg->packet->pid == clustd->pid) {
			check_quiet(sim, node, "LEAVE"); /* nor did it begin anything since then */
		}
		clustd_event(sim, node, &event);
		return;
	}
	member = view != NULL ? view_member_of(view, msg->from) : NULL;
	if (!view_is_open(clustd->core) || (msg->epoch != view->epoch && !MUTANT(R2_PORT)) ||
	    member == NULL || (uint32_t)member->incarnation != msg->pid) {
		return; /* R2 */
	}
	if (msg->port_state) {
		port_on_state(sim, node, msg->from, msg->up);
	} else if (clustd->port_local && (msg->cfg->to == 0 || msg->cfg->to == node) &&
		   !port_keep(sim, node, msg)) {
		clustd_tell(sim, node, PROC_CONFIGD, configd_gets_message, 0, (void *)(uintptr_t)msg);
	}
}

static void port_send_arrives(struct sim *sim, uint32_t node, uint64_t arg, void *ptr)
{
	struct sim_clustd *clustd = &sim->node[node].clustd;
	struct sim_msg *msg;

	(void)arg;
	if (!view_is_open(clustd->core)) {
		return;
	}
	msg = sim_alloc(sim, sizeof(*msg));
	msg->cfg = ptr;
	msg->epoch = view_current(clustd->core)->epoch;
	net_send(sim, node, msg);
}

void clustd_port_send(struct sim *sim, uint32_t node, const struct sim_cfg_msg *msg)
{
	struct sim_cfg_msg *copy = sim_alloc(sim, sizeof(*copy));

	*copy = *msg;
	sim_later(sim, SIM_IPC_US, PROC_CLUSTD, node, port_send_arrives, 0, copy);
}
