// SPDX-License-Identifier: GPL-2.0-or-later
/* What follows for this node from the data links that have failed. */
#include "vxconfigd/group/partition.h"

#include <stdio.h>

#include "base/proto.h"
#include "vxconfigd/group/disk_access.h"
#include "vxconfigd/metadata/record/record.h"

static uint32_t set_bits(const struct reach_table *table, const struct node_set *set)
{
	uint32_t bits = 0;

	for (size_t i = 0; i < table->count; i++) {
		bits |= node_set_has(set, table->row[i].nodeid) ? 1u << i : 0;
	}
	return bits;
}

static bool disk_has_failed(const void *table, const char *diskid)
{
	return reach_of_disk(table, diskid) == REACH_NONE;
}

void partition_view_get(struct configd *configd, struct partition_view *out_view)
{
	const struct disk_access *access = disk_access_of(configd);
	const struct reach_table *table = &access->table;
	const Vx__View *view = configd->cluster.view;

	*out_view = (struct partition_view){
		.facts = { .count = table->count, .has_failed = disk_has_failed, .ctx = table },
		.partition = { set_bits(table, &table->lost_hosts),
			       set_bits(table, &table->partition) },
	};
	for (size_t i = 0; i < table->count; i++) {
		const struct reach_row *row = &table->row[i];
		const bool is_self = row->nodeid == configd->cluster.self;

		out_view->self = is_self ? i : out_view->self;
		out_view->facts.member[i] = (struct partition_member){
			.name = cview_member(view, row->nodeid)->name,
			.unreachable =
				set_bits(table, is_self ? &access->unreachable : &row->unreachable),
			.idle_ms = row->idle_ms,
			.is_master = row->nodeid == view->master,
		};
	}
}

bool partition_excludes(struct configd *configd, uint32_t nodeid)
{
	const struct node_set *partition = &disk_access_of(configd)->table.partition;

	return partition->count > 0 && !node_set_has(partition, nodeid);
}

static bool view_hides_disk(const struct partition_view *view, const Vx__Dm *dm)
{
	return dm != NULL &&
	       partition_has_disk(&view->facts, view->facts.member[view->self].unreachable, dm);
}

bool partition_hides_plex(const struct group *group, const Vx__Plex *plex)
{
	struct partition_view view;

	partition_view_get(group->configd, &view);
	for_each_subdisk_of (sd, group->config, plex) {
		if (view_hides_disk(&view, subdisk_disk(group->config, sd))) {
			return true;
		}
	}
	return false;
}

bool partition_hides_disk(const struct group *group, const char *diskid)
{
	struct partition_view view;

	partition_view_get(group->configd, &view);
	return view_hides_disk(&view, config_dm_disk(group->config, diskid));
}

bool partition_is_in_doubt(const struct group *group)
{
	struct partition_view view;

	partition_view_get(group->configd, &view);
	for_each_disk (dm, group->config) {
		if (view_hides_disk(&view, dm)) {
			return (view.partition.members >> view.self & 1) == 0;
		}
	}
	return false;
}

bool partition_keeps(void *ctx, const char *diskid)
{
	const struct group *group = ctx;
	const Vx__Dm *dm = config_dm_disk(group->config, diskid);
	struct partition_view view;

	partition_view_get(group->configd, &view);
	return dm == NULL || view.partition.members == 0 ||
	       partition_keeps_disk(&view.facts, view.partition, dm);
}

void partition_describe(const struct group *group, Vx__GroupInfo *info)
{
	struct partition_view view;
	char reason[VX_REASON_MAX];

	if (group->config == NULL || disk_access_of(group->configd)->unreachable.count == 0) {
		return;
	}
	partition_view_get(group->configd, &view);
	for (size_t i = 0; i < view.facts.count; i++) {
		if ((view.facts.member[view.self].unreachable >> i & 1) != 0) {
			PROTO_ADD(info->unreachable_host, info->n_unreachable_host,
				  proto_string(view.facts.member[i].name));
		}
	}

	const Vx__Dm *need =
		partition_excludes(group->configd, group->configd->cluster.self)
			? partition_find_need(&view.facts, view.partition, view.self, group->config)
			: NULL;

	if (need != NULL) {
		snprintf(reason, sizeof(reason),
			 "no data link leads to node %s, whose disk %s the other nodes go on with",
			 need->host, need->name);
		proto_string_set(&info->cut_off, reason);
	}
}
