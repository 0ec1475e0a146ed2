// SPDX-License-Identifier: GPL-2.0-or-later
/* What the list of the ring's nodes says about their exports. */
#include "base/model/peers.h"

#include <string.h>

#define SHIPPERS 2

const Vx__Export *export_find(const Vx__Exports *exports, const char *diskid)
{
	for (size_t i = 0; exports != NULL && i < exports->n_disk; i++) {
		if (strcmp(exports->disk[i]->diskid, diskid) == 0) {
			return exports->disk[i];
		}
	}
	return NULL;
}

/* The differences of the node ids wrap around. */
bool export_is_for_self(const Vx__Peers *peers, const Vx__Peer *peer, const Vx__Export *export)
{
	unsigned int nearer = 0;

	for (size_t i = 0; export->is_shared && i < peers->n_peer; i++) {
		const Vx__Peer *other = peers->peer[i];

		nearer += other->nodeid != peers->self &&
			  other->nodeid - peers->self < peer->nodeid - peers->self &&
			  export_find(other->exports, export->diskid) != NULL;
	}
	return peer->nodeid != peers->self && nearer < SHIPPERS;
}
