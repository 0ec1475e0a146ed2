// SPDX-License-Identifier: GPL-2.0-or-later
/* Has all members scan their disks, and brings the reach table up to date. */
#include "vxconfigd/monitor/reach_poll.h"

#include <stdlib.h>

#include "base/proto.h"
#include "vxconfigd/server/server.h"

struct reach_poll {
	struct configd *configd;
	uint64_t epoch, asked_ms;
	void (*done)(void *ctx, const struct reach_table *table);
	void *ctx;
};

/* A new view has brought newer reports of all members. */
static void poll_on_paths(void *ctx, const Vx__Reply *paths)
{
	struct reach_poll *poll = ctx;
	const struct disk_access *access = disk_access_of(poll->configd);

	if (access->epoch == poll->epoch) {
		disk_access_take_poll(poll->configd, paths, poll->asked_ms);
	}
	poll->done(poll->ctx, &access->table);
	free(poll);
}

void reach_poll(struct configd *configd, void (*done)(void *ctx, const struct reach_table *table),
		void *ctx)
{
	struct reach_poll *poll = record_alloc(1, sizeof(*poll));

	*poll = (struct reach_poll){ configd, disk_access_of(configd)->epoch, clock_ms(), done,
				     ctx };
	server_paths_internal(configd, poll_on_paths, poll);
}
