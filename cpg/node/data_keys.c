// SPDX-License-Identifier: GPL-2.0-or-later
/* The keys of Corosync that a node holds, and the one that its data links use. */
#include "cpg/node/data_keys.h"

#include <errno.h>
#include <string.h>

#include <gnutls/crypto.h>

#include "base/cursor.h"
#include "base/mutant.h"

#define ID_PURPOSE "vxha key id"
#define DIGEST_BYTES 32

static uint64_t key_id(const uint8_t *bytes, size_t length)
{
	uint8_t digest[DIGEST_BYTES] = { 0 };
	struct cursor cursor = cursor_read(digest, sizeof(digest));

	(void)gnutls_hmac_fast(GNUTLS_MAC_SHA256, bytes, length, ID_PURPOSE, strlen(ID_PURPOSE),
			       digest);
	return cursor_get(&cursor, sizeof(uint64_t));
}

static void keys_forget_second(struct data_keys *keys)
{
	explicit_bzero(&keys->key[1], sizeof(keys->key[1]));
	keys->count = 1;
	keys->in_use = 0;
}

void data_keys_add(struct data_keys *keys, const uint8_t *bytes, size_t length)
{
	if (length == 0) {
		return;
	}

	const uint64_t id = key_id(bytes, length);

	if (keys->count == 0 || keys->key[keys->in_use].id == id) {
		keys_forget_second(keys);
	} else if (keys->in_use == 0) {
		keys->key[1] = keys->key[0];
		keys->count = DATA_KEYS_MAX;
		keys->in_use = 1;
	}
	keys->key[0] = (struct data_key){ .id = id, .length = length };
	memcpy(keys->key[0].bytes, bytes, length);
}

const struct data_key *data_keys_in_use(const struct data_keys *keys)
{
	return keys->count > 0 ? &keys->key[keys->in_use] : NULL;
}

size_t data_keys_list(const struct data_keys *keys, uint64_t *out_id)
{
	for (size_t i = 0; i < keys->count; i++) {
		out_id[i] = keys->key[i].id;
	}
	return keys->count;
}

static bool exports_have_key(const Vx__Exports *exports, uint64_t id)
{
	for (size_t i = 0; exports != NULL && i < exports->n_key_id; i++) {
		if (exports->key_id[i] == id) {
			return true;
		}
	}
	return false;
}

/* The key that more nodes hold wins. Else the order of the first node that holds both decides. */
bool data_keys_choose(struct data_keys *keys, const struct key_holder *holder, size_t count)
{
	const size_t before = keys->in_use;
	const struct key_holder *first = NULL;
	size_t holders[DATA_KEYS_MAX] = { 0 };

	if (keys->count < DATA_KEYS_MAX) {
		return false;
	}
	for (size_t i = 0; i < count; i++) {
		const bool has_new = exports_have_key(holder[i].exports, keys->key[0].id);
		const bool has_old = exports_have_key(holder[i].exports, keys->key[1].id);

		holders[0] += has_new;
		holders[1] += has_old;
		if (has_new && has_old && (first == NULL || holder[i].nodeid < first->nodeid)) {
			first = &holder[i];
		}
	}
	if (holders[0] != holders[1]) {
		keys->in_use = holders[1] > holders[0] && !LIFE_MUTANT(R37_AGREE);
	} else if (first != NULL) {
		keys->in_use = first->exports->key_id[0] != keys->key[0].id;
	}

	const bool has_changed = keys->in_use != before;

	if (keys->in_use == 0 && holders[0] == count) {
		keys_forget_second(keys);
	}
	return has_changed;
}

int data_keys_judge(const struct data_keys *keys, const Vx__Exports *exports)
{
	if (exports == NULL) {
		return 0;
	}
	if (exports->n_key_id == 0) {
		return -ENOKEY;
	}
	return keys->count == 0 || exports_have_key(exports, keys->key[keys->in_use].id)
		       ? 0
		       : -EKEYREJECTED;
}
