// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for plexes: vxplex det and dis, vxmend, vxassist remove, and the detach after a write error. */
#include "vxconfigd/plan/volume/plan_plex.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/mutant.h"
#include "base/model/plex.h"
#include "base/proto.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/plan/allocation/mirror_rule.h"
#include "vxconfigd/plan/volume/plan_mend.h"
#include "vxconfigd/plan/work/plan_end.h"
#include "vxconfigd/plan/work/plan_work.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/plan/volume/plan_stopped.h"

int plan_plex_detach(struct plan_work *work)
{
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		Vx__Plex *plex;
		Vx__Vol *vol;

		error = plan_find_associated(work, work->request->operand[i], &plex, &vol);
		error = error == 0 ? plan_check_plex_volume(work, plex) : error;
		if (error != 0) {
			return error;
		}
		if (plex_has_failed(plex)) {
			plex->detached_by_command = true; /* V77: it stays detached when its disk is back */
			continue;
		}
		if (plex->kstate == VX__KSTATE__KS_DETACHED) {
			return plan_say(work, STATE_INVALID, plex->name, "DETACHED");
		}
		if (!plex->is_log && volume_others(work->after, vol, plex) == 0) {
			return plan_say(work, PLEX_LAST, plex->name, vol->name);
		}
		plex_change(plex, PLEX_DETACH);
		plex->detached_by_command = true;
		plex_stays(plex);
		volume_lost_plex(work->after, vol);
		plan_quiesce(work, vol->rid);
	}
	return error;
}

/* Nobody knows where the others differ from it, so each is copied whole (V40). A lost log must not bar the start. */
void plan_plex_choose(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex)
{
	Vx__Config *config = work->after;

	if (plex->since_len != 0 && !plex_is_current(vol, plex)) { /* V244: it has missed the zeroes from there on. */
		new_space_doubt(config, config_vol_rid(config, vol->rid), plex->since_len);
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		Vx__Plex *other = config->plex[i];

		if (other->vol_rid == vol->rid) {
			other->undecided = false; /* V100 */
		}
		if (other->vol_rid == vol->rid && (!other->is_log || plan_disk_missed(work, other) != NULL)) {
			losses_detach(config, other);
			plex_stays(other);
			plex_end_tracking(other, FULL_COPY_OTHER_CHOSEN);
			/* V77: the administrator may still choose this one instead. */
			other->detached_by_command = !other->is_log;
		}
	}
	plex_change(plex, PLEX_MARK_CLEAN);
	plex->attach = config->next_rid++; /* D25: it counts as filled now */
}

int plan_plex_fix(struct plan_work *work)
{
	Vx__Plex *plex;
	Vx__Vol *vol;
	int error;

	if (strcmp(work->request->operand[0], "clean") != 0) {
		return plan_say(work, USAGE, "usage: vxmend -g GROUP [-f] fix clean PLEX");
	}
	error = plan_find_associated(work, work->request->operand[1], &plex, &vol);
	if (error != 0) {
		return error;
	}
	if (plex->is_log) {
		return plan_say(work, PLEX_NOT_OF, plex->name, vol->name);
	}
	if (plex->moves_for != 0) {
		return plan_say(work, MOVE_PLEX, plex->name, vol->name);
	}
	if (vol->layered) {
		return plan_check_flat(work, vol);
	}
	if (vol->kstate != VX__KSTATE__KS_DISABLED) {
		return plan_say(work, VOLUME_STOP_FIRST, vol->name, plan_group_name(work), vol->name);
	}
	if (plex->state == VX__PLEX_STATE__PLEX_OFFLINE) {
		return plan_say(work, PLEX_OFFLINE, plex->name, plan_group_name(work), plex->name);
	}
	if (plex->len < vol->len) {
		return plan_say(work, PLEX_SHORT, plex->name, vol->name);
	}
	if (volume_others(work->after, vol, plex) > 0 && !work->flags.force) {
		return plan_say(work, PLEX_BETTER, plex->name, vol->name);
	}
	plan_plex_choose(work, vol, plex);
	plan_quiesce(work, vol->rid);
	return 0;
}

void plex_stays(Vx__Plex *plex)
{
	plex->leaves = plex->remove_replaced = false;
	plex->replaces = 0;
}

void plex_dissociate(Vx__Config *config, Vx__Plex *plex, const Vx__Plex *instead)
{
	Vx__Vol *vol = config_vol_rid(config, plex->vol_rid);

	/* A utility that waits for vxplex cp tells a finished copy from an aborted one by this number. */
	if (!plex->is_log && !plex_is_current(vol, plex)) {
		plex->attach = 0;
	}
	plex->vol_rid = 0;
	plex->snapshot = false;
	plex->undecided = false;
	proto_string_set(&plex->snapshot_name, "");
	plex_forget_return(plex);
	plex_change(plex, PLEX_MARK_STALE);
	plex_stays(plex);
	if (strcmp(vol->prefer_plex, plex->name) == 0) {
		proto_string_set(&vol->prefer_plex, instead != NULL ? instead->name : "");
		vol->read_policy = instead != NULL ? vol->read_policy :
						     VX__READ_POLICY__READ_SELECT;
	}
	if (volume_plexes(config, vol).logs == 0) {
		vol->region_len = 0;
	}
	volume_lost_plex(config, vol);
}

static void plex_leave(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex)
{
	plex_dissociate(work->after, plex, NULL);
	plan_quiesce(work, vol->rid);
}

int plan_plex_dissociate(struct plan_work *work)
{
	bool remove = work->flags.remove;
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		Vx__Plex *plex;
		Vx__Vol *vol;

		error = plan_find_plex(work, work->request->operand[i], &plex);
		error = error == 0 ? plan_check_plex_volume(work, plex) : error;
		if (error != 0) {
			return error;
		}
		vol = config_vol_rid(work->after, plex->vol_rid);
		if (vol == NULL && !remove) {
			return plan_say(work, STATE_INVALID, plex->name, "dissociated");
		}
		if (vol != NULL && !plex->is_log && volume_others(work->after, vol, plex) == 0) {
			error = plan_stopped_dissociate_last(work, vol, plex);
		} else if (vol != NULL) {
			plex_leave(work, vol, plex);
		}
		if (error == 0 && remove) {
			config_plex_remove(work->after, plex->rid);
		}
	}
	return error;
}

/* ---- vxassist remove mirror, log ---- */

#define REDUCE_USAGE "usage: vxassist -g GROUP remove mirror|log VOLUME [nmirror=|nlog=] [!MEDIA ...]"

/* Is a part of the plex on one of the disks that are named, if any is? */
static bool reduce_is_meant(const struct plan_work *work, const Vx__Plex *plex)
{
	const Vx__Request *request = work->request;
	bool meant = request->n_operand == 2;

	for (size_t i = 2; i < request->n_operand; i++) {
		const Vx__Dm *dm = config_dm(work->after, request->operand[i] + 1);

		for (size_t k = 0; k < work->after->n_sd; k++) {
			meant = meant || (work->after->sd[k]->plex_rid == plex->rid &&
					  work->after->sd[k]->dm_rid == dm->rid);
		}
	}
	return meant;
}

/* V92: nmirror= and nlog= count the plexes that stay with the volume. */
static bool reduce_counts(const Vx__Vol *vol, const Vx__Plex *plex, bool is_log)
{
	return plex->vol_rid == vol->rid &&
	       (plex_role(plex) == (is_log ? PLEX_IS_LOG : PLEX_IS_MIRROR) ||
		(!is_log && plex->snapshot && !plex->is_log && LIFE_MUTANT(V92_ROLE)));
}

static unsigned int reduce_have(const struct plan_work *work, const Vx__Vol *vol, bool is_log)
{
	unsigned int have = 0;

	for (size_t i = 0; i < work->after->n_plex; i++) {
		have += reduce_counts(vol, work->after->plex[i], is_log);
	}
	return have;
}

/* V192: counts the other plexes of its kind in each failure domain of the plex, up to VX_PLEXES_MAX. */
static int plex_rivals(const Vx__Config *config, const Vx__Plex *plex)
{
	const struct mirror_rule rule = mirror_rule_of_plex(config, plex, LEEWAY_FREE_DOMAINS);
	const Vx__Dm *seen[VX_DISKS_MAX];
	size_t count = 0;
	unsigned int rivals = 0;

	for_each_subdisk_of (sd, config, plex) {
		const Vx__Dm *dm = subdisk_disk(config, sd);
		bool is_new = domain_has_both(rule.domain, dm, dm);

		for (size_t i = 0; i < count; i++) {
			is_new &= !domain_has_both(rule.domain, seen[i], dm);
		}
		if (is_new) {
			seen[count++] = dm;
			rivals += mirror_rule_rivals(config, &rule, dm);
		}
	}
	return (int)MIN(rivals, VX_PLEXES_MAX);
}

/*
 * The one to go: a plex that counts, unless it is the last such. Among equals it is one that is not
 * up to date, not accessible or on a failing disk, then the one that shares most domains, then
 * the youngest. NULL: none is meant.
 */
static Vx__Plex *reduce_choose(const struct plan_work *work, const Vx__Vol *vol, bool is_log)
{
	bool has_several = is_log || reduce_have(work, vol, is_log) > 1;
	Vx__Plex *best = NULL;
	int best_rank = 0;

	for (size_t i = 0; i < work->after->n_plex; i++) {
		Vx__Plex *plex = work->after->plex[i];

		if (plex->vol_rid != vol->rid || plex->is_log != is_log || plex->moves_for != 0 ||
		    !reduce_is_meant(work, plex)) {
			continue;
		}

		int rank = (reduce_counts(vol, plex, is_log) == has_several ? 4 : 0) +
			   (!plex_is_current(vol, plex)	     ? 3
			    : plan_disk_missed(work, plex) != NULL ? 2
								   : plex_failing_disk(work->after, plex) != NULL);

		rank = rank * (VX_PLEXES_MAX + 1) + plex_rivals(work->after, plex);
		if (rank >= best_rank) {
			best = plex;
			best_rank = rank;
		}
	}
	return best;
}

static int reduce_check_disks(struct plan_work *work)
{
	for (size_t i = 2; i < work->request->n_operand; i++) {
		const char *word = work->request->operand[i];
		Vx__Dm *dm;
		int error = word[0] == '!' ? plan_find_disk(work, word + 1, &dm) :
					     plan_say(work, USAGE, REDUCE_USAGE);

		if (error != 0) {
			return error;
		}
	}
	return 0;
}

static int reduce_count(struct plan_work *work, const Vx__Vol *vol, bool is_log, size_t *out_count)
{
	const struct value *keep = is_log ? &work->attrs.nlog : &work->attrs.nmirror;
	const struct value *other = is_log ? &work->attrs.nmirror : &work->attrs.nlog;
	unsigned int have = reduce_have(work, vol, is_log);

	if (other->text != NULL) {
		return plan_attr_bad(work, other, REDUCE_USAGE);
	}
	*out_count = keep->text == NULL ? 1 : have > keep->number ? have - keep->number : 0;
	return 0;
}

static int reduce_one(struct plan_work *work, Vx__Vol *vol)
{
	bool is_log = strcmp(work->request->operand[0], "log") == 0;
	size_t count = 0;
	int error = reduce_check_disks(work);

	error = error == 0 ? reduce_count(work, vol, is_log, &count) : error;
	for (; error == 0 && count > 0; count--) {
		Vx__Plex *plex = reduce_choose(work, vol, is_log);

		if (plex == NULL) {
			return plan_say(work, PLEX_FEW, vol->name, is_log ? "logs" : "mirrors",
					work->request->n_operand > 2 ? " on these disks" : "");
		}
		if (!is_log && volume_others(work->after, vol, plex) == 0) {
			return plan_say(work, PLEX_LAST, plex->name, vol->name);
		}
		plex_leave(work, vol, plex);
		config_plex_remove(work->after, plex->rid);
	}
	return error;
}

int plan_plex_reduce(struct plan_work *work)
{
	return work->request->n_operand < 2 ? plan_say(work, USAGE, REDUCE_USAGE) :
					      plan_each_part_of(work, 1, reduce_one);
}

int plan_detach(const Vx__Config *config, uint64_t vol_rid, uint64_t plex_rid,
		struct plan **out_plan)
{
	const Vx__Plex *plex = config_plex_rid(config, plex_rid);
	const Vx__Vol *vol = config_vol_rid(config, vol_rid);
	struct plan *plan;
	Vx__Config *after;
	Vx__Plex *lost;

	if (vol == NULL || plex == NULL || plex->vol_rid != vol_rid) {
		return -VX_E_NOTFOUND;
	}
	if (plex->kstate != VX__KSTATE__KS_ENABLED) {
		return -VX_E_STALE;
	}
	after = proto_clone(config);
	lost = config_plex_rid(after, plex_rid);
	plex_change(lost, PLEX_FAIL);
	if (!lost->is_log && volume_others(after, config_vol_rid(after, vol_rid), lost) == 0) {
		vx__config__free_unpacked(after, NULL);
		return -VX_E_LAST;
	}
	volume_lost_plex(after, config_vol_rid(after, vol_rid));
	plan = plan_of_change(config, after);
	plan_add_quiesce(plan, vol_rid);
	vx__config__free_unpacked(after, NULL);
	*out_plan = plan;
	return 0;
}

void plex_rename(Vx__Config *config, Vx__Plex *plex, const char *name)
{
	Vx__Vol *vol = plex_volume(config, plex);

	if (vol != NULL && strcmp(vol->prefer_plex, plex->name) == 0) {
		proto_string_set(&vol->prefer_plex, name);
	}
	proto_string_set(&plex->name, name);
}
