// SPDX-License-Identifier: GPL-2.0-or-later
/* The heartbeat of a disk. */
#include "vxconfigd/format/heartbeat.h"

#include <string.h>
#include <sys/param.h>

#include "vxconfigd/format/block_codec.h"

/* A new series keeps these bits, and its count goes on, so it compares with the earlier ones. */
constexpr uint64_t SERIES_KEPT = UINT64_C(0xffffffff00000000);

bool heartbeat_fits(const struct private_layout *layout)
{
	const uint32_t end = HEARTBEAT_BLOCK + HEARTBEAT_BLOCKS;

	return layout->claim_block + 2 <= HEARTBEAT_BLOCK &&
	       layout->header_block + 2 <= HEARTBEAT_BLOCK && layout->body_block[0] >= end &&
	       layout->body_block[1] >= end && layout->journal_block >= end;
}

static void peers_decode(struct cursor *cursor, struct heartbeat_peers *out_peers)
{
	out_peers->epoch = cursor_get(cursor, 8);
	out_peers->count = (size_t)cursor_get(cursor, 8);
	if (out_peers->count > HEARTBEAT_PEERS_MAX) {
		out_peers->count = 0;
		cursor->bad = !cursor->newer;
	}
	for (size_t i = 0; i < out_peers->count; i++) {
		out_peers->peer[i].dm_rid = cursor_get(cursor, 8);
		out_peers->peer[i].beat.series = cursor_get(cursor, 8);
		out_peers->peer[i].beat.count = cursor_get(cursor, 8);
	}
}

static void peers_encode(struct cursor *cursor, const struct heartbeat_peers *peers)
{
	cursor_put(cursor, peers->epoch, 8);
	cursor_put(cursor, peers->count, 8);
	for (size_t i = 0; i < peers->count; i++) {
		cursor_put(cursor, peers->peer[i].dm_rid, 8);
		cursor_put(cursor, peers->peer[i].beat.series, 8);
		cursor_put(cursor, peers->peer[i].beat.count, 8);
	}
}

static struct heartbeat block_decode(const uint8_t *block, const char *diskid,
				     struct heartbeat_peers *out_peers)
{
	struct block_head head;
	struct cursor cursor;

	if (block_open(BLOCK_HEARTBEAT, block, VX_BLOCK, &head, &cursor) != 0 ||
	    strcmp(head.id, diskid) != 0) {
		return (struct heartbeat){ 0 };
	}

	struct heartbeat beat = { .series = cursor_get(&cursor, 8), .count = head.sequence };

	peers_decode(&cursor, out_peers);
	cursor_get_zero(&cursor, VX_BLOCK);
	return cursor.bad ? (struct heartbeat){ 0 } : beat;
}

struct heartbeat heartbeat_decode(const uint8_t *blocks, const char *diskid)
{
	struct heartbeat_peers unused;
	struct heartbeat even = block_decode(blocks, diskid, &unused);
	struct heartbeat odd = block_decode(blocks + VX_BLOCK, diskid, &unused);
	struct heartbeat newer = even.count > odd.count ? even : odd;
	struct heartbeat older = even.count > odd.count ? odd : even;

	if (even.series == 0 || even.series != odd.series || even.count % 2 != 0 ||
	    newer.count - older.count != 1) {
		return (struct heartbeat){ 0 };
	}
	return newer;
}

void heartbeat_decode_peers(const uint8_t *blocks, const char *diskid,
			    struct heartbeat_peers *out_peers)
{
	const struct heartbeat beat = heartbeat_decode(blocks, diskid);

	out_peers->count = 0;
	if (beat.series != 0) {
		(void)block_decode(blocks + beat.count % HEARTBEAT_BLOCKS * VX_BLOCK, diskid,
				   out_peers);
	}
}

void heartbeat_encode(struct heartbeat beat, const struct heartbeat_peers *peers,
		      const char *diskid, uint8_t *out_blocks)
{
	for (uint64_t back = 0; back < HEARTBEAT_BLOCKS; back++) {
		uint64_t count = beat.count - back;
		uint8_t *block = out_blocks + count % HEARTBEAT_BLOCKS * VX_BLOCK;
		struct cursor cursor = block_begin(block, VX_BLOCK);

		cursor_put(&cursor, beat.series, 8);
		if (peers != NULL && peers->count > 0) {
			peers_encode(&cursor, peers);
		}
		block_seal(BLOCK_HEARTBEAT, count, diskid, block, VX_BLOCK);
	}
}

bool heartbeat_reaches(struct heartbeat found, struct heartbeat wanted)
{
	return wanted.series != 0 && found.series == wanted.series && found.count >= wanted.count;
}

bool heartbeat_is_behind(struct heartbeat found, struct heartbeat other)
{
	return found.series != 0 && (found.series & SERIES_KEPT) == (other.series & SERIES_KEPT) &&
	       found.count < other.count;
}

struct heartbeat heartbeat_next(struct heartbeat found, struct heartbeat known, uint64_t random)
{
	const struct heartbeat last = known.series != 0 ? known : found;
	const uint64_t count = MAX(found.count, known.count);

	if (last.series == 0 || count == UINT64_MAX) {
		return (struct heartbeat){ .series = random, .count = 1 };
	}
	if (heartbeat_reaches(found, known)) {
		return (struct heartbeat){ .series = found.series, .count = count + 1 };
	}
	return (struct heartbeat){ .series = last.series ^ ((random & ~SERIES_KEPT) ?: 1),
				   .count = count + 1 };
}
