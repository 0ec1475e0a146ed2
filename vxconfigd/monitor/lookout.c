// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Each node scans its disks periodically while a group is imported (T14, D27):
 *
 *   vxiod of this node runs without them, or had them somewhere else -> it is told where they are
 *   a group is disabled, and this node sees more than before          -> it asks for a new view
 *   a group is disabled, and one of its disks has refused a write     -> the master asks for a new view (D48)
 *   a group is disabled, and another member sees more than the master -> the master asks for that one (sight.h)
 *   the master before is gone, and a member sees more than the new one -> the same
 *   a group has fewer copies of its configuration than it wants       -> the master places them anew (D23)
 *   the master does not see most copies of a group any more           -> it asks for a new view (D23)
 *   the master does not see a disk any more                           -> it may be gone for all (gone.h)
 */
#include "vxconfigd/monitor/lookout.h"

#include <string.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_exports.h"
#include "vxconfigd/group/exports.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/group/disk_access.h"
#include "vxconfigd/group/private.h"
#include "vxconfigd/monitor/sight.h"
#include "vxconfigd/monitor/background.h"
#include "vxconfigd/group/group_history.h"

static bool lookout_knows(const struct configd *configd, const char *diskid)
{
	for (size_t i = 0; i < configd->monitor_context->noted_disks; i++) {
		if (strcmp(configd->monitor_context->noted_disk[i], diskid) == 0) {
			return true;
		}
	}
	return false;
}

/* Is there a disk that was not seen when they were looked at last? */
static bool lookout_finds(const struct configd *configd)
{
	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);

		if (disk->error == 0 && !lookout_knows(configd, disk->label.diskid)) {
			return true;
		}
	}
	return false;
}

void lookout_note(struct configd *configd)
{
	size_t count = disk_count(configd->disks);

	configd->monitor_context->noted_disk = proto_grow(configd->monitor_context->noted_disk, count, sizeof(configd->monitor_context->noted_disk[0]));
	configd->monitor_context->noted_disks = 0;
	for (size_t i = 0; i < count; i++) {
		const struct disk *disk = disk_at(configd->disks, i);

		if (disk->error == 0) {
			memcpy(configd->monitor_context->noted_disk[configd->monitor_context->noted_disks++], disk->label.diskid, DISK_ID_SIZE);
		}
	}
}

static void lookout_tell(struct configd *configd)
{
	struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		group_find_disks(group);
	}
	group_claims_update(configd);
	exports_update(configd);
	disk_access_report(configd);
	lookout_note(configd);
}

/* D48: only a write shows that a disk accepts writes again, and a disabled group is written only for a new view. */
static bool lookout_retries_writes(const struct group *group)
{
	struct disk_set *disks = group->configd->disks;
	uint64_t wait_ms = UINT64_MAX;

	if (group->gone || group->state != GROUP_DISABLED || group->config == NULL || LIFE_MUTANT(D48_RETRY) ||
	    !cview_is_master(&group->configd->cluster)) {
		return false;
	}
	for (size_t i = 0; i < group->config->n_dm; i++) {
		const char *diskid = group->config->dm[i]->diskid;
		const struct disk *disk = disk_by_id(disks, diskid);

		if (disk_is_full(disks, diskid) && !LIFE_MUTANT(D59_RETRY)) {
			wait_ms = VX_POOL_RETRY_MS;
		} else if (disk != NULL && !disk_is_writable(disks, diskid) && wait_ms == UINT64_MAX) {
			wait_ms = VX_REFUSAL_RETRY_MS;
		}
	}
	return clock_ms() - group->disabled_ms >= wait_ms;
}

/* more: disks were found that were not seen before. */
static void lookout_decide(struct configd *configd, bool more)
{
	const struct group *group;
	bool disabled = false;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		disabled = disabled || (!group->gone && group->state == GROUP_DISABLED);
		if (group->loaded && configd->cluster.settled && private_is_taken_over(configd, group->dgid)) {
			clust_ask_view(configd->clust, "a private disk group has another owner");
		} else if (configd->is_private && group->loaded && group->config != NULL) {
			group_lease_regain(configd, group->config);
		}
		more = more || (group->lacks_leases && clock_ms() >= configd->monitor_context->bid_again_ms);
		more = more || lookout_retries_writes(group);
		if (!group->gone && group->state == GROUP_ENABLED && cview_is_master(&configd->cluster) &&
		    exports_have_moved(configd, group->config)) { /* T29 */
			clust_ask_view(configd->clust, "another node exports a disk of a disk group now");
		}
	}
	gone_looked(configd);
	if (more && disabled && configd->cluster.settled) {
		configd->monitor_context->bid_again_ms = clock_ms() + VX_LOOKOUT_MS;
		clust_ask_view(configd->clust, "a disabled disk group is looked at again");
	}
	if (cview_is_master(&configd->cluster)) {
		group_history_update_labels(configd);
		background_after_scan(configd);
	}
}

/* A reconfiguration looks for itself, and what it decides is by that look: what is seen meanwhile is found again. */
static bool lookout_waits(const struct configd *configd)
{
	return configd->cluster.member && !cview_is_settled(&configd->cluster);
}

static void lookout_use_in(struct configd *configd)
{
	if (configd != NULL && !lookout_waits(configd)) {
		lookout_tell(configd);
		lookout_decide(configd, true);
	}
}

void lookout_use(struct configd *configd)
{
	lookout_use_in(configd);
	lookout_use_in(configd->sibling);
}

static void lookout_on_scanned(void *ctx)
{
	struct configd *configd = ctx;
	bool more = lookout_finds(configd);

	if (lookout_waits(configd)) {
		return;
	}
	lookout_tell(configd);
	lookout_decide(configd, more);
}

static void lookout_on_time(void *ctx);

static void lookout_in(struct configd *configd, uint32_t ms)
{
	loop_timer_set(configd->loop, &configd->monitor_context->lookout_timer, ms, lookout_on_time, configd);
}

static void lookout_on_time(void *ctx)
{
	struct configd *configd = ctx;
	bool waits = lookout_waits(configd), asked = !waits && sight_prefer(configd);

	if (!waits && !asked && (!TAILQ_EMPTY(&configd->groups) || (!configd->is_private && disk_set_has_exports(configd->disks)))) {
		disk_scan(configd->disks, lookout_on_scanned, configd);
	}
	lookout_in(configd, asked ? VX_SIGHT_AGAIN_MS : VX_LOOKOUT_MS);
}

void lookout_start(struct configd *configd)
{
	lookout_in(configd, VX_LOOKOUT_MS);
}

void lookout_soon(struct configd *configd)
{
	lookout_in(configd, VX_LOOKOUT_SOON_MS);
}

void monitor_context_create(struct configd *configd)
{
	configd->monitor_context = record_alloc(1, sizeof(*configd->monitor_context));
}
