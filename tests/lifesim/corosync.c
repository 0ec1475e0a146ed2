// SPDX-License-Identifier: GPL-2.0-or-later
/* The interfaces of cpg/corosync/, on a ring that delivers everything in one order. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cpg/corosync/corosync_cfg.h"
#include "cpg/corosync/corosync_cmap.h"
#include "cpg/corosync/corosync_cpg.h"
#include "cpg/corosync/corosync_quorum.h"
#include "tests/lifesim/cluster.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/run.h"

#define TOKEN_US (1 * SECONDS)

struct corosync_cpg {
	struct process *process;
	const struct corosync_cpg_ops *ops;
	void *ctx;
	uint64_t last_us;
	bool destroyed;
};

struct corosync_quorum {
	struct process *process;
	const struct corosync_quorum_ops *ops;
	void *ctx;
};

/* One item of the agreed order. */
struct item {
	STAILQ_ENTRY(item) link;
	enum { ITEM_PACKET, ITEM_JOIN, ITEM_LEAVE } kind;
	struct corosync_cpg *sender;
	uint8_t *data;
	size_t length;
};

/* What one member is told. */
struct notice {
	STAILQ_ENTRY(notice) link;
	struct corosync_cpg *cpg;
	const struct item *packet;
	struct view_node member[HOSTS_MAX], left[HOSTS_MAX];
	size_t member_count, left_count;
	bool ring_changing;
	struct view_ring ring;
	uint32_t nodeid[HOSTS_MAX];
	size_t node_count;
};

static struct {
	struct view_ring id;
	unsigned int boots[HOSTS_MAX]; /* of each host in the ring; 0: it is not in it */
	bool forming;		       /* A host was lost, and nothing is delivered. */
	struct host *isolated;	       /* by the network; NULL: none is */
	bool is_partitioned;	       /* All hosts are isolated. */
	unsigned int
		is_apart[HOSTS_MAX]; /* Hosts with the same number share a ring; 0: the main one. */
	unsigned int has_seen_all;   /* a bit for each host, since its boot */
	unsigned int expects_few;    /* the same, after pcs quorum expected-votes */
	bool lacks_qdevice;
	struct host *unaware; /* It was paused, and has not noticed its isolation. */
	STAILQ_HEAD(, notice) unnoticed;
	STAILQ_HEAD(, item) waiting;
	struct corosync_cpg *member[HOSTS_MAX];
	struct corosync_quorum *quorum[HOSTS_MAX];
} ring = { .waiting = STAILQ_HEAD_INITIALIZER(ring.waiting),
	   .unnoticed = STAILQ_HEAD_INITIALIZER(ring.unnoticed) };

/* ---- notices ---- */

static struct view_node node_of(const struct corosync_cpg *cpg)
{
	return (struct view_node){ cpg->process->host->index + 1, (uint32_t)cpg->process->pid };
}

static unsigned int index_of(const struct corosync_cpg *cpg)
{
	return cpg->process->host->index;
}

/* The ring of the host with that index. */
static struct notice notice_of_ring(unsigned int index)
{
	struct notice notice = { .ring = ring.id };

	for (unsigned int i = 0; i < world.host_count; i++) {
		if (ring.is_apart[i] != ring.is_apart[index]) {
			continue;
		}
		if (ring.boots[i] != 0) {
			notice.ring.rep = notice.ring.rep ?: i + 1;
			notice.nodeid[notice.node_count++] = i + 1;
		}
		if (ring.member[i] != NULL) {
			notice.member[notice.member_count++] = node_of(ring.member[i]);
		}
	}
	return notice;
}

static void notice_deliver(void *ctx)
{
	struct notice *notice = ctx;
	const struct corosync_cpg *cpg = notice->cpg;
	const struct item *packet = notice->packet;

	if (packet != NULL && ring.forming && ring.isolated == cpg->process->host &&
	    packet->sender != cpg) {
		/* Delivery is not safe: the last packets of the others miss the isolated host. */
	} else if (!cpg->destroyed && packet != NULL) {
		struct view_node from = node_of(packet->sender);

		cpg->ops->packet(cpg->ctx, from.nodeid, from.pid, packet->data, packet->length);
	} else if (!cpg->destroyed && notice->member_count > 0) {
		cpg->ops->confchg(cpg->ctx, notice->member, notice->member_count, notice->left,
				  notice->left_count, notice->ring_changing);
	} else if (!cpg->destroyed) {
		cpg->ops->ring(cpg->ctx, notice->ring, notice->nodeid, notice->node_count);
	}
	free(notice);
}

static void notice_send(struct corosync_cpg *cpg, const struct notice *notice)
{
	struct notice *copy = world_alloc(sizeof(*copy));
	uint64_t at_us = world.now_us + world_delay(100, 3 * MS);

	*copy = *notice;
	copy->cpg = cpg;
	if (cpg->process->host == ring.unaware) {
		STAILQ_INSERT_TAIL(&ring.unnoticed, copy, link);
		return;
	}
	cpg->last_us = at_us > cpg->last_us ? at_us : cpg->last_us;
	world_later(cpg->last_us - world.now_us, cpg->process, notice_deliver, copy);
}

static void notice_send_all(const struct notice *notice, unsigned int from)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (ring.member[i] != NULL && ring.is_apart[i] == ring.is_apart[from]) {
			notice_send(ring.member[i], notice);
		}
	}
}

static unsigned int nodes_count(void)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < world.host_count; i++) {
		count += !world.host[i].is_removed;
	}
	return count;
}

static bool is_two_node(void)
{
	return nodes_count() == 2 && !player_has(WITH_QDEVICE);
}

/* In a split, the quorum device gives its vote to the host that is not isolated. */
struct votes corosync_votes(const struct host *host)
{
	const unsigned int own = host->index;
	const bool has_qdevice = player_has(WITH_QDEVICE) && nodes_count() == 2;
	struct votes votes = { .expected = nodes_count() + has_qdevice };

	for (unsigned int i = 0; i < world.host_count; i++) {
		if (ring.boots[i] != 0 && ring.is_apart[i] == ring.is_apart[own]) {
			votes.node[votes.count++] = (struct voter){ i + 1, 1 };
		}
	}
	votes.total = (unsigned int)votes.count +
		      (has_qdevice && !ring.lacks_qdevice && ring.is_apart[own] == 0);
	votes.quorum =
		is_two_node() || (ring.expects_few >> own & 1) != 0 ? 1 : votes.expected / 2 + 1;
	return votes;
}

bool corosync_has_quorum(const struct host *host, unsigned int fewer)
{
	const struct votes votes = corosync_votes(host);

	if (is_two_node()) {
		return !player_has(WITH_WAIT_FOR_ALL) ||
		       (ring.has_seen_all >> host->index & 1) != 0;
	}
	return votes.total >= votes.quorum + fewer;
}

static void quorum_deliver(void *ctx)
{
	const struct corosync_quorum *quorum = ctx;
	const struct notice own = notice_of_ring(quorum->process->host->index);

	if (ring.quorum[quorum->process->host->index] == quorum) {
		quorum->ops->quorum(quorum->ctx, own.ring,
				    corosync_has_quorum(quorum->process->host, 0));
	}
}

static void quorum_tell_all(void)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (ring.quorum[i] != NULL && ring.unaware != &world.host[i]) {
			world_later(world_delay(100, 5 * MS), ring.quorum[i]->process,
				    quorum_deliver, ring.quorum[i]);
		}
	}
}

void corosync_unblock(const struct host *host)
{
	ring.has_seen_all |= 1u << host->index;
	quorum_tell_all();
}

void corosync_expect_own_ring(const struct host *host)
{
	ring.expects_few |= 1u << host->index;
	quorum_tell_all();
}

static void qdevice_switch(bool is_cut)
{
	world_trace("FAULT the quorum device %s", is_cut ? "is cut off" : "is back");
	faults_note(FAULT_cable);
	faults.changed_us = world.now_us;
	ring.lacks_qdevice = is_cut;
	quorum_tell_all();
}

void corosync_play_cut_qdevice(const struct step *)
{
	qdevice_switch(true);
}

void corosync_play_repair_qdevice(const struct step *)
{
	qdevice_switch(false);
}

static bool any_host_is_up(void)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (world.host[i].up) {
			return true;
		}
	}
	return false;
}

void corosync_play_remove(const struct step *step)
{
	struct host *host = step_host(step);

	if (host->up) {
		world_fail("SETUP only a host that is off can be removed");
	}
	if (!any_host_is_up()) {
		world_trace("the story ends, because no host is up on which to type the removal");
		run_end(true);
	}
	host->is_removed = true;
	for (unsigned int i = 0; i < world.host_count; i++) {
		ring.has_seen_all |= (unsigned int)(notice_of_ring(i).node_count == nodes_count())
				     << i;
	}
	quorum_tell_all();
	corosync_play_reload(step);
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (world.host[i].up) {
			shell_run(&world.host[i], "vxclustadm reinit");
		}
	}
}

/* ---- the ring ---- */

static void item_order(const struct item *item)
{
	const unsigned int from = index_of(item->sender);
	struct corosync_cpg **slot = &ring.member[from];
	struct notice notice = notice_of_ring(from);

	if (item->kind == ITEM_JOIN) {
		notice.member_count = 0;
		notice_send(item->sender, &notice);
		*slot = item->sender;
		notice = notice_of_ring(from);
	} else if (*slot != item->sender) {
		return; /* The ring has lost its host. */
	} else if (item->kind == ITEM_LEAVE) {
		*slot = NULL;
		notice = notice_of_ring(from);
		notice.left[notice.left_count++] = node_of(item->sender);
	} else {
		notice.packet = item;
	}
	notice_send_all(&notice, from);
}

static void ring_order_waiting(void)
{
	while (!ring.forming && !STAILQ_EMPTY(&ring.waiting)) {
		const struct item *item = STAILQ_FIRST(&ring.waiting);
		const struct process *process = item->sender->process;

		STAILQ_REMOVE_HEAD(&ring.waiting, link);
		if (item->kind != ITEM_JOIN || process->alive) {
			item_order(item);
		}
	}
}

static void ring_submit(struct item item)
{
	struct item *copy = world_alloc(sizeof(*copy));

	*copy = item;
	STAILQ_INSERT_TAIL(&ring.waiting, copy, link);
	ring_order_waiting();
}

static bool notice_has(const struct notice *notice, struct view_node node)
{
	for (size_t i = 0; i < notice->member_count; i++) {
		if (notice->member[i].nodeid == node.nodeid && notice->member[i].pid == node.pid) {
			return true;
		}
	}
	return false;
}

/* Tells a member who has left its ring, or has joined it. */
static void ring_tell_change(struct corosync_cpg *cpg, const struct notice *before)
{
	struct notice change = notice_of_ring(index_of(cpg));

	change.ring_changing = true;
	for (size_t i = before->member_count; i-- > 0;) {
		if (!notice_has(&change, before->member[i])) {
			change.left[change.left_count++] = before->member[i];
		}
	}
	if (change.left_count > 0 || change.member_count != before->member_count) {
		notice_send(cpg, &change);
	}
}

static void ring_form(void *)
{
	struct notice before[HOSTS_MAX];

	for (unsigned int i = 0; i < world.host_count; i++) {
		before[i] = notice_of_ring(i);
	}
	ring.forming = false;
	ring.expects_few = 0;
	ring.id = (struct view_ring){ .seq = ring.id.seq + 4 };
	for (unsigned int i = 0; i < world.host_count; i++) {
		const struct host *host = &world.host[i];

		if (!host->up || host->boots != ring.boots[i]) {
			ring.member[i] = NULL;
			ring.has_seen_all &= ~(1u << i);
		}
		ring.boots[i] = host->up ? host->boots : 0;
		world.host[i].apart_us = ring.is_apart[i] != 0 ? world.now_us : host->apart_us;
		ring.is_apart[i] = corosync_is_isolated(host) ? i + 1 : 0;
	}
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (ring.member[i] != NULL) {
			ring_tell_change(ring.member[i], &before[i]);
		}
	}
	for (unsigned int i = 0; i < world.host_count; i++) {
		struct notice notice = notice_of_ring(i);

		ring.has_seen_all |= (unsigned int)(notice.node_count == nodes_count()) << i;
		notice.member_count = 0;
		if (ring.member[i] != NULL) {
			notice_send(ring.member[i], &notice);
		}
	}
	quorum_tell_all();
	ring_order_waiting();
}

static void ring_change(bool is_loss)
{
	if (!ring.forming) {
		ring.forming = true;
		world_later(is_loss ? TOKEN_US + random_below(FOR_DELAYS, TOKEN_US) : MS, NULL,
			    ring_form, NULL);
	}
}

void corosync_on_power(const struct host *host)
{
	if (host == ring.unaware) {
		ring.unaware = NULL;
		STAILQ_INIT(&ring.unnoticed);
	}
	/* The others lost an isolated host long ago. */
	if (host == ring.isolated && !host->up) {
		ring.isolated = NULL;
		if (ring.is_apart[host->index]) {
			ring.member[host->index] = NULL;
			ring.boots[host->index] = 0;
			return;
		}
	}
	ring_change(!host->up);
}

void corosync_isolate(struct host *host)
{
	world_trace("FAULT %s is isolated", host->node);
	ring.isolated = host;
	ring_change(true);
	fencer_begin(host);
}

void corosync_reunite(void)
{
	while (ring.forming) {
		thread_sleep(100 * MS);
	}
	world_trace("FAULT no host is isolated any more");
	ring.isolated = NULL;
	ring.is_partitioned = false;
	ring_change(false);
}

bool corosync_is_isolated(const struct host *host)
{
	return host == ring.isolated || ring.is_partitioned;
}

void corosync_partition(void)
{
	world_trace("FAULT all hosts are isolated");
	ring.is_partitioned = true;
	ring_change(true);
}

void corosync_pause(struct host *host)
{
	ring.unaware = host;
	corosync_isolate(host);
}

static void ring_tell_unaware(void *)
{
	if (ring.unaware == NULL) {
		return;
	}

	struct corosync_quorum *quorum = ring.quorum[ring.unaware->index];

	ring.unaware = NULL;
	while (!STAILQ_EMPTY(&ring.unnoticed)) {
		struct notice *notice = STAILQ_FIRST(&ring.unnoticed);

		STAILQ_REMOVE_HEAD(&ring.unnoticed, link);
		notice_send(notice->cpg, notice);
		free(notice);
	}
	if (quorum != NULL) {
		world_later(world_delay(100, 5 * MS), quorum->process, quorum_deliver, quorum);
	}
}

void corosync_wake(void)
{
	world_later(TOKEN_US + random_below(FOR_DELAYS, TOKEN_US), NULL, ring_tell_unaware, NULL);
}

void corosync_drop(const struct process *process)
{
	struct corosync_cpg *cpg = ring.member[process->host->index];

	if (cpg != NULL && cpg->process == process && process->host->up) {
		corosync_cpg_destroy(cpg);
	}
}

/* ---- CPG and quorum ---- */

int corosync_cpg_create(struct loop *loop, const char *group, const struct corosync_cpg_ops *ops,
			void *ctx, struct corosync_cpg **out_cpg)
{
	struct corosync_cpg *cpg = world_alloc(sizeof(*cpg));

	(void)loop, (void)group;
	*cpg = (struct corosync_cpg){ .process = world.running, .ops = ops, .ctx = ctx };
	ring_submit((struct item){ .kind = ITEM_JOIN, .sender = cpg });
	*out_cpg = cpg;
	return 0;
}

void corosync_cpg_destroy(struct corosync_cpg *cpg)
{
	if (cpg != NULL && !cpg->destroyed) {
		cpg->destroyed = true;
		ring_submit((struct item){ .kind = ITEM_LEAVE, .sender = cpg });
	}
}

bool corosync_cpg_is_full(const struct corosync_cpg *)
{
	return false;
}

int corosync_cpg_send(struct corosync_cpg *cpg, uint8_t *data, size_t length)
{
	ring_submit((struct item){
		.kind = ITEM_PACKET, .sender = cpg, .data = data, .length = length });
	return 0;
}

int corosync_quorum_create(struct loop *, const struct corosync_quorum_ops *ops, void *ctx,
			   struct corosync_quorum **out_quorum)
{
	struct corosync_quorum *quorum = world_alloc(sizeof(*quorum));

	*quorum = (struct corosync_quorum){ world.running, ops, ctx };
	ring.quorum[world.running->host->index] = quorum;
	world_later(world_delay(100, 5 * MS), world.running, quorum_deliver, quorum);
	*out_quorum = quorum;
	return 0;
}

void corosync_quorum_destroy(struct corosync_quorum *quorum)
{
	if (quorum != NULL) {
		ring.quorum[quorum->process->host->index] = NULL;
	}
}

/* ---- the configuration of Corosync ---- */

int corosync_cmap_read(struct cluster_info *out_info, char *out_reason)
{
	out_reason[0] = '\0';
	*out_info = (struct cluster_info){ .name = "sim",
					   .self = world.running->host->index + 1,
					   .two_node = is_two_node() };
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (world.host[i].is_removed) {
			continue;
		}

		struct cluster_node *node = &out_info->node[out_info->count++];

		node->nodeid = i + 1;
		snprintf(node->name, sizeof(node->name), "%.7s", world.host[i].node);
		snprintf(node->addr, sizeof(node->addr), "192.0.2.%u", node->nodeid);
	}
	return 0;
}

uint32_t cluster_node_place(const struct cluster_info *info, uint32_t nodeid)
{
	for (uint32_t i = 0; i < info->count; i++) {
		if (info->node[i].nodeid == nodeid) {
			return i;
		}
	}
	return VX_NODES_MAX;
}

const struct cluster_node *cluster_node_find(const struct cluster_info *info, uint32_t nodeid)
{
	uint32_t place = cluster_node_place(info, nodeid);

	return place < VX_NODES_MAX ? &info->node[place] : NULL;
}

int corosync_cfg_create(struct loop *loop, void (*shutdown)(void *ctx, bool forced), void *ctx,
			struct corosync_cfg **out_cfg)
{
	(void)loop, (void)shutdown, (void)ctx;
	*out_cfg = NULL;
	return 0;
}

void corosync_cfg_destroy(struct corosync_cfg *)
{
}
