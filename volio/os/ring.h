/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The asynchronous I/O of one I/O thread, by io_uring or by epoll and a pool of threads (V209).
 *
 * An operation is part of the object it serves; done() is called in the ring's thread with the
 * result (0 or more, or -errno), after which the operation may be used again. Buffers, vectors and
 * messages must live until then.
 */
#ifndef VX_VOLIO_RING_H
#define VX_VOLIO_RING_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>
#include <sys/uio.h>

struct ring;

struct ring_op {
	void (*done)(struct ring_op *op, int result);
	bool blocks; /* a read or write that the kernel would make this thread wait for: a worker does it */
	bool polls;  /* The file of this ring_read() is no disk: it has O_NONBLOCK, and poll() tells when it has data. */
	uint32_t entry; /* belongs to the ring */
	uint64_t expires_ms; /* V96: a write that the kernel has not got by then ends with -EAGAIN; 0: never */
};

enum ring_kind { RING_IO_URING, RING_THREADS };

/* Returns the value of io_backend in vxha.conf that stands for the kind. */
static inline const char *ring_kind_name(enum ring_kind kind)
{
	return kind == RING_IO_URING ? "io_uring" : "threads";
}

/* To be called by the thread that will use it. 0 or -errno. */
int ring_create(enum ring_kind kind, unsigned int entries, struct ring **out_ring);
void ring_destroy(struct ring *ring);
/* Submits what was prepared and waits for at least one completion; look: it may look for one before it sleeps. 0 or
 * -errno. */
int ring_wait(struct ring *ring, bool look);
/* The same, but for a moment it waits for so many completions, to save calls. It may return with none. */
int ring_wait_for(struct ring *ring, unsigned int count);
/* Submits what was prepared, without waiting. */
void ring_submit(struct ring *ring);
/* Calls done() of all completions that are there. */
void ring_dispatch(struct ring *ring);

/*
 * The kernel keeps this memory pinned, if it can and the ring has room, so that reads and writes in it cost less.
 * It must be unregistered before it is unmapped, when no operation has it any more.
 */
void ring_register(struct ring *ring, void *memory, size_t length);
void ring_unregister(struct ring *ring, const void *memory);
/* The same for a file. Paired; it must stay open until the last put, and no operation with it may be prepared then. */
void ring_file_get(struct ring *ring, int fd);
void ring_file_put(struct ring *ring, int fd);

/* The file of each operation must stay open until done(). */
void ring_read(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
	       uint64_t offset);
/* durable: the data is on stable storage when done (RWF_DSYNC). */
void ring_write(struct ring *ring, struct ring_op *op, int fd, const void *data, uint32_t length,
		uint64_t offset, int durable);
/* The next two are for a file with O_NONBLOCK that has no offsets, such as /dev/fuse. */
void ring_readv(struct ring *ring, struct ring_op *op, int fd, const struct iovec *vector,
		uint32_t count);
void ring_writev(struct ring *ring, struct ring_op *op, int fd, const struct iovec *vector,
		 uint32_t count);
void ring_flush(struct ring *ring, struct ring_op *op, int fd);
void ring_fallocate(struct ring *ring, struct ring_op *op, int fd, int mode, uint64_t offset,
		    uint64_t length);
/* all: waits until length bytes are there (or the end). */
void ring_receive(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
		  int all);
/* Sends the whole message (MSG_WAITALL). */
void ring_send(struct ring *ring, struct ring_op *op, int fd, const struct msghdr *msg);
/* done() when the socket can take data, or is shut down. */
void ring_wait_writable(struct ring *ring, struct ring_op *op, int fd);
/* Returns true if the kernel is new enough for ring_command(). */
bool ring_has_commands(const struct ring *ring);
/* A command of the driver of fd (Linux 6.1). Its bytes, at most 80, are copied. */
void ring_command(struct ring *ring, struct ring_op *op, int fd, uint32_t number,
		  const struct iovec *vector, uint32_t count, const void *command, size_t length);
/* done(-ETIME) after ms. */
void ring_after(struct ring *ring, struct ring_op *op, uint32_t ms);
/* Asks for a ring_readv() to end now (-ECANCELED); it still calls done(). */
void ring_cancel(struct ring *ring, struct ring_op *op);

#endif
