// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Outages of all disks of a group.
 *
 * A node that does not answer, or cannot be asked, counts as one without disks: waiting does less
 * harm than failing.
 */
#include "vxconfigd/monitor/outage.h"

#include "base/log.h"
#include "base/model/records.h"
#include "base/mutant.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/reach_poll.h"

static bool config_is_reached(const Vx__Config *config, const struct reach_table *table)
{
	for_each_disk (dm, config) {
		if (reach_has_any(table, dm->diskid)) {
			return true;
		}
	}
	return false;
}

static bool others_reach_more(const struct group *group, const struct reach_table *table)
{
	for_each_disk (dm, group->config) {
		if (reach_has_any(table, dm->diskid) &&
		    !disk_is_seen(group->configd->disks, dm->diskid)) {
			return true;
		}
	}
	return false;
}

static void outage_notify(struct group *group)
{
	struct configd *configd = group->configd;
	Vx__IodOutage outage = VX__IOD_OUTAGE__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	if (clock_ms() - configd->monitor_context->outage_told_ms >= VX_OUTAGE_AFTER_MS) {
		configd->monitor_context->outage_told_ms = clock_ms();
		log_warning(
			"dg=%s: no node sees any of its disks: I/O waits for them (outage_wait_s)",
			group->name);
	}
	outage.dgid = group->dgid;
	msg.body_case = VX__IPC__BODY_IOD_OUTAGE;
	msg.iod_outage = &outage;
	iod_call(configd->iod, &msg, event_on_told, NULL);
}

static void outage_on_polled(void *ctx, const struct reach_table *table)
{
	struct configd *sender = ctx;
	struct group *group = NULL;

	GROUP_FOREACH_ON_NODE(group, sender)
	{
		bool is_private = !group_is_shared(group);

		if (group->gone || group->config == NULL || (sender->is_private && !is_private) ||
		    (is_private && LIFE_MUTANT(V55_PRIVATE))) {
			continue;
		}

		bool is_away = !config_is_reached(group->config, table);

		group->outage_is_judged = true;
		if (is_away || (table->count > 1 && !others_reach_more(group, table))) {
			group->outage_until_ms = clock_ms() + VX_OUTAGE_AFTER_MS;
		}
		if (is_away) {
			outage_notify(group);
		}
	}
}

static bool scan_misses_group(const struct group *group)
{
	for_each_disk (dm, group->config) {
		if (!disk_scan_misses(group->configd->disks, dm->diskid, VX_OUTAGE_KNOWN_MS)) {
			return false;
		}
	}
	return true;
}

/* One hanging disk holds up the scan, and so the poll, for longer than a failed request waits. */
static void outage_presume(struct configd *sender)
{
	struct group *group = NULL;

	GROUP_FOREACH_ON_NODE(group, sender)
	{
		if (!group->gone && group->config != NULL && scan_misses_group(group)) {
			outage_notify(group);
		}
	}
}

/* A query does not wait for the replies to the last one, which a new view may have cut off. */
void outage_check(struct configd *configd)
{
	struct configd *shared = group_shared_configd(configd);
	struct configd *sender = shared->cluster.open ? shared : shared->sibling;

	if (sender != NULL && sender->cluster.member &&
	    clock_ms() >= shared->monitor_context->outage_next_ms) {
		shared->monitor_context->outage_next_ms = clock_ms() + VX_OUTAGE_LOOK_MS;
		outage_presume(sender);
		reach_poll(sender, outage_on_polled, sender);
	}
}

static void outage_on_time(void *ctx)
{
	outage_poll(ctx);
}

void outage_poll(struct configd *configd)
{
	for (const struct group *group = TAILQ_FIRST(&configd->groups);
	     configd->is_private && group != NULL; group = TAILQ_NEXT(group, next)) {
		if (group->state == GROUP_DISABLED && group->config != NULL) {
			outage_check(configd);
			loop_timer_set(configd->loop, &configd->monitor_context->outage_timer,
				       VX_OUTAGE_LOOK_MS, outage_on_time, configd);
			return;
		}
	}
}
