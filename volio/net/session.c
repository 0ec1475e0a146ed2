// SPDX-License-Identifier: GPL-2.0-or-later
/* The server's side of one connection. */
#include "volio/net/session.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/mman.h>

#include "base/container.h"
#include "base/proto.h"
#include "volio/config/disk_error.h"
#include "volio/net/stream.h"

struct slot {
	struct ring_op op;
	STAILQ_ENTRY(slot) link;
	struct session *session;
	uint8_t *buffer;
	struct disk_transfer transfer;
	struct disk_retry retry;
	enum hole_stage stage;
	uint64_t cookie;
	int error;
};

STAILQ_HEAD(slot_list, slot);

struct session {
	struct session_spec spec;
	uint8_t *buffers;
	struct lane_call life, cut; /* The first one ends with the session. */
	unsigned int calls;	    /* main thread: those that have not returned */
	bool is_cut;		    /* main thread */

	struct slot_list free, replying, replied;
	struct slot *filling; /* the write whose data is arriving */
	uint32_t in_flight;
	_Atomic uint32_t private_writes; /* among them */
	struct slot slot[VX_SESSION_DEPTH];
	struct stream stream;
};

/* ---- requests ---- */

static void slot_reply(struct slot *slot, int error)
{
	slot->error = error;
	STAILQ_INSERT_TAIL(&slot->session->replying, slot, link);
	stream_send(&slot->session->stream);
}

static bool slot_writes_private(const struct slot *slot)
{
	const struct session_layout *layout = &slot->session->spec.layout;
	const struct disk_transfer *transfer = &slot->transfer;

	return transfer->kind != TRANSFER_READ && transfer->kind != TRANSFER_FLUSH &&
	       transfer->offset < layout->private_end &&
	       (transfer->offset < layout->heartbeat ||
		transfer->offset + transfer->length > layout->heartbeat_end);
}

/* R33: a quarantine leaves the disk its vote among the configuration copies. */
static void slot_issue(struct slot *slot)
{
	const struct session_spec *spec = &slot->session->spec;
	const bool is_private = slot->transfer.offset < spec->layout.private_end;

	disk_submit(spec->lane->ring, &slot->op, spec->disk,
		    is_private ? spec->disk->fd : iodisk_fd(spec->disk),
		    slot->stage == HOLE_FLUSH ? (struct disk_transfer){ .kind = TRANSFER_FLUSH }
					      : slot->transfer);
}

/* V9: the client writes zeroes if the disk rejects a hole in any of these ways. */
static int slot_error(const struct slot *slot, int result)
{
	if (slot->transfer.kind == TRANSFER_READ || slot->transfer.kind == TRANSFER_WRITE) {
		return result < 0 ? result : (uint64_t)result == slot->transfer.length ? 0 : -EIO;
	}
	if (slot->transfer.kind != TRANSFER_FLUSH &&
	    (result == -EINVAL || result == -ENOSYS || result == -EREMOTEIO)) {
		return -EOPNOTSUPP;
	}
	return result;
}

static void session_end_if_idle(struct session *session)
{
	if (!session->stream.is_open && session->in_flight == 0) {
		lane_call_end(&session->life, 0);
	}
}

static void slot_on_done(struct ring_op *op, int result)
{
	struct slot *slot = (struct slot *)op;
	struct session *session = slot->session;
	const enum disk_verdict verdict = disk_error_judge(
		session->spec.lane->ring, op, session->spec.disk, &slot->retry, &result);

	if (verdict == DISK_RETRY_NOW ||
	    (verdict == DISK_RESULT_FINAL && slot->transfer.kind >= TRANSFER_ZERO &&
	     hole_advance(&slot->stage, session->spec.disk, false, result))) {
		slot_issue(slot);
	} else if (verdict == DISK_RESULT_FINAL) {
		session->in_flight--;
		session->private_writes -= slot_writes_private(slot);
		slot_reply(slot, slot_error(slot, result));
		session_end_if_idle(session);
	}
}

static void slot_start(struct slot *slot)
{
	struct session *session = slot->session;
	const struct disk_transfer *transfer = &slot->transfer;

	if (transfer->offset > session->spec.layout.size ||
	    transfer->length > session->spec.layout.size - transfer->offset) {
		slot_reply(slot, -EIO);
	} else if (transfer->kind == TRANSFER_PUNCH &&
		   session->spec.disk->discard == IODISK_DISCARD_NEVER) {
		slot_reply(slot, -EOPNOTSUPP);
	} else {
		session->in_flight++;
		session->private_writes += slot_writes_private(slot);
		slot->retry = (struct disk_retry){ 0 };
		slot_issue(slot);
	}
}

/* ---- the connection ---- */

static int session_on_header(struct stream *stream, const uint8_t *header)
{
	struct session *session = container_of(stream, struct session, stream);
	struct slot *slot = STAILQ_FIRST(&session->free);

	if (slot == NULL) {
		return -EAGAIN;
	}
	if (wire_request_decode(header, &slot->transfer, &slot->cookie) != 0) {
		return -EPROTO;
	}
	STAILQ_REMOVE_HEAD(&session->free, link);
	slot->transfer.data = slot->buffer;
	if (slot->transfer.kind == TRANSFER_WRITE && slot->transfer.length > 0) {
		session->filling = slot;
		stream_expect(stream, slot->buffer, (uint32_t)slot->transfer.length);
	} else {
		slot_start(slot);
	}
	return 0;
}

static void session_on_payload(struct stream *stream)
{
	slot_start(container_of(stream, struct session, stream)->filling);
}

static bool session_next(struct stream *stream, struct stream_message *out_message)
{
	struct session *session = container_of(stream, struct session, stream);
	struct slot *slot = STAILQ_FIRST(&session->replying);

	if (slot == NULL) {
		return false;
	}
	STAILQ_REMOVE_HEAD(&session->replying, link);
	STAILQ_INSERT_TAIL(&session->replied, slot, link);
	wire_reply_encode(slot->error, slot->cookie, out_message->header);
	out_message->payload = slot->buffer;
	out_message->payload_bytes = slot->error == 0 && slot->transfer.kind == TRANSFER_READ
					     ? (uint32_t)slot->transfer.length
					     : 0;
	return true;
}

/* The slots that were used last come first, so a quiet session touches little memory. */
static void session_on_sent(struct stream *stream)
{
	struct session *session = container_of(stream, struct session, stream);

	STAILQ_CONCAT(&session->replied, &session->free);
	STAILQ_CONCAT(&session->free, &session->replied);
	stream_resume(stream);
}

static void session_on_end(struct stream *stream, int)
{
	session_end_if_idle(container_of(stream, struct session, stream));
}

/* ---- the calls of the main thread ---- */

static void session_run_start(struct lane_call *call)
{
	static const struct stream_ops ops = {
		.received_header_bytes = WIRE_REQUEST_BYTES,
		.sent_header_bytes = WIRE_REPLY_BYTES,
		.on_header = session_on_header,
		.on_payload = session_on_payload,
		.next = session_next,
		.on_sent = session_on_sent,
		.on_end = session_on_end,
	};
	struct session *session = call->ctx;

	stream_open(&session->stream, &ops, session->spec.lane, session->spec.connection);
}

static void session_run_cut(struct lane_call *call)
{
	stream_close(&((struct session *)call->ctx)->stream, -ECANCELED);
	lane_call_end(call, 0);
}

static void session_on_returned(struct lane_call *call)
{
	struct session *session = call->ctx;

	if (--session->calls == 0) {
		session->spec.ended(session->spec.ctx);
	}
}

static void session_call(struct session *session, struct lane_call *call,
			 void (*run)(struct lane_call *call))
{
	*call = (struct lane_call){
		.lane = session->spec.lane, .run = run, .done = session_on_returned, .ctx = session
	};
	session->calls++;
	lane_call_send(call);
}

struct session *session_start(const struct session_spec *spec)
{
	uint8_t *buffers = mmap(NULL, (size_t)spec->depth * REMOTE_TRANSFER_BYTES,
				PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	if (buffers == MAP_FAILED) {
		return NULL;
	}

	struct session *session = record_alloc(1, sizeof(*session));

	session->spec = *spec;
	session->buffers = buffers;
	STAILQ_INIT(&session->free);
	STAILQ_INIT(&session->replying);
	STAILQ_INIT(&session->replied);
	for (size_t i = 0; i < spec->depth; i++) {
		session->slot[i] = (struct slot){
			.op = { .done = slot_on_done },
			.session = session,
			.buffer = buffers + i * REMOTE_TRANSFER_BYTES,
		};
		STAILQ_INSERT_TAIL(&session->free, &session->slot[i], link);
	}
	session_call(session, &session->life, session_run_start);
	return session;
}

void session_cut(struct session *session)
{
	if (!session->is_cut) {
		session->is_cut = true;
		session_call(session, &session->cut, session_run_cut);
	}
}

bool session_may_configure(const struct session *session)
{
	return !session->is_cut || session->calls > 1 || session->private_writes > 0;
}

void session_free(struct session *session)
{
	munmap(session->buffers, (size_t)session->spec.depth * REMOTE_TRANSFER_BYTES);
	free(session);
}
