// SPDX-License-Identifier: GPL-2.0-or-later
/* V250, V251: judges the volumes and plexes whose data a plan takes. The nodes judge their users
 * when they vote. */
#include "vxconfigd/plan/plan_harm.h"

#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "base/mutant.h"
#include "base/size.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/plex_state.h"

struct target {
	const char *type, *name;
	uint64_t rid;
	enum harm_kind harm;
	const Vx__Vol *source; /* of a plex: the volume whose data it gets */
};

enum harm_kind volume_harm(const Vx__Vol *before, const Vx__Vol *after)
{
	if (after == NULL) {
		return HARM_REMOVE;
	}
	if (after->restored != before->restored ||
	    (after->store != NULL && before->store == NULL)) {
		return HARM_OVERWRITE;
	}
	return after->len < before->len ? HARM_CUT : HARM_NONE;
}

static bool is_forced(const struct plan_work *work)
{
	return work->flags.force || work->env->waives_content;
}

/* Returns NULL, and asks for the search, if the master has not searched the record yet. */
static const struct plan_content *content_of(struct plan_work *work, uint64_t rid)
{
	for (size_t i = 0; i < work->env->content_count; i++) {
		if (work->env->content[i].rid == rid) {
			return &work->env->content[i];
		}
	}
	work->plan->unsearched_rid = rid;
	return NULL;
}

static int judge_content(struct plan_work *work, const struct target *target)
{
	const char *deed = target->harm == HARM_CUT ? "cut short" : "overwrite";
	const struct plan_content *content =
		is_forced(work) || LIFE_MUTANT(V251_CONTENT) ? NULL : content_of(work, target->rid);

	if (content != NULL && content->error != 0) {
		return plan_say(work, HARM_UNREAD, target->type, target->name, work->env->node,
				deed, vx_strerror(content->error));
	}
	if (content == NULL || content->words[0] == '\0') {
		return 0;
	}
	if (target->source !=
	    NULL) { /* A plex may return to the file system of which it is an older copy. */
		const struct plan_content *source = content_of(work, target->source->rid);

		if (source == NULL || strcmp(source->identity, content->identity) == 0) {
			return 0;
		}
	}
	return plan_say(work, HARM_CONTENT, target->type, target->name, content->words, deed);
}

/* Even -f overwrites neither end of a snapshot. */
static int judge_snapshots(struct plan_work *work, const Vx__Vol *vol)
{
	const Vx__Vol *snapshot = snapshot_first(work->after, vol);
	char reason[VX_REASON_MAX];

	if (vol->snapshot_of != 0 || (vol->link != NULL && snapshot == NULL)) {
		snprintf(reason, sizeof(reason),
			 "it is a snapshot; choose another volume, or give it new data with vxsnap "
			 "-g %s refresh %s",
			 plan_group_name(work), vol->name);
	} else if (snapshot != NULL) {
		snprintf(reason, sizeof(reason),
			 "it is the origin of snapshot %s; check the order of the names, or choose "
			 "another volume",
			 snapshot->name);
	} else {
		return 0;
	}
	return plan_say(work, HARM_SNAPSHOT, vol->name, reason);
}

/* Returns false if the volume has no data plex, or is stopped and has never been in use. */
static bool volume_may_hold_data(const Vx__Config *config, const Vx__Vol *vol)
{
	for_each_plex_of (plex, config, vol) {
		if (plex_is_current(vol, plex) && plex_is_up_to_date(plex)) {
			return true;
		}
	}
	return volume_is_started(vol) ||
	       (volume_plexes(config, vol).current == 0 && !volume_is_plexless(config, vol));
}

/* As in VxVM, only a started volume of the usage type gen can shrink without -f. */
static bool cut_needs_force(const Vx__Vol *vol)
{
	return strcmp(vol->usetype, "gen") != 0 || !volume_is_started(vol) || vol->snapshot_of != 0;
}

static int judge_volume(struct plan_work *work, const Vx__Vol *old, const Vx__Vol *vol)
{
	const struct target target = { "Volume", old->name, old->rid, volume_harm(old, vol), NULL };

	/* A subvolume follows its layered volume, and V138 guards what a cache or a map volume
	 * holds. */
	if (target.harm == HARM_NONE || old->upper_rid != 0 || old->store != NULL ||
	    volume_reclaims(old)) {
		return 0;
	}
	if (target.harm != HARM_CUT) {
		return judge_snapshots(work, old) ?: judge_content(work, &target);
	}
	if (!volume_may_hold_data(work->before, old)) {
		return 0;
	}
	return cut_needs_force(old) && !is_forced(work)
		       ? plan_say(work, SHRINK_LOSES, old->name, size_format_exact(vol->len).text)
		       : judge_content(work, &target);
}

/* A dissociated plex is the only record of its data. One that has never held any is free space. */
static int judge_plex(struct plan_work *work, const Vx__Plex *old, const Vx__Plex *plex)
{
	const Vx__Vol *vol = plex != NULL ? plex_volume(work->after, plex) : NULL;

	if (vol == NULL || plex_content(NULL, old) != PLEX_HOLDS_OLDER ||
	    plex_content(vol, plex) != PLEX_HOLDS_MIXTURE) {
		return 0;
	}
	return judge_content(work, &(struct target){ "Plex", old->name, old->rid, HARM_OVERWRITE,
						     config_vol_rid(work->before, vol->rid) });
}

/* A harm that the row does not name is judged like one that the verb's name does not say. */
int plan_harm_guard(struct plan_work *work, const struct verb *verb)
{
	int error = 0;

	if (verb->harm.kind == HARM_REPLACE || verb->harm.kind == HARM_REMOVE) {
		return 0;
	}
	for_each_volume (old, work->before) {
		error = error ?: judge_volume(work, old, config_vol_rid(work->after, old->rid));
	}
	for_each_plex (old, work->before) {
		if (error == 0 && old->vol_rid == 0) {
			error = judge_plex(work, old, config_plex_rid(work->after, old->rid));
		}
	}
	return error;
}

bool plan_harm_asks_for_force(const Vx__Reply *reply)
{
	const uint32_t number =
		reply->n_message > 0 ? reply->message[reply->n_message - 1]->number : 0;

	return number == MSG_SHRINK_LOSES || number == MSG_HARM_CONTENT ||
	       number == MSG_HARM_UNREAD;
}
