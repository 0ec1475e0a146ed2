// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the users of the block devices, and what their page caches hold. */
#include "volio/front/block_device.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/array.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/front/block_users.h"
#include "volio/link/cluster.h"
#include "volio/os/users.h"

/* ---- the users of all devices ---- */

struct block_look {
	struct worker_job job;
	struct block_front *front;
	struct gather *gather;
	char (*anchor)[BLOCK_PATH_MAX]; /* of each user; "": its device is not probed */
	size_t count;
	struct user user[];
};

static void block_look_run(struct worker_job *job)
{
	struct block_look *look = (struct block_look *)job;

	users_find(look->user, look->count, USERS_OPENS, nullptr);
	block_users_probe(look->user, look->anchor, look->count);
}

/* A detached device that the kernel still keeps has a user, even if /proc shows none. */
static void block_looked(struct worker_job *job)
{
	struct block_look *look = (struct block_look *)job;
	struct opens *opens = &look->front->iod->opens;
	const struct block_device *device;

	LIST_FOREACH(device, &look->front->devices, link)
	{
		for (size_t i = 0; job->error == 0 && i < look->count; i++) {
			const struct user *user = &look->user[i];
			bool hidden = user->who[0] == '\0' && !device->attached;

			if (device->volume != NULL && device->nodes.device == user->device) {
				opens_use(opens, device->volume, user->pid,
					  hidden ? BLOCK_USER_HIDDEN : user->who);
			}
		}
	}
	gather_end(look->gather, job->error, "too many jobs wait");
	free(look->anchor);
	free(look);
}

static bool block_is_to_be_lost(const struct block_device *device, const Vx__IodQuery *query)
{
	if (query == NULL || !block_is_held(device) ||
	    strcmp(device->volume->group->dgid, query->dgid) != 0) {
		return false;
	}
	return ARRAY_HAS(query->losing_rid, query->n_losing_rid, device->volume->conf->rid);
}

void block_look(void *state, const Vx__IodQuery *query, struct gather *gather)
{
	struct block_front *front = state;
	const struct block_device *device;
	struct block_look *look;
	size_t count = 0;

	LIST_FOREACH(device, &front->devices, link)
	{
		count += device->volume != NULL && device->nodes.device != 0;
	}
	if (count == 0) {
		return;
	}
	look = record_alloc(1, sizeof(*look) + count * sizeof(look->user[0]));
	look->anchor = record_alloc(count, BLOCK_PATH_MAX);
	look->front = front;
	look->gather = gather;
	LIST_FOREACH(device, &front->devices, link)
	{
		if (device->volume != NULL && device->nodes.device != 0) {
			if (block_is_to_be_lost(device, query)) {
				memcpy(look->anchor[look->count], device->nodes.anchor,
				       BLOCK_PATH_MAX);
			}
			look->user[look->count++].device = device->nodes.device;
		}
	}
	look->job.run = block_look_run;
	look->job.done = block_looked;
	gather_add(gather);
	worker_submit(front->iod->worker, "", &look->job);
}

static void block_leave_looked(struct gather *gather)
{
	struct block_front *front = gather->ctx;

	free(gather);
	if (cluster_is_leaving(front->iod->cluster)) {
		loop_timer_set(front->iod->loop, &front->timer, VX_BLOCK_LOOK_MS, block_on_leave,
			       front);
	}
}

void block_on_leave(void *ctx)
{
	struct block_front *front = ctx;
	struct gather *gather = record_alloc(1, sizeof(*gather));

	gather_begin(gather, block_leave_looked, front);
	block_look(front, NULL, gather);
	gather_end(gather, 0, NULL);
}

/* ---- V68: the user of one device ---- */

struct block_probe {
	struct worker_job job;
	struct volume *volume; /* the caller keeps it alive */
	struct gather *gather;
	struct user user;
	char anchor[BLOCK_PATH_MAX];
	enum front_cache_step step; /* of block_cache() */
	int error;
};

static void block_probe_run(struct worker_job *job)
{
	struct block_probe *probe = (struct block_probe *)job;

	users_find(&probe->user, 1, USERS_OPENS, nullptr);
	block_users_probe(&probe->user, &probe->anchor, 1);
	/* Without its anchor the device is detached, and only a user keeps it. */
	if (probe->user.who[0] == '\0' && access(probe->anchor, F_OK) != 0) {
		snprintf(probe->user.who, sizeof(probe->user.who), BLOCK_USER_HIDDEN);
	}
	/* V101: a mapping or udev may still keep pages in the cache. */
	if (probe->user.who[0] == '\0') {
		probe->error = block_users_call(probe->anchor, LOOP_CACHE_PURGE);
	}
}

static bool step_finds_user(enum front_cache_step step)
{
	return step != FRONT_CACHE_DIRTY && step != FRONT_CACHE_CLAIM;
}

static void block_cache_run(struct worker_job *job)
{
	struct block_probe *probe = (struct block_probe *)job;
	static const enum loop_verb verbs[] = { [FRONT_CACHE_INSPECT] = LOOP_CACHE_INSPECT,
						[FRONT_CACHE_DIRTY] = LOOP_CACHE_INSPECT,
						[FRONT_CACHE_CLAIM] = LOOP_CACHE_CLAIM,
						[FRONT_CACHE_PURGE] = LOOP_CACHE_PURGE };

	if (probe->step != FRONT_CACHE_USERS) {
		probe->error = block_users_call(probe->anchor, verbs[probe->step]);
	}
	if (step_finds_user(probe->step)) {
		users_find(&probe->user, 1, USERS_OPENS, nullptr);
	}
}

static void block_probed(struct worker_job *job)
{
	struct block_probe *probe = (struct block_probe *)job;

	if (job->error == 0 && step_finds_user(probe->step)) {
		opens_use(&probe->volume->group->iod->opens, probe->volume, probe->user.pid,
			  probe->user.who);
	}
	gather_end(probe->gather, job->error != 0 ? job->error : probe->error,
		   "its users or its cache are not known");
	free(probe);
}

static void block_probe_submit(const struct block_device *device,
			       void (*run)(struct worker_job *job), enum front_cache_step step,
			       struct gather *gather)
{
	struct block_probe *probe;

	if (!block_is_held(device)) {
		return;
	}
	probe = record_alloc(1, sizeof(*probe));
	probe->volume = device->volume;
	probe->gather = gather;
	probe->user.device = device->nodes.device;
	memcpy(probe->anchor, device->nodes.anchor, sizeof(probe->anchor));
	probe->step = step;
	probe->job.run = run;
	probe->job.done = block_probed;
	gather_add(gather);
	worker_submit(device->front->iod->worker, "", &probe->job);
}

void block_find_user(void *device, struct gather *gather)
{
	block_probe_submit(device, block_probe_run, FRONT_CACHE_PURGE, gather);
}

void block_cache(void *what, enum front_cache_step step, struct gather *gather)
{
	const struct block_device *device = what;

	/* Until the device has a number, only the kernel reads it, for a partition table. */
	if (device->nodes.device != 0) {
		block_probe_submit(device, block_cache_run, step, gather);
	}
}
