// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A pending move between two disk groups. The target's steps are in brackets.
 *
 *   move    STOP  PACK  [STORE]            [UNPACK]  DROP  [FINISH]
 *   split   STOP  PACK                     [CREATE]  DROP  [FINISH]
 *   join    STOP        [STORE]  DISSOLVE  [UNPACK]        [FINISH]
 *   undone  ...   UNDO  FINISH  [DISCARD]
 */
#include "vxconfigd/metadata/group/group_move.h"

#include <stdio.h>
#include <string.h>

#include "base/mutant.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/api/verb.h"
#include "vxconfigd/metadata/record/record.h"

struct decision {
	const struct group_move_facts *facts;
	const Vx__GroupMove *in_source, *in_target; /* NULL: the group has no record of the move */
	Vx__GroupMoveAction action;
	char *reason;
};

#define take(decision, name) ((decision)->action = VX__GROUP_MOVE_ACTION__DO_##name, true)
#define wait_for(decision, ...) (snprintf((decision)->reason, VX_REASON_MAX, __VA_ARGS__), false)
#define IS_KIND(move, name) ((move)->kind == VX__GROUP_MOVE_KIND__KIND_##name)
#define IS_PHASE(move, name) ((move) != NULL && (move)->phase == VX__GROUP_MOVE_PHASE__PHASE_##name)

const Vx__GroupMove *group_move_of(const Vx__Config *config, const Vx__GroupMove *move)
{
	const Vx__GroupMove *own = config != NULL ? config->dg->transit : NULL;

	return own != NULL && own->id == move->id ? own : NULL;
}

/* ---- the next step ---- */

/* T27: if every label still names the source, the target has not taken the disks. */
static bool labels_name_source(const struct group_move_facts *facts)
{
	return facts->of_source == facts->move->n_disk || LIFE_MUTANT(T27_PROOF);
}

static bool target_has_disks(const struct group_move_facts *facts)
{
	for (size_t i = 0; facts->target.config != NULL && i < facts->move->n_disk; i++) {
		if (config_dm_disk(facts->target.config, facts->move->disk[i]) != NULL) {
			return true;
		}
	}
	return false;
}

static bool disks_are_there(struct decision *decision)
{
	const struct group_move_facts *facts = decision->facts;

	return facts->missing == NULL || facts->force ||
	       wait_for(decision,
			"the master cannot write disk %s. The move goes on when the disk is back; "
			"vxdg -f recover goes on without it, and gives its data up",
			facts->missing);
}

static bool locks_are_free(struct decision *decision)
{
	return decision->facts->locked == NULL ||
	       wait_for(decision,
			"disk %s is locked by another host or cluster. If that one has stopped, "
			"clear the lock (vxdisk clearimport)",
			decision->facts->locked);
}

static bool wait_for_group(struct decision *decision, bool is_source, const char *option)
{
	const struct group_move_facts *facts = decision->facts;
	const Vx__GroupMove *move = facts->move;

	return wait_for(
		decision,
		"disk group %s is %s, and the move goes on when it is back. If it is gone for "
		"good, use vxdg -o %s recover %s",
		is_source ? move->source : move->target,
		(is_source ? facts->source : facts->target).is_imported ? "disabled"
									: "not imported here",
		option, is_source ? move->target : move->source);
}

static bool next_undo(struct decision *decision)
{
	const struct group_move_facts *facts = decision->facts;

	if (labels_name_source(facts)) {
		return take(decision, UNDO);
	}
	return wait_for(decision, "it cannot be undone, because %s",
			facts->of_source + facts->unreadable == facts->move->n_disk
				? "a disk is not accessible, whose label may name the target"
				: "a disk has left the source already. Import both groups here");
}

/* The source may drop its records whatever the target has, since no disk is then in two groups. */
static bool next_remove(struct decision *decision)
{
	const struct group_move_facts *facts = decision->facts;

	if (IS_KIND(facts->move, JOIN)) {
		return wait_for(decision,
				"the source of a join has no other records; vxdg -f destroy "
				"removes it, with the disks that still name it");
	}
	if (!facts->force && (facts->of_source > 0 || facts->unreadable > 0)) {
		return wait_for(decision,
				"the labels do not show that every disk has left the source "
				"(-f removes the records anyway)");
	}
	if (!facts->force && IS_KIND(facts->move, SPLIT) && facts->target_is_unproven &&
	    !LIFE_MUTANT(T27_TARGET)) {
		return wait_for(
			decision,
			"the target may never have got the records. Import it; if it has no "
			"configuration, vxdg -f recover %s makes it again",
			facts->move->source);
	}
	return take(decision, DROP);
}

static bool wait_for_target(struct decision *decision)
{
	return wait_for_group(decision, false,
			      labels_name_source(decision->facts) ? "clean" : "remove");
}

/* A target that has never been imported is unchanged, so the master can create it again. */
static bool next_of_split(struct decision *decision)
{
	const struct group_move_facts *facts = decision->facts;

	if (facts->target.config != NULL) {
		return take(decision, DROP);
	}
	if (facts->target_was_used) {
		return wait_for_target(decision);
	}
	if (!disks_are_there(decision)) {
		return false;
	}
	if (facts->target.is_imported) {
		return take(decision, ABANDON);
	}
	return facts->fits ? take(decision, CREATE) : next_undo(decision);
}

/* The source is ready, and the target has no record of the move. */
static bool next_of_source(struct decision *decision)
{
	const struct group_move_facts *facts = decision->facts;

	if (IS_KIND(facts->move, SPLIT)) {
		return next_of_split(decision);
	}
	if (facts->target.config == NULL) {
		return wait_for_target(decision);
	}
	if (target_has_disks(facts)) { /* The target has finished without the source. */
		return IS_KIND(facts->move, JOIN) ? next_remove(decision) : take(decision, DROP);
	}
	if (facts->of_source + facts->unreadable < facts->move->n_disk) {
		return wait_for(
			decision,
			"a disk has left the source, and the target does not have it (vxdg -o "
			"remove recover %s gives the records up)",
			facts->move->source);
	}
	return facts->fits ? take(decision, STORE) : next_undo(decision);
}

/* T27: the target writes its first label only while the source is imported and waits for that. */
static bool next_of_stored(struct decision *decision)
{
	const struct group_move_facts *facts = decision->facts;
	bool is_join = IS_KIND(facts->move, JOIN);

	if (decision->in_source == NULL && facts->of_target == 0) {
		if (facts->source.config != NULL ||
		    (facts->remove && (facts->unreadable == 0 || facts->force))) {
			return take(decision, DISCARD);
		}
		return facts->unreadable > 0 && !facts->source.is_imported && !facts->force
			       ? disks_are_there(decision)
			       : wait_for_group(decision, true, "remove");
	}
	if (decision->in_source == NULL && is_join && facts->source.config != NULL) {
		return wait_for(
			decision,
			"disk group %s runs a configuration from before the join. Deport it, "
			"and the join goes on",
			facts->move->source);
	}
	if (!disks_are_there(decision) ||
	    (decision->in_source == NULL && !locks_are_free(decision))) {
		return false;
	}
	return is_join && facts->source.is_imported ? take(decision, DISSOLVE)
						    : take(decision, UNPACK);
}

static bool next_of_unpacked(struct decision *decision)
{
	const struct group_move_facts *facts = decision->facts;

	if (IS_KIND(facts->move, JOIN)) {
		return take(decision, FINISH);
	}
	if (decision->in_source != NULL) {
		return take(decision, DROP);
	}
	return facts->source.config != NULL || facts->clean
		       ? take(decision, FINISH)
		       : wait_for_group(decision, true, "clean");
}

static bool next_step(struct decision *decision)
{
	const struct group_move_facts *facts = decision->facts;

	if (IS_PHASE(decision->in_source, UNDONE)) {
		return take(decision, FINISH);
	}
	if (IS_PHASE(decision->in_target, UNPACKED)) {
		return next_of_unpacked(decision);
	}
	if (IS_PHASE(decision->in_source, STOPPED) && !IS_KIND(facts->move, JOIN)) {
		return facts->fits && !facts->clean ? take(decision, PACK) : take(decision, UNDO);
	}
	if (decision->in_source != NULL && facts->clean) {
		return next_undo(decision);
	}
	if (decision->in_target != NULL) {
		return next_of_stored(decision);
	}
	return facts->remove ? next_remove(decision) : next_of_source(decision);
}

bool group_move_next(const struct group_move_facts *facts, Vx__GroupMoveAction *out_action,
		     char *out_reason)
{
	struct decision decision = { .facts = facts,
				     .in_source = group_move_of(facts->source.config, facts->move),
				     .in_target =
					     group_move_of(facts->target.config, facts->move) };

	decision.reason = out_reason;
	if (!next_step(&decision)) {
		return false;
	}
	*out_action = decision.action;
	return true;
}

/* ---- steps ---- */

static bool step_is_of_source(const Vx__GroupMoveStep *step)
{
	return step->action == VX__GROUP_MOVE_ACTION__DO_STOP ||
	       step->action == VX__GROUP_MOVE_ACTION__DO_PACK ||
	       step->action == VX__GROUP_MOVE_ACTION__DO_DISSOLVE ||
	       step->action == VX__GROUP_MOVE_ACTION__DO_DROP ||
	       step->action == VX__GROUP_MOVE_ACTION__DO_UNDO ||
	       (step->action == VX__GROUP_MOVE_ACTION__DO_FINISH && IS_PHASE(step->move, UNDONE));
}

const char *group_move_step_group(const Vx__GroupMoveStep *step)
{
	return step_is_of_source(step) ? step->move->source_dgid : step->move->target_dgid;
}

const char *group_move_step_takes_from(const Vx__GroupMoveStep *step)
{
	bool takes = step != NULL && step->move != NULL &&
		     (step->action == VX__GROUP_MOVE_ACTION__DO_CREATE ||
		      step->action == VX__GROUP_MOVE_ACTION__DO_UNPACK ||
		      step->action == VX__GROUP_MOVE_ACTION__DO_DISSOLVE);

	return takes ? step->move->source_dgid : NULL;
}

bool group_move_holds_disk(const Vx__Config *config, const char *diskid)
{
	return config != NULL && config->staged != NULL &&
	       config_dm_disk(config->staged, diskid) != NULL;
}

bool group_move_forbids(const Vx__GroupMove *move, const char *dgid, const Vx__Request *request)
{
	bool is_source = strcmp(move->source_dgid, dgid) == 0;
	bool is_frozen = is_source ? IS_PHASE(move, STOPPED) : IS_KIND(move, SPLIT);
	bool may_leave =
		request_is(request, VERB_vxdg_deport) ||
		(request_is(request, VERB_vxdg_destroy) && is_source && IS_KIND(move, JOIN));

	if ((!is_source && strcmp(move->target_dgid, dgid) != 0) ||
	    (may_leave && request_flags(request).force) || LIFE_MUTANT(T26_FROZEN)) {
		return false;
	}
	return is_frozen ||
	       (strcmp(request->tool, "vxdg") == 0 && !request_is(request, VERB_vxdg_set));
}

const char *group_move_word(const Vx__GroupMove *move)
{
	return IS_KIND(move, SPLIT) ? "split" : IS_KIND(move, JOIN) ? "join" : "move";
}

const char *group_move_action_text(Vx__GroupMoveAction action)
{
	static const char *const text[] = {
		[VX__GROUP_MOVE_ACTION__DO_STOP] = "the source stops the volumes",
		[VX__GROUP_MOVE_ACTION__DO_PACK] = "the source sets the records aside",
		[VX__GROUP_MOVE_ACTION__DO_STORE] = "the target stores the records",
		[VX__GROUP_MOVE_ACTION__DO_DISSOLVE] =
			"the source gives all its disks to the target",
		[VX__GROUP_MOVE_ACTION__DO_CREATE] = "the target is made of the disks",
		[VX__GROUP_MOVE_ACTION__DO_UNPACK] = "the target takes the disks",
		[VX__GROUP_MOVE_ACTION__DO_DROP] = "the source removes the records",
		[VX__GROUP_MOVE_ACTION__DO_FINISH] = "the volumes are started again",
		[VX__GROUP_MOVE_ACTION__DO_UNDO] = "the source takes the disks back",
		[VX__GROUP_MOVE_ACTION__DO_DISCARD] = "the target removes the records",
		[VX__GROUP_MOVE_ACTION__DO_ABANDON] =
			"the half-made target is given up, to be made again",
	};

	return text[action];
}
