// SPDX-License-Identifier: GPL-2.0-or-later
/* From the words of vxdg split, join, move and listmove to the disks that move. */
#include "vxconfigd/plan/group/plan_group_move.h"

#include <stdio.h>
#include <string.h>

#include "base/model/own_name.h"
#include "base/proto.h"
#include "vxconfigd/metadata/group/staged_records.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/plan/group/plan_group.h"
#include "vxconfigd/plan/work/plan_work.h"

#define FIRST_OBJECT 2	    /* The operands before it are the two groups. */
#define DRY_RUN_VOLUMES 400 /* More lines might not fit into the reply. */

static int objects_select(struct plan_work *work, struct selection *selection)
{
	const Vx__Config *config = work->before;
	const char *group = config->dg->name;
	enum record_kind kind = RECORD_DM;

	if (request_is(work->request, VERB_vxdg_join)) {
		selection_add_all(selection);
		return 0;
	}
	for (size_t i = FIRST_OBJECT; i < work->request->n_operand; i++) {
		const char *name = work->request->operand[i];
		const Vx__Vol *vol = config_vol(config, name);
		const Vx__Dm *dm = config_dm(config, name);

		if (dm != NULL) {
			selection_add(selection, RECORD_DM, dm->rid);
		} else if (vol != NULL && volume_is_plexless(config, vol) && vol->region_len == 0) {
			return plan_say(work, GROUP_MOVE_VOLUME, name, group, /* V156 */
					"it has no plex, and so lies on no disk; make it in the "
					"other group");
		} else if (vol != NULL && vol->upper_rid == 0) {
			selection_add(selection, RECORD_VOL, vol->rid);
		} else {
			return plan_say(work, GROUP_MOVE_OBJECT, name, group, group);
		}
	}

	const struct record_head *extra = selection_expand(selection, &kind);

	return extra == NULL || work->flags.expand
		       ? 0
		       : plan_say(work, GROUP_MOVE_ENTANGLED, group, record_list(config, kind).word,
				  extra->name);
}

int query_group_move_list(const Vx__Config *source, const Vx__Request *request, Vx__Reply *reply)
{
	struct plan_work work = { .before = source,
				  .request = request,
				  .flags = request_flags(request),
				  .reply = reply };

	if (source == NULL) {
		return plan_say(&work, GROUP_UNKNOWN,
				request->n_operand > 0 ? request->operand[0] : "");
	}

	struct selection selection = selection_create(source);
	int error = objects_select(&work, &selection);

	if (error == 0) {
		Vx__GroupInfo *info = PROTO_NEW(vx__group_info, Vx__GroupInfo);

		info->config = staged_records_create(&selection);
		PROTO_ADD(reply->group, reply->n_group, info);
	}
	selection_free(&selection);
	return error;
}

/* D25: a move clears the close generation in the labels, so no moving disk may be stale. */
static int volumes_check(struct plan_work *work, const struct selection *selection)
{
	const Vx__Config *config = work->before;
	const struct setback *setback = &work->env->setback;

	for_each_volume (vol, config) {
		if (!selection_has(selection, RECORD_VOL, vol->rid)) {
			continue;
		}
		const char *why = volume_group_move_obstacle(config, vol);

		for (size_t k = 0; k < setback->count; k++) {
			if (config_plex_rid(config, setback->plex_rid[k])->vol_rid == vol->rid) {
				why = "a plex lies on a stale disk; stop the volume and run "
				      "vxrecover -s";
			}
		}
		if (why != NULL) {
			return plan_say(work, GROUP_MOVE_VOLUME, vol->name, config->dg->name, why);
		}
	}
	return 0;
}

static int disks_record(struct plan_work *work, const struct selection *selection,
			Vx__GroupMoveStep *step)
{
	const Vx__Config *config = work->before;
	Vx__GroupMove *move = step->move;

	for_each_disk (dm, config) {
		if (!selection_has(selection, RECORD_DM, dm->rid)) {
			continue;
		}
		if (dm->removed) {
			PROTO_ADD(move->removed, move->n_removed, proto_string(dm->diskid));
			continue;
		}
		for (size_t k = 0; k < step->n_missing; k++) {
			if (strcmp(step->missing[k], dm->diskid) == 0) {
				return plan_say(work, GROUP_MOVE_DISK, dm->name, config->dg->name,
						work->env->node, config->dg->name, dm->name);
			}
		}
		PROTO_ADD(move->disk, move->n_disk, proto_string(dm->diskid));
	}
	/* T27: only a label can show which group has the records. */
	return move->n_disk > 0 ? 0
				: plan_say(work, GROUP_MOVE_MISMATCH, move->target, move->source,
					   "all their disks have been removed");
}

static void dry_run_describe(const struct selection *selection, const char *target,
			     Vx__Reply *reply)
{
	static const char *const word[] = { [RECORD_DM] = "dm", [RECORD_VOL] = "v" };
	char line[VX_REASON_MAX];

	for (enum record_kind kind = RECORD_DM; kind <= RECORD_VOL; kind++) {
		struct record_list list = record_list(selection->config, kind);
		size_t count = 0;

		for (size_t i = 0; i < *list.count; i++) {
			if (selection->has[kind][i] && ++count <= DRY_RUN_VOLUMES) {
				snprintf(line, sizeof(line), "move    %-2s %s to dg %s", word[kind],
					 (*list.item)[i]->name, target);
				PROTO_ADD(reply->line, reply->n_line, proto_string(line));
			}
		}
		if (count > DRY_RUN_VOLUMES) {
			snprintf(line, sizeof(line), "... and %zu more volumes",
				 count - DRY_RUN_VOLUMES);
			PROTO_ADD(reply->line, reply->n_line, proto_string(line));
		}
	}
}

static Vx__GroupMove *group_move_create(const struct plan_work *work, const Vx__Config *target)
{
	Vx__GroupMove *move = PROTO_NEW(vx__group_move, Vx__GroupMove);
	char dgid[DISK_ID_SIZE];

	move->kind = target == NULL				 ? VX__GROUP_MOVE_KIND__KIND_SPLIT
		     : request_is(work->request, VERB_vxdg_join) ? VX__GROUP_MOVE_KIND__KIND_JOIN
								 : VX__GROUP_MOVE_KIND__KIND_MOVE;
	memcpy(&move->id, work->env->random, sizeof(move->id));
	plan_group_id(work->env, dgid);
	move->minor_base = plan_group_minor_base(work->env);
	proto_string_set(&move->source_dgid, work->before->dg->dgid);
	proto_string_set(&move->source, work->before->dg->name);
	proto_string_set(&move->target_dgid, target != NULL ? target->dg->dgid : dgid);
	proto_string_set(&move->target, work->request->operand[1]);
	return move;
}

static int groups_check(struct plan_work *work, const Vx__Config *target)
{
	const char *source = work->before->dg->name, *name = work->request->operand[1];

	/* D55: the record of a move names both groups, and outlasts their import. */
	if (dg_name_is_temporary(work->before->dg)) {
		return plan_say(work, NAME_IS_TEMPORARY, source);
	}
	if (target != NULL && dg_name_is_temporary(target->dg)) {
		return plan_say(work, NAME_IS_TEMPORARY, name);
	}
	if (strcmp(source, name) == 0) {
		return plan_say(work, GROUP_MOVE_SAME, source);
	}
	if (request_is(work->request, VERB_vxdg_split)) {
		return target != NULL		  ? plan_say(work, GROUP_EXISTS, name)
		       : !record_name_valid(name) ? plan_say(work, NAME_INVALID, name)
						  : 0;
	}
	if (target == NULL) {
		return plan_say(work, GROUP_UNKNOWN, name);
	}
	return target->dg->shared == work->before->dg->shared
		       ? 0
		       : plan_say(work, GROUP_MOVE_MIXED, source, name);
}

int plan_group_move_begin(const struct group_move_groups *groups, const Vx__Request *request,
			  const struct plan_env *env, Vx__GroupMoveStep *step, Vx__Reply *reply)
{
	struct plan_work work = { .before = groups->source,
				  .request = request,
				  .flags = request_flags(request),
				  .env = env,
				  .reply = reply };
	int error = groups_check(&work, groups->target);

	if (error != 0) {
		return error;
	}

	struct selection selection = selection_create(groups->source);

	step->action = VX__GROUP_MOVE_ACTION__DO_STOP;
	step->move = group_move_create(&work, groups->target);
	step->is_unclean = work.flags.force;
	error = objects_select(&work, &selection) ?: volumes_check(&work, &selection);
	error = error ?: disks_record(&work, &selection, step);
	error = error ?: plan_group_move_rehearse(groups, step, reply);
	if (error == 0 && work.flags.dry_run) {
		dry_run_describe(&selection, step->move->target, reply);
	}
	selection_free(&selection);
	return error;
}
