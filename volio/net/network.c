// SPDX-License-Identifier: GPL-2.0-or-later
/* Passes the events of the cluster to the server and to the client of exported disks. */
#include "volio/net/network.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/log.h"
#include "base/model/peers.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/net/context.h"

#define REFUSAL_LOG_MS 60000

struct network *network_create(const struct network_env *env)
{
	struct network *network = record_alloc(1, sizeof(*network));

	network->env = *env;
	listeners_init(network);
	TAILQ_INIT(&network->clients);
	return network;
}

void network_free(struct network *network)
{
	if (network != NULL) {
		proto_free(network->peers);
		network->peers = NULL;
		routes_update(network);
		loop_timer_cancel(&network->stop_timer);
		loop_timer_cancel(&network->change_timer);
		listeners_free(network);
		server_free(network);
		exports_free(network);
		remote_disks_free(network);
		proto_free(network->reported);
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

/* ---- the links ---- */

int network_send_probe(struct handshake *handshake)
{
	static const uint8_t zeroes[WIRE_PROBE_BYTES];

	return handshake_send(handshake, zeroes, sizeof(zeroes));
}

bool network_may_log_refusal(struct network *network)
{
	if (network->refusal_logged_ms != 0 &&
	    clock_ms() - network->refusal_logged_ms < REFUSAL_LOG_MS) {
		return false;
	}
	network->refusal_logged_ms = clock_ms();
	return true;
}

void network_log_tls_failure(struct network *network, const struct handshake *handshake,
			     const char *address)
{
	if (handshake->connection.tls != NULL && network_may_log_refusal(network)) {
		log_warning("the TLS handshake with %s has failed; GnuTLS says: %s", address,
			    tls_failure(handshake->connection.tls));
	}
}

static Vx__DataLinks *links_describe(const struct network *network)
{
	Vx__DataLinks *links = PROTO_NEW(vx__data_links, Vx__DataLinks);

	routes_describe(network, links);
	listeners_describe(network, links);
	remote_disks_find_cuts(network, links);
	for (unsigned int i = 0; i < network->env.lane_count; i++) {
		network->env.lane[i]->is_cut_off = links->n_unreachable > 0;
	}
	return links;
}

Vx__DataLinks *network_describe(const struct network *network)
{
	Vx__DataLinks *links = links_describe(network);

	links->idle_ms = VX_PARTITION_WRITING_MS;
	for (unsigned int i = 0; i < network->env.lane_count; i++) {
		const uint64_t written_ms = network->env.lane[i]->fss_written_us / 1000;

		if (written_ms != 0) {
			links->idle_ms = (uint32_t)MIN(links->idle_ms,
						       clock_ms() - MIN(clock_ms(), written_ms));
		}
	}
	return links;
}

static void network_on_change(void *ctx)
{
	struct network *network = ctx;

	remote_disks_each_link(network, link_on_route, NULL);

	Vx__DataLinks *links = links_describe(network);

	if (network->reported == NULL || !proto_equal(network->reported, links)) {
		network->env.links_changed(network->env.ctx, links);
	}
	proto_free(network->reported);
	network->reported = links;
}

void network_note_change(struct network *network)
{
	if (network->peers != NULL || network->reported != NULL) {
		loop_timer_set(network->env.loop, &network->change_timer, 0, network_on_change,
			       network);
	}
}

/* ---- the cluster ---- */

static void network_set_key(struct network *network, ProtobufCBinaryData given)
{
	struct wire_key key = { { 0 } };

	network->has_key = given.len > 0 && wire_key_derive(given.data, given.len, &key) == 0;
	network->key_serial += memcmp(key.bytes, network->key.bytes, sizeof(key.bytes)) != 0;
	network->key = key;
	explicit_bzero(&key, sizeof(key));
	if (given.len > 0) {
		explicit_bzero(given.data, given.len);
	}
}

/* The peers or the protocol have changed. */
static void network_update(struct network *network)
{
	routes_update(network);
	remote_disks_update(network);
	server_update(network);
	listeners_update(network);
	network_note_change(network);
}

void network_set_peers(struct network *network, const Vx__Peers *peers)
{
	proto_free(network->peers);
	network->peers = peers != NULL && peers->n_peer > 0 ? proto_clone(peers) : NULL;
	network_set_key(network,
			network->peers != NULL ? network->peers->key : (ProtobufCBinaryData){ 0 });
	network_update(network);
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
	network_update(network);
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
