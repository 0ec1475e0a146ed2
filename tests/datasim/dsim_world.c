// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator of the data path: clock, events, chance, words; base/loop.h and the log on top of them. */
#include "tests/datasim/dsim.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "tests/sim/chance.h"

#define EVENTS_MAX 300000 /* of one run: more is an endless loop */

struct dsim dsim;

struct loop {
	uint32_t node;
};

/* ---- chance ---- */

uint64_t dsim_below(uint64_t limit)
{
	return chance_below(&dsim.rng, limit);
}

bool dsim_chance(uint32_t percent)
{
	return dsim_below(100) < percent;
}

uint64_t dsim_delay(uint64_t low, uint64_t high)
{
	uint64_t room = high - low;

	return low + dsim_below((dsim_chance(10) ? room : room / 16) + 1);
}

/* ---- words ---- */

void dsim_fail(const char *format, ...)
{
	va_list args;

	if (dsim.failure[0] != '\0') {
		return;
	}
	dsim.over = true;
	va_start(args, format);
	vsnprintf(dsim.failure, sizeof(dsim.failure), format, args);
	va_end(args);
	dsim_trace(0, "=> %s", dsim.failure);
}

static void dsim_say_who(uint32_t node)
{
	printf("%10.3f ms #%-6llu ", (double)(dsim.now - DSIM_START) / 1000.0,
	       (unsigned long long)dsim.events);
	if (node != 0) {
		printf("node %u: ", node);
	}
}

void dsim_say(uint32_t node, const char *format, ...)
{
	va_list args;

	dsim_say_who(node);
	va_start(args, format);
	vprintf(format, args);
	va_end(args);
	putchar('\n');
}

/* Of qb_log(), which the real code calls: a line of the story. */
struct qb_log_callsite *__wrap_qb_log_callsite_get2(const char *message_id, const char *function,
						    const char *file, const char *format,
						    uint8_t priority, uint32_t line, uint32_t tags);
void __wrap_qb_log_real_(struct qb_log_callsite *site, ...);

struct qb_log_callsite *__wrap_qb_log_callsite_get2(const char *message_id, const char *function,
						    const char *file, const char *format,
						    uint8_t priority, uint32_t line, uint32_t tags)
{
	static struct qb_log_callsite site;

	(void)message_id;
	(void)function;
	(void)file;
	(void)line;
	(void)tags;
	site.format = format;
	site.priority = priority;
	return &site;
}

void __wrap_qb_log_real_(struct qb_log_callsite *site, ...)
{
	va_list args;

	if (dsim.options.trace) {
		dsim_say_who(dsim.self);
		va_start(args, site);
		vprintf(site->format, args);
		va_end(args);
		putchar('\n');
	}
}

/* ---- events ---- */

struct dsim_event *dsim_later(uint64_t delay, uint32_t node, dsim_fn *fn, void *ctx, uint64_t arg)
{
	struct dsim_event *event = dsim.spare;

	if (event != NULL) {
		dsim.spare = event->next;
	} else {
		event = malloc(sizeof(*event));
		if (event == NULL) {
			abort();
		}
	}
	*event = (struct dsim_event){ .at = dsim.now + delay,
				      .order = ++dsim.order,
				      .fn = fn,
				      .ctx = ctx,
				      .arg = arg,
				      .node = node,
				      .life = dsim.node[node].life };
	turns_push(&dsim.turns, event->at, event->order, event);
	return event;
}

static void event_run(struct dsim_event *event)
{
	const struct dsim_node *node = &dsim.node[event->node];
	const struct dsim_event now = *event;

	if (now.fn != NULL && now.node != 0 && node->life == now.life && node->paused_until > dsim.now) {
		event->at = node->paused_until; /* it keeps its place in the order */
		turns_push(&dsim.turns, event->at, event->order, event);
		return;
	}
	event->next = dsim.spare;
	dsim.spare = event;
	if (now.fn != NULL && (now.node == 0 || node->life == now.life)) {
		dsim.events++;
		dsim.self = now.node;
		now.fn(now.ctx, now.arg);
		dsim.self = 0;
		check_event();
	}
}

/* ---- base/loop.h ---- */

int loop_create(struct loop **out_loop)
{
	*out_loop = calloc(1, sizeof(**out_loop));
	if (*out_loop == NULL) {
		abort();
	}
	(*out_loop)->node = dsim.self;
	return 0;
}

void loop_destroy(struct loop *loop)
{
	free(loop);
}

void loop_run(struct loop *loop)
{
	(void)loop;
}

void loop_stop(struct loop *loop)
{
	(void)loop;
}

int loop_fd_add(struct loop *loop, int fd, int events, void (*fn)(void *ctx, int revents), void *ctx)
{
	(void)loop;
	(void)fd;
	(void)events;
	(void)fn;
	(void)ctx;
	return 0;
}

int loop_fd_del(struct loop *loop, int fd)
{
	(void)loop;
	(void)fd;
	return 0;
}

int loop_signal_add(struct loop *loop, int signal, void (*fn)(void *ctx, int signal), void *ctx)
{
	(void)loop;
	(void)signal;
	(void)fn;
	(void)ctx;
	return 0;
}

void *loop_qb(struct loop *loop)
{
	return loop;
}

static void timer_fires(void *ctx, uint64_t arg)
{
	struct loop_timer *timer = ctx;

	(void)arg;
	timer->armed = false;
	timer->fn(timer->ctx);
}

void loop_timer_set(struct loop *loop, struct loop_timer *timer, uint64_t delay_ms,
		    void (*fn)(void *ctx), void *ctx)
{
	loop_timer_cancel(timer);
	timer->loop = loop;
	timer->fn = fn;
	timer->ctx = ctx;
	timer->armed = true;
	timer->handle = (uintptr_t)dsim_later(delay_ms * DSIM_MS + dsim_below(DSIM_MS), loop->node,
					      timer_fires, timer, 0);
}

void loop_timer_cancel(struct loop_timer *timer)
{
	if (timer->armed) {
		((struct dsim_event *)(uintptr_t)timer->handle)->fn = NULL;
		timer->armed = false;
	}
}

uint64_t clock_us(void)
{
	return dsim.now;
}

uint64_t clock_ms(void)
{
	return dsim.now / DSIM_MS;
}

uint64_t clock_wall_ms(void)
{
	return dsim.now / DSIM_MS;
}

/* ---- a run ---- */

static void dsim_clear(const struct dsim_options *options)
{
	struct turns turns = { .row = dsim.turns.row, .room = dsim.turns.room };
	struct dsim_event *spare = dsim.spare;
	uint64_t life[DSIM_NODES_MAX + 1];

	while (dsim.turns.count > 0) {
		struct dsim_event *event = turns_pop(&dsim.turns);

		event->next = spare;
		spare = event;
	}
	for (uint32_t node = 0; node <= DSIM_NODES_MAX; node++) {
		life[node] = dsim.node[node].life;
	}
	memset(&dsim, 0, sizeof(dsim));
	dsim.turns = turns;
	dsim.spare = spare;
	dsim.options = *options;
	dsim.rng = options->seed * 0x2545f4914f6cdd1du + 1;
	dsim.now = DSIM_START;
	for (uint32_t node = 1; node <= DSIM_NODES_MAX; node++) {
		dsim.node[node].id = node;
		dsim.node[node].life = life[node] + 1;
		LIST_INIT(&dsim.node[node].ios);
	}
}

bool dsim_run(const struct dsim_options *options)
{
	dsim_clear(options);
	dsim.nodes = options->nodes != 0 ? options->nodes : 1 + (uint32_t)dsim_below(DSIM_NODES_MAX);
	disk_init();
	check_init();
	app_init();
	clustd_init();
	configd_init();
	fault_make();
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		node_start(node);
	}
	while (!dsim.over && dsim.turns.count > 0) {
		struct dsim_event *event;

		fault_look();
		event = turns_pop(&dsim.turns);
		dsim.now = event->at;
		event_run(event);
		if (dsim.events > EVENTS_MAX) {
			dsim_fail("LIVE more than %d events", EVENTS_MAX);
		}
	}
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		node_crash(node);
		disk_settle(node);
	}
	return dsim.failure[0] == '\0';
}
