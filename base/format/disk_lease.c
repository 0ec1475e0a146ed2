// SPDX-License-Identifier: GPL-2.0-or-later
/* The two lease blocks of a disk. */
#include "base/format/disk_lease.h"

#include <string.h>

#include "base/crc32c.h"
#include "base/cursor.h"

#define LEASE_MAGIC "vxhaLEAS"
#define LEASE_MAGIC_BYTES 8
#define LEASE_MAJOR 1
#define LEASE_MINOR 3
#define LEASE_AT_CRC 16
#define LEASE_HOST_SIZE 256

static_assert(VX_NODENAME_MAX < LEASE_HOST_SIZE, "a host name fits its field");

void lease_encode(const struct lease_record *record, const char *diskid, const char *dgid,
		  uint8_t *out_block)
{
	struct cursor cursor = cursor_write(out_block, VX_BLOCK);

	memset(out_block, 0, VX_BLOCK);
	cursor_put_bytes(&cursor, LEASE_MAGIC, LEASE_MAGIC_BYTES);
	cursor_put(&cursor, LEASE_MAJOR, 2);
	cursor_put(&cursor, LEASE_MINOR, 2);
	cursor_put(&cursor, VX_BLOCK, 4);
	cursor_put(&cursor, 0, 8);
	cursor_put(&cursor, record->count, 8);
	cursor_put_text(&cursor, diskid, LEASE_ID_SIZE);
	cursor_put_text(&cursor, dgid, LEASE_ID_SIZE);
	cursor_put(&cursor, record->claim.generation, 8);
	cursor_put(&cursor, record->claim.holder, 8);
	cursor_put(&cursor, record->phase, 4);
	cursor_put(&cursor, record->home, 4);
	cursor_put_text(&cursor, record->host, LEASE_HOST_SIZE);
	cursor.offset = LEASE_AT_CRC;
	cursor_put(&cursor, crc32c_around(out_block, VX_BLOCK, LEASE_AT_CRC), 4);
}

static bool cursor_has_text(struct cursor *cursor, const char *wanted)
{
	char text[LEASE_ID_SIZE];

	cursor_get_text(cursor, text, sizeof(text));
	return !cursor->bad && strcmp(text, wanted) == 0;
}

static bool record_decode(const uint8_t *block, const char *diskid, const char *dgid,
			  struct lease_record *out)
{
	struct cursor cursor = cursor_read(block, VX_BLOCK);
	char host[LEASE_HOST_SIZE];

	if (memcmp(cursor_get_bytes(&cursor, LEASE_MAGIC_BYTES), LEASE_MAGIC, LEASE_MAGIC_BYTES) !=
		    0 ||
	    cursor_get(&cursor, 2) != LEASE_MAJOR) {
		return false;
	}
	cursor.offset = LEASE_AT_CRC;
	if (cursor_get(&cursor, 4) != crc32c_around(block, VX_BLOCK, LEASE_AT_CRC)) {
		return false;
	}
	cursor_get(&cursor, 4);
	out->count = cursor_get(&cursor, 8);
	if (!cursor_has_text(&cursor, diskid) || !cursor_has_text(&cursor, dgid)) {
		return false;
	}
	out->claim.generation = cursor_get(&cursor, 8);
	out->claim.holder = cursor_get(&cursor, 8);

	uint64_t phase = cursor_get(&cursor, 4);

	/* A phase of a later release must not look like a free disk. */
	out->phase = phase == LEASE_BID || phase == LEASE_RELEASED ? (enum lease_phase)phase
								   : LEASE_KEPT;
	out->home = cursor_get(&cursor, 4) % LEASE_BLOCKS;
	cursor_get_text(&cursor, host, sizeof(host));
	if (cursor.bad) {
		return false;
	}
	memcpy(out->host, host, strnlen(host, sizeof(out->host) - 1));
	return out->claim.generation != 0 && out->claim.generation != UINT64_MAX;
}

void lease_decode(const uint8_t *blocks, const char *diskid, const char *dgid,
		  struct lease_pair *out_pair)
{
	memset(out_pair, 0, sizeof(*out_pair));
	for (size_t i = 0; i < LEASE_BLOCKS; i++) {
		if (!record_decode(blocks + i * VX_BLOCK, diskid, dgid, &out_pair->block[i])) {
			memset(&out_pair->block[i], 0, sizeof(out_pair->block[i]));
		}
	}
}

const struct lease_record *lease_newest(const struct lease_pair *pair)
{
	const struct lease_record *first = &pair->block[0], *second = &pair->block[1];

	if (first->claim.generation != second->claim.generation) {
		return first->claim.generation > second->claim.generation ? first : second;
	}
	if ((first->phase == LEASE_BID) != (second->phase == LEASE_BID)) {
		return first->phase == LEASE_BID ? second : first;
	}
	return first->count >= second->count ? first : second;
}

bool lease_is_occupied(const struct lease_pair *pair, uint64_t holder)
{
	const struct lease_record *newest = lease_newest(pair);

	return newest->claim.generation != 0 && newest->phase != LEASE_RELEASED &&
	       newest->claim.holder != holder;
}

/* A bid of the same generation has lost against the one host that can win that generation. */
bool lease_is_superseded(const struct lease_pair *pair, struct lease_claim claim)
{
	for (size_t i = 0; i < LEASE_BLOCKS; i++) {
		const struct lease_record *record = &pair->block[i];

		if (record->claim.generation != 0 && record->claim.holder != claim.holder &&
		    (record->claim.generation > claim.generation ||
		     (record->claim.generation == claim.generation &&
		      record->phase != LEASE_BID))) {
			return true;
		}
	}
	return false;
}

bool lease_has_advanced(const struct lease_pair *before, const struct lease_pair *after,
			uint64_t holder)
{
	const struct lease_record *then = lease_newest(before), *now = lease_newest(after);

	return lease_is_occupied(after, holder) &&
	       (now->count != then->count || now->claim.holder != then->claim.holder ||
		now->claim.generation != then->claim.generation);
}
