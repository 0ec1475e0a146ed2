// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * While any member cannot reach a host, each member does this once a second:
 *
 *   ask vxiod -> the master chooses a partition -> report to all
 *
 * When its own report comes back, the master hands its role to the partition, or detaches what lies
 * on the lost hosts. Nothing is kept on disk: the next master takes the choice from the last
 * report.
 */
#include "vxconfigd/monitor/partitions.h"

#include <stdlib.h>

#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/text.h"
#include "base/timeouts.h"
#include "vxconfigd/group/disk_access.h"
#include "vxconfigd/group/partition.h"
#include "vxconfigd/metadata/placement/copies_place.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/copies_keep.h"
#include "vxconfigd/monitor/internal.h"

static bool master_may_act(struct configd *configd)
{
	return cview_is_master(&configd->cluster) && cview_is_settled(&configd->cluster) &&
	       reach_links_are_settled(&disk_access_of(configd)->table, clock_ms());
}

static bool group_has_hosts(const struct group *group)
{
	return !group->gone && group->config != NULL && group->config->dg->fss;
}

/* ---- the choice ---- */

static struct node_set set_of_bits(const struct reach_table *table, uint32_t bits)
{
	struct node_set set = { .count = 0 };

	for (size_t i = 0; i < table->count; i++) {
		if ((bits >> i & 1) != 0) {
			set.nodeid[set.count++] = table->row[i].nodeid;
		}
	}
	return set;
}

static struct partition partition_choose_now(struct configd *configd)
{
	const Vx__Config **config = NULL;
	struct partition_view view;
	size_t count = 0;

	partition_view_get(configd, &view);
	if (!master_may_act(configd)) {
		return view.partition;
	}
	for (const struct group *group = TAILQ_FIRST(&configd->groups); group != NULL;
	     group = TAILQ_NEXT(group, next)) {
		if (group_has_hosts(group)) {
			PROTO_ADD(config, count, group->config);
		}
	}

	const struct partition partition =
		partition_choose(&view.facts, config, count, view.partition);

	free((void *)config);
	return partition;
}

static void partition_log(struct configd *configd)
{
	char members[VX_REASON_MAX] = "", hosts[VX_REASON_MAX] = "";
	struct partition_view view;

	partition_view_get(configd, &view);
	for (size_t i = 0; i < view.facts.count; i++) {
		if ((view.partition.members >> i & 1) != 0) {
			text_append(members, sizeof(members), " %s", view.facts.member[i].name);
		}
		if ((view.partition.lost_hosts >> i & 1) != 0) {
			text_append(hosts, sizeof(hosts), " %s", view.facts.member[i].name);
		}
	}
	log_warning("data links have failed: these nodes go on:%s%s%s", members,
		    hosts[0] != '\0' ? "; without the disks of:" : "", hosts);
}

/* ---- the master carries it out ---- */

static void master_move(struct configd *configd)
{
	struct monitor_context *context = configd->monitor_context;
	const struct node_set *partition = &disk_access_of(configd)->table.partition;

	if (clock_ms() >= context->partition_asked_ms + VX_SIGHT_AGAIN_MS &&
	    !LIFE_MUTANT(T35_MASTER)) {
		/* A node that is leaving refuses the role, so the candidates take turns. */
		context->partition_asked_ms = clock_ms();
		clust_ask_master(
			configd->clust,
			cview_name(
				&configd->cluster,
				partition->nodeid[context->partition_turn++ % partition->count]));
	}
}

static bool group_needs_detach(struct group *group)
{
	if (!group_has_hosts(group) || group->state != GROUP_ENABLED) {
		return false;
	}

	Vx__Config *config = proto_clone(group->config);
	const bool is_needed = losses_leave_out(config, partition_keeps, group, true);

	proto_free(config);
	return is_needed;
}

/* With half of the copies, a new view must drop the others first (D22). */
static void master_on_scanned(void *ctx)
{
	struct configd *configd = ctx;

	configd->monitor_context->partition_is_scanning = false;
	if (!master_may_act(configd) || partition_excludes(configd, configd->cluster.self)) {
		return;
	}
	for (struct group *group = TAILQ_FIRST(&configd->groups); group != NULL;
	     group = TAILQ_NEXT(group, next)) {
		if (group_needs_detach(group) &&
		    copies_place_sees_most(group->config, disk_is_writable, configd->disks)) {
			internal_for_group(group, INTERNAL_PARTITION);
		}
	}
	copies_keep(configd);
}

static void master_act(struct configd *configd)
{
	struct monitor_context *context = configd->monitor_context;

	if (partition_excludes(configd, configd->cluster.self)) {
		master_move(configd);
		return;
	}
	for (struct group *group = TAILQ_FIRST(&configd->groups);
	     group != NULL && !context->partition_is_scanning; group = TAILQ_NEXT(group, next)) {
		if (group->pending.propose == NULL && group_needs_detach(group)) {
			context->partition_is_scanning = true;
			disk_scan(configd->disks, master_on_scanned, configd);
		}
	}
}

/* ---- reports ---- */

static void report_send(struct configd *configd, uint32_t idle_ms)
{
	struct disk_access *access = disk_access_of(configd);
	struct node_set members = { .count = 0 }, lost_hosts = { .count = 0 };
	Vx__LinkReport report = VX__LINK_REPORT__INIT;
	Vx__CfgMsg msg = VX__CFG_MSG__INIT;

	if (cview_is_master(&configd->cluster)) {
		const struct partition partition = partition_choose_now(configd);

		members = set_of_bits(&access->table, partition.members);
		lost_hosts = set_of_bits(&access->table, partition.lost_hosts);
	}
	report.unreachable = access->unreachable.nodeid;
	report.n_unreachable = access->unreachable.count;
	report.idle_ms = idle_ms;
	report.partition = members.nodeid;
	report.n_partition = members.count;
	report.lost_host = lost_hosts.nodeid;
	report.n_lost_host = lost_hosts.count;
	msg.body_case = VX__CFG_MSG__BODY_LINK_REPORT;
	msg.link_report = &report;
	(void)clust_send_config(configd->clust, &msg); /* The next round reports again. */
}

static bool partitions_are_in_question(struct configd *configd)
{
	const struct disk_access *access = disk_access_of(configd);

	return configd->cluster.member &&
	       (access->unreachable.count > 0 || reach_has_cut(&access->table));
}

static void partitions_on_timer(void *ctx)
{
	partitions_check(ctx);
}

static void partitions_on_queried(void *ctx, int error, const char *, const Vx__Ipc *reply)
{
	struct configd *configd = ctx;
	const Vx__DataLinks *links = error == 0 && reply->body_case == VX__IPC__BODY_IOD_REPORT
					     ? reply->iod_report->links
					     : NULL;

	configd->monitor_context->partition_is_querying = false;
	if (links != NULL) {
		disk_access_of(configd)->unreachable =
			node_set_of(links->unreachable, links->n_unreachable);
	}
	if (!partitions_are_in_question(configd)) {
		return;
	}
	if (links != NULL && configd->cluster.open) {
		report_send(configd, links->idle_ms);
	}
	loop_timer_set(configd->loop, &configd->monitor_context->partition_timer,
		       VX_PARTITION_REPORT_MS, partitions_on_timer, configd);
}

void partitions_check(struct configd *configd)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	if (!configd->monitor_context->partition_is_querying) {
		configd->monitor_context->partition_is_querying = true;
		query.links = true;
		msg.body_case = VX__IPC__BODY_IOD_QUERY;
		msg.iod_query = &query;
		iod_call(configd->iod, &msg, partitions_on_queried, configd);
	}
}

void partitions_on_links(struct configd *configd, const Vx__DataLinks *links)
{
	struct disk_access *access = disk_access_of(configd);

	access->unreachable = links != NULL ? node_set_of(links->unreachable, links->n_unreachable)
					    : (struct node_set){ .count = 0 };
	if (links != NULL && partitions_are_in_question(configd)) {
		partitions_check(configd);
	}
}

void partitions_on_report(struct configd *configd, uint32_t from, const Vx__LinkReport *report)
{
	struct reach_table *table = &disk_access_of(configd)->table;
	struct reach_row *row = reach_row(table, from);
	const struct node_set unreachable = node_set_of(report->unreachable, report->n_unreachable);
	const struct node_set before = table->partition;

	if (row == NULL) {
		return;
	}
	if (from == configd->cluster.view->master) {
		table->partition = node_set_of(report->partition, report->n_partition);
		table->lost_hosts = node_set_of(report->lost_host, report->n_lost_host);
	}
	reach_observe_links(table, row, &unreachable, report->idle_ms, clock_ms());
	if (table->partition.count > 0 && table->partition.count != before.count) {
		partition_log(configd);
	}
	if (from == configd->cluster.self && table->partition.count > 0 &&
	    master_may_act(configd)) {
		master_act(configd);
	}
	if (partitions_are_in_question(configd) &&
	    !configd->monitor_context->partition_timer.armed) {
		partitions_check(configd);
	}
}
