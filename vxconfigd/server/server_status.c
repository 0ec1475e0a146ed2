// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Answers vxstatus from memory. It touches no disk and does not ask vxiod, so neither can delay it.
 *
 * The verb "brief" leaves the records out, and is cheap enough to be polled. The verb "ping" adds
 * which nodes answer, and what the other nodes have mounted.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/model/records.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/group/disk_access.h"
#include "vxconfigd/group/leaving.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/volume/redundancy.h"
#include "vxconfigd/server/server.h"

static void health_add_path(Vx__DiskHealth *health, const char *node, Vx__PathState state)
{
	Vx__NodePath *path = PROTO_NEW(vx__node_path, Vx__NodePath);

	proto_string_set(&path->node, node);
	path->state = state;
	PROTO_ADD(health->path, health->n_path, path);
}

static Vx__PathState local_path_state(const struct disk_set *disks, const char *diskid)
{
	if (disk_by_id(disks, diskid) != NULL) {
		return VX__PATH_STATE__PATH_UP;
	}
	for (size_t i = 0; i < disk_count(disks); i++) {
		const struct disk *disk = disk_at(disks, i);

		if (disk->error == -ETIMEDOUT && strcmp(disk->hung_id, diskid) == 0) {
			return VX__PATH_STATE__PATH_HUNG;
		}
	}
	return VX__PATH_STATE__PATH_DOWN;
}

static Vx__DiskHealth *disk_health(struct configd *configd, const Vx__Dm *dm)
{
	Vx__DiskHealth *health = PROTO_NEW(vx__disk_health, Vx__DiskHealth);
	const struct disk *disk = disk_by_id(configd->disks, dm->diskid);
	struct cview *cluster = &configd->cluster;
	const char *self = group_shared_configd(configd)->cluster.node;
	const struct disk *unused = disk == NULL ? disk_copy_of(configd->disks, dm->diskid) : NULL;

	health->has_other_history = unused != NULL && disk_is_of_other_history(unused);
	if (disk != NULL) {
		health->is_slow = clock_ms() < disk->slow_until_ms;
		proto_string_set(&health->device, disk->device);
		proto_string_set(&health->target, disk->target ?: "");
	}
	health_add_path(health, self[0] != '\0' ? self : configd->host,
			local_path_state(configd->disks, dm->diskid));
	for (size_t i = 0; i < cluster->peer_count; i++) {
		const struct peer *peer = &cluster->peer[i];

		if (peer->nodeid != cluster->self) {
			health_add_path(health, cview_name(cluster, peer->nodeid),
					disk_access_of_peer(configd, peer, dm->diskid));
		}
	}
	return health;
}

static void add_redundancy(Vx__GroupInfo *info, const Vx__Config *config)
{
	struct redundancy *redundancy = redundancy_of_volumes(config);

	for (size_t i = 0; i < config->n_vol; i++) {
		Vx__VolInfo *volume = PROTO_NEW(vx__vol_info, Vx__VolInfo);

		proto_string_set(&volume->redundancy, redundancy_word(redundancy[i].state));
		volume->mirrors = redundancy[i].plexes.mirrors;
		volume->mirrors_up_to_date = redundancy[i].plexes.mirrors_current;
		volume->logs = redundancy[i].plexes.logs;
		volume->logs_attached = redundancy[i].plexes.logs_attached;
		PROTO_ADD(info->vol, info->n_vol, volume);
	}
	free(redundancy);
}

static Vx__GroupInfo *group_status(struct group *group, bool records)
{
	Vx__GroupInfo *info = server_group_info(group, records);
	const Vx__Config *config = group->config;

	if (config == NULL) {
		return info;
	}
	info->config->epoch = config->epoch;
	info->config->seq = config->seq;
	for_each_disk (dm, config) {
		PROTO_ADD(info->health, info->n_health, disk_health(group->configd, dm));
	}
	if (records) {
		add_redundancy(info, config);
	}
	return info;
}

void server_status(struct ask *ask)
{
	const char *verb = ask->request->verb;
	Vx__Reply *reply = ask_reply_new();
	const struct peer *self = cview_peer(&ask->configd->cluster, ask->configd->cluster.self);
	struct group *group;

	/* A node is ready before it has read the groups of a new view. */
	reply->groups_pending =
		self == NULL || !self->ready || !cview_is_settled(&ask->configd->cluster);
	leaving_report_waits(ask->configd, reply);
	GROUP_FOREACH_ON_NODE(group, ask->configd)
	{
		if (!group->gone && group->state != GROUP_NEW) {
			PROTO_ADD(reply->group, reply->n_group,
				  group_status(group, strcmp(verb, "brief") != 0));
		}
	}
	if (strcmp(verb, "ping") == 0 && cview_is_settled(&ask->configd->cluster)) {
		server_io_ask(ask, reply);
	} else {
		ask_answer(ask, reply);
	}
}
