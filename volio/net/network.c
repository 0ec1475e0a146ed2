// SPDX-License-Identifier: GPL-2.0-or-later
/* Passes the events of the cluster to the server and to the client of exported disks. */
#include "volio/net/network.h"

#include <stdlib.h>
#include <string.h>

#include "base/model/peers.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/net/context.h"

struct network *network_create(const struct network_env *env)
{
	struct network *network = record_alloc(1, sizeof(*network));

	network->env = *env;
	network->tcp = network->local = (struct listener){ .network = network, .fd = -1 };
	TAILQ_INIT(&network->clients);
	return network;
}

void network_free(struct network *network)
{
	if (network != NULL) {
		loop_timer_cancel(&network->stop_timer);
		server_free(network);
		exports_free(network);
		remote_disks_free(network);
		proto_free(network->peers);
		free(network);
	}
}

const Vx__Peer *network_peer(const struct network *network, uint32_t nodeid)
{
	for (size_t i = 0; network->peers != NULL && i < network->peers->n_peer; i++) {
		if (network->peers->peer[i]->nodeid == nodeid) {
			return network->peers->peer[i];
		}
	}
	return NULL;
}

const Vx__Export *peer_export(const Vx__Peer *peer, const char *diskid)
{
	return peer != NULL ? export_find(peer->exports, diskid) : NULL;
}

static void network_on_stop_timer(void *ctx)
{
	struct network *network = ctx;

	if (network->is_stopped && network->peers != NULL) {
		remote_disks_each_link(network, link_on_stop_timer, NULL);
		loop_timer_set(network->env.loop, &network->stop_timer, VX_LINK_SILENT_MS,
			       network_on_stop_timer, network);
	}
}

void network_set_peers(struct network *network, const Vx__Peers *peers)
{
	proto_free(network->peers);
	network->peers = peers != NULL && peers->n_peer > 0 ? proto_clone(peers) : NULL;
	network->has_key = network->peers != NULL && peers->key.len > 0 &&
			   wire_key_derive(peers->key.data, peers->key.len, &network->key) == 0;
	if (network->peers != NULL) {
		explicit_bzero(network->peers->key.data, network->peers->key.len);
	}
	remote_disks_update(network);
	server_update(network);
	if (!network->stop_timer.armed) {
		network_on_stop_timer(network);
	}
}

void network_stop(struct network *network)
{
	network->is_stopped = true;
	server_cut(network, false);
	server_update(network);
	remote_disks_each_link(network, link_on_stop, NULL);
	if (!network->stop_timer.armed) {
		network_on_stop_timer(network);
	}
}

void network_resume(struct network *network)
{
	network->is_stopped = false;
	loop_timer_cancel(&network->stop_timer);
}

void network_begin_view(struct network *network)
{
	network_resume(network);
	server_cut(network, !LIFE_MUTANT(R31_VIEW));
}

void network_send_cut(const struct network *network, const Vx__ChannelCut *cut)
{
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	msg.body_case = VX__IOD_MSG__BODY_CUT;
	msg.cut = (Vx__ChannelCut *)cut;
	network->env.send(network->env.ctx, &msg);
}

void network_on_cut(struct network *network, uint32_t from, const Vx__ChannelCut *cut)
{
	if (network->peers == NULL || cut->to != network->peers->self) {
		return;
	}
	if (cut->is_done) {
		remote_disks_each_link(network, link_on_cut_done, cut);
	} else {
		server_on_cut_request(network, from, cut);
	}
}
