// SPDX-License-Identifier: GPL-2.0-or-later
/* The path of a disk that another node exports. */
#include "base/format/remote_path.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/cursor.h"

#define SCHEME "nbd://"

bool path_is_remote(const char *path)
{
	return strncmp(path, SCHEME, strlen(SCHEME)) == 0;
}

void remote_path_format(const char *node, const char *device, const char *diskid, char *out_path)
{
	snprintf(out_path, REMOTE_PATH_SIZE, SCHEME "%.*s/%.*s/%.*s", VX_NODENAME_MAX, node,
		 REMOTE_DEVICE_SIZE - 1, device, REMOTE_DISKID_SIZE - 1, diskid);
}

/* Returns the text behind the part and its end, or NULL. */
static const char *part_read(const char *text, char end, char *out_part, size_t size)
{
	const char *stop = text != NULL ? strchr(text, end) : NULL;

	if (stop == NULL || stop == text || (size_t)(stop - text) >= size) {
		return NULL;
	}
	snprintf(out_part, size, "%.*s", (int)(stop - text), text);
	return stop + 1;
}

bool remote_path_parse(const char *path, struct remote_path *out_parts)
{
	const char *rest = path_is_remote(path) ? path + strlen(SCHEME) : NULL;

	rest = part_read(rest, '/', out_parts->node, sizeof(out_parts->node));
	rest = part_read(rest, '/', out_parts->device, sizeof(out_parts->device));
	return part_read(rest, '\0', out_parts->diskid, sizeof(out_parts->diskid)) != NULL;
}

void remote_reply_encode(const struct remote_reply *reply, uint8_t *out_bytes)
{
	struct cursor cursor = cursor_write(out_bytes, REMOTE_REPLY_BYTES);

	cursor_put(&cursor, (uint32_t)-reply->error, 4);
	cursor_put(&cursor, reply->sector_bytes, 4);
	cursor_put_text(&cursor, reply->udid, sizeof(reply->udid));
}

struct remote_reply remote_reply_decode(const uint8_t *bytes)
{
	struct cursor cursor = cursor_read(bytes, REMOTE_REPLY_BYTES);
	struct remote_reply reply = { 0 };

	reply.error = -(int)(cursor_get(&cursor, 4) & INT32_MAX);
	reply.sector_bytes = (uint32_t)cursor_get(&cursor, 4);
	cursor_get_text(&cursor, reply.udid, sizeof(reply.udid));
	reply.error = cursor.bad ? -EPROTO : reply.error;
	return reply;
}
