// SPDX-License-Identifier: GPL-2.0-or-later
/* The transfers of one I/O thread to one disk of another node. */
#include "volio/net/channel.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/container.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/net/stream.h"

/* The child I/Os, as many again that have timed out, and the transfers of logs and workers. */
#define POOL_RECORDS (4 * (size_t)VX_LANE_LEGS)

struct record {
	STAILQ_ENTRY(record) link;
	struct ring_op *op;
	struct disk_transfer transfer;
	bool is_in_doubt;
	bool is_old; /* It was unanswered at the last check. */
};

STAILQ_HEAD(record_list, record);

struct channel_pool {
	struct record_list free;
	size_t used; /* The records from here on have never been touched. */
	struct record record[POOL_RECORDS];
};

struct channel {
	struct lane *lane;
	struct channel_pool *pool;
	struct record_list queued;
	struct record *sent[VX_SESSION_DEPTH]; /* The index is the cookie. */
	uint32_t sent_count;
	uint32_t reading; /* the cookie of the read whose data is arriving */
	bool fails, abandons;

	struct mail end_mail;
	channel_ended *ended;
	void *ctx;
	int end_error;
	bool has_doubts, was_busy;

	struct stream stream;
};

struct channel_call {
	struct lane_call call;
	struct channel *channel;
	enum channel_order order;
	struct connection connection;
};

/* ---- transfers ---- */

static struct record *record_take(struct channel_pool *pool)
{
	struct record *record = STAILQ_FIRST(&pool->free);

	if (record != NULL) {
		STAILQ_REMOVE_HEAD(&pool->free, link);
		return record;
	}
	return pool->used < POOL_RECORDS ? &pool->record[pool->used++] : NULL;
}

static void record_complete(struct channel *channel, struct record *record, int result)
{
	struct ring_op *op = record->op;

	STAILQ_INSERT_HEAD(&channel->pool->free, record, link);
	op->done(op, result);
}

static bool transfer_has_data(const struct disk_transfer *transfer)
{
	return transfer->kind == TRANSFER_READ || transfer->kind == TRANSFER_WRITE;
}

void channel_submit(struct channel *channel, struct ring_op *op,
		    const struct disk_transfer *transfer)
{
	struct record *record = channel->fails && !stream_is_usable(&channel->stream)
					? NULL
					: record_take(channel->pool);

	if (record == NULL) {
		ring_flush(channel->lane->ring, op, -1); /* It fails as for an absent disk. */
		return;
	}
	*record = (struct record){ .op = op, .transfer = *transfer };
	if (transfer_has_data(transfer)) {
		record->transfer.length = MIN(transfer->length, REMOTE_TRANSFER_BYTES);
	}
	STAILQ_INSERT_TAIL(&channel->queued, record, link);
	stream_send(&channel->stream);
}

/* The owners may submit new transfers meanwhile. */
static void channel_fail_queued(struct channel *channel, bool keeps_doubts)
{
	struct record_list failed = STAILQ_HEAD_INITIALIZER(failed);
	struct record_list all = STAILQ_HEAD_INITIALIZER(all);

	STAILQ_CONCAT(&all, &channel->queued);
	while (!STAILQ_EMPTY(&all)) {
		struct record *record = STAILQ_FIRST(&all);
		struct record_list *list =
			record->is_in_doubt && keeps_doubts ? &channel->queued : &failed;

		STAILQ_REMOVE_HEAD(&all, link);
		STAILQ_INSERT_TAIL(list, record, link);
	}
	while (!STAILQ_EMPTY(&failed)) {
		struct record *record = STAILQ_FIRST(&failed);

		STAILQ_REMOVE_HEAD(&failed, link);
		record_complete(channel, record, -EBADF); /* V213 */
	}
}

/* ---- the connection ---- */

static bool channel_next(struct stream *stream, struct stream_message *out_message)
{
	struct channel *channel = container_of(stream, struct channel, stream);
	struct record *record = STAILQ_FIRST(&channel->queued);
	uint32_t cookie = 0;

	if (record == NULL || channel->sent_count == VX_SESSION_DEPTH) {
		return false;
	}
	while (channel->sent[cookie] != NULL) {
		cookie++;
	}
	STAILQ_REMOVE_HEAD(&channel->queued, link);
	channel->sent[cookie] = record;
	channel->sent_count++;
	record->is_in_doubt = record->transfer.kind != TRANSFER_READ &&
			      record->transfer.kind != TRANSFER_FLUSH && !LIFE_MUTANT(V189_DOUBT);
	wire_request_encode(&record->transfer, cookie, out_message->header);
	out_message->payload = record->transfer.data;
	out_message->payload_bytes =
		record->transfer.kind == TRANSFER_WRITE ? (uint32_t)record->transfer.length : 0;
	return true;
}

static void channel_complete(struct channel *channel, uint32_t cookie, int error)
{
	struct record *record = channel->sent[cookie];
	const int length = transfer_has_data(&record->transfer) ? (int)record->transfer.length : 0;

	channel->sent[cookie] = NULL;
	channel->sent_count--;
	record_complete(channel, record, error ?: length);
	if (!STAILQ_EMPTY(&channel->queued)) {
		stream_send(&channel->stream);
	}
}

static int channel_on_header(struct stream *stream, const uint8_t *header)
{
	struct channel *channel = container_of(stream, struct channel, stream);
	uint64_t cookie = 0;
	int error = 0;

	if (wire_reply_decode(header, &error, &cookie) != 0 || cookie >= VX_SESSION_DEPTH ||
	    channel->sent[cookie] == NULL) {
		return -EPROTO;
	}

	const struct disk_transfer *transfer = &channel->sent[cookie]->transfer;

	if (error == 0 && transfer->kind == TRANSFER_READ && transfer->length > 0) {
		channel->reading = (uint32_t)cookie;
		stream_expect(stream, transfer->data, (uint32_t)transfer->length);
	} else {
		channel_complete(channel, (uint32_t)cookie, error);
	}
	return 0;
}

static void channel_on_payload(struct stream *stream)
{
	struct channel *channel = container_of(stream, struct channel, stream);

	channel_complete(channel, channel->reading, 0);
}

static void channel_on_end(struct stream *stream, int error)
{
	struct channel *channel = container_of(stream, struct channel, stream);
	const bool abandons = channel->abandons;

	channel->has_doubts = channel->was_busy = false;
	for (uint32_t cookie = 0; cookie < VX_SESSION_DEPTH; cookie++) {
		struct record *record = channel->sent[cookie];

		if (record != NULL) {
			channel->was_busy = true;
			channel->has_doubts |= record->is_in_doubt && !abandons;
			channel->sent[cookie] = NULL;
			STAILQ_INSERT_HEAD(&channel->queued, record, link);
		}
	}
	channel->sent_count = 0;
	channel->abandons = false;
	channel->end_error = error;
	if (abandons || channel->fails) {
		channel_fail_queued(channel, !abandons);
	}
	mailbox_post(channel->lane->main, &channel->end_mail);
}

static void channel_on_end_mail(struct mail *mail)
{
	const struct channel *channel = container_of(mail, struct channel, end_mail);

	channel->ended(channel->ctx, channel->end_error, channel->has_doubts, channel->was_busy);
}

/* ---- the calls of the main thread ---- */

static void channel_run_connect(struct lane_call *call)
{
	static const struct stream_ops ops = {
		.received_header_bytes = WIRE_REPLY_BYTES,
		.sent_header_bytes = WIRE_REQUEST_BYTES,
		.on_header = channel_on_header,
		.on_payload = channel_on_payload,
		.next = channel_next,
		.on_end = channel_on_end,
	};
	const struct channel_call *connect = (struct channel_call *)call;
	struct channel *channel = connect->channel;

	for (struct record *record = STAILQ_FIRST(&channel->queued); record != NULL;
	     record = STAILQ_NEXT(record, link)) {
		record->is_in_doubt = false;
	}
	channel->fails = false;
	stream_open(&channel->stream, &ops, channel->lane, connect->connection);
	stream_send(&channel->stream);
	lane_call_end(call, 0);
}

static void channel_abandon(struct channel *channel)
{
	if (channel->stream.is_open) {
		channel->abandons = true;
		stream_close(&channel->stream, -ECANCELED);
	} else {
		channel_fail_queued(channel, false);
	}
}

/* Returns true if a transfer has had no answer since the last call. */
static bool channel_is_silent(struct channel *channel)
{
	bool is_silent = false;

	for (uint32_t cookie = 0; cookie < VX_SESSION_DEPTH; cookie++) {
		if (channel->sent[cookie] != NULL) {
			is_silent |= channel->sent[cookie]->is_old;
			channel->sent[cookie]->is_old = true;
		}
	}
	return is_silent;
}

static void channel_run_order(struct lane_call *call)
{
	const struct channel_call *order = (struct channel_call *)call;
	struct channel *channel = order->channel;

	if (order->order == CHANNEL_WAIT || order->order == CHANNEL_FAIL) {
		channel->fails = order->order == CHANNEL_FAIL;
		if (channel->fails && !channel->stream.is_open) {
			channel_fail_queued(channel, true);
		}
	} else if (order->order == CHANNEL_DISCONNECT) {
		stream_close(&channel->stream, -ECANCELED);
	} else if (order->order == CHANNEL_ABANDON || channel_is_silent(channel)) {
		channel_abandon(channel);
	}
	lane_call_end(call, 0);
}

static void channel_call_free(struct lane_call *call)
{
	free(call);
}

static void channel_call(struct channel_call arguments, void (*run)(struct lane_call *call))
{
	struct channel_call *call = record_alloc(1, sizeof(*call));

	*call = arguments;
	call->call = (struct lane_call){ .lane = arguments.channel->lane,
					 .run = run,
					 .done = channel_call_free };
	lane_call_send(&call->call);
}

void channel_connect(struct channel *channel, struct connection connection)
{
	channel_call((struct channel_call){ .channel = channel, .connection = connection },
		     channel_run_connect);
}

void channel_order(struct channel *channel, enum channel_order order)
{
	channel_call((struct channel_call){ .channel = channel, .order = order },
		     channel_run_order);
}

struct channel *channel_create(struct lane *lane, struct channel_pool *pool, channel_ended *ended,
			       void *ctx)
{
	struct channel *channel = record_alloc(1, sizeof(*channel));

	channel->lane = lane;
	channel->pool = pool;
	channel->fails = true;
	channel->ended = ended;
	channel->ctx = ctx;
	channel->end_mail.fn = channel_on_end_mail;
	STAILQ_INIT(&channel->queued);
	return channel;
}

void channel_free(struct channel *channel)
{
	free(channel);
}

struct channel_pool *channel_pool_create(void)
{
	struct channel_pool *pool = record_alloc(1, sizeof(*pool));

	STAILQ_INIT(&pool->free);
	return pool;
}

void channel_pool_free(struct channel_pool *pool)
{
	free(pool);
}
