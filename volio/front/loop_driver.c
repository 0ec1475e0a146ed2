// SPDX-License-Identifier: GPL-2.0-or-later
/* The block driver that sets a loop device up on the FUSE file of a volume (V47). */
#include <linux/major.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/sysmacros.h>

#include "volio/front/device/block_driver.h"
#include "volio/front/fronts.h"
#include "volio/front/loop/loop_helper.h"
#include "volio/volume/volume.h"

struct loop_state {
	struct worker_job job;
	struct volume *volume;
	struct loopdev loop;
	enum loop_verb verb;
	struct block_step *step;
};

static int loop_probe(char *out_reason)
{
	out_reason[0] = '\0';
	return 0; /* the module is loaded when it is needed, so only an attach can tell */
}

static void *loop_state_create(struct volume *volume, const char *anchor)
{
	struct loop_state *state = calloc(1, sizeof(*state));

	if (state != NULL) {
		state->volume = volume;
		state->loop.number = -1;
		snprintf(state->loop.path, sizeof(state->loop.path), "%s", anchor);
		front_fuse.where(NULL, volume, state->loop.file, sizeof(state->loop.file));
	}
	return state;
}

static bool loop_is_ready(const void *state)
{
	return front_fuse_serves(((const struct loop_state *)state)->volume);
}

bool loop_driver_is_opening(const void *state, pid_t pid)
{
	return pid != 0 && atomic_load(&((const struct loop_state *)state)->loop.opener) == pid;
}

static void loop_job_run(struct worker_job *job)
{
	struct loop_state *state = (struct loop_state *)job;

	state->step->error = loop_helper_call(state->verb, &state->loop, state->step->reason);
}

static void loop_job_done(struct worker_job *job)
{
	const struct loop_state *state = (struct loop_state *)job;
	struct block_step *step = state->step;

	if (job->error != 0) {
		step->error = job->error;
		snprintf(step->reason, sizeof(step->reason), "too many jobs wait");
	}
	step->device =
		state->loop.number >= 0 ? makedev(LOOP_MAJOR, (unsigned int)state->loop.number) : 0;
	step->done(step);
}

static void loop_submit(struct loop_state *state, enum loop_verb verb, struct block_step *step)
{
	state->verb = verb;
	state->step = step;
	state->job.run = loop_job_run;
	state->job.done = loop_job_done;
	/* Attaches take turns, so that the start of many volumes does not occupy every worker. */
	worker_submit(state->volume->group->iod->worker, verb == LOOP_ATTACH ? "loop attach" : "",
		      &state->job);
}

static void loop_attach(void *what, const struct block_geometry *geometry, struct block_step *step)
{
	struct loop_state *state = what;

	if (state->loop.read_only != geometry->read_only) {
		state->loop.number = -1;
	}
	state->loop.block = geometry->logical_block;
	state->loop.read_only = geometry->read_only;
	state->loop.writes_through = geometry->writes_through;
	loop_submit(state, LOOP_ATTACH, step);
}

static void loop_resize(void *state, const struct block_geometry *geometry, struct block_step *step)
{
	(void)geometry; /* the kernel asks the file */
	loop_submit(state, LOOP_RESIZE, step);
}

static void loop_resume_discards(void *state, struct block_step *step)
{
	loop_submit(state, LOOP_RESUME_DISCARDS, step);
}

static void loop_detach(void *state, struct block_step *step)
{
	loop_submit(state, LOOP_DETACH, step);
}

static void loop_state_destroy(void *state, void (*done)(void *ctx), void *ctx)
{
	free(state);
	done(ctx);
}

const struct block_driver block_driver_loop = {
	.name = "loop",
	.probe = loop_probe,
	.create = loop_state_create,
	.is_ready = loop_is_ready,
	.attach = loop_attach,
	.resize = loop_resize,
	.resume_discards = loop_resume_discards,
	.detach = loop_detach,
	.destroy = loop_state_destroy,
	.cleanup = loopdev_settle,
};
