// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V238: a volume of an earlier release becomes exclusive if it holds a file system for one host.
 * The search is no part of a request, so a disk that hangs holds up no change.
 */
#include "vxconfigd/monitor/undeclared.h"

#include <stdlib.h>

#include "base/device/file_systems.h"
#include "base/errors.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/api/feature.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/record_search.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/sharing.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/internal.h"

/* A program that reads a volume for a moment does not share it. */
constexpr unsigned int REFUSALS_MAX = 3;
constexpr unsigned int REFUSAL_PAUSE_MS = 2000;

struct examination {
	struct configd *configd;
	char *dgid;
	uint64_t vol_rid;
	unsigned int refusals;
};

/* During a rolling upgrade, a node that shares a volume may be away. */
static bool group_is_ready(const struct group *group)
{
	const struct configd *configd = group->configd;

	return cview_is_master(&configd->cluster) && configd->cluster.settled &&
	       (protocol_has(configd->cluster.view->protocol, FEATURE_SOLE_USER) ||
		LIFE_MUTANT(V238_PROTOCOL)) &&
	       !group->gone && group->state == GROUP_ENABLED && group->config != nullptr &&
	       group->config->dg->shared;
}

static const Vx__Vol *volume_after(const struct group *group, uint64_t rid)
{
	for (size_t i = 0; group != nullptr && group_is_ready(group) && i < group->config->n_vol;
	     i++) {
		const Vx__Vol *vol = group->config->vol[i];

		if (vol->rid > rid && sharing_is_undeclared(vol) && !vol->is_examined) {
			return vol;
		}
	}
	return nullptr;
}

static void examine_next(struct examination *examination);

static void examination_submit(struct examination *examination, enum internal_verb verb,
			       internal_answered *answered)
{
	const struct group *group = group_find(examination->configd, examination->dgid);
	const Vx__Vol *vol = volume_after(group, examination->vol_rid - 1);

	if (vol != nullptr && vol->rid == examination->vol_rid) {
		internal_submit_record(group, verb, vol->rid, vol->name, nullptr, 0, nullptr,
				       answered, examination);
	} else {
		examine_next(examination);
	}
}

static void examination_on_kept(void *ctx, const Vx__Reply *)
{
	examine_next(ctx);
}

static void examination_on_changed(void *ctx, const Vx__Reply *reply);

static void examination_change(void *ctx)
{
	examination_submit(ctx, INTERNAL_MAKE_EXCLUSIVE, examination_on_changed);
}

/* VX_E_OPEN means that several nodes use it. After any other failure, the next round tries again.
 */
static void examination_on_changed(void *ctx, const Vx__Reply *reply)
{
	struct examination *examination = ctx;
	struct configd *configd = examination->configd;

	if (reply->exit_code != vx_exit_code(-VX_E_OPEN) || LIFE_MUTANT(V238_ONCE)) {
		examine_next(examination);
	} else if (++examination->refusals < REFUSALS_MAX) {
		loop_timer_set(configd->loop, &configd->monitor_context->examination_timer,
			       REFUSAL_PAUSE_MS, examination_change, examination);
	} else {
		examination_submit(examination, INTERNAL_KEEP_SHARED, examination_on_kept);
	}
}

static void examination_on_searched(void *ctx, int error, const struct disk_content *content)
{
	if (error != 0) {
		examine_next(ctx);
	} else if (file_system_is_for_one_host(content->type)) {
		examination_change(ctx);
	} else {
		examination_submit(ctx, INTERNAL_KEEP_SHARED, examination_on_kept);
	}
}

static void examination_on_turn(void *ctx)
{
	struct examination *examination = ctx;
	const struct group *group = group_find(examination->configd, examination->dgid);
	const Vx__Vol *vol = volume_after(group, examination->vol_rid);

	if (vol == nullptr) {
		examination->configd->monitor_context->is_examining = false;
		free(examination->dgid);
		free(examination);
		return;
	}
	examination->vol_rid = vol->rid;
	examination->refusals = 0;
	/* The plexes of a linked volume may lack its data. Its source has the same kind of data. */
	if (vol->link != nullptr) {
		vol = config_vol_rid(group->config, vol->snapshot_of ?: vol->link->source_rid)
			      ?: vol;
	}
	record_search(group, vol->rid, examination_on_searched, examination);
}

/* A search or a request may end before its call has returned. */
static void examine_next(struct examination *examination)
{
	struct configd *configd = examination->configd;

	loop_timer_set(configd->loop, &configd->monitor_context->examination_timer, 0,
		       examination_on_turn, examination);
}

bool undeclared_are_due(const struct group *group)
{
	return !group->configd->monitor_context->is_examining && volume_after(group, 0) != nullptr;
}

void undeclared_examine(const struct group *group)
{
	struct examination *examination = record_alloc(1, sizeof(*examination));

	*examination = (struct examination){ .configd = group->configd,
					     .dgid = proto_string(group->dgid) };
	group->configd->monitor_context->is_examining = true;
	examine_next(examination);
}
