// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V238: a volume of an earlier release becomes exclusive if it holds a file system for one host.
 * The search is no part of a request, so a disk that hangs holds up no change.
 */
#include "vxconfigd/monitor/undeclared.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/device/file_systems.h"
#include "base/errors.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/feature.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/record_search.h"
#include "vxconfigd/link/iod_link.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/sharing.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/internal.h"
#include "vxconfigd/server/server.h"

/* A program that reads a volume for a moment does not share it. */
constexpr unsigned int REFUSALS_MAX = 3;
constexpr unsigned int REFUSAL_PAUSE_MS = 2000;

struct examination {
	struct configd *configd;
	char *dgid;
	uint64_t vol_rid;
	unsigned int refusals;
};

static bool group_runs_shared(const struct group *group)
{
	return group != nullptr && group->configd->cluster.settled && !group->gone &&
	       group->state == GROUP_ENABLED && group->config != nullptr &&
	       group->config->dg->shared;
}

/* During a rolling upgrade, a node that shares a volume may be away. */
static bool group_is_ready(const struct group *group)
{
	const struct configd *configd = group->configd;

	return cview_is_master(&configd->cluster) && group_runs_shared(group) &&
	       (protocol_has(configd->cluster.view->protocol, FEATURE_SOLE_USER) ||
		LIFE_MUTANT(V238_PROTOCOL));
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

/* ---- what this node has mounted ---- */

static void mount_on_changed(void *ctx, const Vx__Reply *reply)
{
	struct configd *configd = ctx;

	configd->monitor_context->mounts_again_ms =
		reply->exit_code == 0 ? 0 : clock_ms() + VX_BACKGROUND_AGAIN_MS;
}

/* It is the administrator's command, which a master of release 0.6.0 knows too. */
static void mount_declare(const struct group *group, const Vx__Vol *vol)
{
	Vx__Attr attr = VX__ATTR__INIT;
	Vx__Request request = VX__REQUEST__INIT;
	char line[VX_REASON_MAX];

	snprintf(line, sizeof(line), CONFIGD_NAME " makeexclusive %s, which is mounted", vol->name);
	attr.key = "exclusive";
	attr.value = "on";
	request.tool = "vxvol";
	request.verb = "set";
	request.group = (char *)group->name;
	request.operand = (char *[]){ vol->name };
	request.attr = (Vx__Attr *[]){ &attr };
	request.n_operand = request.n_attr = 1;
	request.compat = 2;
	request.node = group->configd->cluster.node;
	request.command_line = line;
	server_change_internal(group->configd, &request, mount_on_changed, group->configd);
}

/* The volumes take turns, so that one which is refused holds up no other. */
static void mounts_on_listed(void *ctx, int error, const char *, const Vx__Ipc *answer)
{
	struct configd *configd = ctx;
	struct monitor_context *monitor = configd->monitor_context;
	const bool is_listed = error == 0 && answer->body_case == VX__IPC__BODY_IOD_REPORT;
	const size_t count = is_listed ? answer->iod_report->n_mount : 0;

	for (size_t i = 0; i < count; i++) {
		const Vx__VolumeMount *mount =
			answer->iod_report->mount[monitor->mounts_turn++ % count];
		const struct group *group = group_find(configd, mount->dgid);
		const Vx__Vol *vol = group_runs_shared(group)
					     ? config_vol_rid(group->config, mount->vol_rid)
					     : nullptr;

		/* Other nodes may use the other partitions. */
		if (vol != nullptr && sharing_is_undeclared(vol) && !mount->read_only &&
		    mount->start == 0 && !file_system_is_for_clusters(mount->type)) {
			mount_declare(group, vol);
			return;
		}
	}
	monitor->mounts_again_ms = 0;
}

void undeclared_watch_mounts(struct configd *configd)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	for (const struct group *group = TAILQ_FIRST(&configd->groups); group != nullptr;
	     group = TAILQ_NEXT(group, next)) {
		for (size_t i = 0; group_runs_shared(group) && i < group->config->n_vol; i++) {
			query.mounts |= sharing_is_undeclared(group->config->vol[i]);
		}
	}
	if (query.mounts && clock_ms() >= configd->monitor_context->mounts_again_ms &&
	    !LIFE_MUTANT(V238_MOUNT)) {
		configd->monitor_context->mounts_again_ms = UINT64_MAX;
		msg.body_case = VX__IPC__BODY_IOD_QUERY;
		msg.iod_query = &query;
		iod_call(configd->iod, &msg, mounts_on_listed, configd);
	}
}
