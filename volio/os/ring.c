// SPDX-License-Identifier: GPL-2.0-or-later
/* Passes each call of a ring to its back end. */
#include "volio/os/ring.h"

#include "volio/os/ring_backend.h"

int ring_create(enum ring_kind kind, unsigned int entries, struct ring **out_ring)
{
	const struct ring_backend *backend =
		kind == RING_IO_URING ? &ring_backend_io_uring : &ring_backend_threads;
	const int rc = backend->create(entries, out_ring);

	if (rc == 0) {
		(*out_ring)->backend = backend;
	}
	return rc;
}

void ring_destroy(struct ring *ring)
{
	if (ring != NULL) {
		ring->backend->destroy(ring);
	}
}

int ring_wait(struct ring *ring, bool look)
{
	return ring->backend->wait(ring, look);
}

int ring_wait_for(struct ring *ring, unsigned int count)
{
	return ring->backend->wait_for != NULL ? ring->backend->wait_for(ring, count)
					       : ring_wait(ring, false);
}

void ring_submit(struct ring *ring)
{
	ring->backend->submit(ring);
}

void ring_dispatch(struct ring *ring)
{
	ring->backend->dispatch(ring);
}

void ring_register(struct ring *ring, void *memory, size_t length)
{
	if (ring->backend->register_memory != NULL) {
		ring->backend->register_memory(ring, memory, length);
	}
}

void ring_unregister(struct ring *ring, const void *memory)
{
	if (ring->backend->unregister_memory != NULL) {
		ring->backend->unregister_memory(ring, memory);
	}
}

void ring_file_get(struct ring *ring, int fd)
{
	if (ring->backend->file_get != NULL) {
		ring->backend->file_get(ring, fd);
	}
}

void ring_file_put(struct ring *ring, int fd)
{
	if (ring->backend->file_put != NULL) {
		ring->backend->file_put(ring, fd);
	}
}

void ring_read(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
	       uint64_t offset)
{
	ring->backend->read(ring, op, fd, data, length, offset);
}

void ring_write(struct ring *ring, struct ring_op *op, int fd, const void *data, uint32_t length,
		uint64_t offset, int durable)
{
	ring->backend->write(ring, op, fd, data, length, offset, durable);
}

void ring_readv(struct ring *ring, struct ring_op *op, int fd, const struct iovec *vector,
		uint32_t count)
{
	ring->backend->readv(ring, op, fd, vector, count);
}

void ring_writev(struct ring *ring, struct ring_op *op, int fd, const struct iovec *vector,
		 uint32_t count)
{
	ring->backend->writev(ring, op, fd, vector, count);
}

void ring_flush(struct ring *ring, struct ring_op *op, int fd)
{
	ring->backend->flush(ring, op, fd);
}

void ring_fallocate(struct ring *ring, struct ring_op *op, int fd, int mode, uint64_t offset,
		    uint64_t length)
{
	ring->backend->fallocate(ring, op, fd, mode, offset, length);
}

void ring_receive(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
		  int all)
{
	ring->backend->receive(ring, op, fd, data, length, all);
}

void ring_send(struct ring *ring, struct ring_op *op, int fd, const struct msghdr *msg)
{
	ring->backend->send(ring, op, fd, msg);
}

void ring_wait_writable(struct ring *ring, struct ring_op *op, int fd)
{
	ring->backend->wait_writable(ring, op, fd);
}

bool ring_has_commands(const struct ring *ring)
{
	return ring->backend->has_commands != NULL && ring->backend->has_commands(ring);
}

void ring_command(struct ring *ring, struct ring_op *op, int fd, uint32_t number,
		  const struct iovec *vector, uint32_t count, const void *command, size_t length)
{
	ring->backend->command(ring, op, fd, number, vector, count, command, length);
}

void ring_after(struct ring *ring, struct ring_op *op, uint32_t ms)
{
	ring->backend->after(ring, op, ms);
}

void ring_cancel(struct ring *ring, struct ring_op *op)
{
	ring->backend->cancel(ring, op);
}
