// SPDX-License-Identifier: GPL-2.0-or-later
/* R18: cuts a message that is too large for one packet into parts, and joins them again. */
#include "vxconfigd/link/message_parts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/crc32c.h"
#include "base/limits.h"
#include "base/log.h"

size_t message_part_bytes(void)
{
	return VX_CPG_MSG_MAX - 1024; /* The rest of a packet is for its headers. */
}

bool message_parts_next(ProtobufCBinaryData message, size_t part_bytes, Vx__MessagePart *part)
{
	if (part->data.len == 0) {
		part->total = (uint32_t)message.len;
		part->crc32c = crc32c(0, message.data, message.len);
	}
	part->offset += (uint32_t)part->data.len;
	part->data.data = message.data + part->offset;
	part->data.len = MIN(message.len - part->offset, part_bytes);
	return part->data.len > 0;
}

bool message_parts_add(struct message_parts *parts, const Vx__MessagePart *part,
		       ProtobufCBinaryData *out_message)
{
	if (part->offset == 0 && part->total > 0 && part->total <= VX_PORT_MSG_MAX) {
		message_parts_clear(parts);
		parts->data = malloc(part->total);
		if (parts->data == NULL) {
			log_bug("out of memory");
		}
		parts->total = part->total;
		parts->crc32c = part->crc32c;
	}
	if (part->offset != parts->received || part->total != parts->total || part->data.len == 0 ||
	    part->data.len > parts->total - parts->received) {
		message_parts_clear(parts);
		return false;
	}
	memcpy(parts->data + parts->received, part->data.data, part->data.len);
	parts->received += part->data.len;
	if (parts->received < parts->total) {
		return false;
	}

	const bool is_whole = crc32c(0, parts->data, parts->total) == parts->crc32c;

	if (is_whole) {
		*out_message = (ProtobufCBinaryData){ .len = parts->total, .data = parts->data };
		parts->data = NULL;
	}
	message_parts_clear(parts);
	return is_whole;
}

void message_parts_clear(struct message_parts *parts)
{
	free(parts->data);
	*parts = (struct message_parts){ 0 };
}
