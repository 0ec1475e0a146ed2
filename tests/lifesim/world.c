// SPDX-License-Identifier: GPL-2.0-or-later
/* The clock, the events and the trace of one run. */
#include "tests/lifesim/world.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "tests/sim/turns.h"

struct event {
	STAILQ_ENTRY(event) link;
	event_fn *fn; /* NULL: it was cancelled */
	void *ctx;
	struct process *process;
	uint64_t at_us;
};

struct world world;

static struct turns turns;
static uint64_t order;
static STAILQ_HEAD(, event) missed = STAILQ_HEAD_INITIALIZER(missed); /* by what does not run */

void *world_alloc(size_t size)
{
	void *memory = calloc(1, size > 0 ? size : 1);

	if (memory == NULL) {
		abort();
	}
	return memory;
}

void *world_alloc_shared(size_t size)
{
	void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	if (memory == MAP_FAILED) {
		abort();
	}
	return memory;
}

uint64_t world_delay(uint64_t low, uint64_t high)
{
	return random_skewed(FOR_DELAYS, low, high);
}

struct event *world_later(uint64_t delay_us, struct process *process, event_fn *fn, void *ctx)
{
	struct event *event = world_alloc(sizeof(*event));

	*event = (struct event){
		.fn = fn, .ctx = ctx, .process = process, .at_us = world.now_us + delay_us
	};
	turns_push(&turns, event->at_us, ++order, event);
	return event;
}

void world_cancel(struct event *event)
{
	event->fn = NULL;
}

void world_wake(void)
{
	while (!STAILQ_EMPTY(&missed)) {
		struct event *event = STAILQ_FIRST(&missed);

		STAILQ_REMOVE_HEAD(&missed, link);
		event->at_us = world.now_us;
		turns_push(&turns, event->at_us, ++order, event);
	}
}

void world_step(void)
{
	if (turns.count == 0) {
		world_fail("LIVE nothing happens any more");
	}

	struct event *event = turns_pop(&turns);

	world.now_us = event->at_us;
	if (event->process != NULL && event->process->host != NULL &&
	    (event->process->host->is_paused || event->process->hangs_since_us != 0)) {
		STAILQ_INSERT_TAIL(&missed, event, link);
		return;
	}
	if (event->fn != NULL && (event->process == NULL || event->process->alive)) {
		world.running = event->process;
		event->fn(event->ctx);
		world.running = NULL;
	}
	free(event);
}

void world_print(const char *text)
{
	if (world.trace) {
		dprintf(STDOUT_FILENO, "%9.3f %s\n", (double)world.now_us / SECONDS, text);
	}
}

void world_log(bool is_debug, const char *format, va_list args)
{
	const struct process *process = world.running;
	static char line[16384];
	int indent = 0, used = 0;

	if (!world.trace && world.logged == NULL) {
		return;
	}
	if (process != NULL && process->host != NULL) {
		indent = 4;
		used = snprintf(line, sizeof(line), "%*s%s %s: ", indent, "", process->host->node,
				process->name);
	}
	vsnprintf(line + used, sizeof(line) - (size_t)used, format, args);
	if (!is_debug || (world.trace && getenv("DEBUG") != NULL)) {
		world_print(line);
	}
	if (world.logged != NULL) {
		world.logged(line + indent);
	}
}

void world_debug(const char *format, ...)
{
	va_list args;

	va_start(args, format);
	world_log(true, format, args);
	va_end(args);
}

void world_trace(const char *format, ...)
{
	va_list args;

	va_start(args, format);
	world_log(false, format, args);
	va_end(args);
}

void world_fail(const char *format, ...)
{
	char text[FAILURE_SIZE];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	world_trace("=> %s", text);
	world.failed(text);
	_exit(1);
}
