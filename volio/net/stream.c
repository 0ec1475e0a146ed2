// SPDX-License-Identifier: GPL-2.0-or-later
/* Messages on a connected socket. */
#include "volio/net/stream.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "base/container.h"
#include "base/ipc/sockets.h"

#define STREAM_OF(member, pointer) container_of(pointer, struct stream, member)

static void stream_end_if_idle(struct stream *stream)
{
	if (stream->is_open && stream->error != 0 && !stream->is_receiving && !stream->is_sending &&
	    !stream->is_parsing) {
		stream->is_open = false;
		lane_not_at_end(stream->lane, &stream->round_end);
		stream->ops->on_end(stream, stream->error);
	}
}

void stream_close(struct stream *stream, int error)
{
	if (stream_is_usable(stream)) {
		stream->error = error;
		socket_shutdown(stream->fd);
	}
	stream_end_if_idle(stream);
}

/* ---- receiving ---- */

void stream_expect(struct stream *stream, void *payload, uint32_t length)
{
	stream->payload = payload;
	stream->payload_left = length;
}

static void payload_advance(struct stream *stream, uint32_t length)
{
	stream->payload += length;
	stream->payload_left -= length;
	if (stream->payload_left == 0) {
		stream->ops->on_payload(stream);
	}
}

static void stream_advance(struct stream *stream, uint32_t length)
{
	if (stream->payload_left == 0) {
		stream->end += length;
	} else if (stream->error == 0) {
		payload_advance(stream, length);
	}
}

/* The rest of a payload goes straight to its place. Returns false if the stream must wait. */
static bool stream_receive(struct stream *stream)
{
	const bool is_payload = stream->payload_left > 0;

	stream->end -= stream->begin;
	memmove(stream->buffer, stream->buffer + stream->begin, stream->end);
	stream->begin = 0;

	struct iovec room = { stream->buffer + stream->end, STREAM_BUFFER_BYTES - stream->end };

	if (is_payload) {
		room = (struct iovec){ stream->payload, stream->payload_left };
	}
	if (stream->tls != NULL) {
		const ssize_t length = tls_read(stream->tls, room.iov_base, room.iov_len);

		if (length > 0) {
			stream_advance(stream, (uint32_t)length);
			return true;
		}
		if (length != -EAGAIN) {
			stream_close(stream, (int)length);
			return false;
		}
		room = tls_input(stream->tls);
	}
	stream->is_receiving = true;
	ring_receive(stream->lane->ring, &stream->receive_op, stream->fd, room.iov_base,
		     (uint32_t)room.iov_len, is_payload && stream->tls == NULL);
	return false;
}

/* Returns false if the stream must wait. */
static bool stream_parse_next(struct stream *stream)
{
	const uint32_t available = stream->end - stream->begin;
	const uint8_t *bytes = stream->buffer + stream->begin;

	if (available < (stream->payload_left > 0 ? 1 : stream->ops->received_header_bytes)) {
		return stream_receive(stream);
	}
	if (stream->payload_left > 0) {
		const uint32_t length = MIN(available, stream->payload_left);

		memcpy(stream->payload, bytes, length);
		stream->begin += length;
		payload_advance(stream, length);
		return true;
	}

	const int error = stream->ops->on_header(stream, bytes);

	if (error == 0) {
		stream->begin += stream->ops->received_header_bytes;
	} else if (error != -EAGAIN) {
		stream_close(stream, error);
	}
	return error == 0;
}

void stream_resume(struct stream *stream)
{
	if (stream->is_receiving || stream->is_parsing) {
		return;
	}
	stream->is_parsing = true;
	while (stream_is_usable(stream) && stream_parse_next(stream)) {
	}
	stream->is_parsing = false;
	stream_end_if_idle(stream);
}

static void stream_on_received(struct ring_op *op, int result)
{
	struct stream *stream = STREAM_OF(receive_op, op);

	if (result <= 0 && result != -EINTR) {
		stream_close(stream, result ?: -ECONNRESET);
	} else if (result > 0 && stream->tls != NULL) {
		tls_received(stream->tls, (size_t)result);
	} else if (result > 0) {
		stream_advance(stream, (uint32_t)result);
	}
	stream->is_receiving = false;
	stream_resume(stream);
}

/* ---- sending ---- */

void stream_send(struct stream *stream)
{
	if (stream_is_usable(stream) && !stream->is_sending) {
		lane_at_end(stream->lane, &stream->round_end);
	}
}

static void message_advance(struct msghdr *message, size_t length)
{
	while (message->msg_iovlen > 0 && length >= message->msg_iov->iov_len) {
		length -= message->msg_iov->iov_len;
		message->msg_iov++;
		message->msg_iovlen--;
	}
	if (message->msg_iovlen > 0) {
		message->msg_iov->iov_base = (uint8_t *)message->msg_iov->iov_base + length;
		message->msg_iov->iov_len -= length;
	}
}

/* A long piece is encrypted where it lies, and short ones share a record. */
static int stream_encrypt_record(struct stream *stream)
{
	struct msghdr *sending = &stream->sending;
	const uint8_t *record = sending->msg_iov->iov_base;
	size_t length = 0;

	if (sending->msg_iov->iov_len >= TLS_RECORD_BYTES) {
		message_advance(sending, TLS_RECORD_BYTES);
		return tls_write(stream->tls, record, TLS_RECORD_BYTES);
	}
	while (sending->msg_iovlen > 0 && length < TLS_RECORD_BYTES) {
		const size_t part = MIN(sending->msg_iov->iov_len, TLS_RECORD_BYTES - length);

		memcpy(stream->record + length, sending->msg_iov->iov_base, part);
		message_advance(sending, part);
		length += part;
	}
	return tls_write(stream->tls, stream->record, length);
}

/* Returns false if nothing is left to send. */
static bool stream_transmit(struct stream *stream)
{
	const struct msghdr *message = &stream->sending;

	if (stream->tls != NULL) {
		while (stream->error == 0 && message->msg_iovlen > 0 &&
		       tls_can_write(stream->tls)) {
			const int error = stream_encrypt_record(stream);

			if (error != 0) {
				stream_close(stream, error);
			}
		}
		stream->encrypted_vector = tls_output(stream->tls);
		stream->encrypted =
			(struct msghdr){ .msg_iov = &stream->encrypted_vector,
					 .msg_iovlen = stream->encrypted_vector.iov_len > 0 };
		message = &stream->encrypted;
	}
	if (stream->error != 0 || message->msg_iovlen == 0) {
		return false;
	}
	ring_send(stream->lane->ring, &stream->send_op, stream->fd, message);
	return true;
}

static void stream_on_round_end(struct lane_end *end)
{
	struct stream *stream = STREAM_OF(round_end, end);
	size_t count = 0;

	for (size_t i = 0; i < STREAM_BATCH && stream_is_usable(stream); i++) {
		struct stream_message *message = &stream->message[i];

		if (!stream->ops->next(stream, message)) {
			break;
		}
		stream->vector[count++] =
			(struct iovec){ message->header, stream->ops->sent_header_bytes };
		if (message->payload_bytes > 0) {
			stream->vector[count++] =
				(struct iovec){ message->payload, message->payload_bytes };
		}
	}
	if (count > 0) {
		stream->is_sending = true;
		stream->sending = (struct msghdr){ .msg_iov = stream->vector, .msg_iovlen = count };
		stream->is_sending = stream_transmit(stream);
		stream_end_if_idle(stream);
	}
}

static void stream_on_sent(struct ring_op *op, int result)
{
	struct stream *stream = STREAM_OF(send_op, op);

	if (result <= 0 && result != -EINTR) {
		stream_close(stream, result ?: -EPIPE);
	}
	if (result > 0 && stream->tls != NULL) {
		tls_sent(stream->tls, (size_t)result);
	} else if (result > 0) {
		message_advance(&stream->sending, (size_t)result);
	}
	if (stream_transmit(stream)) {
		return;
	}
	if (stream->error == 0 && stream->ops->on_sent != NULL) {
		stream->ops->on_sent(stream);
	}
	stream->is_sending = false;
	stream_send(stream);
	stream_end_if_idle(stream);
}

void stream_open(struct stream *stream, const struct stream_ops *ops, struct lane *lane,
		 struct connection connection)
{
	memset(stream, 0, offsetof(struct stream, buffer));
	stream->ops = ops;
	stream->lane = lane;
	stream->fd = connection.fd;
	stream->tls = connection.tls;
	stream->is_open = true;
	stream->receive_op.done = stream_on_received;
	stream->send_op.done = stream_on_sent;
	stream->round_end.run = stream_on_round_end;
	lane->has_streams = true;
	stream_resume(stream);
}
