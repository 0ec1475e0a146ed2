// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Tells the other nodes which disks this one exports, and tells the local clients which nodes are
 * in the ring and what they export (R30). A cluster without exported disks sends none of this.
 */
#include <string.h>

#include "base/log.h"
#include "base/proto.h"
#include "cpg/node/node_inner.h"

static bool exports_are_any(const Vx__Exports *exports)
{
	return exports != NULL && exports->n_disk > 0;
}

static struct link_order configured_order(const struct node *node)
{
	const char *setting = conf_get(node->conf, CONF_data_link);

	return link_order_own(&node->links.known, node->info.self,
			      strcmp(setting, "auto") == 0 ? LINK_ORDER_AUTO : setting[0] - '0');
}

/* R37: a reload that removes the link of data_link does so on all nodes, and must not withdraw all
 * disks. */
static struct link_order own_order(const struct node *node)
{
	const struct link_order order = configured_order(node);

	return order.is_unknown && node->exports.had_link
		       ? link_order_own(&node->links.known, node->info.self, LINK_ORDER_AUTO)
		       : order;
}

/* ---- the other nodes ---- */

/* A node without exports announces its links and keys too, because it connects to the hosts. */
static void exports_announce(struct node *node, bool repeats)
{
	struct node_exports *all = &node->exports;
	struct link_order order = own_order(node);
	Vx__Exports exports = all->own != NULL ? *all->own : (Vx__Exports)VX__EXPORTS__INIT;
	uint64_t key_id[DATA_KEYS_MAX];
	Vx__Cpg msg = VX__CPG__INIT;

	if (node->cpg == NULL) {
		return;
	}
	if (order.count > 0) {
		all->had_link = true;
		exports.address =
			(char *)link_address(&node->links.known, node->info.self, order.number[0]);
	}
	exports.n_disk = order.is_unknown ? 0 : exports.n_disk;
	exports.port = conf_get_number(node->conf, CONF_data_port);
	exports.has_links = true; /* Release 0.6.0 takes a node without it for an older one. */
	exports.link = order.number;
	exports.n_link = order.count;
	exports.key_id = key_id;
	exports.n_key_id = data_keys_list(&node->links.keys, key_id);
	if (!repeats && all->announced != NULL && proto_equal(all->announced, &exports)) {
		return;
	}
	if (order.is_unknown && exports_are_any(all->own)) {
		log_err("this node exports no disk: Corosync has no link for data_link = %s in "
			"vxha.conf",
			conf_get(node->conf, CONF_data_link));
	} else if (all->had_link && configured_order(node).is_unknown) {
		log_warning("Corosync no longer has a link for data_link = %s in vxha.conf, so the "
			    "data take any link; "
			    "after its next start this node will export no disk",
			    conf_get(node->conf, CONF_data_link));
	}
	proto_free(all->announced);
	all->announced = proto_clone(&exports);
	msg.body_case = VX__CPG__BODY_EXPORTS;
	msg.exports = &exports;
	node_cast(node, &msg);
}

/* ---- the local clients ---- */

static Vx__Encryption encryption_of(const struct node *node)
{
	return strcmp(conf_get(node->conf, CONF_data_encryption), "off") == 0
		       ? VX__ENCRYPTION__ENCRYPTION_OFF
		       : VX__ENCRYPTION__ENCRYPTION_ON;
}

static Vx__Peer *peer_describe(struct node *node, const struct node_peer *known)
{
	const struct link_order order = own_order(node);
	Vx__Peer *peer = PROTO_NEW(vx__peer, Vx__Peer);

	peer->nodeid = known->id.nodeid;
	proto_string_set(&peer->name, node_name(node, peer->nodeid));
	peer->serial = known->serial;
	peer->exports = known->exports != NULL ? proto_clone(known->exports) : NULL;
	peer->key_error = data_keys_judge(&node->links.keys, known->exports);
	link_order_describe(&node->links.known, node->info.self, &order, peer);
	return peer;
}

static void peers_send(struct node *node, enum node_client client)
{
	const struct node_exports *all = &node->exports;
	const struct data_key *key = data_keys_in_use(&node->links.keys);
	Vx__Ipc msg = VX__IPC__INIT;

	if (node->client[client] == NULL) {
		return;
	}
	msg.body_case = VX__IPC__BODY_PEERS;
	msg.peers = PROTO_NEW(vx__peers, Vx__Peers);
	for (size_t i = 0; all->is_in_use && i < all->peer_count; i++) {
		if (all->peer[i].serial != 0) {
			PROTO_ADD(msg.peers->peer, msg.peers->n_peer,
				  peer_describe(node, &all->peer[i]));
		}
	}
	msg.peers->self = node->info.self;
	msg.peers->encryption = encryption_of(node);
	msg.peers->has_key = key != NULL;
	if (client == NODE_IOD && all->is_in_use && key != NULL) {
		msg.peers->key = (ProtobufCBinaryData){ key->length, (uint8_t *)key->bytes };
	}
	node_client_tell(node, client, &msg);
	msg.peers->key = (ProtobufCBinaryData){ 0 };
	proto_free(msg.peers);
}

void node_exports_tell(struct node *node, enum node_client client)
{
	if (node->exports.is_in_use) {
		peers_send(node, client);
	}
}

static void key_choose(struct node *node)
{
	const struct node_exports *all = &node->exports;
	struct key_holder holder[VX_COUNT_OF(all->peer)];
	size_t count = 0;

	for (size_t i = 0; i < all->peer_count; i++) {
		if (all->peer[i].serial != 0) {
			holder[count++] =
				(struct key_holder){ all->peer[i].id.nodeid, all->peer[i].exports };
		}
	}
	if (data_keys_choose(&node->links.keys, holder, count)) {
		log_notice("the data links use another key of Corosync now");
	}
	node_links_remember_key(node);
}

static void peers_publish(struct node *node)
{
	struct node_exports *all = &node->exports;
	const bool was_in_use = all->is_in_use;

	all->is_in_use = false;
	for (size_t i = 0; i < all->peer_count; i++) {
		all->is_in_use |= all->peer[i].serial != 0 && exports_are_any(all->peer[i].exports);
	}
	if (all->is_in_use) {
		key_choose(node);
		exports_announce(node, false);
		node_links_refresh(node);
	}
	if (was_in_use || all->is_in_use) {
		peers_send(node, NODE_IOD);
		peers_send(node, NODE_CONFIGD);
	}
}

void node_exports_on_links(struct node *node, bool has_new_key)
{
	if (node->exports.is_in_use || exports_are_any(node->exports.own)) {
		exports_announce(node, false);
	}
	node_exports_tell(node, NODE_IOD);
	if (has_new_key) {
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

/* ---- announcements ---- */

void node_exports_set_own(struct node *node, const Vx__Exports *exports)
{
	struct node_exports *all = &node->exports;

	if (all->own == NULL || !proto_equal(all->own, exports)) {
		proto_free(all->own);
		all->own = proto_clone(exports);
		exports_announce(node, false);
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
	if (exports_are_any(all->own) || all->is_in_use) {
		exports_announce(node, true);
	}
	peers_publish(node);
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
	proto_free(all->announced);
	all->announced = NULL;
	peers_publish(node);
}
