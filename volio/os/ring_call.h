/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An operation of ring.h as a system call, for the back end without io_uring. */
#ifndef VX_VOLIO_OS_RING_CALL_H
#define VX_VOLIO_OS_RING_CALL_H

#include <stdint.h>

/* The first four may block. The others return -EAGAIN instead. */
enum ring_call_kind {
	CALL_PREAD,
	CALL_PWRITE,
	CALL_FLUSH,
	CALL_FALLOCATE,
	CALL_READ,
	CALL_READV,
	CALL_RECEIVE,
	CALL_WRITEV,
	CALL_SEND,
	CALL_WRITABLE,
};

struct ring_call {
	enum ring_call_kind kind;
	int fd;
	int flags;	  /* RWF_DSYNC, the mode of fallocate(), or MSG_WAITALL */
	uint32_t moved;	  /* bytes that earlier tries have sent or received */
	const void *data; /* the buffer, the vector or the message */
	uint64_t length;  /* bytes, or entries of the vector */
	uint64_t offset;
};

/* Returns what io_uring would complete the operation with. After -EAGAIN, a further call goes on
 * where this one has stopped. */
[[nodiscard]] int ring_call_run(struct ring_call *call);

#endif
