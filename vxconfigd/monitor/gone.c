// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Disks that no node sees any more (V58).
 *
 *   suspected -> the master looks -> ... until it sees the same twice -> all nodes look -> noted -> recorded
 *
 * The note lasts until the transaction is done: too few copies of the configuration may be left to write it before
 * the disks are back.
 */
#include "vxconfigd/monitor/gone.h"

#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/internal.h"
#include "vxconfigd/monitor/reach_poll.h"

/* The master asks for the transactions that the notes wait for. */
static void gone_record(struct configd *configd)
{
	struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (cview_is_master(&configd->cluster) && group->lost.count > 0 && !group->gone &&
		    group->state == GROUP_ENABLED) {
			internal_for_group(group, INTERNAL_GONE);
		}
	}
}

/* ---- looking ---- */

/*
 * After all disks of a group were away, they have the time of V55 to come back one by one. Every look counts for that,
 * also on a slave, which may be the next master.
 */
static void gone_follow_outages(struct configd *configd)
{
	struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (disk_of_group(configd->disks, group->dgid) == NULL) {
			group->lost.not_before_ms = UINT64_MAX;
		} else if (group->lost.not_before_ms == UINT64_MAX) {
			group->lost.not_before_ms = clock_ms() + VX_OUTAGE_AFTER_MS;
		}
	}
}

/* Who went first is not trusted: what goes after it is looked for when that is recorded. */
static bool gone_is_looked_for(const struct group *group)
{
	return !group->gone && group->lost.count == 0 && clock_ms() >= group->lost.not_before_ms &&
	       group_misses_disk(group) && gone_matters(group, disk_is_seen_or_hangs, group->configd->disks);
}

static void gone_note(struct group *group, const struct reach_table *table)
{
	for (size_t i = 0; i < group->config->n_dm; i++) {
		const char *diskid = group->config->dm[i]->diskid;

		if (!disk_is_seen_or_hangs(group->configd->disks, diskid) && reach_of_disk(table, diskid) == REACH_NONE) {
			gone_add(&group->lost, diskid);
		}
	}
	gone_review(group);
	if (group->lost.count > 0) {
		log_warning("dg=%s no node sees %zu of its disks: the plexes on them will be detached (vxdisk path --nodes "
			    "names the disks)", group->name,
			    group->lost.count);
	}
}

static void gone_on_polled(void *ctx, const struct reach_table *table)
{
	struct configd *configd = ctx;
	struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (gone_is_looked_for(group)) {
			gone_note(group, table);
		}
	}
	gone_record(configd);
}

static size_t gone_count_seen(const struct disk_set *disks)
{
	size_t seen = 0;

	for (size_t i = 0; i < disk_count(disks); i++) {
		seen += disk_at(disks, i)->error == 0;
	}
	return seen;
}

static void gone_on_time(void *ctx);

static void gone_on_scanned(void *ctx)
{
	struct configd *configd = ctx;
	struct gone *gone = &configd->monitor_context->gone;
	size_t seen = gone_count_seen(configd->disks);
	struct group *group;
	bool matters = false;

	gone_follow_outages(configd);
	TAILQ_FOREACH(group, &configd->groups, next)
	{
		matters = matters || gone_is_looked_for(group);
	}
	if (matters && seen != gone->seen) {
		gone->seen = seen;
		loop_timer_set(configd->loop, &gone->timer, VX_GONE_MS, gone_on_time, configd);
		return;
	}
	gone->seen = 0;
	gone->looking = false;
	if (matters && cview_is_master(&configd->cluster) && cview_is_settled(&configd->cluster)) {
		reach_poll(configd, gone_on_polled, configd);
	}
}

static void gone_on_time(void *ctx)
{
	struct configd *configd = ctx;

	disk_scan(configd->disks, gone_on_scanned, configd);
}

/* One look at a time, and only the master's. */
static bool gone_begin_look(struct configd *configd)
{
	if (configd->monitor_context->gone.looking || !cview_is_master(&configd->cluster)) {
		return false;
	}
	configd->monitor_context->gone.looking = true;
	return true;
}

void gone_looked(struct configd *configd)
{
	gone_follow_outages(configd);
	gone_record(configd);
	if (gone_begin_look(configd)) {
		gone_on_scanned(configd);
	}
}

void gone_suspect(struct configd *configd)
{
	if (gone_begin_look(configd)) {
		loop_timer_set(configd->loop, &configd->monitor_context->gone.timer, 0, gone_on_time, configd);
	}
}

/* ---- while the view is closed ---- */

/* The disks of other hosts are missing whenever the network is. */
static void gone_note_missed(struct group *group)
{
	for_each_disk (dm, group->config) {
		if (!dm->removed && !disk_is_seen_or_hangs(group->configd->disks, dm->diskid) &&
		    (dm->host[0] == '\0' || strcmp(dm->host, group->configd->cluster.node) == 0) &&
		    gone_is_trusted(&group->missed, dm->diskid)) {
			log_notice("dg=%s disk %s cannot be accessed during the reconfiguration", group->config->dg->name, dm->name);
			gone_add(&group->missed, dm->diskid);
		}
	}
}

static void gone_on_watched(void *ctx)
{
	struct configd *configd = ctx;
	struct gone *gone = &configd->monitor_context->gone;
	const size_t seen = gone_count_seen(configd->disks);
	struct group *group;

	gone->watching = false;
	gone_follow_outages(configd);
	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (seen == gone->watched_seen && !configd->cluster.open && group->loaded && group->config != NULL &&
		    clock_ms() >= group->lost.not_before_ms) {
			gone_note_missed(group);
		}
	}
	gone->watched_seen = seen;
}

void gone_watch(struct configd *configd)
{
	const struct cview *cluster = &configd->cluster;
	struct gone *gone = &configd->monitor_context->gone;
	struct group *group;

	if (cluster->open || !cluster->member) {
		gone->watched_seen = 0;
	} else if (!gone->watching && !TAILQ_EMPTY(&configd->groups) && clust_is_idle_for(configd->clust, VX_GONE_MS / 2) &&
		   !LIFE_MUTANT(V58_WATCH)) {
		gone->watching = true;
		disk_scan(configd->disks, gone_on_watched, configd);
	}
	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (cview_is_settled(cluster) && group->state == GROUP_ENABLED) {
			gone_forget(&group->missed);
		}
	}
}
