// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxclustadm prints with --json. */
#include "agent/adm/adm_json.h"

#include <errno.h>
#include <json-c/json.h>

#include "agent/adm/adm_show.h"
#include "base/facts.h"
#include "base/limits.h"

/* A text that is left out when it is empty. */
static void adm_json_note(json_object *object, const char *key, const char *text)
{
	if (text != NULL && text[0] != '\0') {
		json_add_text(object, key, text);
	}
}

static int adm_json_print(FILE *out, json_object *object)
{
	const char *text = json_object_to_json_string_ext(
		object, JSON_C_TO_STRING_PRETTY | JSON_C_TO_STRING_NOSLASHESCAPE);
	int rc = text != NULL && fprintf(out, "%s\n", text) > 0 ? 0 : -ENOMEM;

	json_object_put(object);
	return rc;
}

static void adm_json_view(json_object *root, const Vx__View *view)
{
	json_object *members = json_list(root, "members");
	json_object *joiners = json_list(root, "joiners");
	json_object *leavers = json_list(root, "leavers");

	for (size_t i = 0; i < view->n_member; i++) {
		const Vx__Member *member = view->member[i];
		json_object *item = json_entry(members);

		json_add_text(item, "name", member->name);
		json_add_number(item, "nodeid", member->nodeid);
		json_add_number(item, "nid", member->nid);
		adm_json_note(item, "addr", member->addr);
		json_add_bool(item, "master", member->nodeid == view->master);
		json_add_number(item, "joined_epoch", member->joined_epoch);
		fact_set_number(item, "preference", member->preference);
	}
	for (size_t i = 0; i < view->n_joiner; i++) {
		const Vx__Member *joiner = cview_member(view, view->joiner[i]);
		json_object *item = json_entry(joiners);

		json_add_number(item, "nodeid", view->joiner[i]);
		adm_json_note(item, "name", joiner != NULL ? joiner->name : NULL);
	}
	for (size_t i = 0; i < view->n_leaver; i++) {
		json_object *item = json_entry(leavers);

		json_add_number(item, "nodeid", view->leaver[i]->nodeid);
		adm_json_note(item, "name", view->leaver[i]->name);
		json_add_text(item, "how", adm_left_text(view->leaver[i]->how));
	}
}

static void adm_json_reconf(json_object *list, const Vx__Reconf *reconf)
{
	json_object *item = json_entry(list);

	json_add_number(item, "epoch", reconf->epoch);
	json_add_text(item, "cause", reconf->cause);
	json_add_number(item, "wall_ms", reconf->wall_ms);
	json_add_number(item, "freeze_ms", reconf->freeze_ms);
	json_add_number(item, "fence_ms", reconf->fence_ms);
	json_add_number(item, "quorum_ms", reconf->quorum_ms);
	json_add_number(item, "pause_ms", reconf->pause_ms);
	json_add_number(item, "own_ms", reconf->own_ms);
	json_add_bool(item, "done", reconf->done);

	json_object *steps = json_list(item, "steps");

	for (size_t i = 0; i < reconf->n_step; i++) {
		json_object *step = json_entry(steps);

		json_add_text(step, "step", adm_step_text(reconf->step[i]->step));
		json_add_number(step, "ms", reconf->step[i]->ms);
		json_add_number(step, "us", reconf->step[i]->us);
	}
}

int adm_json_nodestate(FILE *out, const Vx__AdmState *state)
{
	json_object *root = facts_new();
	const Vx__View *view = state->view;

	json_add_text(root, "state", adm_state_text(state->state));
	json_add_bool(root, "leaving", state->state == VX__NODE_STATE__NODE_LEAVING);
	adm_json_note(root, "reason", state->reason);
	adm_json_note(root, "detail", state->detail);
	adm_json_note(root, "reconfig", state->reconfig);
	json_add_number(root, "nodeid", state->self);
	json_add_bool(root, "quorate", state->quorate);
	json_add_bool(root, "fencing", state->fencing);
	json_add_bool(root, "view_open", state->view_open);
	json_add_number(root, "reconfig_seqnum", state->seqnum);
	fact_set_number(root, "preference", state->preference);
	if (view != NULL) {
		const Vx__Member *master = cview_member(view, view->master);

		json_add_number(root, "epoch", view->epoch);
		adm_json_note(root, "cluster", view->cluster);
		adm_json_note(root, "master", master != NULL ? master->name : NULL);
		adm_json_view(root, view);
	}

	json_object *waiting = json_list(root, "waiting");

	for (size_t i = 0; i < state->n_waiting; i++) {
		json_object_array_add(waiting, json_object_new_string(state->waiting[i]));
	}

	json_object *list = json_list(root, "reconfigurations");

	for (size_t i = 0; i < state->n_reconf; i++) {
		adm_json_reconf(list, state->reconf[i]);
	}
	return adm_json_print(out, root);
}

int adm_json_nodestate_out(FILE *out, const char *reason)
{
	json_object *root = facts_new();

	json_add_text(root, "state", adm_state_text(VX__NODE_STATE__NODE_OUT));
	adm_json_note(root, "reason", reason);
	json_add_bool(root, "vxclustd", false);
	return adm_json_print(out, root);
}

int adm_json_nidmap(FILE *out, const Vx__AdmState *state)
{
	static const char *const word[] = {
		[VX__NODE_STATE__NODE_OUT] = "out",
		[VX__NODE_STATE__NODE_JOINING] = "joining",
		[VX__NODE_STATE__NODE_MEMBER] = "member",
		[VX__NODE_STATE__NODE_LEAVING] = "leaving",
		[VX__NODE_STATE__NODE_ABORTING] = "aborting",
	};

	if (state->state == VX__NODE_STATE__NODE_OUT) {
		return adm_json_nidmap_out(out);
	}

	json_object *root = facts_new();
	json_object *list = json_list(root, "nodes");

	json_add_bool(root, "in_cluster", true);
	for (size_t i = 0; i < state->n_node; i++) {
		const Vx__NodeInfo *node = state->node[i];
		json_object *item = json_entry(list);

		json_add_text(item, "name", node->name);
		json_add_number(item, "nid", node->nid);
		json_add_number(item, "nodeid", node->nodeid);
		adm_json_note(item, "addr", node->addr);
		json_add_text(item, "state",
			      (size_t)node->state < VX_COUNT_OF(word) ? word[node->state]
								      : "unknown");
		json_add_bool(item, "master", node->master);
	}
	return adm_json_print(out, root);
}

int adm_json_nidmap_out(FILE *out)
{
	json_object *root = facts_new();

	json_add_bool(root, "in_cluster", false);
	json_list(root, "nodes");
	return adm_json_print(out, root);
}

int adm_json_preference(FILE *out, int32_t preference)
{
	json_object *root = facts_new();

	fact_set_number(root, "preference", preference);
	return adm_json_print(out, root);
}

int adm_json_daemons(FILE *out, const struct adm_daemon *daemon, size_t count)
{
	json_object *root = facts_new();
	json_object *list = json_list(root, "daemons");

	for (size_t i = 0; i < count; i++) {
		json_object *item = json_entry(list);

		json_add_text(item, "name", daemon[i].name);
		json_add_bool(item, "running", daemon[i].pid != 0);
		if (daemon[i].pid != 0) {
			json_add_number(item, "pid", (uint64_t)daemon[i].pid);
			json_add_bool(item, "answers", daemon[i].answers);
		} else {
			adm_json_note(item, "why", daemon[i].why);
		}
	}
	return adm_json_print(out, root);
}

int adm_json_fenced(FILE *out, const struct adm_fenced_node *node, size_t count)
{
	json_object *root = facts_new();
	json_object *list = json_list(root, "nodes");

	for (size_t i = 0; i < count; i++) {
		json_object *item = json_entry(list);

		json_add_text(item, "name", node[i].name);
		json_add_bool(item, "fenced", node[i].when_s > 0);
		if (node[i].when_s > 0) {
			json_add_number(item, "when_s", node[i].when_s);
		}
		if (node[i].is_stored) {
			json_add_bool(item, "stored", true);
		}
		json_add_bool(item, "pending", node[i].pending);
	}
	return adm_json_print(out, root);
}

int adm_json_volumes(FILE *out, const Vx__IodReport *report)
{
	json_object *root = facts_new();
	json_object *list = json_list(root, "volumes");

	for (size_t i = 0; i < report->n_vol; i++) {
		const Vx__VolInfo *volume = report->vol[i];
		json_object *item = json_entry(list);

		json_add_text(item, "group", volume->group);
		json_add_text(item, "name", volume->name);
		adm_json_note(item, "device", volume->device);
		adm_json_note(item, "nbd", volume->nbd);

		json_object *open = json_list(item, "open");

		for (size_t k = 0; k < report->n_open; k++) {
			if (adm_is_open_of(report->open[k], volume)) {
				json_object *by = json_entry(open);

				json_add_text(by, "command", report->open[k]->command);
				json_add_number(by, "pid", report->open[k]->pid);
				json_add_text(by, "how", report->open[k]->how);
				json_add_number(by, "since_s", report->open[k]->since_s);
			}
		}
	}
	return adm_json_print(out, root);
}
