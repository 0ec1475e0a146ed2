// SPDX-License-Identifier: GPL-2.0-or-later
/* What each step of a move does to the records of its group. */
#include "vxconfigd/plan/group/plan_group_move.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/metadata/group/separation.h"
#include "vxconfigd/metadata/follow.h"
#include "vxconfigd/metadata/group/staged_records.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/group/group_move.h"
#include "vxconfigd/plan/disk/plan_disk.h"
#include "vxconfigd/plan/disk/plan_replace.h"
#include "vxconfigd/plan/volume/plan_volume.h"
#include "vxconfigd/plan/work/plan_end.h"
#include "vxconfigd/plan/work/plan_work.h"

/* A checkpoint also holds the members, the outcomes and the lease. */
#define CHECKPOINT_OTHER_BYTES (UINT64_C(64) * 1024)

/* Lets the ordinary planners run with a request and a list of disks that the step implies. */
struct step_work {
	struct plan_work work;
	const struct group_move_groups *groups;
	const Vx__GroupMoveStep *step;
	Vx__Request request;
	struct plan_env env;
	Vx__DiskInfo disk[2 * VX_DISKS_MAX];
	const Vx__DiskInfo *disk_list[2 * VX_DISKS_MAX];
};

static bool disk_is_missing(const Vx__GroupMoveStep *step, const char *diskid)
{
	return texts_have(step->missing, step->n_missing, diskid);
}

static bool disk_moves(const Vx__GroupMove *move, const char *diskid)
{
	return texts_have(move->disk, move->n_disk, diskid) ||
	       texts_have(move->removed, move->n_removed, diskid);
}

/* Lists the accessible disks of config for the planners. The list borrows their ids. */
static void disks_add(struct step_work *job, const Vx__Config *config)
{
	for (size_t i = 0; i < config->n_dm && job->env.disk_count < VX_COUNT_OF(job->disk); i++) {
		Vx__DiskInfo *disk = &job->disk[job->env.disk_count];

		if (!config->dm[i]->removed && !disk_is_missing(job->step, config->dm[i]->diskid)) {
			vx__disk_info__init(disk);
			disk->diskid = config->dm[i]->diskid;
			job->disk_list[job->env.disk_count++] = disk;
		}
	}
}

static int refuse(struct step_work *job, const char *why)
{
	return plan_say(&job->work, GROUP_MOVE_MISMATCH, job->step->move->target,
			job->step->move->source, why);
}

static void phase_set(struct step_work *job, Vx__GroupMovePhase phase)
{
	Vx__Dg *dg = job->work.after->dg;

	dg->transit = dg->transit ?: proto_clone(job->step->move);
	dg->transit->phase = phase;
}

/* The staged records may be too large for the journal, so the step writes a checkpoint. */
static void staged_set(struct step_work *job, Vx__Config *staged)
{
	proto_free(job->work.after->staged);
	job->work.after->staged = staged;
	job->work.plan->flush = true;
}

static void group_move_end(struct step_work *job)
{
	proto_free(job->work.after->dg->transit);
	job->work.after->dg->transit = NULL;
}

/* Selects the moving disks and all that lies on them. Returns false if that needs more disks. */
static bool moving_select(const Vx__Config *source, const Vx__GroupMove *move,
			  struct selection *out_selection)
{
	enum record_kind kind = RECORD_DM;

	*out_selection = selection_create(source);
	if (move->kind == VX__GROUP_MOVE_KIND__KIND_JOIN) {
		selection_add_all(out_selection);
	}
	for_each_disk (dm, source) {
		if (disk_moves(move, dm->diskid)) {
			selection_add(out_selection, RECORD_DM, dm->rid);
		}
	}
	return selection_expand(out_selection, &kind) == NULL ||
	       move->kind == VX__GROUP_MOVE_KIND__KIND_JOIN;
}

/* Returns the records that leave the source, or NULL if they no longer stand alone. */
static Vx__Config *staged_of_source(const struct step_work *job)
{
	const Vx__Config *source = job->groups->source;
	struct selection selection;

	if (source->staged != NULL) {
		return proto_clone(source->staged);
	}

	Vx__Config *staged = moving_select(source, job->step->move, &selection)
				     ? staged_records_create(&selection)
				     : NULL;

	selection_free(&selection);
	return staged;
}

/* ---- the source's steps ---- */

static int step_stop(struct step_work *job)
{
	struct plan_work *work = &job->work;
	const Vx__GroupMove *move = job->step->move;
	struct selection selection;

	(void)moving_select(work->before, move, &selection);
	phase_set(job, VX__GROUP_MOVE_PHASE__PHASE_STOPPED);
	work->flags.force = job->step->is_unclean;
	for (size_t i = 0; i < work->after->n_vol; i++) {
		Vx__Vol *vol = work->after->vol[i];
		Vx__GroupMove *own = work->after->dg->transit;

		if (!selection.has[RECORD_VOL][i] || vol->upper_rid != 0) {
			continue;
		}
		if (volume_is_started(vol)) {
			PROTO_ADD(own->restart, own->n_restart, vol->rid);
		}
		(void)plan_stop_one(work, vol);
	}
	selection_free(&selection);
	for (size_t i = 0; i < move->n_disk; i++) {
		plan_add_need_disk(work->plan, move->disk[i]);
	}
	config_follow(work->before, work->after);
	return 0;
}

static int step_pack(struct step_work *job)
{
	struct plan_work *work = &job->work;
	Vx__Config *staged = staged_of_source(job);

	if (staged == NULL) {
		return refuse(job, "they have got parts on other disks");
	}
	staged_records_take_out(staged, work->after);
	staged_set(job, staged);
	phase_set(job, VX__GROUP_MOVE_PHASE__PHASE_PACKED);
	config_follow(work->before, work->after);
	plan_disk_place_copies(work);
	for_each_disk (dm, work->after) {
		if (dm->nconfig) {
			return 0;
		}
	}
	return plan_say(work, GROUP_MOVE_LAST, plan_group_name(work));
}

/* DISSOLVE and ABANDON end a group. Only DISSOLVE writes labels, and neither a config copy. */
static int step_leave(struct step_work *job)
{
	const Vx__GroupMove *move = job->step->move;

	job->work.plan->kind = VX__TXN_KIND__TXN_DEPORT;
	for (size_t i = 0; group_move_step_takes_from(job->step) != NULL && i < move->n_disk; i++) {
		if (!disk_is_missing(job->step, move->disk[i])) {
			plan_add_label(job->work.plan, move->disk[i]);
		}
	}
	return 0;
}

/* ---- the target's steps ---- */

[[nodiscard]] static int step_store(struct step_work *job)
{
	Vx__Config *staged = staged_of_source(job);

	if (staged == NULL) {
		return refuse(job, "they have got parts on other disks");
	}
	staged_set(job, staged);
	phase_set(job, VX__GROUP_MOVE_PHASE__PHASE_STORED);
	return 0;
}

/* vxdg -f recover: a disk that keeps its old label is removed as by vxdg -k rmdisk (D32). */
static int missing_disks_remove(struct step_work *job, const Vx__Config *staged)
{
	char *name[VX_DISKS_MAX];
	int error = 0;

	for_each_disk (dm, staged) {
		if (!dm->removed && disk_is_missing(job->step, dm->diskid)) {
			name[job->request.n_operand++] = dm->name;
			plan_warn(&job->work,
				  "disk %s is given up (vxdg -g %s -k adddisk %s=DEVICE)", dm->name,
				  plan_group_name(&job->work), dm->name);
		}
	}
	if (job->request.n_operand > 0) {
		job->request.operand = name;
		job->work.flags.force = true;
		error = plan_replace_remove(&job->work);
		plan_replace_finish(&job->work);
		job->work.plan->label_clear = false;
		job->request.operand = NULL;
		job->request.n_operand = 0;
	}
	return error;
}

static void record_rename(struct plan_work *work, char **name, const char *base)
{
	char next[VX_NAME_MAX + 1];

	plan_next_name(work->after, base, next);
	plan_warn(work, "disk group %s has a %s already, so the one of %s is renamed to %s",
		  plan_group_name(work), *name, base, next);
	proto_string_set(name, next);
}

/* T26: an arriving plex or subdisk whose name is taken is named after its volume or disk. */
static void arrivals_rename(struct plan_work *work, size_t first_plex, size_t first_sd)
{
	Vx__Config *after = work->after;

	for (size_t i = first_plex; i < after->n_plex; i++) {
		Vx__Plex *plex = after->plex[i];

		if (!config_name_used(work->before, plex->name)) {
			continue;
		}

		Vx__Vol *vol = config_vol_rid(after, plex->vol_rid);
		const bool is_preferred = vol != NULL && strcmp(vol->prefer_plex, plex->name) == 0;

		record_rename(work, &plex->name, vol != NULL ? vol->name : work->before->dg->name);
		if (is_preferred) {
			proto_string_set(&vol->prefer_plex, plex->name);
		}
	}
	for (size_t i = first_sd; i < after->n_sd; i++) {
		Vx__Sd *sd = after->sd[i];

		if (config_name_used(work->before, sd->name)) {
			record_rename(work, &sd->name, config_dm_rid(after, sd->dm_rid)->name);
		}
	}
}

static int records_unpack(struct step_work *job, const Vx__Config *staged, bool takes_labels)
{
	struct plan_work *work = &job->work;
	const Vx__GroupMove *move = job->step->move;
	const char *clash = staged_records_find_clash(staged, work->after);
	size_t first = work->after->n_vol;
	const size_t first_plex = work->after->n_plex, first_sd = work->after->n_sd;

	if (clash != NULL) {
		return plan_say(work, GROUP_MOVE_NAME, clash, move->source, move->target,
				move->source, clash);
	}
	if (work->after->n_dm + staged->n_dm > VX_DISKS_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_DISKS_MAX, "disks");
	}
	if (first + staged->n_vol > VX_VOLUMES_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_VOLUMES_MAX, "volumes");
	}
	disks_add(job, staged);
	staged_records_unpack(staged, work->after);
	arrivals_rename(work, first_plex, first_sd);
	for (size_t i = first; i < work->after->n_vol; i++) {
		Vx__Config older = *work->after;

		older.n_vol = i;
		work->after->vol[i]->minor = volume_minor(&older);
	}

	int error = takes_labels ? missing_disks_remove(job, staged) : 0;

	for (size_t i = 0; takes_labels && i < move->n_disk; i++) {
		if (!disk_is_missing(job->step, move->disk[i])) {
			plan_add_need_disk(work->plan, move->disk[i]);
			plan_add_label(work->plan, move->disk[i]);
		}
	}
	separation_end_all(work->after);
	plan_disk_place_copies(work);
	staged_set(job, NULL);
	return error;
}

/* The new group has the owner and the settings of its source. */
static Vx__Config *target_create(const struct group_move_groups *groups, const Vx__GroupMove *move)
{
	Vx__Config *config = PROTO_NEW(vx__config, Vx__Config);
	Vx__Dg settings = *groups->source->dg;

	settings.name = move->target;
	settings.dgid = move->target_dgid;
	settings.minor_base = move->minor_base;
	settings.clone_of = "";
	settings.history = NULL;
	settings.transit = NULL;
	settings.maps_epoch = settings.maps_first = 0;
	config->dg = proto_clone(&settings);
	config->epoch = groups->epoch;
	config->next_rid = 1;
	return config;
}

/* ---- both ---- */

static int step_finish(struct step_work *job)
{
	struct plan_work *work = &job->work;
	const Vx__GroupMove *own = work->before->dg->transit;

	for (size_t i = 0; i < own->n_restart; i++) {
		Vx__Vol *vol = config_vol_rid(work->after, own->restart[i]);

		if (vol == NULL || volume_is_started(vol)) {
			continue;
		}
		if (job->step->leaves_stopped || !volume_is_startable(work->after, vol)) {
			plan_warn(work, "volume %s is not started (vxvol -g %s start %s)",
				  vol->name, plan_group_name(work), vol->name);
		} else {
			(void)plan_start_one(work, vol);
		}
	}
	for (size_t i = 0; i < work->after->n_plex; i++) {
		if (work->after->plex[i]->kstate != work->before->plex[i]->kstate) {
			plan_need_plex(work, work->after->plex[i]);
		}
	}
	group_move_end(job);
	config_follow(work->before, work->after);
	return 0;
}

static int step_run(struct step_work *job)
{
	const Vx__Config *before = job->work.before;

	switch (job->step->action) {
	case VX__GROUP_MOVE_ACTION__DO_STOP:
		return step_stop(job);
	case VX__GROUP_MOVE_ACTION__DO_PACK:
		return step_pack(job);
	case VX__GROUP_MOVE_ACTION__DO_STORE:
		return step_store(job);
	case VX__GROUP_MOVE_ACTION__DO_CREATE:
		job->work.plan->kind = VX__TXN_KIND__TXN_IMPORT;
		phase_set(job, VX__GROUP_MOVE_PHASE__PHASE_UNPACKED);
		return records_unpack(job, job->groups->source->staged, true);
	case VX__GROUP_MOVE_ACTION__DO_UNPACK:
		phase_set(job, VX__GROUP_MOVE_PHASE__PHASE_UNPACKED);
		return records_unpack(job, before->staged, true);
	case VX__GROUP_MOVE_ACTION__DO_UNDO:
		phase_set(job, VX__GROUP_MOVE_PHASE__PHASE_UNDONE);
		return before->staged != NULL ? records_unpack(job, before->staged, false) : 0;
	case VX__GROUP_MOVE_ACTION__DO_FINISH:
		return step_finish(job);
	case VX__GROUP_MOVE_ACTION__DO_DROP:
	case VX__GROUP_MOVE_ACTION__DO_DISCARD:
		staged_set(job, NULL);
		group_move_end(job);
		return 0;
	case VX__GROUP_MOVE_ACTION__DO_DISSOLVE:
	case VX__GROUP_MOVE_ACTION__DO_ABANDON:
	case _VX__GROUP_MOVE_ACTION_IS_INT_SIZE:
		break;
	}
	return -VX_E_PROTO;
}

static bool has_staged(const Vx__Config *config, const Vx__GroupMove *move)
{
	return group_move_of(config, move) != NULL && config->staged != NULL;
}

/* A member may lack a group that the master has, if that is disabled there. */
static bool step_applies(const struct group_move_groups *groups, const Vx__GroupMoveStep *step,
			 const Vx__Config *own)
{
	if (step->action == VX__GROUP_MOVE_ACTION__DO_CREATE) {
		return own == NULL && has_staged(groups->source, step->move);
	}
	if (step->action == VX__GROUP_MOVE_ACTION__DO_STOP) {
		return own != NULL && own->dg->transit == NULL;
	}
	if (step->action == VX__GROUP_MOVE_ACTION__DO_STORE) {
		return own != NULL && own->dg->transit == NULL &&
		       group_move_of(groups->source, step->move) != NULL;
	}
	return step->action == VX__GROUP_MOVE_ACTION__DO_UNPACK
		       ? has_staged(own, step->move)
		       : group_move_of(own, step->move) != NULL;
}

static int result_check(struct step_work *job)
{
	const Vx__Config *after = job->work.after;
	uint64_t needed = vx__config__get_packed_size(after) + CHECKPOINT_OTHER_BYTES;
	bool grows = job->step->action == VX__GROUP_MOVE_ACTION__DO_STORE ||
		     group_move_step_takes_from(job->step) != NULL;
	char reason[VX_REASON_MAX];

	for (size_t i = 0; grows && i < after->n_dm; i++) {
		const Vx__Dm *dm = after->dm[i];

		/* A checkpoint may fill almost three eighths of the private region. */
		if (dm->nconfig && needed > dm->priv_len * VX_SECTOR / 3) {
			snprintf(reason, sizeof(reason),
				 "the private region of disk %s is too small for the configuration",
				 dm->name);
			return refuse(job, reason);
		}
	}
	return config_check(after, reason) == 0 ? 0 : refuse(job, reason);
}

static int records_plan(struct step_work *job)
{
	const Vx__GroupMove *move = job->step->move;
	struct plan_work *work = &job->work;
	bool is_source = group_move_step_group(job->step) == move->source_dgid;
	const Vx__Config *own = is_source ? job->groups->source : job->groups->target;

	if (!step_applies(job->groups, job->step, own) ||
	    (own == NULL && job->groups->source == NULL)) {
		return refuse(job, "one of the two groups is disabled, or has changed");
	}

	Vx__Config *empty = own == NULL ? target_create(job->groups, move) : NULL;

	work->before = own ?: empty;
	work->after = proto_clone(work->before);
	disks_add(job, work->before);

	int error = step_run(job) ?: result_check(job);

	if (error == 0 && own == NULL) {
		work->plan->config = proto_clone(work->after);
	} else if (error == 0) {
		error = plan_end(work, PLAN_VERBATIM, NULL);
	}
	proto_free(work->after);
	proto_free(empty);
	return error;
}

int plan_group_move_step(const struct group_move_groups *groups, const Vx__GroupMoveStep *step,
			 struct plan **out_plan, Vx__Reply *reply)
{
	struct step_work *job = record_alloc(1, sizeof(*job));
	struct plan *plan = record_alloc(1, sizeof(*plan));
	bool leaves = step->action == VX__GROUP_MOVE_ACTION__DO_DISSOLVE ||
		      step->action == VX__GROUP_MOVE_ACTION__DO_ABANDON;

	job->groups = groups;
	job->step = step;
	job->request = request_of_verb(VERB_vxdg_recover);
	job->env = (struct plan_env){ .node = "",
				      .disk = job->disk_list,
				      .protocol = VX_PROTOCOL_MAX };
	job->work = (struct plan_work){
		.request = &job->request, .env = &job->env, .plan = plan, .reply = reply
	};
	plan->kind = VX__TXN_KIND__TXN_CHANGE;

	int error = leaves ? step_leave(job) : records_plan(job);

	free(job);
	if (error != 0) {
		plan_free(plan);
		return error;
	}
	*out_plan = plan;
	return 0;
}

/* ---- rehearsal ---- */

/* Applies the step to own, which is the copy of its group, or NULL for a new one. */
static int rehearse_step(const struct group_move_groups *groups, Vx__GroupMoveStep step,
			 Vx__GroupMoveAction action, Vx__Config *own, Vx__Reply *reply)
{
	char reason[VX_REASON_MAX];
	struct plan *plan = NULL;

	step.action = action;

	int error = plan_group_move_step(groups, &step, &plan, reply);

	if (error == 0 && own != NULL) {
		error = config_replay(own, plan->delta, reason);
	}
	plan_free(plan);
	return error;
}

int plan_group_move_rehearse(const struct group_move_groups *groups, const Vx__GroupMoveStep *step,
			     Vx__Reply *reply)
{
	const Vx__GroupMoveKind kind = step->move->kind;
	Vx__Config *source = proto_clone(groups->source);
	Vx__Config *target = groups->target != NULL ? proto_clone(groups->target) : NULL;
	const struct group_move_groups copies = { source, target, groups->epoch };
	int error = 0;

	if (source->dg->transit == NULL) {
		error = rehearse_step(&copies, *step, VX__GROUP_MOVE_ACTION__DO_STOP, source,
				      reply);
	}
	if (error == 0 && kind != VX__GROUP_MOVE_KIND__KIND_JOIN && source->staged == NULL) {
		error = rehearse_step(&copies, *step, VX__GROUP_MOVE_ACTION__DO_PACK, source,
				      reply);
	}
	if (error == 0 && kind == VX__GROUP_MOVE_KIND__KIND_SPLIT) {
		error = rehearse_step(&copies, *step, VX__GROUP_MOVE_ACTION__DO_CREATE, NULL,
				      reply);
	} else if (error == 0) {
		error = rehearse_step(&copies, *step, VX__GROUP_MOVE_ACTION__DO_STORE, target,
				      reply)
				?: rehearse_step(&copies, *step, VX__GROUP_MOVE_ACTION__DO_UNPACK,
						 NULL, reply);
	}
	proto_free(source);
	proto_free(target);
	return error;
}
