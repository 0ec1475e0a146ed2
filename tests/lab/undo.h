/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Imitates a volatile write cache: it keeps what an image had before its unflushed changes. */
#ifndef VX_TESTS_LAB_UNDO_H
#define VX_TESTS_LAB_UNDO_H

#include <err.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>

#define UNDO_BLOCK_BYTES 4096
#define UNDO_BLOCKS_MAX 65536 /* A cache that is full writes itself back. */

struct undo_block {
	struct undo_block *earlier;
	off_t offset;
	size_t length;
	uint8_t data[UNDO_BLOCK_BYTES];
};

struct undo {
	pthread_mutex_t lock;
	struct undo_block *last;
	size_t count;
};

static inline void undo_drop(struct undo *undo)
{
	for (struct undo_block *block = undo->last, *earlier = NULL; block != NULL;
	     block = earlier) {
		earlier = block->earlier;
		free(block);
	}
	undo->last = NULL;
	undo->count = 0;
}

/* The caller changes that range, and then calls undo_end(). undo may be NULL in both. */
static inline void undo_begin(struct undo *undo, int fd, off_t offset, off_t length)
{
	if (undo == NULL) {
		return;
	}
	pthread_mutex_lock(&undo->lock);
	if (undo->count + (size_t)(length / UNDO_BLOCK_BYTES) > UNDO_BLOCKS_MAX) {
		undo_drop(undo);
		return;
	}
	for (off_t at = 0; at < length; at += UNDO_BLOCK_BYTES) {
		struct undo_block *block = malloc(sizeof(*block));
		size_t size =
			length - at < UNDO_BLOCK_BYTES ? (size_t)(length - at) : UNDO_BLOCK_BYTES;

		if (block == NULL || pread(fd, block->data, size, offset + at) != (ssize_t)size) {
			err(1, "cannot keep the old data");
		}
		block->earlier = undo->last;
		block->offset = offset + at;
		block->length = size;
		undo->last = block;
		undo->count++;
	}
}

static inline void undo_end(struct undo *undo)
{
	if (undo != NULL) {
		pthread_mutex_unlock(&undo->lock);
	}
}

static inline void undo_forget(struct undo *undo)
{
	pthread_mutex_lock(&undo->lock);
	undo_drop(undo);
	pthread_mutex_unlock(&undo->lock);
}

/* Every second block gets its old data, so a longer write is torn. */
static inline void undo_half(struct undo *undo, int fd)
{
	pthread_mutex_lock(&undo->lock);
	for (const struct undo_block *block = undo->last; block != NULL;
	     block = block->earlier != NULL ? block->earlier->earlier : NULL) {
		if (pwrite(fd, block->data, block->length, block->offset) < 0) {
			err(1, "cannot restore the old data");
		}
	}
	undo_drop(undo);
	pthread_mutex_unlock(&undo->lock);
}

#endif
