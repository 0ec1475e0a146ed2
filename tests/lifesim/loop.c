// SPDX-License-Identifier: GPL-2.0-or-later
/* base/loop.h, base/worker.h and eventfds on the simulated clock. */
#include "base/loop.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "base/worker.h"
#include "tests/lifesim/network.h"
#include "tests/lifesim/world.h"

#define WALL_START_MS UINT64_C(1800000000000)
#define BOOT_MS 20000 /* The monotonic clock has run for so long when the daemons start. */

struct loop {
	struct thread *main;
	bool stopped;
};

struct eventfd {
	struct process *process;
	event_fn *fn;
	void *ctx;
	bool signalled;
};

struct watch {
	void (*fn)(void *ctx, int revents);
	void *ctx;
};

struct job {
	TAILQ_ENTRY(job) link;
	struct worker *worker;
	struct worker_job *work;
	char *queue;
	const struct thread *thread;
	uint64_t progress_ms;
	LIST_ENTRY(job) running;
};

struct worker {
	struct loop *loop;
	TAILQ_HEAD(, job) jobs; /* The first job of each queue runs. */
	size_t pending;
};

static struct eventfd **eventfds;
static size_t eventfd_count;

/* ---- clocks ---- */

uint64_t clock_us(void)
{
	const struct host *host = world.running != NULL ? world.running->host : NULL;

	return world.now_us - (host != NULL ? host->booted_us : 0) + BOOT_MS * MS;
}

uint64_t clock_ms(void)
{
	return clock_us() / MS;
}

uint64_t clock_wall_ms(void)
{
	return WALL_START_MS + world.now_us / MS + (uint64_t)world.running->host->clock_offset_ms;
}

/* ---- eventfds ---- */

int eventfd_make(void)
{
	PROTO_ADD(eventfds, eventfd_count, world_alloc(sizeof(struct eventfd)));
	return EVENTFD_FIRST + (int)eventfd_count - 1;
}

static void eventfd_deliver(void *ctx)
{
	struct eventfd *event = ctx;

	event->signalled = false;
	event->fn(event->ctx);
}

void eventfd_signal(int fd)
{
	struct eventfd *event = eventfds[fd - EVENTFD_FIRST];

	if (!event->signalled) {
		event->signalled = true;
		world_later(world_delay(1, 300), event->process, eventfd_deliver, event);
	}
}

void eventfd_watch(int fd, event_fn *fn, void *ctx)
{
	struct eventfd *event = eventfds[fd - EVENTFD_FIRST];

	event->process = world.running;
	event->fn = fn;
	event->ctx = ctx;
}

/* ---- base/loop.h ---- */

int loop_create(struct loop **out_loop)
{
	*out_loop = world_alloc(sizeof(**out_loop));
	return 0;
}

void loop_destroy(struct loop *loop)
{
	free(loop);
}

/* The events of the process run on the stack of the scheduler, while its main thread waits here. */
void loop_run(struct loop *loop)
{
	loop->main = thread_self();
	while (!loop->stopped) {
		thread_wait(FOREVER);
	}
}

void loop_stop(struct loop *loop)
{
	loop->stopped = true;
	thread_wake(loop->main);
}

static void watch_fire(void *ctx)
{
	const struct watch *watch = ctx;

	watch->fn(watch->ctx, POLLIN);
}

int loop_fd_add(struct loop *loop, int fd, int events, void (*fn)(void *ctx, int revents),
		void *ctx)
{
	(void)loop, (void)events;
	if (fd >= SOCKET_FIRST) {
		network_watch(fd, fn, ctx);
	} else if (fd >= EVENTFD_FIRST) {
		struct watch *watch = world_alloc(sizeof(*watch));

		*watch = (struct watch){ fn, ctx };
		eventfd_watch(fd, watch_fire, watch);
	}
	return 0;
}

int loop_fd_del(struct loop *, int fd)
{
	if (fd >= SOCKET_FIRST) {
		network_watch(fd, NULL, NULL);
	}
	return 0;
}

int loop_signal_add(struct loop *loop, int signal, void (*fn)(void *ctx, int signal), void *ctx)
{
	(void)loop, (void)signal, (void)fn, (void)ctx;
	return 0;
}

static void timer_fire(void *ctx)
{
	struct loop_timer *timer = ctx;

	timer->armed = false;
	timer->fn(timer->ctx);
}

void loop_timer_set(struct loop *loop, struct loop_timer *timer, uint64_t delay_ms,
		    void (*fn)(void *ctx), void *ctx)
{
	loop_timer_cancel(timer);
	*timer = (struct loop_timer){ .loop = loop, .fn = fn, .ctx = ctx, .armed = true };
	timer->handle = (uintptr_t)world_later(delay_ms * MS + random_below(FOR_DELAYS, MS),
					       world.running, timer_fire, timer);
}

void loop_timer_cancel(struct loop_timer *timer)
{
	if (timer->armed) {
		/* NOLINTNEXTLINE(performance-no-int-to-ptr): the handle of a timer is a number */
		world_cancel((struct event *)(uintptr_t)timer->handle);
		timer->armed = false;
	}
}

/* ---- base/worker.h ---- */

int worker_create(struct loop *loop, const char *name, size_t threads, struct worker **out_worker)
{
	struct worker *worker = world_alloc(sizeof(*worker));

	(void)name, (void)threads;
	worker->loop = loop;
	TAILQ_INIT(&worker->jobs);
	*out_worker = worker;
	return 0;
}

/* The process ends next, and its jobs with it. */
void worker_free(struct worker *)
{
}

static LIST_HEAD(, job) running_jobs;

static struct job *worker_first_of(const struct worker *worker, const char *queue)
{
	struct job *job = queue[0] != '\0' ? TAILQ_FIRST(&worker->jobs) : NULL;

	while (job != NULL && strcmp(job->queue, queue) != 0) {
		job = TAILQ_NEXT(job, link);
	}
	return job;
}

static void job_report(void *ctx)
{
	struct job *job = ctx;

	job->worker->pending--;
	job->work->done(job->work);
	free(job->queue);
	free(job);
}

static void job_run(void *ctx)
{
	struct job *job = ctx;

	job->work->error = 0;
	job->progress_ms = clock_ms();
	job->thread = thread_self();
	LIST_INSERT_HEAD(&running_jobs, job, running);
	job->work->run(job->work);
	LIST_REMOVE(job, running);
	TAILQ_REMOVE(&job->worker->jobs, job, link);

	struct job *next = worker_first_of(job->worker, job->queue);

	world_later(1, world.running, job_report, job);
	if (next != NULL) {
		thread_start(world.running, job_run, next);
	}
}

void worker_submit(struct worker *worker, const char *queue, struct worker_job *job)
{
	struct job *entry = world_alloc(sizeof(*entry));

	*entry = (struct job){ .worker = worker, .work = job, .queue = proto_string(queue) };
	if (worker_first_of(worker, queue) == NULL) {
		thread_start(world.running, job_run, entry);
	}
	TAILQ_INSERT_TAIL(&worker->jobs, entry, link);
	worker->pending++;
}

void worker_note_progress(void)
{
	for (struct job *job = LIST_FIRST(&running_jobs); job != NULL;
	     job = LIST_NEXT(job, running)) {
		if (job->thread == thread_self()) {
			job->progress_ms = clock_ms();
		}
	}
}

uint64_t worker_silence_ms(struct worker *worker, const char *queue)
{
	const struct job *job = worker_first_of(worker, queue);

	return job != NULL && job->progress_ms != 0 ? clock_ms() - job->progress_ms : 0;
}

size_t worker_pending(const struct worker *worker)
{
	return worker->pending;
}

struct loop *worker_loop(const struct worker *worker)
{
	return worker->loop;
}
