// SPDX-License-Identifier: GPL-2.0-or-later
/* The thread of a lane. */
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>

#include "volio/engine/lane.h"
#include "volio/os/ring_team.h"

static void *lane_main(void *argument)
{
	struct lane *lane = argument;
	sigset_t all;

	sigfillset(&all); /* signals belong to the main thread */
	pthread_sigmask(SIG_BLOCK, &all, NULL);
	pthread_setname_np(pthread_self(), "vxiod-lane");
	lane->error = lane_begin(lane);
	if (lane->error == 0 && lane->ring_kind == RING_IO_URING) {
		ring_team_join(lane->team, lane->ring);
	}
	pthread_barrier_wait(&lane->started);
	while (lane->error == 0 && !lane->stop) {
		uint32_t legs = lane_lone_legs(lane);

		if ((legs > 1 ? ring_wait_for(lane->ring, legs) : ring_wait(lane->ring, lane_is_shallow(lane))) != 0) {
			abort(); /* without its ring a lane can finish nothing: the node must be
				    fenced */
		}
		lane_round(lane);
	}
	lane_finish(lane);
	return NULL;
}

int lane_start(struct mailbox *main_box, enum ring_kind kind, struct ring_team *team,
	       struct pool_budget *budget, struct lane **out_lane)
{
	struct lane *lane;
	int rc = lane_create(main_box, budget, &lane);

	if (rc != 0) {
		return rc;
	}
	lane->ring_kind = kind;
	lane->team = team;
	pthread_barrier_init(&lane->started, NULL, 2);
	rc = -pthread_create(&lane->thread, NULL, lane_main, lane);
	if (rc == 0) {
		pthread_barrier_wait(&lane->started);
		rc = lane->error;
		if (rc != 0) {
			pthread_join(lane->thread, NULL);
		}
	}
	if (rc != 0) {
		pthread_barrier_destroy(&lane->started);
		lane_free(lane);
		return rc;
	}
	*out_lane = lane;
	return 0;
}

static void lane_run_stop(struct lane_call *call)
{
	call->lane->stop = true;
}

void lane_stop(struct lane *lane)
{
	struct lane_call call = { .lane = lane, .run = lane_run_stop };

	lane_call_send(&call);
	pthread_join(lane->thread, NULL);
	pthread_barrier_destroy(&lane->started);
	lane_free(lane);
}
