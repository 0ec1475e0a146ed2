// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Tells the other nodes which disks this one exports, and tells the local clients which nodes are
 * in the ring and what they export (R30). A cluster without exported disks sends none of this.
 */
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "cpg/node/node_inner.h"

#define ADDRESS_RETRY_MS 100

static bool exports_are_any(const Vx__Exports *exports)
{
	return exports != NULL && exports->n_disk > 0;
}

/* ---- the local clients ---- */

static void peers_send(struct node *node, enum node_client client)
{
	const struct node_exports *all = &node->exports;
	Vx__Peer peer[VX_COUNT_OF(all->peer)], *list[VX_COUNT_OF(all->peer)];
	uint8_t key[COROSYNC_KEY_MAX];
	Vx__Peers peers = VX__PEERS__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	if (node->client[client] == NULL) {
		return;
	}
	for (size_t i = 0; all->is_in_use && i < all->peer_count; i++) {
		if (all->peer[i].serial != 0) {
			peer[i] = (Vx__Peer)VX__PEER__INIT;
			peer[i].nodeid = all->peer[i].id.nodeid;
			peer[i].name = (char *)node_name(node, peer[i].nodeid);
			peer[i].serial = all->peer[i].serial;
			peer[i].exports = all->peer[i].exports;
			list[peers.n_peer++] = &peer[i];
		}
	}
	peers.peer = list;
	peers.self = node->info.self;
	if (client == NODE_IOD && all->is_in_use) {
		peers.key = (ProtobufCBinaryData){ corosync_cmap_key(key), key };
	}
	msg.body_case = VX__IPC__BODY_PEERS;
	msg.peers = &peers;
	node_client_tell(node, client, &msg);
	explicit_bzero(key, sizeof(key));
}

void node_exports_tell(struct node *node, enum node_client client)
{
	if (node->exports.is_in_use) {
		peers_send(node, client);
	}
}

static void peers_publish(struct node *node)
{
	struct node_exports *all = &node->exports;
	const bool was_in_use = all->is_in_use;

	all->is_in_use = false;
	for (size_t i = 0; i < all->peer_count; i++) {
		all->is_in_use |= all->peer[i].serial != 0 && exports_are_any(all->peer[i].exports);
	}
	if (was_in_use || all->is_in_use) {
		peers_send(node, NODE_IOD);
		peers_send(node, NODE_CONFIGD);
	}
}

bool node_exports_has_local(const struct node *node)
{
	const Vx__Exports *own = node->exports.own;

	for (size_t i = 0; own != NULL && i < own->n_disk; i++) {
		if (!own->disk[i]->is_shared) {
			return true;
		}
	}
	return false;
}

void node_exports_check_key(struct node *node)
{
	uint8_t key[COROSYNC_KEY_MAX];

	node->exports.has_key = corosync_cmap_key(key) > 0;
	explicit_bzero(key, sizeof(key));
}

/* ---- the other nodes ---- */

static int address_find(struct node *node)
{
	struct node_exports *all = &node->exports;
	const char *link = conf_get(node->conf, CONF_data_link);

	if (all->address[0] != '\0') {
		return 0;
	}
	return corosync_cfg_address(node->cfg, node->info.self,
				    strcmp(link, "auto") == 0 ? -1 : link[0] - '0', all->address,
				    sizeof(all->address));
}

static void exports_announce(void *ctx)
{
	struct node *node = ctx;
	struct node_exports *all = &node->exports;
	Vx__Cpg msg = VX__CPG__INIT;

	if (all->own == NULL || node->cpg == NULL) {
		return;
	}

	const int error = address_find(node);
	Vx__Exports exports = *all->own;

	if (error == -VX_E_AGAIN) {
		loop_timer_set(node->loop, &all->timer, ADDRESS_RETRY_MS, exports_announce, node);
		return;
	}
	if (error != 0) {
		log_err("this node exports no disk: Corosync has no link for data_link = %s in "
			"vxha.conf",
			conf_get(node->conf, CONF_data_link));
		return;
	}
	exports.address = all->address;
	exports.port = conf_get_number(node->conf, CONF_data_port);
	msg.body_case = VX__CPG__BODY_EXPORTS;
	msg.exports = &exports;
	node_cast(node, &msg);
}

void node_exports_set_own(struct node *node, const Vx__Exports *exports)
{
	struct node_exports *all = &node->exports;

	if (all->own == NULL || !proto_equal(all->own, exports)) {
		proto_free(all->own);
		all->own = proto_clone(exports);
		exports_announce(node);
	}
}

static struct node_peer *peer_find(struct node_exports *all, struct view_node id)
{
	for (size_t i = 0; i < all->peer_count; i++) {
		if (all->peer[i].id.nodeid == id.nodeid && all->peer[i].id.pid == id.pid) {
			return &all->peer[i];
		}
	}
	return NULL;
}

void node_exports_on_packet(struct node *node, uint32_t from, uint32_t pid,
			    const Vx__Exports *exports)
{
	struct node_peer *peer = peer_find(&node->exports, (struct view_node){ from, pid });

	if (peer != NULL && exports->n_disk <= VX_EXPORTS_MAX &&
	    (peer->exports == NULL || !proto_equal(peer->exports, exports))) {
		proto_free(peer->exports);
		peer->exports = proto_clone(exports);
		peers_publish(node);
	}
}

/* ---- membership events ---- */

static bool ring_has(const struct node *node, uint32_t nodeid)
{
	bool has = !node->exports.has_ring;

	for (size_t i = 0; i < node->ring_count; i++) {
		has |= node->ring[i] == nodeid;
	}
	return has;
}

/* The announcement precedes this node's HELLO in the agreed order, so a survey finds its disks. */
static bool peers_follow_ring(struct node *node, bool has_lost)
{
	struct node_exports *all = &node->exports;

	for (struct node_peer *peer = all->peer; peer < all->peer + all->peer_count; peer++) {
		const bool is_there = ring_has(node, peer->id.nodeid);

		has_lost |= peer->serial != 0 && !is_there;
		peer->serial = is_there ? peer->serial ?: ++all->last_serial : 0;
	}
	peers_publish(node);
	if (exports_are_any(all->own)) {
		exports_announce(node);
	}
	return has_lost && exports_are_any(all->own);
}

bool node_exports_on_confchg(struct node *node, const struct view_event *event)
{
	struct node_exports *all = &node->exports;

	for (size_t i = 0; i < event->left_count; i++) {
		struct node_peer *peer = peer_find(all, event->left[i]);

		if (peer != NULL) {
			proto_free(peer->exports);
			*peer = all->peer[--all->peer_count];
		}
	}
	for (size_t i = 0; i < event->node_count && all->peer_count < VX_COUNT_OF(all->peer); i++) {
		if (peer_find(all, event->node[i]) == NULL) {
			all->peer[all->peer_count++] = (struct node_peer){ .id = event->node[i] };
		}
	}
	return peers_follow_ring(node, event->left_count > 0);
}

bool node_exports_on_ring(struct node *node)
{
	node->exports.has_ring = true;
	return peers_follow_ring(node, false);
}

void node_exports_reset(struct node *node)
{
	struct node_exports *all = &node->exports;

	while (all->peer_count > 0) {
		proto_free(all->peer[--all->peer_count].exports);
	}
	all->has_ring = false;
	all->address[0] = '\0';
	loop_timer_cancel(&all->timer);
	peers_publish(node);
}
