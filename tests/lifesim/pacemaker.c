// SPDX-License-Identifier: GPL-2.0-or-later
/* The interfaces of agent/pacemaker/, with a fencer that succeeds unless a script breaks it. */
#include "agent/pacemaker/pacemaker.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "agent/pacemaker/fence.h"
#include "base/timeouts.h"
#include "tests/lifesim/cluster.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"

struct fence {
	struct process *process;
	const struct fence_ops *ops;
	void *ctx;
	uint64_t cookie; /* of the query that waits */
	bool asked;
};

struct pacemaker {
	struct cib cib;
	void (*answer)(void *ctx, enum pacemaker_answer answer);
	void *ctx;
	void (*stops_answer)(void *ctx, enum pacemaker_answer answer);
	void *stops_ctx;
};

static uint64_t stopping; /* a bit for each host */
static struct fence *fencers[HOSTS_MAX];
static bool pending[HOSTS_MAX], was_cut_off[HOSTS_MAX];
static unsigned int breaks; /* of the fencer, which are not repaired yet */

/* ---- fencing ---- */

static void fencer_report(void *ctx)
{
	const struct fence *fence = fencers[world.running->host->index];

	if (fence != NULL) {
		fence->ops->fenced(fence->ctx, ((const struct host *)ctx)->node);
	}
}

void fencer_confirm(struct host *host)
{
	world_trace("%s is fenced", host->node);
	pending[host->index] = false;
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (fencers[i] != NULL && !corosync_is_isolated(&world.host[i])) {
			world_later(1, fencers[i]->process, fencer_report, host);
		}
	}
}

static void fencer_finish(void *ctx)
{
	struct host *host = ctx;

	if (!pending[host->index]) {
		return;
	}
	if (was_cut_off[host->index] && host->up && !corosync_is_isolated(host) && breaks > 0) {
		world_trace("the fencing of %s has failed", host->node);
		pending[host->index] = false;
	} else if (breaks > 0) {
		world_later(SECONDS, NULL, fencer_finish, host);
	} else {
		host_crash(host, SECONDS);
		fencer_confirm(host);
	}
}

void fencer_set_broken(bool is_broken)
{
	breaks = is_broken ? breaks + 1 : breaks - (breaks > 0);
}

bool fencer_is_broken(void)
{
	return breaks > 0;
}

void fencer_begin(struct host *host)
{
	if (!pending[host->index]) {
		pending[host->index] = true;
		was_cut_off[host->index] = corosync_is_isolated(host);
		world_later(world_delay(2500 * MS, 6 * SECONDS), NULL, fencer_finish, host);
	}
}

bool fencer_is_pending(const struct host *host)
{
	return pending[host->index];
}

int fence_create(struct loop *loop, bool unsafe_none, const struct fence_ops *ops, void *ctx,
		 struct fence **out_fence)
{
	struct fence *fence = world_alloc(sizeof(*fence));

	(void)loop, (void)unsafe_none;
	*fence = (struct fence){ .process = world.running, .ops = ops, .ctx = ctx };
	*out_fence = fencers[world.running->host->index] = fence;
	return 0;
}

void fence_destroy(struct fence *fence)
{
	if (fence != NULL) {
		fencers[fence->process->host->index] = NULL;
	}
}

static void fence_answer(void *ctx)
{
	struct fence *fence = ctx;
	const char *node[HOSTS_MAX] = { NULL };
	size_t count = 0;

	for (unsigned int i = 0; i < world.host_count; i++) {
		if (pending[i]) {
			node[count++] = world.host[i].node;
		}
	}
	fence->asked = false;
	if (fencers[fence->process->host->index] == fence) {
		fence->ops->looked(fence->ctx, fence->cookie, 0, node, count);
	}
}

void fence_look(struct fence *fence, uint64_t cookie, bool apart)
{
	fence->cookie = cookie;
	if (!fence->asked) {
		fence->asked = true;
		world_later(world_delay(MS, 20 * MS) + (apart ? VX_FENCE_APART_MS * MS : 0),
			    fence->process, fence_answer, fence);
	}
}

/* Here the next query takes the place of the one under way in any case. */
void fence_cancel(struct fence *)
{
}

bool fence_uses_reservations(const struct fence *)
{
	return player_has(WITH_RESERVATIONS);
}

bool fence_is_disabled(const struct fence *)
{
	return false;
}

/* ---- Pacemaker's tools ---- */

int pacemaker_create(struct loop *, struct pacemaker **out_pacemaker)
{
	*out_pacemaker = world_alloc(sizeof(**out_pacemaker));
	cib_parse("", &(*out_pacemaker)->cib);
	return 0;
}

void pacemaker_destroy(struct pacemaker *pacemaker)
{
	if (pacemaker != NULL) {
		pacemaker->answer = pacemaker->stops_answer = NULL;
	}
}

int pacemaker_terminate(struct pacemaker *, const char *node)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		/* An isolated host has no quorum, or loses the race. */
		if (strcmp(world.host[i].node, node) == 0 &&
		    !corosync_is_isolated(world.running->host)) {
			fencer_begin(&world.host[i]);
		}
	}
	return 0;
}

int pacemaker_fence(struct pacemaker *pacemaker, const char *node, bool)
{
	return pacemaker_terminate(pacemaker, node);
}

static void pacemaker_answer(void *ctx)
{
	const struct pacemaker *pacemaker = ctx;

	if (pacemaker->answer != NULL) {
		pacemaker->answer(pacemaker->ctx, PACEMAKER_YES);
	}
}

int pacemaker_fencing_enabled(struct pacemaker *pacemaker,
			      void (*fn)(void *ctx, enum pacemaker_answer answer), void *ctx)
{
	pacemaker->answer = fn;
	pacemaker->ctx = ctx;
	world_later(world_delay(MS, 20 * MS), world.running, pacemaker_answer, pacemaker);
	return 0;
}

static void pacemaker_answer_stops(void *ctx)
{
	const struct pacemaker *pacemaker = ctx;

	if (pacemaker->stops_answer != NULL) {
		pacemaker->stops_answer(pacemaker->stops_ctx, PACEMAKER_YES);
	}
}

int pacemaker_stops_without_quorum(struct pacemaker *pacemaker, const char *,
				   void (*fn)(void *ctx, enum pacemaker_answer answer), void *ctx)
{
	if ((stopping >> world.running->host->index & 1) == 0) {
		return -ENOENT;
	}
	pacemaker->stops_answer = fn;
	pacemaker->stops_ctx = ctx;
	world_later(10 * MS, world.running, pacemaker_answer_stops, pacemaker);
	return 0;
}

void pacemaker_play_stopping(const struct step *step)
{
	stopping = step_hosts(step);
}

const struct cib *pacemaker_cib(const struct pacemaker *pacemaker)
{
	return &pacemaker->cib;
}

int pacemaker_cib_refresh(struct pacemaker *)
{
	return 0;
}

int pacemaker_attr_set(struct pacemaker *pacemaker, const char *name, const char *value)
{
	(void)pacemaker, (void)name, (void)value;
	return 0;
}

/* The supervisor in host.c notices a failed node by itself. */
int pacemaker_fail(struct pacemaker *pacemaker, const char *node)
{
	(void)pacemaker, (void)node;
	return 0;
}

bool pacemaker_is_told_of_failure(const struct pacemaker *)
{
	return true;
}

bool pacemaker_has_resource(void)
{
	return false;
}
