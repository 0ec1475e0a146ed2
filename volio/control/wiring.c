// SPDX-License-Identifier: GPL-2.0-or-later
/* The ops tables of vxiod. */
#include "volio/control/wiring.h"

#include <errno.h>
#include <stdlib.h>

#include "volio/control/context.h"
#include "volio/control/freeze.h"
#include "volio/instant/instant.h"
#include "volio/link/cluster.h"
#include "volio/link/control.h"
#include "volio/net/network.h"
#include "volio/resync/bad_block.h"
#include "volio/resync/differs.h"
#include "volio/resync/sync.h"
#include "volio/resync/task.h"
#include "volio/resync/zero_demand.h"
#include "volio/resync/zero_pass.h"
#include "volio/volume/volume.h"

static void wiring_on_all_connected(struct iod *iod)
{
	differs_on_view(iod);
	holders_announce(iod);
	openings_on_view(iod);
	instants_on_view(iod);
}

static void wiring_on_removing(struct volume *volume)
{
	sync_stop(volume);
	zero_pass_stop(volume);
	instant_on_removing(volume);
}

static void wiring_on_resumed(struct volume *volume)
{
	saver_on_resumed(volume);
	sync_retry(volume);
	zero_pass_on_resumed(volume);
	instant_on_resumed(volume);
}

static bool wiring_is_clean(const struct iod *iod)
{
	return iod_is_clean(iod) && iod->shared_jobs == 0;
}

static void wiring_on_opens_changed(void *ctx)
{
	struct iod *iod = ctx;

	devices_opens_changed(iod);
	holders_poke(iod);
	cluster_poke(iod->cluster);
}

static void wiring_on_peers(struct iod *iod, const Vx__Peers *peers)
{
	network_set_peers(iod->network, iod->stopping ? NULL : peers);
}

static const Vx__View *wiring_view(void *ctx)
{
	return cluster_view(((struct iod *)ctx)->cluster);
}

static bool wiring_is_member(void *ctx)
{
	return cluster_stays(((struct iod *)ctx)->cluster);
}

static void wiring_send(void *ctx, const Vx__IodMsg *msg)
{
	cluster_send(((struct iod *)ctx)->cluster, msg);
}

static void wiring_on_drained(void *ctx)
{
	cluster_poke(((struct iod *)ctx)->cluster);
}

static void wiring_on_links(void *ctx, const Vx__DataLinks *links)
{
	struct iod *iod = ctx;
	Vx__Ipc event = VX__IPC__INIT;

	if (iod->stopping) {
		return;
	}
	event.body_case = VX__IPC__BODY_DATA_LINKS;
	event.data_links = (Vx__DataLinks *)links;
	control_event(iod->control, &event);
	cluster_notify(iod->cluster, &event);
}

static const struct cluster_ops cluster_ops = {
	.step = iosteps_run,
	.lost = steps_lost,
	.poke = steps_poke,
	.message = sync_receive,
	.all_connected = wiring_on_all_connected,
	.node_lost = holders_on_loss,
	.stall_changed = iod_set_stall,
	.lease = iod_set_lease,
	.peers = wiring_on_peers,
	.is_clean = wiring_is_clean,
};

static const struct control_ops control_ops = {
	.message = control_dispatch,
};

static const struct volume_ops volume_ops = {
	.removing = wiring_on_removing,
	.reconfigured = sync_cut,
	.resumed = wiring_on_resumed,
	.freed = task_forget,
	.bad_block = bad_block_mend,
	.wants_zeroes = zero_demand_ask,
	.maps_read = sync_start_owned,
	.out_of_sync = differs_on_stuck,
	.deferral = instant_on_deferral,
	.group_idle = suspensions_go_on,
};

int wiring_init(struct iod *iod, const struct front_ops *const *front_table)
{
	iod->volume_ops = &volume_ops;
	iod->front_table = front_table;
	LIST_INIT(&iod->groups);
	TAILQ_INIT(&iod->ops);
	LIST_INIT(&iod->disks.list);
	opens_init(&iod->opens, wiring_on_opens_changed, iod);
	iod->dispatch = calloc(1, sizeof(*iod->dispatch));
	if (iod->dispatch == NULL) {
		return -ENOMEM;
	}
	iod->dispatch->iod = iod;
	STAILQ_INIT(&iod->dispatch->deferred);
	LIST_INIT(&iod->dispatch->suspensions);
	LIST_INIT(&iod->dispatch->freezes);
	instants_create(iod);
	return resyncs_create(&iod->resyncs);
}

void wiring_free(struct iod *iod)
{
	struct iod_group *group;

	while ((group = LIST_FIRST(&iod->groups)) != NULL) {
		suspensions_lift(iod, group->dgid, true);
		LIST_REMOVE(group, link);
		free(group);
	}
	network_free(iod->network);
	instants_free(iod);
	resyncs_free(iod->resyncs);
	free(iod->dispatch);
}

int wiring_connect(struct iod *iod)
{
	const struct network_env env = { .loop = iod->loop,
					 .worker = iod->worker,
					 .lane = iod->lane,
					 .lane_count = iod->lanes,
					 .disks = &iod->disks,
					 .ctx = iod,
					 .view = wiring_view,
					 .is_member = wiring_is_member,
					 .send = wiring_send,
					 .drained = wiring_on_drained,
					 .links_changed = wiring_on_links };
	int rc = control_create(iod->loop, &control_ops, iod, &iod->control);

	iod->network = network_create(&env);
	return rc != 0 ? rc : cluster_create(iod->loop, &cluster_ops, iod, &iod->cluster);
}

void wiring_disconnect(struct iod *iod)
{
	const struct iod_group *group;

	LIST_FOREACH(group, &iod->groups, link)
	{
		freeze_lift(iod, group->dgid, true);
	}
	cluster_free(iod->cluster);
	control_free(iod->control);
}
