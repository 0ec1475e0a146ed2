// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator: what must be true when nothing is wrong, or not any more (LIVE and I25 of sim_check.c). */
#include "base/timeouts.h"
#include "tests/sim/sim_check.h"
#include "tests/sim/sim_disk.h"

#define SIM_CALM (900 * SIM_S) /* after the last fault: all must be well by then */

/* NULL: nothing. */
static const char *node_lacks(const struct sim_node *n, uint32_t nodes, uint32_t groups)
{
	for (uint32_t group = 1; group < groups && n->configd.settled; group++) {
		if (!n->configd.group[group].have || n->configd.group[group].disabled) {
			return "a group that is enabled";
		}
	}
	return !n->power					     ? "power"
	       : n->clustd.core == NULL				     ? "vxclustd"
	       : view_state(n->clustd.core) != VS_MEMBER	     ? "membership"
	       : !view_is_settled(n->clustd.core)		     ? "a settled view"
	       : view_current(n->clustd.core)->member_count != nodes ? "a member"
	       : !n->iod.gate					     ? "an open gate"
	       : !n->configd.settled				     ? "a settled vxconfigd"
	       : !n->configd.group[MAIN].have || n->configd.adopting > 0	     ? "the group"
	       : n->configd.group[MAIN].disabled				     ? "an enabled group"
	       : n->clustd.switch_to != 0			     ? "an answer to setmaster"
								     : NULL;
}

/* Nothing is wrong any more: nobody has a reason to have a node fenced that runs. */
void check_ask_fence(struct sim *sim, uint32_t node, uint32_t victim)
{
	const struct sim_node *n = &sim->node[victim];

	check_tolerated(sim, node, "asks for a fencing");
	if (sim->healed && sim->now > sim->healed_at + 60 * SIM_S && victim != node &&
	    n->power && n->clustd.core != NULL && view_is_settled(n->clustd.core) &&
	    n->proc[PROC_CLUSTD].up && n->proc[PROC_CLUSTD].paused_until == 0 &&
	    n->proc[PROC_COROSYNC].paused_until == 0) {
		sim_fail(sim, "LIVE node %u has node %u fenced, which runs well", node, victim);
	}
}

void check_tolerated(struct sim *sim, uint32_t node, const char *what)
{
	for (size_t i = 0; i < sim->fault_next && i < sim->fault_count; i++) {
		if ((FAULTS_TOLERATED >> sim->fault[i].kind & 1) == 0) {
			return;
		}
	}
	if (sim->now < sim->stall_until + VX_MUTE_MS * SIM_MS) {
		sim_fail(sim, "LIVE node %u %s after a stall that Corosync tolerates", node, what);
	}
}

/* Nothing but leaves and what members ask for. */
static bool check_is_calm(const struct sim *sim)
{
	const uint32_t calm = 1u << FAULT_LEAVE | 1u << FAULT_LEAVE_ALL | 1u << FAULT_RECONF |
			      1u << FAULT_SETMASTER | 1u << FAULT_HEAL;

	for (size_t i = 0; i < sim->fault_next && i < sim->fault_count; i++) {
		if ((calm >> sim->fault[i].kind & 1) == 0) {
			return false;
		}
	}
	return true;
}

void check_nobody(struct sim *sim)
{
	char reason[VX_REASON_MAX];

	for (uint32_t i = 1; i <= sim->options.nodes; i++) {
		const struct view_core *core = sim->node[i].clustd.core;

		if (core != NULL && view_current(core) != NULL) {
			return;
		}
	}
	for (uint32_t group = 0; group < sim->groups && check_is_calm(sim); group++) {
		struct copy_image *image = NULL;
		uint64_t newest = 0;
		size_t named = 0; /* by the newest copy, which counts (D15) */

		for (uint32_t i = 0; i < sim->copies[group]; i++) {
			if (disk_read(sim, group, i, &image, reason) == 0 && image->body != NULL &&
			    image->header.generation > newest) {
				newest = image->header.generation;
				named = image->body->n_durable;
			}
			copy_image_free(image);
			image = NULL;
		}
		if (named > 0) {
			sim_fail(sim, "I25 all left cleanly, and the copies of group %u name members", group);
		}
	}
}

void check_alive(struct sim *sim)
{
	bool late = sim->now > sim->healed_at + SIM_CALM;

	for (uint32_t node = 1; node <= sim->options.nodes; node++) {
		const char *lacks = node_lacks(&sim->node[node], sim->options.nodes, sim->groups);

		if (lacks != NULL && late) {
			sim_fail(sim, "LIVE: %llu s after the last fault node %u lacks %s",
				 (unsigned long long)(SIM_CALM / SIM_S), node, lacks);
		}
		if (lacks != NULL) {
			return;
		}
	}
	if (client_idle(sim)) {
		sim->over = true;
	} else if (late) {
		sim_fail(sim, "LIVE: %llu s after the last fault a utility has no answer",
			 (unsigned long long)(SIM_CALM / SIM_S));
	}
}
