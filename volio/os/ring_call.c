// SPDX-License-Identifier: GPL-2.0-or-later
/* An operation of ring.h as a system call. */
#include "volio/os/ring_call.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

#define SEND_PIECES_MAX 128

/* An error after a part of the bytes gives their count, as in io_uring. */
static int stream_result(const struct ring_call *call, ssize_t last)
{
	return last < 0 && (errno == EAGAIN || call->moved == 0) ? -errno : (int)call->moved;
}

static int call_receive(struct ring_call *call)
{
	ssize_t got = 0;

	do {
		got = recv(call->fd, (char *)call->data + call->moved, call->length - call->moved,
			   MSG_DONTWAIT);
		call->moved += got > 0 ? (uint32_t)got : 0;
	} while (got > 0 && call->flags == MSG_WAITALL && call->moved < call->length);
	return stream_result(call, got);
}

/* Fills the vector with the next pieces of the message after so many bytes, and returns their
 * number. */
static size_t message_rest(const struct msghdr *message, size_t skip, struct iovec *out_vector)
{
	size_t count = 0;

	for (size_t i = 0; i < message->msg_iovlen && count < SEND_PIECES_MAX; i++) {
		const struct iovec *piece = &message->msg_iov[i];

		if (skip >= piece->iov_len) {
			skip -= piece->iov_len;
		} else {
			out_vector[count++] = (struct iovec){ (char *)piece->iov_base + skip,
							      piece->iov_len - skip };
			skip = 0;
		}
	}
	return count;
}

[[nodiscard]] static int call_send(struct ring_call *call)
{
	struct iovec vector[SEND_PIECES_MAX];
	struct msghdr rest = { .msg_iov = vector };
	ssize_t sent = 0;

	while (sent >= 0 && (rest.msg_iovlen = message_rest(call->data, call->moved, vector)) > 0) {
		sent = sendmsg(call->fd, &rest, MSG_DONTWAIT | MSG_NOSIGNAL);
		call->moved += sent > 0 ? (uint32_t)sent : 0;
	}
	return stream_result(call, sent);
}

static int call_writable(const struct ring_call *call)
{
	struct pollfd wanted = { .fd = call->fd, .events = POLLOUT };

	return poll(&wanted, 1, 0) > 0 ? wanted.revents : -EAGAIN;
}

static int call_once(struct ring_call *call)
{
	const struct iovec buffer = { (void *)call->data, call->length };
	const off_t offset = (off_t)call->offset;
	ssize_t result = 0;

	switch (call->kind) {
	case CALL_PREAD:
		result = pread(call->fd, buffer.iov_base, buffer.iov_len, offset);
		break;
	case CALL_PWRITE:
		result = pwritev2(call->fd, &buffer, 1, offset, call->flags);
		break;
	case CALL_FLUSH:
		result = fdatasync(call->fd);
		break;
	case CALL_FALLOCATE:
		result = fallocate(call->fd, call->flags, offset, (off_t)call->length);
		break;
	case CALL_READ:
		result = read(call->fd, buffer.iov_base, buffer.iov_len);
		break;
	case CALL_READV:
		result = readv(call->fd, call->data, (int)call->length);
		break;
	case CALL_WRITEV:
		result = writev(call->fd, call->data, (int)call->length);
		break;
	case CALL_RECEIVE:
		return call_receive(call);
	case CALL_SEND:
		return call_send(call);
	case CALL_WRITABLE:
		return call_writable(call);
	}
	return result < 0 ? -errno : (int)result;
}

int ring_call_run(struct ring_call *call)
{
	int result = 0;

	do {
		result = call_once(call);
	} while (result == -EINTR);
	return result;
}
