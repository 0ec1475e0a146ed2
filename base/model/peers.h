/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the list of the ring's nodes says about their exports. Pure. */
#ifndef VX_BASE_MODEL_PEERS_H
#define VX_BASE_MODEL_PEERS_H

#include "vxha.pb-c.h"

/* Returns NULL if there is none. exports may be NULL. */
const Vx__Export *export_find(const Vx__Exports *exports, const char *diskid);
/*
 * Returns true if this node may use that export of that peer. Of the nodes that offer a shared
 * disk, it uses only the two that follow it by node id, which spreads the load (V194).
 */
bool export_is_for_self(const Vx__Peers *peers, const Vx__Peer *peer, const Vx__Export *export);

#endif
