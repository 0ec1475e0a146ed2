// SPDX-License-Identifier: GPL-2.0-or-later
/* Carries a node's report to another node when it is too large for one cluster message. */
#include "vxconfigd/server/report_parts.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/server/context.h"

#define PART_BYTES (VX_CPG_MSG_MAX - 1024)

/* A packed report that waits for its remaining parts to be requested. */
struct held_report {
	TAILQ_ENTRY(held_report) next;
	struct server *server;
	uint32_t nodeid;
	uint64_t cookie;
	ProtobufCBinaryData packed;
	struct loop_timer expiry;
};

size_t report_parts_room(const Vx__Request *request)
{
	const char *room = request_attr(request, REPORT_ATTR_ROOM);

	return room != NULL ? strtoul(room, NULL, 10) : PART_BYTES;
}

static void held_free(void *ctx)
{
	struct held_report *held = ctx;

	loop_timer_cancel(&held->expiry);
	TAILQ_REMOVE(&held->server->held_reports, held, next);
	held->server->held_bytes -= held->packed.len;
	free(held->packed.data);
	free(held);
}

static void send_part(struct ask *ask, struct held_report *held, size_t offset)
{
	Vx__Reply *reply = ask_reply_new();
	size_t left = held->packed.len - offset;

	reply->io_more = left > PART_BYTES;
	reply->io_part.len = reply->io_more ? PART_BYTES : left;
	reply->io_part.data = record_alloc(reply->io_part.len, 1);
	memcpy(reply->io_part.data, held->packed.data + offset, reply->io_part.len);
	if (!reply->io_more) {
		held_free(held);
	}
	ask_answer(ask, reply);
}

static void refuse(struct ask *ask, const char *reason)
{
	Vx__Reply *reply = ask_reply_new();

	message_add(reply, ask->request->tool, MSG_IO_FAILED, reason, ask->configd->host);
	ask_answer(ask, reply);
}

/* The newest comes first, because a restarted vxconfigd uses its cookies again. */
static struct held_report *held_new(const struct ask *ask, const Vx__IodReport *report)
{
	struct held_report *held = record_alloc(1, sizeof(*held));

	held->server = ask->configd->server;
	held->nodeid = ask->nodeid;
	held->cookie = ask->cookie;
	held->packed.data = proto_pack(report, &held->packed.len);
	held->server->held_bytes += held->packed.len;
	TAILQ_INSERT_HEAD(&held->server->held_reports, held, next);
	loop_timer_set(ask->configd->loop, &held->expiry, VX_IO_REPORT_MS, held_free, held);
	return held;
}

void report_parts_answer(struct ask *ask, Vx__IodReport *report)
{
	size_t size = report != NULL ? vx__iod_report__get_packed_size(report) : 0;

	if (size <= PART_BYTES) {
		Vx__Reply *reply = ask_reply_new();

		reply->io = report;
		ask_answer(ask, reply);
		return;
	}
	if (size > report_parts_room(ask->request)) {
		refuse(ask, "its report is too large; run the command there");
	} else if (ask->configd->server->held_bytes + size > (size_t)VX_REPORTS_HELD_MAX) {
		refuse(ask, "too many reports are requested at once");
	} else {
		send_part(ask, held_new(ask, report), 0);
	}
	proto_free(report);
}

bool report_parts_continue(struct ask *ask)
{
	size_t offset = strtoul(request_attr(ask->request, REPORT_ATTR_OFFSET) ?: "0", NULL, 10);
	struct held_report *held;

	if (offset == 0) {
		return false;
	}
	TAILQ_FOREACH(held, &ask->configd->server->held_reports, next)
	{
		if (held->nodeid == ask->nodeid && held->cookie == ask->cookie &&
		    offset < held->packed.len) {
			send_part(ask, held, offset);
			return true;
		}
	}
	refuse(ask, "the rest of its report was not fetched in time");
	return true;
}

bool report_parts_append(ProtobufCBinaryData *received, const Vx__Reply *reply, size_t room)
{
	size_t size = received->len + reply->io_part.len;
	uint8_t *grown = size <= room ? realloc(received->data, size) : NULL;

	if (grown == NULL) {
		return false;
	}
	memcpy(grown + received->len, reply->io_part.data, reply->io_part.len);
	*received = (ProtobufCBinaryData){ .len = size, .data = grown };
	return true;
}
