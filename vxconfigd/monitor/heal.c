// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The clock of healing. Once a second every member notes which disks hold failed plexes, so that a
 * new master knows for how long a disk has been dead. The master also writes the heartbeats, and
 * begins a pass of repairs (heal_pass.c).
 */
#include "vxconfigd/monitor/heal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/failing_reason.h"
#include "vxconfigd/group/disk_access.h"
#include "vxconfigd/metadata/handover.h"
#include "vxconfigd/metadata/volume/reattach.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/heal_group.h"
#include "vxconfigd/monitor/internal.h"
#include "vxconfigd/monitor/outage.h"
#include "vxconfigd/monitor/background.h"
#include "vxconfigd/server/server.h"

struct heal {
	struct heal_settings settings;
	LIST_HEAD(, heal_group) groups;
	struct loop_timer timer;
	uint64_t epoch, members; /* of the view at the last tick */
};

static bool node_leads(const struct configd *configd)
{
	const struct cview *cluster = &configd->cluster;

	return cview_is_master(cluster) && !configd->leaving;
}

struct group *heal_group_mastered(const struct heal_group *heal)
{
	struct configd *configd = heal->configd;
	struct group *group = group_find(configd, heal->dgid);

	if (!node_leads(configd) || !cview_is_settled(&configd->cluster) || !configd->enabled ||
	    group == NULL || group->gone || group->state != GROUP_ENABLED) {
		return NULL;
	}
	return group;
}

struct heal_entry *heal_group_disk(const struct heal_group *heal, const char *diskid)
{
	for (size_t i = 0; i < heal->disk_count; i++) {
		if (strcmp(heal->disk[i].diskid, diskid) == 0) {
			return &heal->disk[i];
		}
	}
	return NULL;
}

bool heal_wants_plex(const Vx__Config *config, const Vx__Plex *plex)
{
	return plex != NULL && plex_has_failed(plex) &&
	       volume_is_started(plex_volume(config, plex));
}

static struct heal_group *heal_find(const struct heal *all, const char *dgid)
{
	for (struct heal_group *heal = LIST_FIRST(&all->groups); heal != NULL;
	     heal = LIST_NEXT(heal, link)) {
		if (strcmp(heal->dgid, dgid) == 0) {
			return heal;
		}
	}
	return NULL;
}

int heal_plan(struct group *group, enum internal_verb verb, const Vx__Config *config,
	      const struct plan_env *env, struct plan **out_plan)
{
	const struct heal *all = group->configd->monitor_context->heal;
	struct heal_group *heal = all != NULL ? heal_find(all, group->dgid) : NULL;

	if (heal == NULL || heal->pass == NULL) {
		return -VX_E_STALE;
	}
	return heal_pass_plan(heal->pass, verb, config, env, out_plan);
}

/* Each tick asks this, so it reads only the plexes as long as none has failed. */
static void disks_mark_failed(const Vx__Config *config, struct heal_entry *list)
{
	bool has_failed_plex = false;

	for_each_plex (plex, config) {
		has_failed_plex |= heal_wants_plex(config, plex);
	}
	if (!has_failed_plex) {
		return;
	}
	for_each_subdisk (sd, config) {
		if (heal_wants_plex(config, subdisk_plex(config, sd))) {
			list[record_index(config, RECORD_DM, sd->dm_rid)].has_failed_plex = true;
		}
	}
}

static void disks_refresh(struct heal_group *heal, const struct group *group, uint64_t now_ms)
{
	const Vx__Config *config = group->config;
	struct heal_entry *list = record_alloc(config->n_dm + 1, sizeof(*list));

	disks_mark_failed(config, list);
	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];
		const bool has_kept_index =
			i < heal->disk_count && strcmp(heal->disk[i].diskid, dm->diskid) == 0;
		const struct heal_entry *old =
			has_kept_index ? &heal->disk[i] : heal_group_disk(heal, dm->diskid);
		struct heal_entry *disk = &list[i];

		snprintf(disk->diskid, sizeof(disk->diskid), "%s", dm->diskid);
		if (old != NULL) {
			disk->history = old->history;
			disk->backoff_logged = old->backoff_logged;
		}
		if (dm->handover != NULL &&
		    (old == NULL || old->handover != dm->handover->number)) {
			disk->history.reattaches = 0; /* T30: the last reattach has lasted. */
		}
		disk->handover = dm->handover != NULL ? dm->handover->number : 0;
		heal_disk_set_failing(&disk->history, failing_reason_of(dm), now_ms);
		if (!disk->has_failed_plex || dm->removed) {
			disk->has_failed_plex = false;
			heal_disk_set_healthy(&disk->history, now_ms);
		} else if (old == NULL || !old->has_failed_plex) {
			heal->failed_ms = heal->check_ms = now_ms;
			heal->obstacle[0] = '\0';
		} else if (!cview_is_master(&group->configd->cluster)) {
			heal_disk_follow(&disk->history, &disk_access_of(group->configd)->table,
					 disk->diskid, now_ms);
		}
	}
	free(heal->disk);
	heal->disk = list;
	heal->disk_count = config->n_dm;
}

/*
 * V78: a node that has left cannot report on its writes. So heartbeats count only as long as the
 * members stay the same, unless V193 applies. Returns false if they may have changed since the last
 * tick.
 */
static bool members_are_same(struct heal *all, const struct cview *cluster)
{
	uint64_t epoch = cluster->view->epoch, members = 0;

	for (size_t i = 0; i < cluster->view->n_member; i++) {
		members += cluster->view->member[i]->incarnation;
	}

	bool same = members == all->members && (epoch >> 8) - (all->epoch >> 8) <= 1;

	all->epoch = epoch;
	all->members = members;
	return same;
}

static void groups_add(struct heal *all, struct configd *configd)
{
	for (const struct group *group = TAILQ_FIRST(&configd->groups); group != NULL;
	     group = TAILQ_NEXT(group, next)) {
		if (!group->gone && group->config != NULL && heal_find(all, group->dgid) == NULL) {
			struct heal_group *heal = record_alloc(1, sizeof(*heal));

			heal->configd = configd;
			heal->settings = &all->settings;
			snprintf(heal->dgid, sizeof(heal->dgid), "%s", group->dgid);
			LIST_INSERT_HEAD(&all->groups, heal, link);
		}
	}
}

/* While a plex has failed, any disk may become its new place, so each is probed (V97). */
static bool repair_is_due(const struct heal_group *heal)
{
	for (size_t i = 0; i < heal->disk_count; i++) {
		if (heal->disk[i].has_failed_plex) {
			return true;
		}
	}
	return false;
}

/* T32. A refused start is repeated after a change of the configuration, or after a while. */
static void volumes_start_waiting(struct heal_group *heal, const struct group *group)
{
	const Vx__Config *config = group->config;

	if ((clock_ms() < heal->start_ms && config->seq == heal->start_seq) ||
	    server_host_is_leaving(heal->configd)) {
		return;
	}
	for_each_volume (vol, config) {
		if (handover_volume_is_due(config, vol, disk_is_seen, heal->configd->disks)) {
			heal->start_ms = clock_ms() + VX_LOOKOUT_MS;
			heal->start_seq = config->seq;
			internal_for_group(group, INTERNAL_START);
			return;
		}
	}
}

static void group_tick(struct heal_group *heal, bool has_same_members)
{
	struct configd *configd = heal->configd;
	struct group *group = group_find(configd, heal->dgid);
	bool imported = group != NULL && !group->gone && group->config != NULL;
	bool is_fss = imported && group->config->dg->fss && !configd->is_private;

	/* A deport and an import may both lie between two ticks. */
	if (!imported || !group->was_ticked ||
	    (!is_fss && (!has_same_members || !node_leads(configd)))) {
		heartbeats_stop(&heal->heartbeats);
	}
	if (is_fss &&
	    !has_same_members) { /* V193. The nodes close a view at about the same time. */
		const uint64_t hold_ms =
			VX_FSS_HOLD_MS + clust_stall_ms(configd->clust) - VX_HEARTBEAT_MS;

		heal->members_ms = clock_ms();
		heal->held_ms = MAX(configd->cluster.closed_ms, hold_ms) - hold_ms;
	}
	if (!imported) {
		if (heal->pass == NULL) {
			LIST_REMOVE(heal, link);
			free(heal->disk);
			free(heal);
		}
		return;
	}
	group->was_ticked = true;
	disks_refresh(heal, group, clock_ms());
	if (heal_group_mastered(heal) == NULL) {
		if (is_fss && heal->settings->heartbeat && cview_is_settled(&configd->cluster) &&
		    !cview_is_master(&configd->cluster)) {
			heartbeats_watch(&heal->heartbeats, group);
		}
		return;
	}
	if (heal->settings->heartbeat) {
		heartbeats_write(&heal->heartbeats, group, repair_is_due(heal));
	}
	volumes_start_waiting(heal, group);
	if (heal->pass == NULL) {
		heal_pass_begin(heal, group);
	}
}

static void heal_on_time(void *ctx)
{
	struct configd *configd = ctx;
	struct heal *all = configd->monitor_context->heal;
	bool has_same_members =
		configd->cluster.view != NULL && members_are_same(all, &configd->cluster);
	struct heal_group *next;

	groups_add(all, configd);
	for (struct heal_group *heal = LIST_FIRST(&all->groups); heal != NULL; heal = next) {
		next = LIST_NEXT(heal, link);
		group_tick(heal, has_same_members);
	}
	background_on_tick(configd);
	gone_watch(configd);
	outage_watch_hangs(configd);
	loop_timer_set(configd->loop, &all->timer, VX_HEARTBEAT_MS, heal_on_time, configd);
}

void heal_start_waiting(struct configd *configd)
{
	struct heal *all = configd->monitor_context->heal;

	if (all == NULL) {
		return;
	}
	groups_add(all, configd);
	for (struct heal_group *heal = LIST_FIRST(&all->groups); heal != NULL;
	     heal = LIST_NEXT(heal, link)) {
		const struct group *group = heal_group_mastered(heal);

		if (group != NULL) {
			volumes_start_waiting(heal, group);
		}
	}
}

void heal_start(struct configd *configd)
{
	const char *healing = getenv("VXHA_HEALING");
	const struct conf *conf = configd->conf;

	if (healing != NULL && strcmp(healing, "off") == 0) {
		log_info("VXHA_HEALING=off: no heartbeats, reattach or hot relocation");
		return;
	}

	struct heal *all = record_alloc(1, sizeof(*all));

	all->settings = (struct heal_settings){
		.reattach = conf_get_bool(conf, CONF_auto_reattach),
		.heartbeat = conf_get_bool(conf, CONF_disk_heartbeat),
		.relocate = conf_get_bool(conf, CONF_hot_relocation),
		.relocation_delay_ms =
			UINT64_C(1000) * conf_get_number(conf, CONF_relocation_delay_s),
	};
	configd->monitor_context->heal = all;
	loop_timer_set(configd->loop, &all->timer, VX_HEARTBEAT_MS, heal_on_time, configd);
}
