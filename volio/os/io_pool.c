// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Threads that make blocking calls for one I/O thread.
 *
 * A wake-up costs more than a transfer to a fast disk, so only a few are under way at a time. A
 * thread that takes a job wakes the next thread if jobs are left, because its own call may hang. A
 * thread whose call has returned takes the next job without sleeping.
 */
#include "volio/os/io_pool.h"

#include <assert.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#include "base/proto.h"

#define POOL_WAKING_MAX 2 /* Both writes of a mirror then begin together. */
#define POOL_SPARE_MIN POOL_WAKING_MAX
#define POOL_IDLE_S 10
#define POOL_STACK_BYTES (256 * 1024)
#define POOL_END_POLL_US 1000

struct io_pool {
	void (*run)(void *ctx, void *job);
	void *ctx;
	_Atomic(void *) queue[IO_POOL_JOBS_MAX];
	_Atomic uint64_t added, taken;
	sem_t wake;
	atomic_uint waking; /* posts of the semaphore after which no thread has looked at the queue
			       yet */
	atomic_uint spare;  /* threads that run no job */
	atomic_uint threads;
	atomic_bool is_ending;
};

static void *pool_main(void *argument);

/* The new thread inherits the blocked signals and PR_SET_IO_FLUSHER. Returns 0 or -errno. */
static int pool_start_thread(struct io_pool *pool)
{
	pthread_attr_t attributes;
	pthread_t thread;

	pthread_attr_init(&attributes);
	pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
	pthread_attr_setstacksize(&attributes, POOL_STACK_BYTES);
	pool->threads++;
	pool->spare++;

	const int rc = -pthread_create(&thread, &attributes, pool_main, pool);

	if (rc != 0) {
		pool->spare--;
		pool->threads--;
	}
	pthread_attr_destroy(&attributes);
	return rc;
}

static void *pool_take(struct io_pool *pool)
{
	uint64_t taken = pool->taken;

	while (taken < pool->added) {
		void *job = pool->queue[taken % IO_POOL_JOBS_MAX];

		if (atomic_compare_exchange_weak(&pool->taken, &taken, taken + 1)) {
			return job;
		}
	}
	return NULL;
}

/* Returns false if the thread has been idle for long, and others are left. */
static bool pool_sleep(struct io_pool *pool)
{
	struct timespec limit;

	clock_gettime(CLOCK_MONOTONIC, &limit);
	limit.tv_sec += POOL_IDLE_S;
	if (sem_clockwait(&pool->wake, CLOCK_MONOTONIC, &limit) == 0) {
		pool->waking--;
		return true;
	}

	unsigned int spare = pool->spare;

	return spare <= POOL_SPARE_MIN ||
	       !atomic_compare_exchange_strong(&pool->spare, &spare, spare - 1);
}

static void *pool_main(void *argument)
{
	struct io_pool *pool = argument;

	pthread_setname_np(pthread_self(), "vxiod-disk");
	for (;;) {
		const bool is_ending = pool->is_ending;
		void *job = pool_take(pool);

		if (job == NULL) {
			if (is_ending || !pool_sleep(pool)) {
				break;
			}
			continue;
		}
		io_pool_wake(pool);
		/* If no thread can be started, the next job waits for one that returns. */
		if (--pool->spare < POOL_SPARE_MIN) {
			(void)pool_start_thread(pool);
		}
		pool->run(pool->ctx, job);
		pool->spare++;
	}
	pool->threads--;
	return NULL;
}

int io_pool_create(void (*run)(void *ctx, void *job), void *ctx, struct io_pool **out_pool)
{
	struct io_pool *pool = record_alloc(1, sizeof(*pool));
	int rc = 0;

	pool->run = run;
	pool->ctx = ctx;
	sem_init(&pool->wake, 0, 0);
	for (unsigned int i = 0; rc == 0 && i < POOL_SPARE_MIN; i++) {
		rc = pool_start_thread(pool);
	}
	if (rc != 0) {
		io_pool_destroy(pool);
		return rc;
	}
	*out_pool = pool;
	return 0;
}

void io_pool_destroy(struct io_pool *pool)
{
	if (pool == NULL) {
		return;
	}
	pool->is_ending = true;
	while (pool->threads > 0) {
		for (unsigned int i = pool->spare; i > 0; i--) {
			sem_post(&pool->wake);
		}
		usleep(POOL_END_POLL_US);
	}
	sem_destroy(&pool->wake);
	free(pool);
}

void io_pool_add(struct io_pool *pool, void *job)
{
	const uint64_t added = pool->added;

	assert(added - pool->taken < IO_POOL_JOBS_MAX);
	pool->queue[added % IO_POOL_JOBS_MAX] = job;
	pool->added = added + 1;
}

void io_pool_wake(struct io_pool *pool)
{
	unsigned int waking = pool->waking;

	while (waking < POOL_WAKING_MAX) {
		const uint64_t taken =
			pool->taken; /* first, so that it is not above the other count */

		if (waking >= pool->added - taken) {
			return;
		}
		if (atomic_compare_exchange_weak(&pool->waking, &waking, waking + 1)) {
			sem_post(&pool->wake);
			waking++;
		}
	}
}
