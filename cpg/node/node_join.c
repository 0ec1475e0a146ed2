// SPDX-License-Identifier: GPL-2.0-or-later
/* The shell: what Corosync tells, and joining its group. */
#include "cpg/node/node_inner.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/id.h"
#include "base/log.h"
#include "base/proto.h"
#include "cpg/node/aborts.h"

#define NODE_START_RETRY_MS 100
#define NODE_PACEMAKER_RETRY_MS 1000

/* ---- Corosync ---- */

/* What a joiner sees: asked about when this node is master (R22). */
static void node_keep_look(struct node *node, uint32_t from, const Vx__Look *look)
{
	uint32_t place = cluster_node_place(&node->info, from);

	if (place < VX_NODES_MAX) {
		proto_free(node->asked[place]);
		node->asked[place] = look != NULL ? proto_clone(look) : NULL;
	}
}

static void node_on_packet(void *ctx, uint32_t from, uint32_t pid, const void *data, size_t length)
{
	struct node *node = ctx;
	Vx__Cpg *msg = NULL;
	struct view_packet packet;
	int rc = packet_decode(data, length, &msg);

	if (rc != 0) {
		log_warning("node=%s sent a packet that is refused: %s", node_name(node, from),
			    vx_strerror(rc));
		return;
	}
	if (from == node->info.self && pid == (uint32_t)getpid()) {
		node_fencer_sync_delivered(node, msg->serial);
		node_lease_delivered(node, msg->serial);
	}
	if (msg->body_case == VX__CPG__BODY_PORT_STATE ||
	    msg->body_case == VX__CPG__BODY_PORT_DATA) {
		node_port_packet(node, msg, from, pid);
	} else if (msg->body_case == VX__CPG__BODY_EXPORTS) {
		node_exports_on_packet(node, from, pid, msg->exports);
	} else if (packet_to_view(msg, from, pid, &packet) != 0) {
		log_warning("node=%s sent a packet that is refused: %s", node_name(node, from),
			    vx_strerror(-VX_E_PROTO));
	} else {
		struct view_event event = { .type = VE_PACKET, .packet = &packet };

		if (packet.type == VP_ASK) {
			node_keep_look(node, from, msg->ask->look);
		}
		log_debug("got %s from=%u epoch=%llx round=%u", view_packet_name(packet.type), from,
			  (unsigned long long)packet.epoch, packet.round);
		node_event(node, &event);
	}
	vx__cpg__free_unpacked(msg, NULL);
}

static void node_on_confchg(void *ctx, const struct view_node *member, size_t member_count,
			    const struct view_node *left, size_t left_count, bool ring_changing)
{
	struct node *node = ctx;
	struct view_event event = { .type = VE_CONFCHG,
				    .node = member,
				    .node_count = member_count,
				    .left = left,
				    .left_count = left_count,
				    .ring_changing = ring_changing };

	node_list_meet(node, member, member_count);
	for (size_t i = 0; i < left_count; i++) {
		log_notice("node=%s left the Corosync process group of vxclustd", node_name(node, left[i].nodeid));
		node_port_tell_loss(node, left[i].nodeid);
	}
	event.stops_again = node_exports_on_confchg(node, &event);
	node_event(node, &event);
}

static void node_on_ring(void *ctx, struct view_ring ring, const uint32_t *nodeid, size_t count)
{
	struct node *node = ctx;
	struct view_event event = {
		.type = VE_RING, .ring = ring, .nodeid = nodeid, .nodeid_count = count
	};

	node->ring_count = count < VX_COUNT_OF(node->ring) ? count : VX_COUNT_OF(node->ring);
	memcpy(node->ring, nodeid, node->ring_count * sizeof(node->ring[0]));
	event.stops_again = node_exports_on_ring(node);
	node_event(node, &event);
}

static void node_on_corosync_died(void *ctx, const char *reason)
{
	struct node *node = ctx;

	node->corosync_dead = true;
	node_abort(node, reason);
}

static void node_on_quorum(void *ctx, struct view_ring ring, bool quorate)
{
	struct node *node = ctx;
	struct view_event event = { .type = VE_QUORUM, .ring = ring, .quorate = quorate };

	timeline_quorum(&node->timeline, quorate, clock_us());
	node_event(node, &event);
	node_no_quorum_update(node);
}

static void node_on_timing(void *ctx)
{
	struct node *node = ctx;
	uint32_t stall_ms = corosync_timing_stall_ms(node->timing);
	uint32_t vote_ms = corosync_timing_vote_ms(node->timing);

	if (corosync_timing_reloads(node->timing) != node->links.reloads) {
		node_links_refresh(node);
	}
	view_set_stall(node->core, stall_ms);
	if (stall_ms == node->stall_ms && vote_ms == node->vote_ms) {
		return;
	}
	log_notice("Corosync may stall for %u ms (token, consensus, quorum device): time-outs allow for that",
		   stall_ms);
	node->stall_ms = stall_ms;
	node->vote_ms = vote_ms;
	node_client_ring_timing(node);
}

void node_corosync_close(struct node *node)
{
	corosync_cpg_destroy(node->cpg);
	corosync_quorum_destroy(node->quorum);
	corosync_timing_destroy(node->timing);
	corosync_cfg_destroy(node->cfg); /* last: it lets a shutdown of Corosync go on (R25) */
	loop_timer_cancel(&node->shutdown_timer);
	loop_timer_cancel(&node->fencer_sync.timer);
	node_lease_end(node);
	loop_timer_cancel(&node->watch.timer);
	node->cfg = NULL;
	node->cpg = NULL;
	node->quorum = NULL;
	node->timing = NULL;
	node_links_close(node);
	node_exports_reset(node);
}

/* ---- joining ---- */

static void node_start_fail(struct node *node, int error, const char *reason)
{
	node->start_wanted = false;
	log_err("this node does not join: %s", reason);
	snprintf(node->reason, sizeof(node->reason), "%s", reason);
	node_store_reason(node, reason);
	node_corosync_close(node);
	node_adm_done(node, ADM_WAITS_START, error, reason);
}

static void node_start_later(struct node *node, int error, const char *reason)
{
	uint64_t now = clock_ms();

	if (now > node->start_deadline_ms + node->stall_ms || now > node->join_deadline_ms) {
		node_start_fail(node, error, reason);
		return;
	}
	snprintf(node->reason, sizeof(node->reason), "%s", reason);
	loop_timer_set(node->loop, &node->start_timer, NODE_START_RETRY_MS, node_start_try, node);
}

static int node_start_corosync(struct node *node, char *reason)
{
	static const struct corosync_cpg_ops cpg_ops = { node_on_packet, node_on_confchg,
							 node_on_ring, node_on_corosync_died };
	static const struct corosync_quorum_ops quorum_ops = { node_on_quorum,
							       node_on_corosync_died };
	char group[CLUSTER_GROUP_MAX];
	uint64_t now = clock_ms();
	int rc;
	struct view_event event = { .type = VE_JOIN,
				    .memory = &node->store.wanted.memory,
				    .preference = node->store.wanted.preference,
				    .nid_wanted = cluster_node_place(&node->info, node->info.self),
				    .incarnation = (id_make_u64() << 32) | (uint32_t)getpid(),
				    .timeout_ms = now < node->join_deadline_ms
							  ? (uint32_t)(node->join_deadline_ms - now)
							  : 1,
				    .proto_min = VX_PROTOCOL_MIN,
				    .proto_max = VX_PROTOCOL_MAX,
				    .two_node_peer = node_list_peer(node) };

	/* own claims (R20) and tokens outlive a membership */
	if (view_nodeid(node->core) != node->info.self) {
		view_free(node->core);
		node->core = view_create(node->info.self);
	}
	snprintf(group, sizeof(group), "vxha:%.100s", node->info.name);
	node_event(node, &event);
	rc = corosync_timing_create(node->loop, node_on_timing, node, &node->timing);
	if (rc == 0) {
		node_on_timing(node);
		rc = corosync_cfg_create(node->loop, node_shutdown_requested, node, &node->cfg);
	}
	if (rc == 0) {
		rc = node_links_open(node);
	}
	if (rc == 0) {
		rc = corosync_quorum_create(node->loop, &quorum_ops, node, &node->quorum);
	}
	if (rc == 0) {
		rc = corosync_cpg_create(node->loop, group, &cpg_ops, node, &node->cpg);
	}
	if (rc != 0) {
		struct view_event leave = { .type = VE_LEAVE, .reason = reason };

		snprintf(reason, VX_REASON_MAX, "Corosync: %s", vx_strerror(rc));
		node_event(node, &leave); /* back to OUT; fx_gone() closes what was opened */
	}
	return rc;
}

static int node_start_clean_iod(struct node *node, char *reason)
{
	bool under_way = node_work_of(node, VX__STEP__STEP_ABORT) != NULL;

	if (node->iod_clean && !under_way) {
		return 0;
	}
	if (!under_way) {
		log_notice("vxiod still has volumes of an earlier membership: they are removed");
		node_work_start(node, &node_ask_abort, 0, NULL);
	}
	return vx_fail(reason, -VX_E_BUSY, "vxiod ends its earlier volumes");
}

/* What must be there before the group is joined (R16), and is not yet: vxiod, clean, and vxconfigd.
 */
static int node_start_lacks(struct node *node, char *reason)
{
	int rc;

	if (node->client[NODE_IOD] == NULL) {
		return vx_fail(reason, -VX_E_NODAEMON, "vxiod is not running, or not connected (its log says why)");
	}
	rc = node_start_clean_iod(node, reason);
	if (rc != 0) {
		return rc;
	}
	if (node->client[NODE_CONFIGD] == NULL) {
		node_configd_spawn(node);
		return vx_fail(reason, -VX_E_NODAEMON, "vxconfigd is not enabled%.400s",
			       node->configd_trouble);
	}
	return 0;
}

/* Who lives without Pacemaker can neither prove that a lost node is off nor import a group, and the others would wait
 * for it: it does not join. Whether fencing is enabled is another matter. */
static int node_start_pacemaker(struct node *node, char *reason)
{
	bool absent = node->fencing_answer == PACEMAKER_ABSENT;
	bool answered = !node->fencing_asked && node->fencing_answer >= PACEMAKER_NO;

	if (answered && (!names_is_unresolved(&node->names, node->info.self) ||
			 strcmp(conf_get(node->conf, CONF_fencing), "unsafe-none") == 0)) {
		return 0;
	}
	if (!node->fencing_asked && clock_ms() - node->fencing_ms >= NODE_PACEMAKER_RETRY_MS) {
		node_fencing_ask(node);
	}
	if (answered) { /* R24 */
		snprintf(reason, VX_REASON_MAX,
			 "neither corosync.conf nor Pacemaker has a name for this node (id %u), so its "
			 "fencing could not be recognized; check \"cibadmin --query --scope nodes\"",
			 node->info.self);
		return -VX_E_TIMEOUT;
	}
	snprintf(reason, VX_REASON_MAX,
		 "Pacemaker does not %s on node %s, and without it nobody proves that a lost node is off "
		 "(pcs cluster start; fencing = unsafe-none in vxha.conf does without)",
		 absent ? "run" : "say whether fencing is enabled", node_self_name(node));
	return absent ? -VX_E_NODAEMON : -VX_E_TIMEOUT;
}

/* R6: a node that cannot query its fencer could never confirm a fencing, so it does not join. */
static int node_start_fencer(struct node *node, char *reason)
{
	int error = node->fencer_error;

	if (error == 0 || strcmp(conf_get(node->conf, CONF_fencing), "unsafe-none") == 0) {
		return 0;
	}
	if (!node->fencer_probing && clock_ms() - node->fencer_probe_ms >= NODE_PACEMAKER_RETRY_MS) {
		node->fencer_probing = true;
		node->fencer_probe_ms = clock_ms();
		fence_cancel(node->fence); /* The last membership may have left a query. */
		fence_look(node->fence, NODE_FENCER_PROBE, false);
	}
	snprintf(reason, VX_REASON_MAX,
		 "node %s cannot talk to Pacemaker's fencer (%s), so it could not confirm that a lost "
		 "node is off; \"vxclustadm fenced %s\" tries the same connection",
		 node_self_name(node),
		 error == -ENOTCONN ? "pacemaker-fenced does not run or refuses the connection"
		 : error == -EPIPE  ? "the helper process ended; was vxha built for this Pacemaker?"
		 : error == -EINPROGRESS || error == -ETIMEDOUT ? "no reply"
								: vx_strerror(error),
		 node_self_name(node));
	return error == -EINPROGRESS || error == -ETIMEDOUT ? -VX_E_TIMEOUT : -VX_E_NODAEMON;
}

/* What others start may be starting just now. If it is not, nobody wants to wait for it. */
static void node_start_absent(struct node *node, const char *reason)
{
	uint64_t now = clock_ms();

	node->absent_ms = node->absent_ms != 0 ? node->absent_ms : now;
	if (now - node->absent_ms > VX_ABSENT_MS) {
		node_start_fail(node, -VX_E_NODAEMON, reason);
	} else {
		node_start_later(node, -VX_E_NODAEMON, reason);
	}
}

/* The cluster's name is known now: what does vxconfigd see of its groups (R22)? */
static void node_start_look(struct node *node)
{
	static const struct node_ask ask = {
		VX__STEP__STEP_LOOK, VE_JOIN, false, true, "", 0,
	};

	if (node_work_of(node, VX__STEP__STEP_LOOK) == NULL) {
		node_links_read_key(node);
		node_client_registered(node, NODE_CONFIGD);
		node_work_start(node, &ask, 0, NULL);
	}
}

void node_start_try(void *ctx)
{
	struct node *node = ctx;
	char reason[VX_REASON_MAX] = "";
	int rc;

	if (!node->start_wanted || view_state(node->core) != VS_OUT) {
		return;
	}
	if (pacemaker_has_resource() && aborts_hold(reason)) { /* who types it by hand knows why */
		node_start_fail(node, -VX_E_AGAIN, reason);
		return;
	}
	rc = node_start_lacks(node, reason);
	if (rc != 0) {
		node_start_later(node, rc, reason);
		return;
	}
	rc = store_reserve();
	if (rc != 0) { /* it could not take part in a view that it cannot remember (R7) */
		store_explain(rc, reason);
		node_start_fail(node, rc, reason);
		return;
	}
	rc = corosync_cmap_read(&node->info, reason);
	if (rc == 0) { /* both are asked at the same time; a missing Pacemaker is the better reason */
		int fencer_rc = node_start_fencer(node, reason);

		rc = node_start_pacemaker(node, reason);
		rc = rc != 0 ? rc : fencer_rc;
	}
	if (rc == -VX_E_INVAL) {
		node_start_fail(node, rc, reason);
	} else if (rc == -VX_E_NODAEMON) {
		node_start_absent(node, reason);
	} else if (rc != 0) {
		node_start_later(node, rc, reason);
	} else {
		node_start_look(node);
	}
}

void node_start_wake(struct node *node)
{
	if (node->start_wanted && node->start_timer.armed && node->again_ms == 0) {
		loop_timer_set(node->loop, &node->start_timer, 0, node_start_try, node);
	}
}

void node_start_looked(struct node *node, int error, const char *reason, Vx__Look *look)
{
	char text[VX_REASON_MAX] = "";
	int rc;

	proto_free(node->look);
	node->look = look;
	if (!node->start_wanted || view_state(node->core) != VS_OUT) {
		return;
	}
	if (error != 0) {
		node_start_fail(node, error, reason);
		return;
	}
	rc = node_start_corosync(node, text);
	if (rc != 0) {
		node_start_later(node, rc, text);
		return;
	}
	node->start_wanted = false;
	log_notice("node=%s joins cluster %s", node_self_name(node), node->info.name);
	for (int client = 0; client < NODE_CLIENTS; client++) {
		node_client_registered(node, (enum node_client)client);
	}
}

void node_join_gone(struct node *node, bool aborted, const char *reason)
{
	char text[VX_REASON_MAX];

	if (!aborted && node->store.wanted.joined) {
		aborts_forget();
	} else if (aborted && !node->abort_meant) {
		aborts_note(reason);
		if (aborts_hold(text)) {
			log_warning("%s", text);
		}
	}
}

bool node_start_again(struct node *node, uint32_t may_pass_ms)
{
	uint64_t now = clock_ms(), began = node->join_deadline_ms - node->start_timeout_ms;

	node->again_ms = node->again_ms == 0 ? VX_JOIN_AGAIN_MS : 2 * node->again_ms;
	node->again_ms = node->again_ms < VX_JOIN_AGAIN_MAX_MS ? node->again_ms : VX_JOIN_AGAIN_MAX_MS;
	if (node->terminating || now + node->again_ms > node->join_deadline_ms ||
	    now + node->again_ms > began + may_pass_ms) {
		return false;
	}
	log_notice("node=%s tries again to join in %u ms", node_self_name(node), node->again_ms);
	node->start_wanted = true;
	node->start_deadline_ms = now + node->again_ms + VX_REGISTER_MS;
	loop_timer_set(node->loop, &node->start_timer, node->again_ms, node_start_try, node);
	return true;
}
