// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Outages of all disks of a group, or of all up-to-date mirrors of a volume.
 *
 * A node that does not answer, or cannot be asked, counts as one without disks: waiting does less
 * harm than failing.
 */
#include "vxconfigd/monitor/outage.h"

#include <stdlib.h>

#include "base/log.h"
#include "base/model/availability.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/reach_poll.h"

struct outage {
	bool is_missing[VX_DISKS_MAX]; /* for all nodes */
	bool has_any, has_shared;      /* disks that some node reaches */
};

/* Without a table, this node's own scans decide. */
static struct outage outage_find(const struct group *group, const struct reach_table *table)
{
	struct outage outage = { .has_any = false };

	for (size_t i = 0; i < group->config->n_dm; i++) {
		const Vx__Dm *dm = group->config->dm[i];

		outage.is_missing[i] = table != NULL
					       ? !reach_has_any(table, dm->diskid)
					       : disk_scan_misses(group->configd->disks, dm->diskid,
								  VX_OUTAGE_KNOWN_MS);
		outage.has_any |= !outage.is_missing[i];
		outage.has_shared |= !outage.is_missing[i] && dm->host[0] == '\0';
	}
	return outage;
}

/*
 * The one LUN of an unmirrored volume has probably gone for good, unlike a host or a whole SAN. A
 * disk that the administrator has given up never returns.
 */
static bool part_may_return(const Vx__Config *config, const Vx__Vol *part,
			    const struct outage *outage)
{
	const bool is_mirrored = volume_plexes(config, part).data > 1;

	for_each_plex_of (plex, config, part) {
		bool may_return = plex_serves_reads(plex);

		for_each_subdisk_of (sd, config, plex) {
			const Vx__Dm *dm = subdisk_disk(config, sd);
			const bool is_in_san_outage = dm->host[0] == '\0' && !outage->has_shared;

			may_return &=
				!dm->removed &&
				(!outage->is_missing[record_index(config, RECORD_DM, dm->rid)] ||
				 (is_in_san_outage ? !LIFE_MUTANT(V55_MIXED)
						   : (is_mirrored || dm->host[0] != '\0') &&
							     !LIFE_MUTANT(V55_VOLUME)));
		}
		if (may_return) {
			return true;
		}
	}
	return false;
}

/* A cache or a snapshot does not wait, because it would hold up an origin that can go on. */
static bool volume_waits(const Vx__Config *config, const Vx__Vol *vol, const struct outage *outage)
{
	if (vol->upper_rid != 0 || vol->store != NULL || vol->link != NULL) {
		return false;
	}
	for_each_part (part, config, vol) {
		if (!part->layered && !part_may_return(config, part, outage)) {
			return false;
		}
	}
	return true;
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
		log_warning("dg=%s: no node sees %s: I/O waits for them (outage_wait_s)",
			    group->name,
			    outage->n_vol_rid > 0 ? "the up-to-date mirrors of a volume"
						  : "any of its disks");
	}
	outage->dgid = group->dgid;
	msg.body_case = VX__IPC__BODY_IOD_OUTAGE;
	msg.iod_outage = outage;
	iod_call(configd->iod, &msg, event_on_told, NULL);
}

static void outage_notify(struct group *group, const struct outage *found)
{
	const Vx__Config *config = group->config;
	struct availability *list = availability_of_volumes(config, found->is_missing);
	Vx__IodOutage outage = VX__IOD_OUTAGE__INIT;

	outage.vol_rid = record_alloc(config->n_vol + 1, sizeof(*outage.vol_rid));
	for (size_t i = 0; found->has_any && i < config->n_vol; i++) {
		if (list[i].condition == VOLUME_NO_MIRROR &&
		    volume_waits(config, config->vol[i], found)) {
			outage.vol_rid[outage.n_vol_rid++] = config->vol[i]->rid;
		}
	}
	if (!found->has_any || outage.n_vol_rid > 0) {
		outage_send(group, &outage);
	}
	free(outage.vol_rid);
	free(list);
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

		const struct outage found = outage_find(group, table);

		group->outage_is_judged = true;
		if (!found.has_any || (table->count > 1 && !others_reach_more(group, table))) {
			group->outage_until_ms = clock_ms() + VX_OUTAGE_AFTER_MS;
		}
		outage_notify(group, &found);
	}
}

/* One hanging disk holds up the scan, and so the poll, for longer than a failed request waits. */
static void outage_presume(struct configd *sender)
{
	struct group *group = NULL;

	GROUP_FOREACH_ON_NODE(group, sender)
	{
		if (!group->gone && group->config != NULL) {
			const struct outage found = outage_find(group, NULL);

			outage_notify(group, &found);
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

static bool last_mirror_hangs(const struct group *group)
{
	const Vx__Config *config = group->config;
	struct disk_set *disks = group->configd->disks;
	bool is_missing[VX_DISKS_MAX], shared_disk_hangs = false, has_no_mirror = false;

	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];

		is_missing[i] = !disk_is_seen(disks, dm->diskid);
		shared_disk_hangs |= is_missing[i] && dm->host[0] == '\0' &&
				     disk_is_seen_or_hangs(disks, dm->diskid);
	}

	struct availability *list = availability_of_volumes(config, is_missing);

	for (size_t i = 0; i < config->n_vol; i++) {
		has_no_mirror |= list[i].condition == VOLUME_NO_MIRROR;
	}
	free(list);
	return shared_disk_hangs && has_no_mirror;
}

void outage_watch_hangs(struct configd *configd)
{
	if (configd->is_private || !configd->cluster.member || configd->cluster.settled) {
		return;
	}
	for (const struct group *group = TAILQ_FIRST(&configd->groups); group != NULL;
	     group = TAILQ_NEXT(group, next)) {
		if (group->config != NULL && last_mirror_hangs(group)) {
			clust_tell_disks_hang(configd->clust);
		}
	}
}
