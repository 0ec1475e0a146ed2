// SPDX-License-Identifier: GPL-2.0-or-later
/* The I/O daemon as a whole: the objects by name, and what is counted for everybody. */
#include "volio/volume/iod.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "volio/link/cluster.h"
#include "volio/config/disk_claims.h"
#include "volio/volume/volume.h"

struct iod_group *iod_group(const struct iod *iod, const char *dgid)
{
	struct iod_group *group;

	LIST_FOREACH(group, &iod->groups, link)
	{
		if (strcmp(group->dgid, dgid) == 0) {
			return group;
		}
	}
	return NULL;
}

static struct volume *iod_find_volume(const struct iod *iod, const char *dgid, uint64_t rid,
				      bool leaving)
{
	const struct iod_group *group = iod_group(iod, dgid);
	struct volume *volume;

	if (group != NULL) {
		LIST_FOREACH(volume, &group->by_rid[rid % IOD_BUCKETS], rid_link)
		{
			if (volume->conf->rid == rid && volume_is_leaving(volume) == leaving) {
				return volume;
			}
		}
	}
	return NULL;
}

struct volume *iod_volume(const struct iod *iod, const char *dgid, uint64_t rid)
{
	return iod_find_volume(iod, dgid, rid, false);
}

struct volume *iod_volume_leaving(const struct iod *iod, const char *dgid, uint64_t rid)
{
	return iod_find_volume(iod, dgid, rid, true);
}

struct volume *iod_volume_by_name(const struct iod *iod, const char *group_name, const char *name)
{
	const struct iod_group *group;
	struct volume *volume;

	LIST_FOREACH(group, &iod->groups, link)
	{
		LIST_FOREACH(volume, &group->volumes, link)
		{
			if (strcmp(volume->conf->group, group_name) == 0 &&
			    strcmp(volume->conf->name, name) == 0 && !volume_is_leaving(volume)) {
				return volume;
			}
		}
	}
	return NULL;
}

bool iod_gate_is_open(const struct iod_group *group)
{
	return !group->shared || cluster_gate_is_open(group->iod->cluster);
}

uint32_t cluster_slot(const struct iod_group *group)
{
	return group->shared ? cluster_nid(group->iod->cluster) : 0;
}

uint32_t cluster_members(const struct iod_group *group, uint32_t out_member[VX_NODES_MAX])
{
	const Vx__View *view = cluster_view(group->iod->cluster);
	uint32_t count = 0;

	for (size_t i = 0;
	     group->shared && view != NULL && i < view->n_member && count < VX_NODES_MAX; i++) {
		out_member[count++] = view->member[i]->nodeid;
	}
	return count;
}

void iod_job_begin(struct iod *iod, bool shared)
{
	iod->shared_jobs += shared;
}

void iod_job_end(struct iod *iod, bool shared)
{
	if (shared) {
		assert(iod->shared_jobs > 0);
		if (--iod->shared_jobs == 0) {
			cluster_poke(iod->cluster);
		}
	}
}

bool iod_is_clean(const struct iod *iod)
{
	const struct iod_group *group;

	LIST_FOREACH(group, &iod->groups, link)
	{
		if (group->shared && !LIST_EMPTY(&group->volumes)) {
			return false;
		}
	}
	return true;
}

static bool iod_uses_path(void *ctx, const char *path)
{
	const struct iod *iod = ctx;
	const struct iodisk *disk;

	LIST_FOREACH(disk, &iod->disks.list, link)
	{
		if (strcmp(disk->path, path) == 0) {
			return true;
		}
	}
	return false;
}

void iod_release_claims(struct iod *iod)
{
	if (iod->disk_claims != NULL) {
		disk_claims_retain(iod->disk_claims, iod_uses_path, iod);
	}
}

static void iod_run_nothing(struct lane_call *call)
{
	lane_call_end(call, 0);
}

static void iod_free_call(struct lane_call *call)
{
	free(call);
}

void iod_set_lease(struct iod *iod, uint64_t until_us)
{
	for (unsigned int i = 0; i < iod->lanes; i++) {
		if (atomic_exchange(&iod->lane[i]->lease_until_us, until_us) <= clock_us()) { /* its thread may be asleep */
			struct lane_call *call = record_alloc(1, sizeof(*call));

			*call = (struct lane_call){ .lane = iod->lane[i], .run = iod_run_nothing, .done = iod_free_call };
			lane_call_send(call);
		}
	}
}

bool iod_has_lease(const struct iod *iod)
{
	return clock_us() < iod->lane[0]->lease_until_us;
}

void iod_set_stall(struct iod *iod, uint32_t stall_ms)
{
	iod->stall_ms = stall_ms;
	for (unsigned int i = 0; i < iod->lanes; i++) {
		iod->lane[i]->stall_ms = stall_ms;
	}
}
