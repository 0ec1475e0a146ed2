// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The view core: the proof that a lost member is off (R6, R20).
 *
 * Each node watches each life (node id, incarnation) that it may have to prove off:
 *
 *              a look: no fencing of the node        the fencer tells of
 *              was under way                         a successful one
 *      BLIND ------------------------------> SEES ------------------------> FENCED
 *        ^                                                                    |
 *        +---------------- its HELLO, later in the stream --------------------+
 *
 * A fencing that is told in SEES began after the look, so after this life did: it ended it. No time
 * is compared, and what the fencer remembers of the past does not count.
 *
 * A member also watches its own incarnation, and says so in its HELLO. A joining node then needs no
 * answer from the other fencers to watch that member.
 */
#include "cpg/membership/view_core.h"

#include <string.h>

#include "base/array.h"
#include "base/errors.h"
#include "base/mutant.h"
#include "base/timeouts.h"

static struct view_life *view_life_find(struct view_core *core, uint32_t nodeid,
					uint64_t incarnation)
{
	for (size_t i = 0; i < core->life_count; i++) {
		struct view_life *life = &core->life[i];

		if (life->nodeid == nodeid &&
		    (life->incarnation == incarnation || MUTANT(R6_LIFE))) {
			return life;
		}
	}
	return NULL;
}

/* Whoever does not fit in stays unproven. */
void view_proof_add(struct view_core *core, uint32_t nodeid, uint64_t incarnation)
{
	if (view_life_find(core, nodeid, incarnation) == NULL &&
	    core->life_count < VX_COUNT_OF(core->life)) {
		core->life[core->life_count++] =
			(struct view_life){ .nodeid = nodeid, .incarnation = incarnation };
	}
}

/* Copies that were out of sight may still name it as a member. */
bool view_life_is_past(const struct view_core *core, uint32_t nodeid, uint64_t incarnation)
{
	for (size_t i = 0; i < VX_COUNT_OF(core->past); i++) {
		if (core->past[i].nodeid == nodeid && incarnation != 0 &&
		    (core->past[i].incarnation == incarnation || MUTANT(R6_PAST))) {
			return true;
		}
	}
	return false;
}

static void view_life_over(struct view_core *core, const struct view_leaver *leaver)
{
	if (!view_life_is_past(core, leaver->nodeid, leaver->incarnation)) {
		memmove(&core->past[1], &core->past[0], sizeof(core->past) - sizeof(core->past[0]));
		core->past[0] = (struct view_past){ leaver->nodeid, leaver->incarnation };
	}
}

void view_remembers(const struct view_core *core, struct view_memory *out_memory)
{
	out_memory->last_epoch = core->last_epoch;
	memcpy(out_memory->past, core->past, sizeof(core->past));
}

bool view_proof_fenced(const struct view_core *core, uint32_t nodeid, uint64_t incarnation)
{
	const struct view_life *life =
		view_life_find((struct view_core *)core, nodeid, incarnation);

	return (life != NULL && life->state == LIFE_FENCED) ||
	       view_life_is_past(core, nodeid, incarnation);
}

bool view_proof_told(const struct view_core *core, uint32_t nodeid, uint32_t pid)
{
	for (size_t i = 0; i < core->life_count; i++) {
		const struct view_life *life = &core->life[i];

		if (life->nodeid == nodeid && (uint32_t)life->incarnation == pid &&
		    life->state == LIFE_FENCED) {
			return true;
		}
	}
	return false;
}

enum view_pending view_proof_pending(struct view_core *core, uint32_t nodeid)
{
	enum view_pending result = PENDING_NOT;

	for (size_t i = 0; i < core->life_count && result == PENDING_NOT; i++) {
		struct view_life *life = &core->life[i];

		if (life->nodeid == nodeid && life->pending > 0) {
			result = life->pending < VX_FENCE_STUCK_MS / VX_FENCE_LOOK_MS
					 ? PENDING
					 : PENDING_STUCK;
			life->pending = result == PENDING ? life->pending : 1;
		}
	}
	return result;
}

/* A look that is under way was perhaps taken before. */
static void view_life_blind(struct view_life *life)
{
	life->state = LIFE_BLIND;
	life->asked = false;
	life->self_watched = false;
}

bool view_proof_watches_self(const struct view_core *core)
{
	const struct view_life *life =
		view_life_find((struct view_core *)core, core->nodeid, core->self.incarnation);

	return core->have_view && life != NULL && (life->state == LIFE_SEES || MUTANT(R6_SELF));
}

/* A view is installed: its members and unfenced leavers are watched. Its other leavers are proven. */
void view_proof_install(struct view_core *core)
{
	size_t kept = 0;

	for (size_t i = 0; i < core->life_count; i++) {
		const struct view_life *life = &core->life[i];
		const struct view_member *member = view_member_of(&core->view, life->nodeid);
		const struct view_leaver *leaver =
			view_leaver_find(core->view.leaver, core->view.leaver_count, life->nodeid, life->incarnation);

		if (life->incarnation == 0 || (leaver != NULL && leaver->unfenced) ||
		    (member != NULL &&
		     (member->incarnation == life->incarnation || MUTANT(R6_LIFE)))) {
			core->life[kept++] = *life;
		}
	}
	core->life_count = kept;
	for (size_t i = 0; i < core->view.leaver_count; i++) {
		const struct view_leaver *leaver = &core->view.leaver[i];

		if (leaver->unfenced && !MUTANT(R57_FENCED) && !LIFE_MUTANT(R57_UNFENCED)) {
			view_proof_add(core, leaver->nodeid, leaver->incarnation);
		} else {
			view_life_over(core, leaver);
		}
	}
	for (size_t i = 0; i < core->view.member_count; i++) {
		const struct view_member *member = &core->view.member[i];

		view_proof_add(core, member->nodeid, member->incarnation);
	}
}

/* It speaks: whatever was fenced, its life goes on. */
void view_proof_hello(struct view_core *core, const struct view_packet *packet)
{
	const bool self_watched = packet->watched && packet->from != core->nodeid;

	if (self_watched) {
		view_proof_add(core, packet->from, packet->self.incarnation);
	}

	struct view_life *life = view_life_find(core, packet->from, packet->self.incarnation);

	if (life != NULL && life->state == LIFE_FENCED && !MUTANT(R6_HELLO)) {
		view_life_blind(life);
	}
	/* The report of an earlier fencing may still be on its way here. It precedes the reply to a new query. */
	if (life != NULL && life->state == LIFE_BLIND && self_watched && !life->self_watched) {
		life->self_watched = true;
		life->asked = false;
	}
}

/* R20: the other one of two, whatever its life: what counts began after it was seen last. */
void view_proof_peer(struct view_core *core)
{
	struct view_life *life;

	if (core->peer == 0) {
		return;
	}
	view_proof_add(core, core->peer, 0);
	life = view_life_find(core, core->peer, 0);
	if (life != NULL && MUTANT(R20_FRESH)) {
		life->state = life->state == LIFE_BLIND ? LIFE_SEES : life->state;
	} else if (life != NULL && view_in_totem(core, core->peer)) {
		view_life_blind(life);
	}
}

/* ---- looks ---- */

/* After each event: a look is asked for while somebody is not seen, and before Pacemaker is asked
 * to fence. */
void view_proof(struct view_core *core, struct view_effects *fx)
{
	/* A joining node keeps its fencer free for the members' HELLO, until it needs the other one of two. */
	const bool needs_peer = core->have_view || core->coord == VC_FENCE;
	bool wanted = core->ask_due, self_watched = false;

	for (size_t i = 0; i < core->life_count; i++) {
		const struct view_life *life = &core->life[i];

		if (life->state == LIFE_BLIND) {
			wanted = wanted || life->incarnation != 0 || needs_peer;
			self_watched = self_watched || life->self_watched;
		}
	}
	if (!wanted || core->look_token != 0 || core->look_waits || core->state == VS_OUT ||
	    core->state == VS_ABORTING) {
		return;
	}
	/* Those members come first, because the wait for the other fencers would delay them. */
	const bool waits_for_peers = core->apart && !self_watched;

	for (size_t i = 0; i < core->life_count; i++) {
		core->life[i].asked = !core->apart || waits_for_peers || core->life[i].self_watched;
	}

	struct view_effect *effect = view_fx(fx, FX_LOOK);

	core->look_token = view_token(core);
	effect->token = core->look_token;
	effect->u.apart = waits_for_peers && !MUTANT(R6_APART);
	core->look_apart = waits_for_peers;
	core->apart = core->apart && !waits_for_peers;
}

static bool view_look_names(const struct view_event *event, uint32_t nodeid)
{
	return ARRAY_HAS(event->nodeid, event->nodeid_count, nodeid);
}

void view_on_looked(struct view_core *core, const struct view_event *event,
		    struct view_effects *fx)
{
	bool blind = false;

	if (core->look_token == 0 || event->token != core->look_token) {
		return;
	}
	core->look_token = 0;
	if (event->error != 0) {
		core->apart = core->apart || core->look_apart;
		if (!core->look_failed && core->state != VS_OUT) {
			view_fx_mark(fx, "Pacemaker's fencer does not answer: %s",
				     vx_strerror(event->error));
		}
	}
	core->look_failed = event->error != 0;
	for (size_t i = 0; i < core->life_count; i++) {
		struct view_life *life = &core->life[i];
		bool pending = view_look_names(event, life->nodeid);

		if (event->error == 0) {
			life->pending = pending ? life->pending + 1 : 0;
		}
		if (event->error == 0 && life->state == LIFE_BLIND &&
		    life->pending == VX_FENCE_STUCK_MS / VX_FENCE_LOOK_MS) {
			view_fx_mark(fx,
				     "a fencing of node %u has been pending for %d s, and no later "
				     "one counts until it ends: see stonith_admin --history '*'",
				     life->nodeid, VX_FENCE_STUCK_MS / 1000);
		}
		if (life->state == LIFE_BLIND && event->error == 0 &&
		    (life->asked || MUTANT(R6_ASKED)) &&
		    (life->self_watched || ((!pending || MUTANT(R6_PENDING)) && !core->apart))) {
			life->state = LIFE_SEES;
		}
		blind = blind || (life->state == LIFE_BLIND && life->asked);
	}
	if (core->ask_due) {
		core->ask_due = false;
		view_coord_ask(core, fx);
	}
	if (blind) {
		core->look_waits = true;
		view_fx_timer(fx, VT_LOOK, VX_FENCE_LOOK_MS);
	}
}

/* The fencer tells of a fencing, now. */
void view_on_fenced(struct view_core *core, uint32_t nodeid, struct view_effects *fx)
{
	for (size_t i = 0; i < core->life_count; i++) {
		struct view_life *life = &core->life[i];

		if (life->nodeid == core->nodeid && nodeid == core->nodeid) {
			/* The other fencers get VX_FENCE_APART_MS to report it, before this node says so again. */
			view_life_blind(life);
			core->apart = true;
		} else if (life->nodeid != core->nodeid && (life->nodeid == nodeid || nodeid == 0) &&
			   (life->state == LIFE_SEES || MUTANT(R6_OLD))) {
			life->state = LIFE_FENCED;
		}
	}
	view_coord_judge(core, fx);
}
