/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Judges from the records of a disk group whether the copies of a request have ended. */
#include "vxconfigd/cmd/tools/copy_goal.h"

#include <stdbool.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/cmd/cli/heap.h"

enum goal_kind { GOAL_NEW_PLEXES, GOAL_ATTACH, GOAL_COPY, GOAL_RECOVERY };

struct awaited_plex {
	uint64_t rid;
	const Vx__Vol *vol; /* in the configuration before the request */
};

struct awaited_volume {
	const Vx__Vol *vol; /* the same */
	bool has_plex;	    /* one of its plexes is awaited */
	bool was_syncing;
};

struct copy_goal {
	enum goal_kind kind;
	uint64_t first_rid; /* the attaches of the request have this number or a higher one */
	struct awaited_volume *volume;
	size_t volume_count;
	struct awaited_plex *plex;
	size_t plex_count;
	bool judged;
};

static const Vx__Vol *volume_by_rid(const Vx__Config *config, uint64_t rid)
{
	for (size_t i = 0; i < config->n_vol; i++) {
		if (config->vol[i]->rid == rid) {
			return config->vol[i];
		}
	}
	return NULL;
}

static const Vx__Plex *plex_by_rid(const Vx__Config *config, uint64_t rid)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		if (config->plex[i]->rid == rid) {
			return config->plex[i];
		}
	}
	return NULL;
}

static bool plex_is_up_to_date(const Vx__Plex *plex)
{
	return plex->state == VX__PLEX_STATE__PLEX_ACTIVE ||
	       plex->state == VX__PLEX_STATE__PLEX_CLEAN;
}

static bool plex_is_filling(const Vx__Plex *plex)
{
	return plex->kstate == VX__KSTATE__KS_ENABLED && !plex_is_up_to_date(plex);
}

/* ---- what the request names ---- */

static bool volume_is_on_disk(const Vx__Config *config, const Vx__Vol *vol, uint64_t dm_rid)
{
	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Sd *sd = config->sd[i];
		const Vx__Plex *plex =
			sd->dm_rid == dm_rid ? plex_by_rid(config, sd->plex_rid) : NULL;

		if (plex != NULL && plex->vol_rid == vol->rid) {
			return true;
		}
	}
	return false;
}

/* The name is that of the volume, of its layered volume, or of one of its plexes or disks. */
static bool name_selects(const Vx__Config *config, const char *name, const Vx__Vol *vol)
{
	const Vx__Vol *upper = vol->upper_rid != 0 ? volume_by_rid(config, vol->upper_rid) : vol;
	bool selects = strcmp(vol->name, name) == 0 || (upper && strcmp(upper->name, name) == 0);

	for (size_t i = 0; !selects && i < config->n_plex; i++) {
		selects = config->plex[i]->vol_rid == vol->rid &&
			  strcmp(config->plex[i]->name, name) == 0;
	}
	for (size_t i = 0; !selects && i < config->n_dm; i++) {
		selects = strcmp(config->dm[i]->name, name) == 0 &&
			  volume_is_on_disk(config, vol, config->dm[i]->rid);
	}
	return selects;
}

static void goal_add_volumes(struct copy_goal *goal, const Vx__Request *request,
			     const Vx__Config *before)
{
	size_t names =
		goal->kind == GOAL_RECOVERY || request->n_operand == 0 ? request->n_operand : 1;

	goal->volume = heap_zero(before->n_vol, sizeof(*goal->volume));
	for (size_t i = 0; i < before->n_vol; i++) {
		const Vx__Vol *vol = before->vol[i];
		bool selected = names == 0;

		for (size_t k = 0; !selected && k < names; k++) {
			selected = name_selects(before, request->operand[k], vol);
		}
		if (selected && !vol->layered) {
			goal->volume[goal->volume_count++].vol = vol;
		}
	}
}

static void goal_add_plex(struct copy_goal *goal, struct awaited_volume *volume, uint64_t rid)
{
	const struct awaited_plex plex = { .rid = rid, .vol = volume->vol };

	PROTO_ADD(goal->plex, goal->plex_count, plex);
	volume->has_plex = true;
}

static void goal_add_named_plexes(struct copy_goal *goal, const Vx__Request *request,
				  const Vx__Config *before)
{
	for (size_t i = 0; goal->volume_count > 0 && i < before->n_plex; i++) {
		const Vx__Plex *plex = before->plex[i];

		for (size_t k = 1; !plex->is_log && k < request->n_operand; k++) {
			if (strcmp(plex->name, request->operand[k]) == 0) {
				goal_add_plex(goal, &goal->volume[0], plex->rid);
			}
		}
	}
}

static enum goal_kind goal_kind_of(const Vx__Request *request)
{
	if (strcmp(request->tool, "vxplex") == 0) {
		return strcmp(request->verb, "cp") == 0 ? GOAL_COPY : GOAL_ATTACH;
	}
	return strcmp(request->tool, "vxrecover") == 0 || strcmp(request->tool, "vxvol") == 0
		       ? GOAL_RECOVERY
		       : GOAL_NEW_PLEXES;
}

struct copy_goal *copy_goal_new(const Vx__Request *request, const Vx__Config *before)
{
	struct copy_goal *goal = heap_zero(1, sizeof(*goal));

	goal->kind = goal_kind_of(request);
	goal->first_rid = before->next_rid;
	goal_add_volumes(goal, request, before);
	if (goal->kind == GOAL_ATTACH || goal->kind == GOAL_COPY) {
		goal_add_named_plexes(goal, request, before);
	}
	return goal;
}

void copy_goal_free(struct copy_goal *goal)
{
	if (goal != NULL) {
		free(goal->volume);
		free(goal->plex);
		free(goal);
	}
}

/* The first configuration after the request shows which plexes it has made or attached. */
static void goal_add_found_plexes(struct copy_goal *goal, const Vx__Config *config)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		bool begun = plex->attach >= goal->first_rid;
		bool awaited = goal->kind == GOAL_NEW_PLEXES ? begun && plex->rid >= goal->first_rid
							     : begun || plex_is_filling(plex);

		/* Moves and vxplex cp belong to other commands, and their plexes do not stay. */
		if (!awaited || plex->is_log || plex->moves_for != 0 || plex->leaves) {
			continue;
		}
		for (size_t k = 0; k < goal->volume_count; k++) {
			if (goal->volume[k].vol->rid == plex->vol_rid) {
				goal_add_plex(goal, &goal->volume[k], plex->rid);
			}
		}
	}
}

/* ---- the verdict ---- */

static const char *plex_failure(const Vx__Plex *plex)
{
	if (plex != NULL && plex->state == VX__PLEX_STATE__PLEX_IOFAIL) {
		return "a disk of the plex failed";
	}
	if (plex != NULL && plex->vol_rid != 0 && plex->kstate == VX__KSTATE__KS_DISABLED &&
	    plex->state != VX__PLEX_STATE__PLEX_OFFLINE) {
		return "the volume was stopped";
	}
	return "the task was aborted, or the plex was taken out of use";
}

static struct copy_verdict judge_plex(const struct copy_goal *goal,
				      const struct awaited_plex *awaited, const Vx__Config *config)
{
	const Vx__Plex *plex = plex_by_rid(config, awaited->rid);
	bool in_volume = plex != NULL && plex->vol_rid == awaited->vol->rid;
	struct copy_verdict verdict = { .volume = awaited->vol->name };

	if (in_volume && plex_is_filling(plex)) {
		verdict.state = COPY_RUNNING;
	} else if (goal->kind == GOAL_COPY
			   ? plex != NULL && !in_volume && plex->attach >= goal->first_rid
			   : in_volume && plex_is_up_to_date(plex)) {
		verdict.state = COPY_COMPLETE;
	} else {
		verdict.state = COPY_PLEX_FAILED;
		verdict.plex = plex != NULL ? plex->name : NULL;
		verdict.reason = plex_failure(plex);
	}
	return verdict;
}

/* The recovery of a lost node's regions leaves the record ACTIVE: only vxiod knows of it. */
static bool volume_is_recovering(const Vx__GroupInfo *group, const Vx__Vol *vol)
{
	for (size_t i = 0; i < group->n_vol; i++) {
		if (group->vol[i]->rid == vol->rid) {
			return group->vol[i]->syncing && group->vol[i]->recover_regions > 0;
		}
	}
	return false;
}

static struct copy_verdict judge_volume(const struct copy_goal *goal,
					struct awaited_volume *awaited, const Vx__GroupInfo *group)
{
	struct copy_verdict verdict = { .state = COPY_COMPLETE, .volume = awaited->vol->name };

	if (goal->kind == GOAL_NEW_PLEXES && !awaited->has_plex) {
		verdict.state = COPY_PLEX_FAILED;
		verdict.reason = plex_failure(NULL);
	}
	if (goal->kind != GOAL_RECOVERY) {
		return verdict;
	}

	const Vx__Vol *vol = volume_by_rid(group->config, awaited->vol->rid);
	bool started = vol != NULL && vol->kstate == VX__KSTATE__KS_ENABLED;

	if (started && vol->state == VX__VOL_STATE__VOL_NEEDSYNC) {
		verdict.state = COPY_RESYNC_FAILED;
		verdict.reason = "the task was aborted";
	} else if (started &&
		   (vol->state == VX__VOL_STATE__VOL_SYNC || volume_is_recovering(group, vol))) {
		verdict.state = COPY_RUNNING;
		awaited->was_syncing = true;
	} else if (!started && awaited->was_syncing) {
		verdict.state = COPY_RESYNC_FAILED;
		verdict.reason = "the volume was stopped";
	} else {
		awaited->was_syncing = false;
	}
	return verdict;
}

static void verdict_merge(struct copy_verdict *all, struct copy_verdict one)
{
	if (all->state == COPY_COMPLETE || (one.state == COPY_RUNNING && all->state != one.state)) {
		*all = one;
	}
}

struct copy_verdict copy_goal_judge(struct copy_goal *goal, const Vx__GroupInfo *group)
{
	struct copy_verdict all = { .state = COPY_COMPLETE };

	if (!goal->judged && (goal->kind == GOAL_NEW_PLEXES || goal->kind == GOAL_RECOVERY)) {
		goal_add_found_plexes(goal, group->config);
	}
	goal->judged = true;
	for (size_t i = 0; i < goal->plex_count; i++) {
		verdict_merge(&all, judge_plex(goal, &goal->plex[i], group->config));
	}
	for (size_t i = 0; i < goal->volume_count; i++) {
		verdict_merge(&all, judge_volume(goal, &goal->volume[i], group));
	}
	return all;
}
