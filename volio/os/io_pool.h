/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V209: threads that make blocking calls for one I/O thread. Each job gets a thread at once,
 * however many others hang, so the caller limits the jobs. The caller never waits and allocates
 * nothing: the pool's own threads start further ones, and end when they have been idle for a while.
 */
#ifndef VX_VOLIO_OS_IO_POOL_H
#define VX_VOLIO_OS_IO_POOL_H

#define IO_POOL_JOBS_MAX 4096 /* that were added and have not returned */

struct io_pool;

/* A thread of the pool calls run() for each job. Returns 0 or -errno. */
[[nodiscard]] int io_pool_create(void (*run)(void *ctx, void *job), void *ctx,
				 struct io_pool **out_pool);
/* Waits for the jobs that were added. Accepts NULL. */
void io_pool_destroy(struct io_pool *pool);
/* Only one thread may add jobs. It calls io_pool_wake() after the last of a batch. */
void io_pool_add(struct io_pool *pool, void *job);
void io_pool_wake(struct io_pool *pool);

#endif
