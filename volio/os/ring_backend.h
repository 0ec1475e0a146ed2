/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a back end of ring.h implements. Each function is the one of that header with the same name.
 */
#ifndef VX_VOLIO_OS_RING_BACKEND_H
#define VX_VOLIO_OS_RING_BACKEND_H

#include <time.h>

#include "volio/os/ring.h"

static inline uint64_t ring_now_ns(void)
{
	struct timespec now = { 0 };

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (uint64_t)now.tv_sec * 1000000000 + (uint64_t)now.tv_nsec;
}

struct ring_backend {
	int (*create)(unsigned int entries, struct ring **out_ring);
	void (*destroy)(struct ring *ring);
	int (*wait)(struct ring *ring, bool look);
	void (*submit)(struct ring *ring);
	void (*dispatch)(struct ring *ring);
	void (*read)(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
		     uint64_t offset);
	void (*write)(struct ring *ring, struct ring_op *op, int fd, const void *data,
		      uint32_t length, uint64_t offset, int durable);
	void (*readv)(struct ring *ring, struct ring_op *op, int fd, const struct iovec *vector,
		      uint32_t count);
	void (*writev)(struct ring *ring, struct ring_op *op, int fd, const struct iovec *vector,
		       uint32_t count);
	void (*flush)(struct ring *ring, struct ring_op *op, int fd);
	void (*fallocate)(struct ring *ring, struct ring_op *op, int fd, int mode, uint64_t offset,
			  uint64_t length);
	void (*receive)(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
			int all);
	void (*send)(struct ring *ring, struct ring_op *op, int fd, const struct msghdr *msg);
	void (*wait_writable)(struct ring *ring, struct ring_op *op, int fd);
	void (*after)(struct ring *ring, struct ring_op *op, uint32_t ms);
	void (*cancel)(struct ring *ring, struct ring_op *op);

	/* The rest may be NULL. */
	int (*wait_for)(struct ring *ring, unsigned int count);
	void (*register_memory)(struct ring *ring, void *memory, size_t length);
	void (*unregister_memory)(struct ring *ring, const void *memory);
	void (*file_get)(struct ring *ring, int fd);
	void (*file_put)(struct ring *ring, int fd);
	bool (*has_commands)(const struct ring *ring);
	void (*command)(struct ring *ring, struct ring_op *op, int fd, uint32_t number,
			const struct iovec *vector, uint32_t count, const void *command,
			size_t length);
};

/* The ring of each back end begins with this. */
struct ring {
	const struct ring_backend *backend;
};

extern const struct ring_backend ring_backend_io_uring, ring_backend_threads;

#endif
