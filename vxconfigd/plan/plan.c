// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * From a request to a plan: what is checked for all verbs (api/verbs.def) before
 * and after, the finished plan.
 */
#include "vxconfigd/plan/plan.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/model/plex.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/metadata/group/staged_records.h"
#include "vxconfigd/metadata/operation.h"
#include "vxconfigd/metadata/volume/relayout.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/plan/plan_guard.h"
#include "vxconfigd/plan/plan_harm.h"
#include "vxconfigd/plan/volume/plan_site.h"
#include "vxconfigd/plan/disk/plan_replace.h"
#include "vxconfigd/plan/volume/plan_defer.h"
#include "vxconfigd/plan/volume/plan_maps.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/volume/plan_relayout.h"
#include "vxconfigd/plan/volume/plan_zero.h"
#include "vxconfigd/plan/work/plan_end.h"
#include "vxconfigd/plan/work/plan_sector.h"
#include "vxconfigd/plan/snapshot/plan_link.h"
#include "vxconfigd/plan/snapshot/plan_snapshot.h"
#include "vxconfigd/plan/work/plan_work.h"
#include "vxconfigd/metadata/record/freed.h"
#include "vxconfigd/metadata/record/touched.h"

#define RECORD_BYTES_MAX 2048 /* Few records are larger, so a group that has room for these needs no measuring. */
#define PROPOSE_OTHER_BYTES 2048 /* of the message that carries a plan: ids, names, packing */

static int (*const planners[VERB_COUNT])(struct plan_work *work) = {
#define VERB(tool, verb, ...)
#define PLANNED(tool, verb, planner, ...) [VERB_##tool##_##verb] = planner,
#include "vxconfigd/api/verbs.def"
};

bool plan_is_change(const Vx__Request *request)
{
	const struct verb *verb = request_verb(request);

	if (verb == NULL || !verb->on_master) {
		return false;
	}
	if (verb->id == VERB_vxdg_set && request->n_attr == 1) {
		return strcmp(request->attr[0]->key, "activation") != 0;
	}
	return verb->id != VERB_vxrecover_recover || !request_flags(request).print; /* query_startable() */
}

const char *plan_group(const Vx__Request *request)
{
	const struct verb *verb = request_verb(request);

	if (verb != NULL && verb->names_group) {
		return request->n_operand > 0 ? request->operand[0] : NULL;
	}
	return request->group != NULL && request->group[0] != '\0' ? request->group : NULL;
}

static int plan_verb_unknown(struct plan_work *work)
{
	char known[VX_REASON_MAX / 2] = "";

	for (const struct verb *verb = NULL; (verb = verb_next(work->request->tool, verb)) != NULL;) {
		if (verb->on_master) {
			text_append(known, sizeof(known), "%s%s", known[0] != '\0' ? ", " : "known: ", verb->name);
		}
	}
	return plan_say(work, VERB_UNKNOWN, work->request->verb,
			known[0] != '\0' ? known : "this tool changes nothing");
}

/* Flags as they are typed: "-o rm", "-f", "--dry-run". */
static int plan_option_unknown(struct plan_work *work, const struct verb *verb, const char *flag)
{
	char typed[VX_WORD_MAX + 8], usage[VX_REASON_MAX];

	if (strncmp(flag, "o:", 2) == 0) {
		snprintf(typed, sizeof(typed), "-o %.*s", VX_WORD_MAX, flag + 2);
	} else {
		snprintf(typed, sizeof(typed), "-%s%.*s", strlen(flag) > 1 ? "-" : "", VX_WORD_MAX,
			 flag);
	}
	return plan_say(work, OPTION_UNKNOWN, verb->name, typed, verb_usage(verb, true, usage, sizeof(usage)));
}

static int plan_check_words(struct plan_work *work, const struct verb *verb)
{
	const Vx__Request *request = work->request;
	const char *flag = verb_unknown_flag(verb, request);
	char usage[VX_REASON_MAX];
	int error;

	if (flag != NULL) {
		return plan_option_unknown(work, verb, flag);
	}
	if (request->n_operand < (verb->sent.differs ? verb->sent.min : verb->min) ||
	    request->n_operand > (verb->sent.differs ? verb->sent.max : verb->max)) {
		return plan_say(work, USAGE, verb_usage(verb, true, usage, sizeof(usage)));
	}
	error = attributes_check(verb, request, work->reply) ?: plan_pace_read(work);
	if (error != 0) {
		return error;
	}
	if (work->before == NULL && verb->id != VERB_vxdg_init) {
		const char *group = plan_group(request);

		return group == NULL ? plan_say(work, GROUP_NONE)
				     : plan_say(work, GROUP_UNKNOWN, group);
	}
	error = feature_check(verb->needs, work->env->protocol, request->tool,
			      work->before != NULL ? work->before->dg->name : "", work->reply);
	return error ?: attributes_decode(verb, request, &work->attrs, work->reply);
}

size_t plan_room(const Vx__Config *config)
{
	uint64_t room = VX_PORT_MSG_MAX;

	/* The journal has a quarter of the private region, and a copy may move to any disk. */
	for (size_t i = 0; config != NULL && i < config->n_dm; i++) {
		room = MIN(room, config->dm[i]->priv_len * VX_SECTOR / 5);
	}
	return MAX(room, VX_CPG_MSG_MAX);
}

/* The utility divides vxvol startall and stopall, so that no detach has to wait for thousands of volumes. */
static bool plan_fits(const struct plan_work *work)
{
	const bool is_divided = request_is(work->request, VERB_vxvol_startall) || request_is(work->request, VERB_vxvol_stopall);
	const size_t room = is_divided ? VX_CPG_MSG_MAX : plan_room(work->before);
	const struct plan *plan = work->plan;
	Vx__Propose propose = VX__PROPOSE__INIT;

	propose.delta = plan->delta;
	propose.config = plan->config;
	propose.n_quiesce = plan->quiesce_count;
	propose.quiesce = (uint64_t *)plan->quiesce;
	propose.n_need_disk = plan->need_disk_count;
	propose.need_disk = (char **)plan->need_disk;
	return vx__propose__get_packed_size(&propose) <= room - PROPOSE_OTHER_BYTES;
}

static size_t config_records(const Vx__Config *config)
{
	return config->n_dm + config->n_vol + config->n_plex + config->n_sd;
}

/* The journal would take the change, but the checkpoint of the next view would not fit, and the group would be disabled. */
static const Vx__Dm *plan_outgrows(const Vx__Config *before, const Vx__Config *after)
{
	const Vx__Dm *smallest = NULL;

	for (size_t i = 0; i < after->n_dm; i++) {
		const Vx__Dm *dm = after->dm[i];

		smallest = dm->nconfig && (smallest == NULL || dm->priv_len < smallest->priv_len) ? dm : smallest;
	}
	if (smallest == NULL || config_records(after) <= config_records(before)) {
		return NULL;
	}

	const uint64_t room = smallest->priv_len * VX_SECTOR / 3;

	return config_records(after) * RECORD_BYTES_MAX > room && vx__config__get_packed_size(after) > room ? smallest : NULL;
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

/* The steps of a typed command that need the final records. */
static int plan_check_change(struct plan_work *work)
{
	const struct verb *verb = request_verb(work->request);

	plan_replace_finish(work);

	int error = plan_guard(work, &work->env->setback, verb->purpose | (work->flags.force ? PURPOSE_FORCED | verb->forced : 0));

	plan_end_mixtures(work->after);
	freed_follow(work->before, work->after, work->env->now_s);
	freed_note_cuts(work->before, work->after, work->request->cuts_no_data ? 0 : work->env->now_s);
	return error ?: plan_zero_check_maps(work);
}

/* The edited configuration becomes the plan's content. */
static int plan_finish(struct plan_work *work)
{
	struct plan *plan = work->plan;
	char reason[VX_REASON_MAX];

	if (config_check(work->after, reason) != 0) {
		return plan_say(work, INTERNAL, reason);
	}

	const Vx__Config *staged = work->after->staged;
	const char *clash = staged != NULL ? staged_records_find_clash(staged, work->after) : NULL;

	if (clash != NULL && plan->kind == VX__TXN_KIND__TXN_CHANGE) { /* T26 */
		return plan_say(work, NAME_EXISTS, clash, plan_group_name(work));
	}
	if (plan->kind == VX__TXN_KIND__TXN_IMPORT) {
		plan->config = work->after;
		work->after = NULL;
	} else if (plan->kind == VX__TXN_KIND__TXN_CHANGE) {
		int error = plan_sites_guard(work) ?: plan_end(work, PLAN_FOLLOWED, plan_check_change);

		if (error != 0) {
			return error;
		}

		const Vx__Dm *full = plan_outgrows(work->before, work->after);

		if (full != NULL) {
			return plan_say(work, CONFIG_FULL, plan_group_name(work), full->name);
		}
		plan_need_started(work);
		operations_name(work->request, work->before, work->after, work->reply);
		/* The reply must fit into a message, also with its lines. The utility can name them itself. */
		if (work->flags.dry_run || vx__reply__get_packed_size(work->reply) > VX_CPG_MSG_MAX / 4) {
			operations_clear(work->reply);
		}
	}
	if (!plan_fits(work)) {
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
	Vx__Config *config = PROTO_NEW(vx__config, Vx__Config);

	return config;
}

int plan_make_whole(const Vx__Config *config, const Vx__Request *request, const struct plan_env *env,
		    struct plan **out_plan, Vx__Reply *reply)
{
	const struct verb *verb = request_verb(request);
	struct plan_work work = {
		.before = config, .request = request, .flags = request_flags(request), .env = env, .reply = reply,
		.guard = plan_guard
	};
	int error;

	if (verb == NULL || planners[verb->id] == NULL) {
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
	error = planners[verb->id](&work);
	if (error == -VX_E_NOSPACE) {
		plan_sector_explain(&work);
	}
	error = error == 0 && config != NULL ? plan_harm_guard(&work, verb) : error;
	error = error == 0 && config != NULL ? plan_sector_finish(&work) : error;
	error = error == 0 && config != NULL ? plan_links_finish(&work) : error;
	error = error == 0 && config != NULL ? plan_maps_finish(&work) : error;
	if (error == 0 && config != NULL) {
		plan_layers_warn(&work);
		error = plan_zero_new_space(&work) ?: plan_defer_missing(&work);
	}
	error = error == 0 ? plan_finish(&work) : error;
	proto_free(work.after);
	if (error != 0) {
		plan_free(work.plan);
		return error;
	}
	*out_plan = work.plan;
	return 0;
}

/* Returns the records to plan on: the excerpt of the chosen volumes and their relatives, or all of config. */
static const Vx__Config *plan_records(const Vx__Config *config, const struct plan_env *env, struct touched *chosen,
				      Vx__Config *excerpt)
{
	/* A site depends on all volumes. */
	chosen->all = chosen->all || config->dg->n_site > 0;
	touched_add_relatives(chosen, config);
	if (chosen->all) {
		return config;
	}
	touched_excerpt(chosen, config, &env->owners, excerpt);
	return excerpt;
}

const Vx__Config *plan_records_of(const Vx__Config *config, const struct plan_env *env, uint64_t vol_rid, Vx__Config *excerpt)
{
	return plan_records(config, env, &(struct touched){ .vol_rid = { vol_rid }, .count = 1, .all = vol_rid == 0 }, excerpt);
}

/* The end of an attach may dissociate a plex, which then lies outside every excerpt. */
static bool resync_end_is_confined(const Vx__Config *config, const Vx__Vol *vol, const uint64_t *number, size_t count)
{
	bool is_confined = vol != NULL;

	for (size_t i = 0; is_confined && i < count; i++) {
		is_confined = number[i] != vol->zeroing;
		for_each_plex_of (plex, config, vol) {
			is_confined &= !plex_is_attaching(plex) || plex->attach != number[i] || (plex->replaces == 0 && !plex->leaves);
		}
	}
	return is_confined;
}

int plan_resync_end(const Vx__Config *config, const struct plan_env *env, uint64_t vol_rid, const uint64_t *number,
		    size_t count, struct plan **out_plan)
{
	Vx__Config excerpt = VX__CONFIG__INIT;
	const Vx__Config *records = plan_records_of(config, env, vol_rid, &excerpt);
	const bool is_confined = resync_end_is_confined(records, config_vol_rid(records, vol_rid), number, count);
	const int error = plan_synced(is_confined ? records : config, vol_rid, number, count, out_plan);

	touched_free(&excerpt);
	return error;
}

int plan_verify_end(const Vx__Config *config, const struct plan_env *env, uint64_t vol_rid, uint64_t number,
		    const Vx__Scrub *result, struct plan **out_plan)
{
	Vx__Config excerpt = VX__CONFIG__INIT;
	const int error = plan_verified(plan_records_of(config, env, vol_rid, &excerpt), vol_rid, number, result, out_plan);

	touched_free(&excerpt);
	return error;
}

int plan_make(const Vx__Config *config, const Vx__Request *request, const struct plan_env *env,
	      struct plan **out_plan, Vx__Reply *reply)
{
	const struct verb *verb = request_verb(request);
	/* Every plan also detaches the plexes on stale disks, whichever volumes they belong to. */
	struct touched named = { .all = config == NULL || config->staged != NULL || env->setback.count > 0 || verb == NULL ||
					verb->confined == 0 };
	Vx__Config excerpt = VX__CONFIG__INIT;

	for (size_t i = 0; !named.all && i < request->n_operand && i < verb->confined; i++) {
		const Vx__Vol *vol = config_vol(config, request->operand[i]) ?: config_cache(config, request->operand[i]);

		/* V176: the checksums may need free space, which an excerpt does not show. */
		if (vol != NULL && !(verb->id == VERB_vxvol_verify && vol->checksums)) {
			touched_volume(&named, vol->rid);
		} else {
			named.all = true;
		}
	}

	const int error = plan_make_whole(plan_records(config, env, &named, &excerpt), request, env, out_plan, reply);

	touched_free(&excerpt);
	return error;
}

const char *plan_refusal(const Vx__Reply *reply)
{
	const char *text = reply->n_message > 0 ? reply->message[0]->text : "it cannot be planned";
	const char *rest = strncmp(text, "Volume ", strlen("Volume ")) == 0 ? strstr(text, ": ") : NULL;

	return rest != NULL ? rest + strlen(": ") : text;
}

int plan_relayout_obstacle(const Vx__Config *config, uint64_t vol_rid, const char *obstacle, struct plan **out_plan)
{
	const Vx__Vol *vol = config_vol_rid(config, vol_rid);

	if (vol == NULL || !relayout_is_due(config, vol) || strcmp(obstacle, vol->relayout->obstacle) == 0) {
		return -VX_E_STALE;
	}

	Vx__Config *after = plan_copy(config);

	proto_string_set(&config_vol_rid(after, vol_rid)->relayout->obstacle, obstacle);
	*out_plan = plan_of_change(config, after);
	proto_free(after);
	return 0;
}

int plan_relayout_next(const Vx__Config *config, const struct plan_env *env, uint64_t vol_rid,
		       struct plan **out_plan)
{
	const Vx__Vol *vol = config_vol_rid(config, vol_rid);

	if (vol == NULL || !relayout_is_due(config, vol)) {
		return -VX_E_STALE;
	}

	Vx__Request request = request_of_verb(VERB_vxrelayout_step);
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);
	char *name = vol->name;

	request.group = config->dg->name;
	request.operand = &name;
	request.n_operand = 1;

	int error = plan_make_whole(config, &request, env, out_plan, reply);

	if (error != 0) {
		error = plan_relayout_obstacle(config, vol_rid, plan_refusal(reply), out_plan);
	}
	proto_free(reply);
	return error;
}

int plan_snapshot_finish(const Vx__Config *config, const struct plan_env *env, struct plan **out_plan,
			 Vx__Reply *reply)
{
	Vx__Request *request = snapshot_last_step(config);
	int error = request != NULL ? plan_make(config, request, env, out_plan, reply) : -VX_E_STALE;

	proto_free(request);
	return error;
}
