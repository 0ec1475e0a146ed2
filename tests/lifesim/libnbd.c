// SPDX-License-Identifier: GPL-2.0-or-later
/* The calls of libnbd that vxconfigd makes, on the simulated sockets. */
#include <libnbd.h>

#include <stdlib.h>

#include "base/ipc/sockets.h"
#include "tests/lifesim/world.h"
#include "volio/net/nbd_proto.h"
#include "volio/net/wire.h"

struct nbd_handle {
	int fd;
	uint64_t size_bytes;
};

static int last_errno; /* No thread gives way between a call and the question for its error. */

static int result_of(int error)
{
	last_errno = -error;
	return error == 0 ? 0 : -1;
}

int nbd_get_errno(void)
{
	return last_errno;
}

struct nbd_handle *nbd_create(void)
{
	return world_alloc(sizeof(struct nbd_handle));
}

void nbd_close(struct nbd_handle *h)
{
	socket_close(h->fd);
	free(h);
}

int nbd_connect_socket(struct nbd_handle *h, int sock)
{
	uint8_t bytes[WIRE_OLDSTYLE_BYTES] = { 0 };
	const int error = socket_receive_all(sock, bytes, sizeof(bytes));

	h->fd = sock;
	h->size_bytes = nbd_get(bytes + 16, 8);
	return result_of(error);
}

int64_t nbd_get_size(struct nbd_handle *h)
{
	return (int64_t)h->size_bytes;
}

static int request_run(const struct nbd_handle *h, struct disk_transfer transfer)
{
	uint8_t bytes[WIRE_REQUEST_BYTES];
	uint64_t cookie = 0;
	int result = 0;

	wire_request_encode(&transfer, cookie, bytes);

	int error = socket_send(h->fd, bytes, sizeof(bytes));

	if (error == 0 && transfer.kind == TRANSFER_WRITE) {
		error = socket_send(h->fd, transfer.data, transfer.length);
	}
	error = error ?: socket_receive_all(h->fd, bytes, WIRE_REPLY_BYTES);
	error = error ?: wire_reply_decode(bytes, &result, &cookie);
	if (error == 0 && result == 0 && transfer.kind == TRANSFER_READ) {
		error = socket_receive_all(h->fd, transfer.data, transfer.length);
	}
	return result_of(error ?: result);
}

int nbd_pread(struct nbd_handle *h, void *buf, size_t count, uint64_t offset, uint32_t)
{
	return request_run(h, (struct disk_transfer){ TRANSFER_READ, buf, offset, count, false });
}

int nbd_pwrite(struct nbd_handle *h, const void *buf, size_t count, uint64_t offset, uint32_t flags)
{
	return request_run(h, (struct disk_transfer){ TRANSFER_WRITE, (void *)buf, offset, count,
						      (flags & LIBNBD_CMD_FLAG_FUA) != 0 });
}

int nbd_zero(struct nbd_handle *h, uint64_t count, uint64_t offset, uint32_t)
{
	return request_run(h, (struct disk_transfer){ TRANSFER_PUNCH, NULL, offset, count, false });
}

int nbd_flush(struct nbd_handle *h, uint32_t)
{
	return request_run(h, (struct disk_transfer){ .kind = TRANSFER_FLUSH });
}
