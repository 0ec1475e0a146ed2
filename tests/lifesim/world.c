// SPDX-License-Identifier: GPL-2.0-or-later
/* The clock, the events and the chance of one run. */
#include "tests/lifesim/world.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "tests/sim/chance.h"
#include "tests/sim/turns.h"

struct event {
	event_fn *fn; /* NULL: it was cancelled */
	void *ctx;
	struct process *process;
	uint64_t at_us;
};

struct world world;

static struct turns turns;
static uint64_t order;

void *world_alloc(size_t size)
{
	void *memory = calloc(1, size > 0 ? size : 1);

	if (memory == NULL) {
		abort();
	}
	return memory;
}

uint64_t world_below(uint64_t limit)
{
	return chance_below(&world.rng, limit);
}

bool world_chance(unsigned int percent)
{
	return world_below(100) < percent;
}

uint64_t world_delay(uint64_t low, uint64_t high)
{
	return low + world_below((world_chance(10) ? high - low : (high - low) / 16) + 1);
}

struct event *world_later(uint64_t delay_us, struct process *process, event_fn *fn, void *ctx)
{
	struct event *event = world_alloc(sizeof(*event));

	*event = (struct event){ fn, ctx, process, world.now_us + delay_us };
	turns_push(&turns, event->at_us, ++order, event);
	return event;
}

void world_cancel(struct event *event)
{
	event->fn = NULL;
}

void world_step(void)
{
	if (turns.count == 0) {
		world_fail("LIVE nothing happens any more");
	}

	struct event *event = turns_pop(&turns);

	world.now_us = event->at_us;
	if (event->fn != NULL && (event->process == NULL || event->process->alive)) {
		world.running = event->process;
		event->fn(event->ctx);
		world.running = NULL;
	}
	free(event);
}

void world_trace(const char *format, ...)
{
	const struct process *process = world.running;
	va_list args;

	if (!world.trace) {
		return;
	}
	printf("%9.3f ", (double)world.now_us / SECONDS);
	if (process != NULL && process->host != NULL) {
		printf("    %s %s: ", process->host->node, process->name);
	}
	va_start(args, format);
	vprintf(format, args);
	va_end(args);
	putchar('\n');
}

void world_fail(const char *format, ...)
{
	char text[600];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	world_trace("=> %s", text);
	world.failed(text);
	fflush(stdout);
	_exit(1);
}
