// SPDX-License-Identifier: GPL-2.0-or-later
/* Which of Corosync's links carry the data of exported disks, and in which order. */
#include "cpg/node/link_order.h"

#include "base/array.h"
#include "base/proto.h"

#define NO_LINK VX_LINKS_MAX

/* Returns an array of VX_LINKS_MAX links. */
static const struct corosync_link *links_of(const struct corosync_links *links, uint32_t nodeid)
{
	static const struct corosync_link none[VX_LINKS_MAX];

	for (size_t i = 0; i < links->count; i++) {
		if (links->node[i].nodeid == nodeid) {
			return links->node[i].link;
		}
	}
	return none;
}

const char *link_address(const struct corosync_links *links, uint32_t nodeid, uint32_t number)
{
	return number < VX_LINKS_MAX ? links_of(links, nodeid)[number].address : "";
}

/* knet takes the connected link with the highest priority, and of equal ones the first. */
static uint32_t token_link(const struct corosync_links *links, const struct corosync_link *link)
{
	uint32_t best = NO_LINK;
	int best_rank = -1;

	for (uint32_t number = 0; number < VX_LINKS_MAX; number++) {
		const int rank = link[number].is_connected << 8 | links->priority[number];

		if (link[number].address[0] != '\0' && rank > best_rank) {
			best = number;
			best_rank = rank;
		}
	}
	return best;
}

/* A node's own links all count as connected, so the order changes only with a reload. */
struct link_order link_order_own(const struct corosync_links *links, uint32_t self, int place)
{
	const struct corosync_link *link = links_of(links, self);
	const uint32_t token = token_link(links, link);
	struct link_order order = { .count = 0 };

	if (place == LINK_ORDER_AUTO) {
		for (uint32_t number = VX_LINKS_MAX; number-- > 0;) {
			if (link[number].address[0] != '\0' && number != token) {
				order.number[order.count++] = number;
			}
		}
		if (token != NO_LINK) {
			order.number[order.count++] = token;
		}
		return order;
	}
	for (uint32_t number = 0; number < VX_LINKS_MAX; number++) {
		if (link[number].address[0] != '\0' && place-- == 0) {
			order.number[order.count++] = number;
		}
	}
	order.is_unknown = order.count == 0;
	return order;
}

/* The host decides where it serves. Among those links this node keeps to its own, if it has any. */
static struct link_order order_towards(const Vx__Exports *exports, const struct link_order *own)
{
	struct link_order served = { .count = 0 }, common = { .count = 0 };

	for (size_t i = 0; exports != NULL && i < exports->n_link && i < VX_LINKS_MAX; i++) {
		served.number[served.count++] = exports->link[i];
	}
	for (size_t i = 0; i < served.count; i++) {
		if (ARRAY_HAS(own->number, own->count, served.number[i])) {
			common.number[common.count++] = served.number[i];
		}
	}
	return common.count > 0 ? common : served;
}

static void peer_add_link(Vx__Peer *peer, const struct corosync_links *links, uint32_t number,
			  bool carries_data)
{
	const struct corosync_link *link = links_of(links, peer->nodeid);

	if (link_address(links, peer->nodeid, number)[0] == '\0') {
		return;
	}

	Vx__PeerLink *item = PROTO_NEW(vx__peer_link, Vx__PeerLink);

	item->number = number;
	proto_string_set(&item->address, link[number].address);
	item->carries_data = carries_data;
	item->has_token = links->uses_all || number == token_link(links, link);
	item->is_connected = link[number].is_connected;
	PROTO_ADD(peer->link, peer->n_link, item);
}

void link_order_describe(const struct corosync_links *links, uint32_t self,
			 const struct link_order *own, Vx__Peer *peer)
{
	const struct link_order order =
		peer->nodeid == self ? *own : order_towards(peer->exports, own);

	for (size_t i = 0; i < order.count; i++) {
		peer_add_link(peer, links, order.number[i], true);
	}
	for (uint32_t number = 0; number < VX_LINKS_MAX; number++) {
		if (!ARRAY_HAS(order.number, order.count, number)) {
			peer_add_link(peer, links, number, false);
		}
	}
}
