// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Without the label, the size of the private region is not known. The epoch reservations, the
 * headers and the first body are in the same blocks for every size, and that body records the size.
 */
#include "vxconfigd/format/salvage.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/model/records.h"
#include "base/proto.h"
#include "vxconfigd/format/block_codec.h"

#define ID_BLOCKS 4 /* two epoch reservations, then two headers */

static bool block_read_ids(const uint8_t *block, enum block_kind kind, struct salvaged_ids *out)
{
	struct block_head head;
	struct cursor cursor;

	if (block_open(kind, block, VX_BLOCK, &head, &cursor) != 0) {
		return false;
	}
	memcpy(out->diskid, head.id, DISK_ID_SIZE);
	cursor_get_text(&cursor, out->dgid, DISK_ID_SIZE);
	return !cursor.bad;
}

int salvage_ids(const struct copy_reader *reader, struct salvaged_ids *out_ids)
{
	uint8_t *blocks = aligned_alloc(VX_BLOCK, (size_t)ID_BLOCKS * VX_BLOCK);
	struct salvaged_ids found = { "", "" };
	int rc = blocks != NULL ? reader->read(reader->ctx, LABEL_BLOCKS, ID_BLOCKS, blocks)
				: -ENOMEM;

	for (size_t i = 0; rc == 0 && i < ID_BLOCKS; i++) {
		struct salvaged_ids one;

		if (!block_read_ids(blocks + i * VX_BLOCK, i < 2 ? BLOCK_CLAIM : BLOCK_CHECKPOINT,
				    &one)) {
			continue;
		}
		if (found.diskid[0] != '\0' && strcmp(found.diskid, one.diskid) != 0) {
			found = (struct salvaged_ids){ "", "" };
			break;
		}
		found = one;
	}
	free(blocks);
	if (rc == 0) {
		*out_ids = found;
	}
	return rc;
}

static const Vx__Dm *config_find_disk(const Vx__Config *config, const char *diskid)
{
	for_each_disk (dm, config) {
		if (strcmp(dm->diskid, diskid) == 0) {
			return dm;
		}
	}
	return NULL;
}

static Vx__Checkpoint *slot_read(const struct copy_reader *reader, const char *diskid,
				 uint64_t priv_len, uint32_t slot,
				 struct private_header *out_header)
{
	struct private_layout layout;
	Vx__Checkpoint *body = NULL;
	uint8_t *data = aligned_alloc(VX_BLOCK, VX_BLOCK);
	bool valid = data != NULL && private_layout_make(priv_len, &layout) == 0 &&
		     reader->read(reader->ctx, layout.header_block + slot, 1, data) == 0 &&
		     private_header_decode(data, diskid, slot, &layout, out_header) == 0;

	free(data);
	if (!valid) {
		return NULL;
	}

	uint32_t blocks = private_blocks(out_header->body_length);

	data = aligned_alloc(VX_BLOCK, (size_t)blocks * VX_BLOCK);
	if (data != NULL && reader->read(reader->ctx, layout.body_block[slot], blocks, data) == 0) {
		(void)private_body_decode(data, out_header, &body);
	}
	free(data);
	if (body != NULL && config_find_disk(body->config, diskid) == NULL) {
		proto_free(body);
		body = NULL;
	}
	return body;
}

Vx__Checkpoint *salvage_checkpoint(const struct copy_reader *reader, const char *diskid)
{
	struct private_header header[2];
	Vx__Checkpoint *first = slot_read(reader, diskid, VX_PRIV_LEN_MAX, 0, &header[0]);
	uint64_t priv_len =
		first != NULL ? config_find_disk(first->config, diskid)->priv_len : VX_PRIV_LEN;
	Vx__Checkpoint *second = slot_read(reader, diskid, priv_len, 1, &header[1]);

	if (second == NULL ||
	    (first != NULL && private_header_compare(&header[0], &header[1]) > 0)) {
		proto_free(second);
		return first;
	}
	proto_free(first);
	return second;
}
