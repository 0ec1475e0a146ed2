// SPDX-License-Identifier: GPL-2.0-or-later
/* Processes and threads. A thread is a coroutine that gives way wherever a real one would block. */
#include <assert.h>
#include <signal.h>
#include <setjmp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <ucontext.h>

#include "tests/lifesim/world.h"

#define STACK_BYTES (1024 * 1024)

struct thread {
	ucontext_t context;
	void *stack;
	struct process *process;
	event_fn *fn;
	void *ctx;
	struct event *timeout;
	jmp_buf place;
	bool has_begun, waits, woken;
	SLIST_ENTRY(thread) link;
};

struct main_call {
	int (*fn)(void *ctx);
	void *ctx;
};

static SLIST_HEAD(, thread) idle_threads;
static struct thread *current;
static jmp_buf scheduler; /* swapcontext() would make a system call at each switch. */
static pid_t last_pid = 100;

/* ---- threads ---- */

static void thread_resume(void *ctx)
{
	FILE *const out = stdout, *const err = stderr;

	current = ctx;
	if (current->process->output != NULL) {
		stdout = stderr = current->process->output;
	}
	if (_setjmp(scheduler) == 0) {
		if (current->has_begun) {
			_longjmp(current->place, 1);
		}
		current->has_begun = true;
		setcontext(&current->context);
	}
	current = NULL;
	stdout = out;
	stderr = err;
}

static void thread_yield(void)
{
	assert(current != NULL); /* An event loop must never block. */
	if (_setjmp(current->place) == 0) {
		_longjmp(scheduler, 1);
	}
}

static void thread_main(void)
{
	for (;;) {
		current->fn(current->ctx);
		SLIST_INSERT_HEAD(&idle_threads, current, link);
		thread_yield();
	}
}

static struct thread *thread_create(void)
{
	struct thread *const thread = world_alloc(sizeof(*thread));

	thread->stack = mmap(NULL, STACK_BYTES, PROT_READ | PROT_WRITE,
			     MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK, -1, 0);
	if (thread->stack == MAP_FAILED || getcontext(&thread->context) != 0) {
		abort();
	}
	thread->context.uc_stack = (stack_t){ .ss_sp = thread->stack, .ss_size = STACK_BYTES };
	makecontext(&thread->context, thread_main, 0);
	return thread;
}

void thread_start(struct process *process, event_fn *fn, void *ctx)
{
	struct thread *thread = SLIST_FIRST(&idle_threads);

	if (thread != NULL) {
		SLIST_REMOVE_HEAD(&idle_threads, link);
	} else {
		thread = thread_create();
	}
	thread->process = process;
	thread->fn = fn;
	thread->ctx = ctx;
	world_later(world_delay(1, 300), process, thread_resume, thread);
}

struct thread *thread_self(void)
{
	return current;
}

static void thread_on_timeout(void *ctx)
{
	struct thread *thread = ctx;

	thread->timeout = NULL;
	thread->waits = false;
	thread_resume(thread);
}

bool thread_wait(uint64_t limit_us)
{
	struct thread *thread = current;

	assert(thread != NULL);
	thread->waits = true;
	thread->woken = false;
	if (limit_us != FOREVER) {
		thread->timeout = world_later(limit_us, thread->process, thread_on_timeout, thread);
	}
	thread_yield();
	return thread->woken;
}

void thread_wake(struct thread *thread)
{
	if (thread == NULL || !thread->waits || !thread->process->alive) {
		return;
	}
	if (thread->timeout != NULL) {
		world_cancel(thread->timeout);
		thread->timeout = NULL;
	}
	thread->waits = false;
	thread->woken = true;
	world_later(1, thread->process, thread_resume, thread);
}

void thread_sleep(uint64_t delay_us)
{
	world_later(delay_us, world.running, thread_resume, current);
	thread_yield();
}

/* ---- processes ---- */

static void process_end(struct process *process, int status)
{
	if (!process->alive) {
		return;
	}
	process->alive = false;
	process->status = status;
	process->ended_us = world.now_us;
	LIST_REMOVE(process, link);
	thread_wake(process->waiter);
	world.process_ended(process);
}

static void process_main(void *ctx)
{
	struct main_call call = *(struct main_call *)ctx;
	struct process *process = world.running;

	free(ctx);
	process_end(process, call.fn(call.ctx));
}

struct process *process_start(struct host *host, const char *name, int (*fn)(void *ctx), void *ctx)
{
	struct process *process = world_alloc(sizeof(*process));
	struct main_call *call = world_alloc(sizeof(*call));

	*process = (struct process){ .host = host, .name = name, .pid = ++last_pid, .alive = true };
	process->began_us = world.now_us;
	*call = (struct main_call){ fn, ctx };
	LIST_INSERT_HEAD(&world.processes, process, link);
	thread_start(process, process_main, call);
	return process;
}

struct process *process_find(const struct host *host, const char *name)
{
	for (struct process *process = LIST_FIRST(&world.processes); process != NULL;
	     process = LIST_NEXT(process, link)) {
		if (process->host == host && strcmp(process->name, name) == 0) {
			return process;
		}
	}
	return NULL;
}

void process_kill(struct process *process)
{
	if (process != NULL) {
		process_end(process, -SIGKILL);
	}
}

bool process_wait(struct process *process, uint64_t limit_us)
{
	process->waiter = current;
	if (process->alive) {
		thread_wait(limit_us);
	}
	process->waiter = NULL;
	return !process->alive;
}
