/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Messages on a connected socket: a header of a fixed length, and perhaps a payload. I/O thread
 * only. All that the owner has to send in one round goes out in one system call.
 */
#ifndef VX_VOLIO_NET_STREAM_H
#define VX_VOLIO_NET_STREAM_H

#include "volio/engine/lane.h"
#include "volio/net/handshake.h"

#define STREAM_BATCH 32
#define STREAM_BUFFER_BYTES (UINT32_C(64) << 10)
struct stream;

struct stream_message {
	uint8_t header[WIRE_REQUEST_BYTES];
	void *payload;
	uint32_t payload_bytes;
};

struct stream_ops {
	uint32_t received_header_bytes, sent_header_bytes;
	/*
	 * A header has arrived. The owner calls stream_expect() if a payload follows. It returns 0,
	 * an error that ends the stream, or -EAGAIN to get the header again after stream_resume().
	 */
	int (*on_header)(struct stream *stream, const uint8_t *header);
	void (*on_payload)(struct stream *stream);
	/* Returns false if the owner has nothing to send. */
	bool (*next)(struct stream *stream, struct stream_message *out_message);
	/* The stream no longer needs the payloads that next() has given it. It may be NULL. */
	void (*on_sent)(struct stream *stream);
	/* The stream has ended, and uses neither the socket nor a payload any more. */
	void (*on_end)(struct stream *stream, int error);
};

struct stream {
	const struct stream_ops *ops;
	struct lane *lane;
	int fd;
	struct tls *tls; /* NULL: it is not encrypted */
	int error;	 /* not 0: it is ending */
	bool is_open, is_receiving, is_sending, is_parsing;

	struct ring_op receive_op;
	uint8_t *payload; /* the part that has not arrived yet */
	uint32_t payload_left;
	uint32_t begin, end; /* of the bytes in the buffer that are not parsed yet */

	struct lane_end round_end;
	struct ring_op send_op;
	struct msghdr sending; /* what is not sent yet, or with TLS not encrypted yet */
	struct msghdr encrypted;
	struct iovec encrypted_vector;
	struct stream_message message[STREAM_BATCH];
	struct iovec vector[2 * STREAM_BATCH];

	uint8_t buffer[STREAM_BUFFER_BYTES];
	uint8_t record[TLS_RECORD_BYTES]; /* gathers short pieces for TLS */
};

/* The caller keeps the connection, and closes it after on_end(). */
void stream_open(struct stream *stream, const struct stream_ops *ops, struct lane *lane,
		 struct connection connection);
/* Parses and sends nothing more. on_end() follows, perhaps from this call. */
void stream_close(struct stream *stream, int error);
/* length is not 0. */
void stream_expect(struct stream *stream, void *payload, uint32_t length);
void stream_resume(struct stream *stream);
/* Asks next() for messages at the end of this round. */
void stream_send(struct stream *stream);

static inline bool stream_is_usable(const struct stream *stream)
{
	return stream->is_open && stream->error == 0;
}

#endif
