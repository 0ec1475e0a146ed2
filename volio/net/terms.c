// SPDX-License-Identifier: GPL-2.0-or-later
/* What a connection to another node must be like at present: its key, its encryption, its limit. */
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/mutant.h"
#include "volio/net/context.h"

const Vx__PeerLink *peer_link_at(const Vx__Peer *peer, const char *address)
{
	for (size_t i = 0; peer != NULL && i < peer->n_link; i++) {
		if (strcmp(peer->link[i]->address, address) == 0) {
			return peer->link[i];
		}
	}
	return NULL;
}

const char *terms_own_address(const struct network *network, const Vx__Peer *peer,
			      const char *address)
{
	const Vx__Peer *self = network_peer(network, network->peers->self);
	const Vx__PeerLink *link = peer_link_at(peer, address);

	for (size_t i = 0; link != NULL && self != NULL && i < self->n_link; i++) {
		if (self->link[i]->number == link->number) {
			return self->link[i]->address;
		}
	}
	return "";
}

struct connection_terms terms_now(const struct network *network, const Vx__Peer *peer,
				  const char *address)
{
	const Vx__PeerLink *link = peer_link_at(peer, address);
	struct connection_terms terms = { .key_serial = network->key_serial,
					  .has_token = link != NULL && link->has_token,
					  .is_encrypted = network->peers->encryption !=
							  VX__ENCRYPTION__ENCRYPTION_OFF };

	snprintf(terms.address, sizeof(terms.address), "%s", address);
	return terms;
}

bool terms_hold(const struct network *network, const Vx__Peer *peer,
		const struct connection_terms *terms)
{
	const struct connection_terms now = terms_now(network, peer, terms->address);

	return (terms->key_serial == now.key_serial || LIFE_MUTANT(R37_REVOKE)) &&
	       terms->has_token == now.has_token && (terms->is_encrypted || !now.is_encrypted);
}

/* V198: TCP sends only as its data are acknowledged, so no queue on the way grows beyond this. */
void terms_apply(const struct network *network, const struct connection_terms *terms, int fd)
{
	if (terms->has_token && !LIFE_MUTANT(V198_LIMIT)) {
		socket_limit(fd, MAX(VX_TOKEN_LINK_BYTES / network->env.lane_count,
				     VX_TOKEN_LINK_LEAST_BYTES));
	}
}
