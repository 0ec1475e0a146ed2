/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * R37: the keys of Corosync that a node holds, and the one that its data links use. A node holds
 * two from a reload until all nodes have the new one. Pure.
 */
#ifndef VX_CPG_NODE_DATA_KEYS_H
#define VX_CPG_NODE_DATA_KEYS_H

#include "cpg/corosync/corosync_cmap.h"
#include "vxha.pb-c.h"

#define DATA_KEYS_MAX 2

struct data_key {
	uint64_t id; /* a hash, which other nodes may see */
	size_t length;
	uint8_t bytes[COROSYNC_KEY_MAX];
};

/* All zeroes: the node has no key. */
struct data_keys {
	struct data_key key[DATA_KEYS_MAX]; /* the newest first */
	size_t count, in_use;
};

/* A node of the ring. */
struct key_holder {
	uint32_t nodeid;
	const Vx__Exports *exports; /* NULL: it has announced nothing yet */
};

/* Makes that key the newest. The key in use stays in use. A length of 0 changes nothing. */
void data_keys_add(struct data_keys *keys, const uint8_t *bytes, size_t length);
/* Returns NULL if the node has no key. */
const struct data_key *data_keys_in_use(const struct data_keys *keys);
/* Returns the number of the ids, at most DATA_KEYS_MAX. */
size_t data_keys_list(const struct data_keys *keys, uint64_t *out_id);
/*
 * Chooses by what the nodes have announced, this one included, so that all choose alike. It forgets
 * an older key that no node needs. Returns true if another key is in use now.
 */
bool data_keys_choose(struct data_keys *keys, const struct key_holder *holder, size_t count);
/* Returns Peer.key_error for the node that has announced these exports, which may be NULL. */
[[nodiscard]] int data_keys_judge(const struct data_keys *keys, const Vx__Exports *exports);

#endif
