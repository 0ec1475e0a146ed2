// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * From a request to a plan: what is checked for all verbs (verbs.h) before
 * and after, the finished plan.
 */
#include "vxconfigd/plan/plan.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/metadata/plex_model.h"
#include "vxconfigd/plan/plan_build.h"
#include "vxconfigd/plan/plan_disk_policy.h"
#include "vxconfigd/plan/plan_guard.h"
#include "vxconfigd/plan/plan_mend.h"
#include "vxconfigd/plan/plan_permissions.h"
#include "vxconfigd/plan/plan_replace.h"
#include "vxconfigd/plan/plan_sector.h"
#include "vxconfigd/plan/plan_snapshot.h"
#include "vxconfigd/plan/plan_work.h"
#include "vxconfigd/plan/verbs.h"
#include "vxconfigd/metadata/follow.h"
#include "vxconfigd/metadata/touched.h"

#define PROPOSE_OTHER_BYTES 2048 /* of the message that carries a plan: ids, names, packing */

static const struct verb *const verb_tables[] = { group_verbs, disk_verbs, assist_verbs, volume_verbs };

/* Options that every changing verb takes; what they mean is not the planner's business. */
static const char flags_of_all[] = "dry-run f b q v";

static const struct verb *verb_find(const Vx__Request *request)
{
	for (size_t i = 0; i < VX_COUNT_OF(verb_tables); i++) {
		for (const struct verb *verb = verb_tables[i]; verb->tool != NULL; verb++) {
			if (strcmp(verb->tool, request->tool) == 0 && strcmp(verb->name, request->verb) == 0) {
				return verb;
			}
		}
	}
	return NULL;
}

bool plan_is_change(const Vx__Request *request)
{
	const struct verb *verb = verb_find(request);

	if (verb == NULL || verb->kind == VERB_QUERY) {
		return false;
	}
	if (verb->plan == plan_group_set && request->n_attr == 1) {
		return strcmp(request->attr[0]->key, "activation") != 0;
	}
	for (size_t i = 0; i < request->n_flag && verb->plan == plan_volume_recover; i++) {
		if (strcmp(request->flag[i], "p") == 0) {
			return false; /* only print: query_startable() */
		}
	}
	return true;
}

const char *plan_group(const Vx__Request *request)
{
	const struct verb *verb = verb_find(request);

	if (verb != NULL && verb->operand_is_group) {
		return request->n_operand > 0 ? request->operand[0] : NULL;
	}
	return request->group != NULL && request->group[0] != '\0' ? request->group : NULL;
}

static int plan_verb_unknown(struct plan_work *work)
{
	char known[VX_REASON_MAX / 2] = "";
	size_t used = 0;

	for (size_t i = 0; i < VX_COUNT_OF(verb_tables); i++) {
		for (const struct verb *verb = verb_tables[i]; verb->tool != NULL; verb++) {
			if (strcmp(verb->tool, work->request->tool) == 0 && used < sizeof(known)) {
				used += (size_t)snprintf(known + used, sizeof(known) - used, "%s%s",
							 used > 0 ? ", " : "known: ", verb->name);
			}
		}
	}
	return plan_say(work, VERB_UNKNOWN, work->request->verb,
			used > 0 ? known : "this tool changes nothing");
}

/* Flags as they are typed: "-o rm", "-f", "--dry-run". */
static int plan_option_unknown(struct plan_work *work, const struct verb *verb, const char *flag)
{
	char typed[VX_WORD_MAX + 8];

	if (strncmp(flag, "o:", 2) == 0) {
		snprintf(typed, sizeof(typed), "-o %.*s", VX_WORD_MAX, flag + 2);
	} else {
		snprintf(typed, sizeof(typed), "-%s%.*s", strlen(flag) > 1 ? "-" : "", VX_WORD_MAX,
			 flag);
	}
	return plan_say(work, OPTION_UNKNOWN, verb->name, typed, verb->usage);
}

static bool plan_flag_is_known(const struct verb *verb, const char *flag)
{
	char key[VX_WORD_MAX + 8];

	snprintf(key, sizeof(key), "%.*s", (int)strcspn(flag, "=") + 1, flag);
	return plan_list_has(flags_of_all, flag) || plan_list_has(verb->flags, key);
}

static int plan_check_words(struct plan_work *work, const struct verb *verb)
{
	const Vx__Request *request = work->request;
	int error;

	for (size_t i = 0; i < request->n_flag; i++) {
		if (!plan_flag_is_known(verb, request->flag[i])) {
			return plan_option_unknown(work, verb, request->flag[i]);
		}
	}
	if (request->n_operand < verb->min || request->n_operand > verb->max) {
		return plan_say(work, USAGE, verb->usage);
	}
	error = verb->attrs != NULL ? plan_check_attrs(work, verb->attrs) : 0;
	error = error == 0 ? plan_pace_read(work) : error;
	if (error != 0) {
		return error;
	}
	if (work->before == NULL && verb->plan != plan_group_init) {
		const char *group = plan_group(request);

		return group == NULL ? plan_say(work, GROUP_NONE)
				     : plan_say(work, GROUP_UNKNOWN, group);
	}
	return 0;
}

/* Does the message that proposes the plan fit into one packet? */
static bool plan_fits(const struct plan *plan)
{
	Vx__Propose propose = VX__PROPOSE__INIT;

	propose.delta = plan->delta;
	propose.config = plan->config;
	propose.n_quiesce = plan->quiesce_count;
	propose.quiesce = (uint64_t *)plan->quiesce;
	propose.n_need_disk = plan->need_disk_count;
	propose.need_disk = (char **)plan->need_disk;
	return vx__propose__get_packed_size(&propose) <= VX_CPG_MSG_MAX - PROPOSE_OTHER_BYTES;
}

/* Does it begin to take I/O? */
static bool plan_starts(const struct plan_work *work, const Vx__Plex *plex)
{
	const Vx__Plex *old;

	if (plex == NULL || plex->kstate != VX__KSTATE__KS_ENABLED) {
		return false;
	}
	old = config_plex_rid(work->before, plex->rid);
	return old == NULL || old->kstate != VX__KSTATE__KS_ENABLED;
}

/* Every node must reach the disks of what begins to take I/O. */
static void plan_need_started(struct plan_work *work)
{
	size_t first = 0; /* most changes start nothing */

	while (first < work->after->n_plex && !plan_starts(work, work->after->plex[first])) {
		first++;
	}
	for (size_t i = 0; first < work->after->n_plex && i < work->after->n_sd; i++) {
		const Vx__Sd *sd = work->after->sd[i];

		if (plan_starts(work, config_plex_rid(work->after, sd->plex_rid))) {
			plan_add_need_disk(work->plan,
					   config_dm_rid(work->after, sd->dm_rid)->diskid);
		}
	}
}

static unsigned int plan_purpose(const struct plan_work *work, const struct verb *verb)
{
	static const struct {
		int (*plan)(struct plan_work *work);
		unsigned int purpose;
	} purposes[] = {
		{ plan_plex_detach, PURPOSE_FEWER_MIRRORS },
		{ plan_plex_dissociate, PURPOSE_FEWER_MIRRORS },
		{ plan_volume_remove, PURPOSE_FEWER_MIRRORS },
		{ plan_snapshot_make, PURPOSE_FEWER_MIRRORS },
		{ plan_group_add_disks, PURPOSE_FEWER_MIRRORS },
		{ plan_group_remove_disks, PURPOSE_FEWER_MIRRORS },
		{ plan_replace_flush, PURPOSE_FEWER_MIRRORS },
		{ plan_mend_off, PURPOSE_FEWER_MIRRORS | PURPOSE_NO_COPY },
		{ plan_mend_fix, PURPOSE_FEWER_MIRRORS | PURPOSE_NO_COPY },
		{ plan_build_init, PURPOSE_FEWER_MIRRORS | PURPOSE_NO_COPY | PURPOSE_ANY_DATA },
	};

	for (size_t i = 0; i < VX_COUNT_OF(purposes) && !plan_has_flag(work, "f"); i++) {
		if (purposes[i].plan == verb->plan) {
			return purposes[i].purpose;
		}
	}
	return plan_has_flag(work, "f") ? PURPOSE_FORCED : 0;
}

/* V92: a plex that the verb has declared up to date is no mixture any more. */
static void plan_end_mixtures(Vx__Config *config)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];

		if (plex->mixture && plex_content(config_vol_rid(config, plex->vol_rid), plex) == PLEX_HOLDS_CURRENT) {
			plex->mixture = false;
		}
	}
}

/* The edited configuration becomes the plan's content. */
static int plan_finish(struct plan_work *work, const struct verb *verb)
{
	struct plan *plan = work->plan;
	char reason[VX_REASON_MAX];

	if (config_check(work->after, reason) != 0) {
		return plan_say(work, INTERNAL, reason);
	}
	if (plan->kind == VX__TXN_KIND__TXN_IMPORT) {
		plan->config = work->after;
		work->after = NULL;
	} else if (plan->kind == VX__TXN_KIND__TXN_CHANGE) {
		config_follow(work->before, work->after);
		plan_replace_finish(work);

		int error = plan_guard(work, &work->env->setback, plan_purpose(work, verb));

		if (error != 0) {
			return error;
		}
		plan_end_mixtures(work->after);
		plan->delta = config_diff(work->before, work->after);
		plan_need_started(work);
	}
	if (!plan_fits(plan)) {
		const char *name = plan_group(work->request);

		return plan_say(work, TOO_LARGE, name != NULL ? name : "");
	}
	return 0;
}

/* What was asked for before does not matter for a plan. */
static Vx__Config *plan_copy(const Vx__Config *config)
{
	Vx__Config records = *config;

	records.n_outcome = 0;
	return proto_clone(&records);
}

static Vx__Config *plan_empty_config(void)
{
	Vx__Config *config = record_alloc(1, sizeof(*config));

	vx__config__init(config);
	return config;
}

int plan_make_whole(const Vx__Config *config, const Vx__Request *request, const struct plan_env *env,
		    struct plan **out_plan, Vx__Reply *reply)
{
	const struct verb *verb = verb_find(request);
	struct plan_work work = {
		.before = config, .request = request, .env = env, .reply = reply
	};
	int error;

	if (verb == NULL || verb->kind != VERB_CHANGE) {
		return plan_verb_unknown(&work);
	}
	error = plan_check_words(&work, verb);
	if (error != 0) {
		return error;
	}
	work.after = config != NULL ? plan_copy(config) : plan_empty_config();
	work.plan = record_alloc(1, sizeof(*work.plan));
	work.plan->kind = VX__TXN_KIND__TXN_CHANGE;
	setback_distrust(&env->setback, work.after);
	error = verb->plan(&work);
	if (error == -VX_E_NOSPACE) {
		plan_sector_explain(&work);
	}
	error = error == 0 && config != NULL ? plan_sector_finish(&work) : error;
	error = error == 0 ? plan_finish(&work, verb) : error;
	if (work.after != NULL) {
		vx__config__free_unpacked(work.after, NULL);
	}
	if (error != 0) {
		plan_free(work.plan);
		return error;
	}
	*out_plan = work.plan;
	return 0;
}

/* The operands of these verbs are volumes, and their planners read and change no other volume. */
static bool plan_is_local(const struct verb *verb)
{
	return verb != NULL && (verb->plan == plan_volume_set || verb->plan == plan_edit_set ||
				verb->plan == plan_volume_start || verb->plan == plan_volume_stop);
}

int plan_make(const Vx__Config *config, const Vx__Request *request, const struct plan_env *env,
	      struct plan **out_plan, Vx__Reply *reply)
{
	/* Every plan also detaches the plexes on stale disks, whichever volumes they belong to. */
	struct touched named = { .all = config == NULL || env->setback.count > 0 ||
					!plan_is_local(verb_find(request)) };
	Vx__Config excerpt;
	int error;

	for (size_t i = 0; !named.all && i < request->n_operand; i++) {
		const Vx__Vol *vol = config_vol(config, request->operand[i]);

		/* V85: a generation may depend on a snapshot or an origin outside the excerpt. */
		if (volume_is_flat(vol) && vol->since == 0 && vol->snapshot_of == 0) {
			touched_volume(&named, vol->rid);
		} else {
			named.all = true;
		}
	}
	if (named.all) {
		return plan_make_whole(config, request, env, out_plan, reply);
	}
	touched_excerpt(&named, config, &env->owners, &excerpt);
	error = plan_make_whole(&excerpt, request, env, out_plan, reply);
	touched_free(&excerpt);
	return error;
}

void plan_free(struct plan *plan)
{
	if (plan == NULL) {
		return;
	}
	if (plan->config != NULL) {
		vx__config__free_unpacked(plan->config, NULL);
	}
	if (plan->delta != NULL) {
		vx__delta__free_unpacked(plan->delta, NULL);
	}
	for (size_t i = 0; i < plan->need_disk_count; i++) {
		free(plan->need_disk[i]);
	}
	for (size_t i = 0; i < plan->label_disk_count; i++) {
		free(plan->label_disk[i]);
	}
	free(plan);
}
