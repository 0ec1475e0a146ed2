// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A target of libFuzzer for all that vxiod reads from another node (make fuzz). The input goes to
 * the decoders of the handshake, to both ends of the handshake of TLS, and as a client's requests
 * through the real session and its stream, in the clear or encrypted. This file replaces the ring
 * and the I/O thread below them.
 */
#include <assert.h>
#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "base/ipc/sockets.h"
#include "volio/net/session.h"
#include "volio/net/wire.h"

#define DISK_BYTES (UINT64_C(1) << 20)
#define COMPLETIONS_MAX (VX_SESSION_DEPTH + 2)

static struct {
	const uint8_t *input;
	size_t left;
	uint32_t piece; /* the most bytes that arrive at once */
	struct {
		struct ring_op *op;
		int result;
	} completion[COMPLETIONS_MAX];
	size_t count;
	struct lane_end *end;
	bool has_ended;
} run;

static uint8_t disk_bytes[DISK_BYTES];

static void complete(struct ring_op *op, int result)
{
	assert(run.count < COMPLETIONS_MAX);
	run.completion[run.count].op = op;
	run.completion[run.count++].result = result;
}

static void check_range(uint64_t offset, uint64_t length)
{
	assert(offset <= DISK_BYTES && length <= DISK_BYTES - offset);
}

void ring_read(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
	       uint64_t offset)
{
	(void)ring, (void)fd;
	check_range(offset, length);
	assert(length <= REMOTE_TRANSFER_BYTES);
	memcpy(data, disk_bytes + offset, length);
	complete(op, (int)length);
}

void ring_write(struct ring *ring, struct ring_op *op, int fd, const void *data, uint32_t length,
		uint64_t offset, int durable)
{
	(void)ring, (void)fd, (void)durable;
	check_range(offset, length);
	assert(length <= REMOTE_TRANSFER_BYTES);
	memcpy(disk_bytes + offset, data, length);
	complete(op, (int)length);
}

void ring_flush(struct ring *ring, struct ring_op *op, int fd)
{
	(void)ring, (void)fd;
	complete(op, 0);
}

void ring_fallocate(struct ring *ring, struct ring_op *op, int fd, int mode, uint64_t offset,
		    uint64_t length)
{
	(void)ring, (void)fd, (void)mode;
	check_range(offset, length);
	complete(op, 0);
}

void ring_after(struct ring *ring, struct ring_op *op, uint32_t ms)
{
	(void)ring, (void)ms;
	complete(op, -ETIME);
}

void ring_receive(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
		  int all)
{
	const size_t count = MIN(MIN(length, run.piece), run.left);

	(void)ring, (void)fd, (void)all;
	memcpy(data, run.input, count);
	run.input += count;
	run.left -= count;
	complete(op, (int)count);
}

void ring_send(struct ring *ring, struct ring_op *op, int fd, const struct msghdr *msg)
{
	(void)ring, (void)fd;
	assert(msg->msg_iov[0].iov_len <= REMOTE_TRANSFER_BYTES);
	complete(op, (int)msg->msg_iov[0].iov_len);
}

void socket_shutdown(int)
{
	run.left = 0;
}

void lane_at_end(struct lane *, struct lane_end *end)
{
	run.end = end;
}

void lane_not_at_end(struct lane *lane, struct lane_end *end)
{
	(void)lane, (void)end;
	run.end = NULL;
}

void lane_call_send(struct lane_call *call)
{
	call->run(call);
}

void lane_call_end(struct lane_call *call, int)
{
	call->done(call);
}

static void on_ended(void *)
{
	run.has_ended = true;
}

/* The first byte chooses the size of the pieces, and the second the order of the completions. */
static void fuzz_session(const uint8_t *data, struct iovec input, struct tls *tls)
{
	static struct lane lane;
	static struct iodisk disk;
	const struct session_spec spec = { .lane = &lane,
					   .connection.tls = tls,
					   .disk = &disk,
					   .layout = { .size = DISK_BYTES, .private_end = 4096 },
					   .depth = 1 + data[1] % 4,
					   .ended = on_ended };

	memset(&run, 0, sizeof(run));
	run.input = input.iov_base;
	run.left = input.iov_len;
	run.piece = 1 + (uint32_t)data[0] * data[0];

	struct session *session = session_start(&spec);

	for (size_t turn = 0; !run.has_ended; turn++) {
		struct lane_end *end = run.end;

		if (end != NULL && (run.count == 0 || turn % 3 == 0)) {
			run.end = NULL;
			end->run(end);
			continue;
		}
		assert(run.count > 0); /* A session never hangs. */

		const size_t next = (data[1] + turn) % run.count;
		struct ring_op *op = run.completion[next].op;
		const int result = run.completion[next].result;

		run.completion[next] = run.completion[--run.count];
		op->done(op, result);
	}
	assert(run.count == 0);
	session_free(session);
}

static void tls_give(struct tls *tls, struct iovec bytes)
{
	const struct iovec room = tls_input(tls);
	const size_t length = MIN(room.iov_len, bytes.iov_len);

	memcpy(room.iov_base, bytes.iov_base, length);
	tls_received(tls, length);
}

/* Gives one end what the other has sent. The input flips bits of it, unless that is empty. */
static int tls_carry(struct tls *from, struct tls *to, struct iovec flips)
{
	const struct iovec output = tls_output(from);

	for (size_t i = 0; i < MIN(output.iov_len, flips.iov_len); i++) {
		((uint8_t *)output.iov_base)[i] ^= ((const uint8_t *)flips.iov_base)[i];
	}
	tls_give(to, output);
	tls_sent(from, output.iov_len);
	return tls_handshake(to);
}

/* The stage is the flight that the input damages or replaces, or else it is sent as requests. */
static void fuzz_tls(const uint8_t *data, struct iovec input, unsigned int stage)
{
	const struct wire_key key = { { 1 } };
	struct tls *end[] = { tls_create(false, &key), tls_create(true, &key) };
	int result = tls_handshake(end[0]);

	for (unsigned int flight = 0; flight < 3 && (result == 0 || result == -EAGAIN); flight++) {
		struct tls *to = end[1 - flight % 2];

		if (stage == 3 + flight) {
			tls_give(to, input);
			assert(tls_handshake(to) != 0); /* The input does not know the key. */
			result = -EPROTO;
		} else {
			result = tls_carry(end[flight % 2], to,
					   stage == flight ? input : (struct iovec){ 0 });
		}
	}
	assert(result == 0 || stage < 6);
	if (stage == 6 && input.iov_len > 0) {
		assert(tls_write(end[0], input.iov_base, MIN(input.iov_len, TLS_RECORD_BYTES)) ==
		       0);
		fuzz_session(data, tls_output(end[0]), end[1]);
	} else if (stage == 7) {
		fuzz_session(data, input, end[1]);
	}
	tls_free(end[0]);
	tls_free(end[1]);
}

static void fuzz_decoders(const uint8_t *data, size_t size)
{
	const struct wire_key key = { { 1 } };
	struct wire_handshake handshake = { 0 };
	char path[REMOTE_PATH_SIZE] = "";
	enum wire_verdict verdict = WIRE_REFUSED;
	struct remote_path parts;
	struct wire_hello hello;
	uint64_t cookie = 0;
	uint32_t flags = 0;
	int error = 0;

	memcpy(&handshake, data, MIN(size, sizeof(handshake)));
	memcpy(path, data, MIN(size, sizeof(path) - 1));
	(void)wire_greeting_decode(&handshake, &flags);
	assert(wire_hello_decode(&handshake, &key, &hello) != 0);
	assert(wire_verdict_decode(&handshake, &key, &verdict) != 0);
	assert(wire_reply_decode(handshake.greeting, &error, &cookie) != 0 || error <= 0);
	(void)remote_path_parse(path, &parts);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	if (size < 3) {
		return 0;
	}

	const struct iovec input = { (void *)(data + 3), size - 3 };

	fuzz_decoders(data, size);
	if (data[2] < 64) {
		fuzz_tls(data, input, data[2] % 8);
	} else {
		fuzz_session(data, input, NULL);
	}
	return 0;
}
