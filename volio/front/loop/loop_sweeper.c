// SPDX-License-Identifier: GPL-2.0-or-later
/* Removes released loop devices in the background. */
#include "volio/front/loop/loop_sweeper.h"

#include <stdlib.h>

#include "base/proto.h"
#include "base/timeouts.h"
#include "base/worker.h"
#include "volio/front/loop/loop_registry.h"

/* A sweep slows down the stop of further volumes, so it waits this many periods for a quiet one. */
#define POSTPONE_MAX 60

struct loop_sweeper {
	struct worker_job job;
	struct worker *worker; /* its own, so that a stop can wait for this job alone */
	struct loop_timer timer;
	unsigned int postponed_count;
	bool running;
	bool kicked;   /* since the timer was set */
	bool complete; /* the result of the job */
};

static void sweeper_run(struct worker_job *job)
{
	((struct loop_sweeper *)job)->complete = loop_registry_sweep();
}

static void sweeper_done(struct worker_job *job)
{
	struct loop_sweeper *sweeper = (struct loop_sweeper *)job;

	sweeper->running = false;
	if (sweeper->kicked || !sweeper->complete) {
		loop_sweeper_kick(sweeper);
	}
}

static void sweeper_on_timer(void *ctx)
{
	struct loop_sweeper *sweeper = ctx;

	if (sweeper->kicked && sweeper->postponed_count++ < POSTPONE_MAX) {
		loop_sweeper_kick(sweeper);
		return;
	}
	sweeper->postponed_count = 0;
	sweeper->running = true;
	sweeper->kicked = false;
	sweeper->complete = false;
	worker_submit(sweeper->worker, "", &sweeper->job);
}

void loop_sweeper_kick(struct loop_sweeper *sweeper)
{
	sweeper->kicked = sweeper->running || sweeper->timer.armed;
	if (!sweeper->kicked) {
		loop_timer_set(worker_loop(sweeper->worker), &sweeper->timer, VX_BLOCK_LOOK_MS,
			       sweeper_on_timer, sweeper);
	}
}

int loop_sweeper_start(struct loop *loop, struct loop_sweeper **out_sweeper)
{
	struct loop_sweeper *sweeper = record_alloc(1, sizeof(*sweeper));

	int rc = worker_create(loop, "vxiod-sweeper", 1, &sweeper->worker);

	if (rc != 0) {
		free(sweeper);
		return rc;
	}
	sweeper->job.run = sweeper_run;
	sweeper->job.done = sweeper_done;
	loop_sweeper_kick(sweeper);
	*out_sweeper = sweeper;
	return 0;
}

void loop_sweeper_stop(struct loop_sweeper *sweeper)
{
	loop_timer_cancel(&sweeper->timer);
	worker_free(sweeper->worker);
	free(sweeper);
	loop_registry_cleanup();
}
