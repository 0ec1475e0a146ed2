// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Outages of all disks of a group, or of all its shared disks if it also has exported ones.
 *
 * A node that does not answer, or cannot be asked, counts as one without disks: waiting does less
 * harm than failing.
 */
#include "vxconfigd/monitor/outage.h"

#include <stdlib.h>

#include "base/log.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/reach_poll.h"

enum outage { OUTAGE_NONE, OUTAGE_OF_SAN, OUTAGE_OF_ALL };

static bool disk_is_shared(const Vx__Dm *dm)
{
	return dm->host[0] == '\0';
}

/* Without a table, this node's own scans decide. */
static enum outage outage_find(const struct group *group, const struct reach_table *table)
{
	bool has_shared_disk = false, reaches_exported_disk = false;

	for_each_disk (dm, group->config) {
		const bool is_reached = table != NULL
						? reach_has_any(table, dm->diskid)
						: !disk_scan_misses(group->configd->disks,
								    dm->diskid, VX_OUTAGE_KNOWN_MS);

		if (is_reached && disk_is_shared(dm)) {
			return OUTAGE_NONE;
		}
		has_shared_disk |= disk_is_shared(dm) && !dm->removed;
		reaches_exported_disk |= is_reached;
	}
	if (!reaches_exported_disk) {
		return OUTAGE_OF_ALL;
	}
	return has_shared_disk && !LIFE_MUTANT(V55_MIXED) ? OUTAGE_OF_SAN : OUTAGE_NONE;
}

static bool plex_uses_shared_disk(const Vx__Config *config, const Vx__Plex *plex)
{
	for_each_subdisk_of (sd, config, plex) {
		if (disk_is_shared(subdisk_disk(config, sd))) {
			return true;
		}
	}
	return false;
}

static bool part_needs_san(const Vx__Config *config, const Vx__Vol *part)
{
	for_each_plex_of (plex, config, part) {
		if (plex_serves_reads(plex) && !plex_uses_shared_disk(config, plex)) {
			return false;
		}
	}
	return true;
}

/* A cache or a snapshot does not wait, because it would hold up an origin on exported disks. */
static bool volume_waits_for_san(const Vx__Config *config, const Vx__Vol *vol)
{
	if (vol->upper_rid != 0 || !volume_is_started(vol) || vol->store != NULL ||
	    vol->link != NULL) {
		return false;
	}
	for_each_part (part, config, vol) {
		if (!part->layered && part_needs_san(config, part)) {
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

static void outage_send(struct group *group, Vx__IodOutage *outage)
{
	struct configd *configd = group->configd;
	Vx__Ipc msg = VX__IPC__INIT;

	if (clock_ms() - configd->monitor_context->outage_told_ms >= VX_OUTAGE_AFTER_MS) {
		configd->monitor_context->outage_told_ms = clock_ms();
		log_warning("dg=%s: no node sees any of its %sdisks: I/O waits for them "
			    "(outage_wait_s)",
			    group->name, outage->n_vol_rid > 0 ? "shared " : "");
	}
	outage->dgid = group->dgid;
	msg.body_case = VX__IPC__BODY_IOD_OUTAGE;
	msg.iod_outage = outage;
	iod_call(configd->iod, &msg, event_on_told, NULL);
}

static void outage_notify(struct group *group, enum outage kind)
{
	Vx__IodOutage outage = VX__IOD_OUTAGE__INIT;

	if (kind == OUTAGE_OF_SAN) {
		outage.vol_rid = record_alloc(group->config->n_vol + 1, sizeof(*outage.vol_rid));
		for_each_volume (vol, group->config) {
			if (volume_waits_for_san(group->config, vol)) {
				outage.vol_rid[outage.n_vol_rid++] = vol->rid;
			}
		}
	}
	if (kind == OUTAGE_OF_ALL || outage.n_vol_rid > 0) {
		outage_send(group, &outage);
	}
	free(outage.vol_rid);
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

		const enum outage kind = outage_find(group, table);

		group->outage_is_judged = true;
		if (kind == OUTAGE_OF_ALL ||
		    (table->count > 1 && !others_reach_more(group, table))) {
			group->outage_until_ms = clock_ms() + VX_OUTAGE_AFTER_MS;
		}
		outage_notify(group, kind);
	}
}

/* One hanging disk holds up the scan, and so the poll, for longer than a failed request waits. */
static void outage_presume(struct configd *sender)
{
	struct group *group = NULL;

	GROUP_FOREACH_ON_NODE(group, sender)
	{
		if (!group->gone && group->config != NULL) {
			outage_notify(group, outage_find(group, NULL));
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
