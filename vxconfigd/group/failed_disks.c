// SPDX-License-Identifier: GPL-2.0-or-later
/* The disks of a group that no node can access, until the records say so (V58). */
#include "vxconfigd/group/failed_disks.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/follow.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/setback.h"
#include "vxconfigd/metadata/volume/losses.h"

bool report_has_path(const Vx__IodReport *report, const char *diskid)
{
	for (size_t i = 0; report != NULL && i < report->n_path; i++) {
		if (strcmp(report->path[i]->diskid, diskid) == 0) {
			return true;
		}
	}
	return false;
}

bool gone_is_reached(const Vx__Reply *paths, const char *diskid)
{
	for (size_t i = 0; i < paths->n_node; i++) {
		if (report_has_path(paths->node[i]->io, diskid)) {
			return true;
		}
	}
	return false;
}

bool gone_matters(const struct group *group, bool (*is_seen)(void *ctx, const char *diskid),
		  void *ctx)
{
	Vx__Config *config = proto_clone(group->config);
	bool changed = losses_distrust(config, is_seen, ctx);

	proto_free(config);
	return changed;
}

bool gone_is_trusted(void *ctx, const char *diskid)
{
	const struct gone_note *note = ctx;

	for (size_t i = 0; i < note->count; i++) {
		if (strcmp(note->diskid[i], diskid) == 0) {
			return false;
		}
	}
	return true;
}

void gone_forget(struct gone_note *note)
{
	while (note->count > 0) {
		free(note->diskid[--note->count]);
	}
	free(note->diskid);
	note->diskid = NULL;
}

void gone_review(struct group *group)
{
	if (group->lost.count > 0 &&
	    (group->config == NULL || !gone_matters(group, gone_is_trusted, &group->lost))) {
		gone_forget(&group->lost);
	}
}

void gone_add(struct gone_note *note, const char *diskid)
{
	if (gone_is_trusted(note, diskid)) {
		PROTO_ADD(note->diskid, note->count, proto_string(diskid));
	}
}

void gone_tell(const struct group *group, Vx__GroupState *state)
{
	for (size_t i = 0; i < group->lost.count; i++) {
		PROTO_ADD(state->lost, state->n_lost, proto_string(group->lost.diskid[i]));
	}
	for (size_t i = 0; i < group->missed.count; i++) {
		PROTO_ADD(state->missed, state->n_missed, proto_string(group->missed.diskid[i]));
	}
}

void gone_hear(struct configd *configd, const Vx__CfgState *state)
{
	struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		const Vx__GroupState *reported = exchange_find(state, group->dgid);

		if (reported == NULL || reported->n_lost == 0) {
			continue;
		}
		for (size_t i = 0; i < reported->n_lost; i++) {
			gone_add(&group->lost, reported->lost[i]);
		}
		gone_review(group);
	}
}

/* ---- disks that have failed while the view was closed ---- */

static bool state_has_missed(const Vx__GroupState *state, const char *diskid)
{
	const struct gone_note missed = { .diskid = state->missed, .count = state->n_missed };

	return !gone_is_trusted((void *)&missed, diskid);
}

/* Only its host lists an exported disk. */
static bool members_have_missed(const struct cview *cluster, const char *dgid, const Vx__Dm *dm)
{
	size_t watchers = 0, misses = 0;

	for (size_t i = 0; i < cluster->peer_count; i++) {
		const Vx__CfgState *all = cluster->peer[i].state;
		const Vx__GroupState *state = all != NULL ? exchange_find(all, dgid) : NULL;

		if (state != NULL && state->loaded) {
			watchers++;
			misses += state_has_missed(state, dm->diskid);
		}
	}
	return misses > 0 && (misses == watchers || dm->host[0] != '\0');
}

void gone_detach_missed(struct configd *configd, Vx__Config *config)
{
	struct gone_note failed = { 0 };

	for_each_disk (dm, config) {
		if (members_have_missed(&configd->cluster, config->dg->dgid, dm)) {
			gone_add(&failed, dm->diskid);
		}
	}
	if (failed.count == 0) {
		return;
	}

	Vx__Config *before = proto_clone(config), *trial = proto_clone(config);

	if (losses_distrust(trial, gone_is_trusted, &failed)) {
		log_warning(
			"dg=%s %zu of its disks failed during the reconfiguration: the plexes on "
			"them are detached",
			config->dg->name, failed.count);
		/* The last mirror that can be accessed must stay. */
		for_each_disk (dm, config) {
			if (!disk_is_seen(configd->disks, dm->diskid)) {
				gone_add(&failed, dm->diskid);
			}
		}
		(void)losses_distrust(config, gone_is_trusted, &failed);
		config_follow(before, config);
	}
	proto_free(trial);
	proto_free(before);
	gone_forget(&failed);
}

/* ---- disks that were rolled back while nobody ran the group (D25) ---- */

struct opening {
	const struct disk_set *disks;
	const Vx__Config *config;
	struct disk_stamp stamp;
};

static const struct disk_stamp *opening_stamp_of(void *ctx, const char *diskid)
{
	struct opening *opening = ctx;
	const struct disk *disk = disk_by_id(opening->disks, diskid);

	if (disk == NULL) {
		return NULL;
	}

	const struct heartbeat listed = disk_heartbeat_listed(
		opening->disks, disk, config_dm_disk(opening->config, diskid)->rid);

	opening->stamp = disk->label.stamp;
	if (heartbeat_is_behind(disk->heartbeat, listed) && !LIFE_MUTANT(D25_HEARTBEAT)) {
		opening->stamp.doubt_rid = MAX(opening->stamp.doubt_rid, opening->config->next_rid);
	}
	return &opening->stamp;
}

void gone_detach_stale(struct configd *configd, Vx__Config *config)
{
	(void)setback_open(config, opening_stamp_of,
			   &(struct opening){ .disks = configd->disks, .config = config });
}
