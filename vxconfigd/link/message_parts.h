/* SPDX-License-Identifier: GPL-2.0-or-later */
/* R18: cuts a message that is too large for one packet into parts, and joins them again. Pure. */
#ifndef VX_VXCONFIGD_LINK_MESSAGE_PARTS_H
#define VX_VXCONFIGD_LINK_MESSAGE_PARTS_H

#include <stddef.h>
#include <stdint.h>

#include "vxha.pb-c.h"

/* The parts that one node has sent to one port so far. A zeroed one is empty. */
struct message_parts {
	uint8_t *data;
	size_t received, total;
	uint32_t crc32c;
};

/* Returns how much of a message one packet carries. */
size_t message_part_bytes(void);

/*
 * Makes *part the first part of the message if it has no data yet, and else the next one. The part
 * points into the message. Returns false after the last one.
 */
bool message_parts_next(ProtobufCBinaryData message, size_t part_bytes, Vx__MessagePart *part);

/*
 * Returns true and the whole message, which the caller frees, if this part completes it. A part
 * that neither begins a message nor continues this one is dropped, together with those before it.
 */
bool message_parts_add(struct message_parts *parts, const Vx__MessagePart *part,
		       ProtobufCBinaryData *out_message);

void message_parts_clear(struct message_parts *parts);

#endif
