// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator of the data path: workers. The job of one is a coroutine: it waits for disks as a thread does, and
 * others go on meanwhile.
 */
#include <stdlib.h>
#include <string.h>
#include <ucontext.h>
#include <unistd.h>

#include "base/worker.h"
#include "tests/datasim/dsim.h"

#define STACK_BYTES (64 * 1024)

struct thread {
	ucontext_t context;
	uint8_t *stack;
	struct worker_job *job;
	uint32_t node;
	bool waits; /* for a disk */
	int result;
	LIST_ENTRY(thread) link;
};

LIST_HEAD(thread_list, thread);

static struct thread_list threads[DSIM_NODES_MAX + 1]; /* 0: those that are free */
static ucontext_t outside;
static struct thread *present;

static void thread_main(void)
{
	present->job->error = 0;
	present->job->run(present->job);
	swapcontext(&present->context, &outside); /* for ever */
}

static void job_is_done(void *ctx, uint64_t arg)
{
	struct worker_job *job = ctx;

	(void)arg;
	job->done(job);
}

/* Until it waits, or is done. */
static void thread_run(struct thread *thread)
{
	thread->waits = false;
	present = thread;
	swapcontext(&outside, &thread->context);
	present = NULL;
	if (!thread->waits) {
		LIST_REMOVE(thread, link);
		LIST_INSERT_HEAD(&threads[0], thread, link);
		dsim_later(dsim_delay(1, 500), thread->node, job_is_done, thread->job, 0);
	}
}

/* One that is free, or a new one. */
__attribute__((noinline)) static struct thread *thread_get(void)
{
	struct thread *thread = LIST_FIRST(&threads[0]);

	if (thread != NULL) {
		LIST_REMOVE(thread, link);
		return thread;
	}
	thread = calloc(1, sizeof(*thread));
	if (thread == NULL || (thread->stack = malloc(STACK_BYTES)) == NULL) {
		abort();
	}
	return thread;
}

static void thread_begins(void *ctx, uint64_t arg)
{
	struct thread *const thread = thread_get();

	(void)arg;
	getcontext(&thread->context);
	thread->context.uc_stack.ss_sp = thread->stack;
	thread->context.uc_stack.ss_size = STACK_BYTES;
	makecontext(&thread->context, thread_main, 0);
	thread->job = ctx;
	thread->node = dsim.self;
	LIST_INSERT_HEAD(&threads[dsim.self], thread, link);
	thread_run(thread);
}

void worker_drop(uint32_t node)
{
	struct thread *thread;

	while ((thread = LIST_FIRST(&threads[node])) != NULL) {
		LIST_REMOVE(thread, link);
		LIST_INSERT_HEAD(&threads[0], thread, link);
	}
}

/* ---- base/worker.h ---- */

int worker_create(struct loop *loop, const char *name, size_t count, struct worker **out_worker)
{
	(void)loop;
	(void)name;
	(void)count;
	*out_worker = NULL;
	return 0;
}

void worker_free(struct worker *worker)
{
	(void)worker;
}

/* The jobs of a queue with a name open disks here, which takes no time. */
void worker_submit(struct worker *worker, const char *queue, struct worker_job *job)
{
	(void)worker;
	(void)queue;
	dsim_later(dsim_delay(1, 500), dsim.self, thread_begins, job, 0);
}

size_t worker_pending(const struct worker *worker)
{
	(void)worker;
	return 0;
}

struct loop *worker_loop(const struct worker *worker)
{
	(void)worker;
	return NULL;
}

/* ---- volio/drl/drl_disk.c waits for disks ---- */

ssize_t __wrap_pread(int fd, void *data, size_t size, off_t offset);
ssize_t __wrap_pwrite(int fd, const void *data, size_t size, off_t offset);
int __wrap_fdatasync(int fd);

static void thread_goes_on(struct dsim_io *io, int result)
{
	struct thread *thread = io->ctx;

	thread->result = result;
	thread_run(thread);
}

static int thread_wait(enum dsim_io_kind kind, int fd, void *data, size_t size, off_t offset)
{
	struct thread *thread = present;
	const struct dsim_io io = {
		.kind = kind,
		.disk = (uint32_t)fd,
		.data = data,
		.length = size,
		.offset = (uint64_t)offset,
		.done = thread_goes_on,
		.ctx = thread,
	};

	disk_submit(&io);
	thread->waits = true;
	swapcontext(&thread->context, &outside);
	return thread->result;
}

ssize_t __wrap_pread(int fd, void *data, size_t size, off_t offset)
{
	if (offset > 0 && !dsim_chance(10) && disk_can((uint32_t)fd, DSIM_READ, dsim.self)) {
		memcpy(data, disk_bytes((uint32_t)fd, (uint64_t)offset, false), size);
		return (ssize_t)size;
	}
	return thread_wait(DSIM_READ, fd, data, size, offset);
}

ssize_t __wrap_pwrite(int fd, const void *data, size_t size, off_t offset)
{
	return thread_wait(DSIM_WRITE, fd, (void *)(uintptr_t)data, size, offset);
}

int __wrap_fdatasync(int fd)
{
	return thread_wait(DSIM_FLUSH, fd, NULL, 0, 0) < 0 ? -1 : 0;
}
