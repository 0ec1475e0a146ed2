// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps the table of which member reaches which disk. */
#include "vxconfigd/group/disk_access.h"

#include <string.h>

#include "base/array.h"
#include "base/model/records.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/group/context.h"

struct disk_access *disk_access_of(struct configd *configd)
{
	const struct cview *cluster = &configd->cluster;
	const uint64_t epoch = cluster->member ? cview_epoch(cluster) : 0;
	struct disk_access *access = &configd->group_context->access;
	struct node_set members = { .count = 0 };

	if (access->epoch == epoch && access->table.count == cluster->peer_count) {
		return access;
	}
	for (; members.count < cluster->peer_count; members.count++) {
		members.nodeid[members.count] = cluster->peer[members.count].nodeid;
	}
	reach_begin_view(&access->table, &members);
	access->epoch = epoch;
	proto_free(access->reported);
	access->reported = NULL;
	return access;
}

/* ---- reports ---- */

static Vx__DiskAccess *access_make(struct configd *configd)
{
	Vx__DiskAccess *report = PROTO_NEW(vx__disk_access, Vx__DiskAccess);
	const struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (group->gone || group->config == NULL) {
			continue;
		}
		PROTO_ADD(report->dgid, report->n_dgid, proto_string(group->dgid));
		for_each_disk (dm, group->config) {
			if (!disk_is_seen(configd->disks, dm->diskid)) {
				PROTO_ADD(report->missing, report->n_missing,
					  proto_string(dm->diskid));
			}
		}
	}
	return report;
}

/* A restarted vxconfigd has no reports, so the members repeat theirs while one misses a disk. */
static void report_send(struct configd *configd, bool repeats)
{
	const struct disk_access *access = disk_access_of(configd);
	Vx__CfgMsg msg = VX__CFG_MSG__INIT;

	msg.body_case = VX__CFG_MSG__BODY_ACCESS;
	msg.access = access_make(configd);
	if (configd->cluster.open && msg.access->n_dgid > 0 &&
	    (access->reported == NULL || !proto_equal(access->reported, msg.access) ||
	     (repeats && reach_misses_any(&access->table)))) {
		(void)clust_send_config(configd->clust, &msg); /* the next scan reports again */
	}
	proto_free(msg.access);
}

void disk_access_report(struct configd *configd)
{
	report_send(configd, true);
}

void disk_access_report_change(struct configd *configd)
{
	report_send(configd, false);
}

static void row_take_report(struct configd *configd, struct reach_row *row,
			    const Vx__DiskAccess *report)
{
	const uint64_t now_ms = clock_ms();

	row->has_reported = true;
	row->is_silent = false;
	for (size_t i = 0; i < report->n_missing; i++) {
		reach_observe(row, report->missing[i], false, now_ms);
	}
	for (size_t i = 0; i < report->n_dgid; i++) {
		const struct group *group = group_find(configd, report->dgid[i]);

		for (size_t k = 0;
		     group != NULL && group->config != NULL && k < group->config->n_dm; k++) {
			const char *diskid = group->config->dm[k]->diskid;

			reach_observe(row, diskid,
				      !texts_have(report->missing, report->n_missing, diskid),
				      now_ms);
		}
	}
	reach_forget_missing(row, now_ms);
}

void disk_access_receive(struct configd *configd, uint32_t from, const Vx__DiskAccess *report)
{
	struct disk_access *access = disk_access_of(configd);
	struct reach_row *row = reach_row(&access->table, from);

	if (row != NULL) {
		row_take_report(configd, row, report);
	}
	if (from == configd->cluster.self) {
		access->first_reported_ms =
			access->reported == NULL ? clock_ms() : access->first_reported_ms;
		proto_free(access->reported);
		access->reported = proto_clone(report);
	} else if (report->n_missing > 0) {
		/* The sender needs this node's report too, which may not name a new group yet. */
		disk_access_report_change(configd);
	}
}

static void row_take_paths(struct configd *configd, struct reach_row *row,
			   const Vx__IodReport *paths, uint64_t asked_ms)
{
	const struct group *group = NULL;

	row->has_reported = true;
	row->is_silent = false;
	GROUP_FOREACH_ON_NODE(group, configd)
	{
		for (size_t i = 0; !group->gone && group->config != NULL && i < group->config->n_dm;
		     i++) {
			const char *diskid = group->config->dm[i]->diskid;

			reach_observe(row, diskid, report_has_path(paths, diskid), asked_ms);
		}
	}
}

void disk_access_take_poll(struct configd *configd, const Vx__Reply *paths, uint64_t asked_ms)
{
	struct reach_table *table = &disk_access_of(configd)->table;

	for (size_t i = 0; i < table->count; i++) {
		table->row[i].is_silent = true;
	}
	for (size_t i = 0; i < paths->n_node; i++) {
		struct reach_row *row = reach_row(table, paths->node[i]->nodeid);

		if (row != NULL && paths->node[i]->io != NULL) {
			row_take_paths(configd, row, paths->node[i]->io, asked_ms);
		}
	}
}

void disk_access_forget(struct configd *configd, uint32_t nodeid)
{
	struct reach_row *row = reach_row(&disk_access_of(configd)->table, nodeid);

	if (row != NULL) {
		reach_forget_row(row);
	}
}

/* ---- what the utilities show ---- */

bool disk_access_is_lost(const struct group *group, const char *diskid)
{
	const struct reach_table *table = &disk_access_of(group->configd)->table;
	const struct cview *cluster = &group->configd->cluster;
	bool is_lost = false;

	for (size_t i = 0; i < cluster->peer_count; i++) {
		const struct reach_entry *entry =
			reach_entry(reach_row(table, cluster->peer[i].nodeid), diskid);

		if (entry != NULL ? entry->is_reached
				  : cluster->view != NULL && cluster->peer[i].up) {
			return false;
		}
		is_lost |= entry != NULL;
	}
	return is_lost;
}

/* A node that misses a disk repeats its report at each scan, so a long silence is good news. */
Vx__PathState disk_access_of_peer(struct configd *configd, const struct peer *peer,
				  const char *diskid)
{
	const struct disk_access *access = disk_access_of(configd);
	const struct reach_row *row = reach_row(&access->table, peer->nodeid);
	const struct reach_entry *entry = reach_entry(row, diskid);

	if (peer->up && row->has_reported) {
		return entry != NULL && !entry->is_reached ? VX__PATH_STATE__PATH_DOWN
							   : VX__PATH_STATE__PATH_UP;
	}
	if (!peer->up || access->reported == NULL ||
	    clock_ms() - access->first_reported_ms < VX_LOOKOUT_MS) {
		return VX__PATH_STATE__PATH_UNKNOWN;
	}
	return VX__PATH_STATE__PATH_UP;
}
