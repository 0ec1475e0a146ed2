// SPDX-License-Identifier: GPL-2.0-or-later
/* The main loop, on libqb. */
#include "base/loop.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <time.h>

#include <qb/qbloop.h>
#include <qb/qbdefs.h>

#include "base/array.h"
#include "base/log.h"
#include "base/proto.h"

/* All that happens is served in its order: of lower ones libqb leaves out every third turn, which costs a call of the
 * kernel each time. */
#define LOOP_PRIORITY QB_LOOP_HIGH
#define LOOP_SIGNALS_MAX 8

struct loop_fd {
	int fd;
	void (*fn)(void *ctx, int revents);
	void *ctx;
	bool used;
};

struct loop_signal {
	void (*fn)(void *ctx, int signal);
	void *ctx;
};

struct loop {
	qb_loop_t *qb;
	struct loop_fd **fd; /* by descriptor; libqb keeps the addresses of the entries */
	size_t fd_count;
	struct loop_signal signal[LOOP_SIGNALS_MAX];
	int signal_count;
};

static void loop_on_hangup(void *ctx, int signal)
{
	(void)ctx;
	(void)signal;
	log_reopen();
}

int loop_create(struct loop **out_loop)
{
	struct loop *loop = record_alloc(1, sizeof(*loop));

	loop->qb = qb_loop_create();
	if (loop->qb == NULL) {
		free(loop);
		return -ENOMEM;
	}
	if (log_is_started() && loop_signal_add(loop, SIGHUP, loop_on_hangup, NULL) != 0) {
		loop_destroy(loop);
		return -ENOMEM;
	}
	*out_loop = loop;
	return 0;
}

void loop_destroy(struct loop *loop)
{
	if (loop != NULL) {
		qb_loop_destroy(loop->qb);
		list_free((void **)loop->fd, loop->fd_count);
		free(loop);
	}
}

void loop_run(struct loop *loop)
{
	/* libqb rounds the time until the next timer down to milliseconds, and would spin for the rest. */
	(void)prctl(PR_SET_TIMERSLACK, (unsigned long)QB_TIME_NS_IN_MSEC, 0, 0, 0);
	qb_loop_run(loop->qb);
}

void loop_stop(struct loop *loop)
{
	qb_loop_stop(loop->qb);
}

void *loop_qb(struct loop *loop)
{
	return loop->qb;
}

static int32_t loop_fd_dispatch(int32_t fd, int32_t revents, void *data)
{
	struct loop_fd *slot = data;

	if (slot->used && slot->fd == fd) {
		slot->fn(slot->ctx, revents);
	}
	return slot->used && slot->fd == fd ? 0 : -1;
}

/* Returns NULL if memory is short. */
static struct loop_fd *loop_fd_slot(struct loop *loop, size_t fd)
{
	if (fd >= loop->fd_count) {
		const size_t count = 2 * fd + 1;
		struct loop_fd **grown = reallocarray(loop->fd, count, sizeof(*grown));

		if (grown == NULL) {
			return NULL;
		}
		for (loop->fd = grown; loop->fd_count < count; loop->fd_count++) {
			grown[loop->fd_count] = NULL;
		}
	}
	if (loop->fd[fd] == NULL) {
		loop->fd[fd] = calloc(1, sizeof(*loop->fd[fd]));
	}
	return loop->fd[fd];
}

int loop_fd_add(struct loop *loop, int fd, int events, void (*fn)(void *ctx, int revents),
		void *ctx)
{
	struct loop_fd *slot = fd >= 0 ? loop_fd_slot(loop, (size_t)fd) : NULL;

	if (slot == NULL) {
		return fd < 0 ? -EBADF : -ENOMEM;
	}

	int rc = qb_loop_poll_add(loop->qb, LOOP_PRIORITY, fd, events, slot, loop_fd_dispatch);

	if (rc == 0) {
		*slot = (struct loop_fd){ .fd = fd, .fn = fn, .ctx = ctx, .used = true };
	}
	return rc;
}

int loop_fd_del(struct loop *loop, int fd)
{
	if (fd < 0 || (size_t)fd >= loop->fd_count || loop->fd[fd] == NULL || !loop->fd[fd]->used) {
		return -ENOENT;
	}
	loop->fd[fd]->used = false;
	return qb_loop_poll_del(loop->qb, fd);
}

static void loop_timer_dispatch(void *data)
{
	struct loop_timer *timer = data;

	timer->armed = false;
	timer->fn(timer->ctx);
}

void loop_timer_set(struct loop *loop, struct loop_timer *timer, uint64_t delay_ms,
		    void (*fn)(void *ctx), void *ctx)
{
	qb_loop_timer_handle handle;

	loop_timer_cancel(timer);
	timer->loop = loop;
	timer->fn = fn;
	timer->ctx = ctx;
	if (qb_loop_timer_add(loop->qb, LOOP_PRIORITY, delay_ms * QB_TIME_NS_IN_MSEC, timer,
			      loop_timer_dispatch, &handle) != 0) {
		abort(); /* out of memory for a timer: nothing sensible goes on without it */
	}
	timer->handle = handle;
	timer->armed = true;
}

void loop_timer_cancel(struct loop_timer *timer)
{
	if (timer->armed) {
		timer->armed = false;
		qb_loop_timer_del(timer->loop->qb, timer->handle);
	}
}

static int32_t loop_signal_dispatch(int32_t signal, void *data)
{
	struct loop_signal *slot = data;

	slot->fn(slot->ctx, signal);
	return 0;
}

int loop_signal_add(struct loop *loop, int signal, void (*fn)(void *ctx, int signal), void *ctx)
{
	if (loop->signal_count == LOOP_SIGNALS_MAX) {
		return -ENFILE;
	}

	struct loop_signal *slot = &loop->signal[loop->signal_count++];
	qb_loop_signal_handle handle;

	*slot = (struct loop_signal){ .fn = fn, .ctx = ctx };
	return qb_loop_signal_add(loop->qb, LOOP_PRIORITY, signal, slot, loop_signal_dispatch,
				  &handle);
}

static uint64_t clock_read_us(clockid_t id)
{
	struct timespec now;

	clock_gettime(id, &now);
	return (uint64_t)now.tv_sec * 1000000u + (uint64_t)now.tv_nsec / 1000u;
}

/* V96: a lease also runs out while its host is suspended, and CLOCK_MONOTONIC leaves that time out. */
uint64_t clock_us(void)
{
	return clock_read_us(CLOCK_BOOTTIME);
}

uint64_t clock_ms(void)
{
	return clock_us() / 1000u;
}

uint64_t clock_wall_ms(void)
{
	return clock_read_us(CLOCK_REALTIME) / 1000u;
}
