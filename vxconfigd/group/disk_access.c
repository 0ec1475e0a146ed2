// SPDX-License-Identifier: GPL-2.0-or-later
/* The members report to each other which disks they cannot access. */
#include "vxconfigd/group/disk_access.h"

#include <string.h>

#include "base/model/records.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/feature.h"

static Vx__DiskAccess *access_make(struct configd *configd)
{
	Vx__DiskAccess *report = PROTO_NEW(vx__disk_access, Vx__DiskAccess);
	const struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (group->gone || group->config == NULL) {
			continue;
		}
		PROTO_ADD(report->dgid, report->n_dgid, proto_string(group->dgid));
		for_each_disk (dm, group->config) {
			if (!disk_is_seen(configd->disks, dm->diskid)) {
				PROTO_ADD(report->missing, report->n_missing,
					  proto_string(dm->diskid));
			}
		}
	}
	return report;
}

static bool access_is_new(struct cview *cluster, const Vx__DiskAccess *report)
{
	const struct peer *self = cview_peer(cluster, cluster->self);

	return self == NULL || self->access == NULL || !proto_equal(self->access, report);
}

/* A restarted vxconfigd has no reports, so the members repeat theirs while one misses a disk. */
static bool access_is_due(struct cview *cluster, const Vx__DiskAccess *report)
{
	bool due = access_is_new(cluster, report);

	for (size_t i = 0; i < cluster->peer_count; i++) {
		due |= cluster->peer[i].access != NULL && cluster->peer[i].access->n_missing > 0;
	}
	return due;
}

void disk_access_report(struct configd *configd)
{
	Vx__CfgMsg msg = VX__CFG_MSG__INIT;

	msg.body_case = VX__CFG_MSG__BODY_ACCESS;
	msg.access = access_make(configd);
	if (configd->cluster.open && msg.access->n_dgid > 0 &&
	    access_is_due(&configd->cluster, msg.access)) {
		(void)clust_send_config(configd->clust, &msg); /* the next scan reports again */
	}
	proto_free(msg.access);
}

void disk_access_receive(struct configd *configd, uint32_t from, const Vx__DiskAccess *report)
{
	struct peer *peer = cview_peer(&configd->cluster, from);

	if (peer != NULL) {
		if (peer->access == NULL && from == configd->cluster.self) {
			configd->cluster.reported_ms = clock_ms();
		}
		proto_free(peer->access);
		peer->access = proto_clone(report);
	}
	/* The sender needs this node's report too, which may not name a new group yet. */
	if (from != configd->cluster.self && report->n_missing > 0) {
		Vx__DiskAccess *own = access_make(configd);

		if (access_is_new(&configd->cluster, own)) {
			disk_access_report(configd);
		}
		proto_free(own);
	}
}

static bool access_lists(char *const *list, size_t count, const char *id)
{
	for (size_t i = 0; i < count; i++) {
		if (strcmp(list[i], id) == 0) {
			return true;
		}
	}
	return false;
}

bool disk_access_is_lost(const struct group *group, const char *diskid)
{
	const struct cview *cluster = &group->configd->cluster;
	bool all_report = cluster->view != NULL &&
			  protocol_has(cluster->view->protocol, FEATURE_DISK_REPORTS);
	bool lost = false;

	for (size_t i = 0; i < cluster->peer_count; i++) {
		const Vx__DiskAccess *report = cluster->peer[i].access;

		if (report == NULL || !access_lists(report->dgid, report->n_dgid, group->dgid)) {
			if (all_report && cluster->peer[i].up) {
				return false;
			}
			continue;
		}
		if (!access_lists(report->missing, report->n_missing, diskid)) {
			return false;
		}
		lost = true;
	}
	return lost;
}

/* A node that misses a disk repeats its report at each scan, so a long silence is good news. */
Vx__PathState disk_access_of_peer(struct cview *cluster, const struct peer *peer,
				  const char *diskid)
{
	const struct peer *self = cview_peer(cluster, cluster->self);

	if (peer->up && peer->access != NULL) {
		return access_lists(peer->access->missing, peer->access->n_missing, diskid)
			       ? VX__PATH_STATE__PATH_DOWN
			       : VX__PATH_STATE__PATH_UP;
	}
	if (!peer->up || self == NULL || self->access == NULL ||
	    !protocol_has(cluster->view->protocol, FEATURE_DISK_REPORTS) ||
	    clock_ms() - cluster->reported_ms < VX_LOOKOUT_MS) {
		return VX__PATH_STATE__PATH_UNKNOWN;
	}
	return VX__PATH_STATE__PATH_UP;
}
