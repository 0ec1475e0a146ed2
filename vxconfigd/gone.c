// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Disks that no node sees any more (V58).
 *
 *   suspected -> the master looks -> ... until it sees the same twice -> all nodes look -> "gone" is planned
 */
#include "vxconfigd/gone.h"

#include <string.h>

#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/group.h"
#include "vxconfigd/internal.h"
#include "vxconfigd/losses.h"
#include "vxconfigd/server.h"

bool gone_is_reached(const Vx__Reply *paths, const char *diskid)
{
	for (size_t i = 0; i < paths->n_node; i++) {
		const Vx__IodReport *report = paths->node[i]->io;

		for (size_t k = 0; report != NULL && k < report->n_path; k++) {
			if (strcmp(report->path[k]->diskid, diskid) == 0) {
				return true;
			}
		}
	}
	return false;
}

bool gone_is_seen(void *ctx, const char *diskid)
{
	struct configd *configd = ctx;
	const struct gone *gone = &configd->gone;

	return disk_is_seen_or_hangs(configd->disks, diskid) || gone->paths == NULL ||
	       gone->epoch != cview_epoch(&configd->cluster) || gone_is_reached(gone->paths, diskid);
}

/* Would anything of it be detached for the disks that are not seen? */
static bool gone_matters(const struct group *group, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	Vx__Config *config;
	bool changed;

	if (group->gone || group->state == GROUP_DISABLED || !group_misses_disk(group)) {
		return false;
	}
	config = proto_clone(group->config);
	changed = losses_distrust(config, is_seen, ctx);
	proto_free(config);
	return changed;
}

static void gone_on_paths(struct configd *configd, const Vx__Reply *paths)
{
	const struct group *group;
	bool answered = paths->n_node > 0;

	for (size_t i = 0; i < paths->n_node; i++) { /* who did not may need the disk */
		answered = answered && paths->node[i]->io != NULL;
	}
	proto_free(configd->gone.paths);
	configd->gone.paths = answered ? proto_clone(paths) : NULL;
	configd->gone.epoch = cview_epoch(&configd->cluster);
	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (gone_matters(group, gone_is_seen, configd)) {
			internal_for_group(group, INTERNAL_GONE);
		}
	}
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
	struct gone *gone = &configd->gone;
	size_t seen = gone_count_seen(configd->disks);
	const struct group *group;
	bool matters = false;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		matters = matters || (seen > 0 && gone_matters(group, disk_is_seen_or_hangs, configd->disks));
	}
	if (matters && seen != gone->seen) {
		gone->seen = seen;
		loop_timer_set(configd->loop, &gone->timer, VX_GONE_MS, gone_on_time, configd);
		return;
	}
	gone->seen = 0;
	gone->looking = false;
	if (matters && cview_is_master(&configd->cluster) && cview_is_settled(&configd->cluster)) {
		server_paths_internal(configd, gone_on_paths);
	}
}

static void gone_on_time(void *ctx)
{
	struct configd *configd = ctx;

	disk_scan(configd->disks, gone_on_scanned, configd);
}

void gone_looked(struct configd *configd)
{
	if (!configd->gone.looking && cview_is_master(&configd->cluster)) {
		configd->gone.looking = true;
		gone_on_scanned(configd);
	}
}

void gone_suspect(struct configd *configd)
{
	if (!configd->gone.looking && cview_is_master(&configd->cluster)) {
		configd->gone.looking = true;
		loop_timer_set(configd->loop, &configd->gone.timer, 0, gone_on_time, configd);
	}
}
