// SPDX-License-Identifier: GPL-2.0-or-later
/* V93: the check of every plan. */
#include "vxconfigd/plan/plan_guard.h"

#include <stdlib.h>

#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/format/sector_ranges.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/volume/undecided.h"
#include "base/model/record_list.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/plan/snapshot/plan_link.h"

struct guard {
	struct plan_work *work;
	const Vx__Config *before, *after;
	unsigned int purpose;
};

/* The plexes of one volume in one configuration. */
struct copies_of {
	const Vx__Plex *current;  /* one that is up to date, or NULL */
	const Vx__Plex *readable; /* one of those on disks that the master can access, or NULL */
	const Vx__Plex *sound;	  /* a readable mirror that is on no failing disk, or NULL */
	const Vx__Dm *failing;	  /* a failing disk of another readable plex */
	const Vx__Dm *missed;	  /* a disk that the master misses for another of them */
	unsigned int mirrors;	  /* lasting ones that are up to date */
	unsigned int attaching;	  /* lasting ones that will be */
};

static bool guard_allows(const struct guard *guard, unsigned int purposes)
{
	return (guard->purpose & purposes) != 0;
}

static enum plex_content content_in(const Vx__Config *config, const Vx__Plex *plex)
{
	return plex != NULL ? plex_content(config_vol_rid(config, plex->vol_rid), plex)
			    : PLEX_HOLDS_NOTHING;
}

static struct copies_of copies_in(const struct guard *guard, const Vx__Config *config,
				  const Vx__Vol *vol)
{
	struct plan_work view = { .after = (Vx__Config *)config, .env = guard->work->env };
	const struct plex_counts counts = volume_plexes(config, vol);
	struct copies_of copies = { .mirrors = counts.mirrors_current,
				    .attaching = counts.mirrors_attaching };

	for_each_plex_of (plex, config, vol) {

		/* V151: a start leaves that mirror out, and the return of the site attaches it. */
		copies.attaching +=
			plex_is_detached(plex) && plex_detached_site(config, plex) != NO_SITE &&
			content_in(guard->before, config_plex_rid(guard->before, plex->rid)) ==
				PLEX_HOLDS_CURRENT;
		if (plex_content(vol, plex) != PLEX_HOLDS_CURRENT) {
			continue;
		}

		const Vx__Dm *missed = view.env != NULL ? plan_disk_missed(&view, plex) : NULL;

		const Vx__Dm *failing = plex_failing_disk(config, plex);

		if (missed == NULL && failing == NULL && plex_role(plex) == PLEX_IS_MIRROR) {
			copies.sound = plex;
		}
		copies.failing = failing != NULL ? failing : copies.failing;
		copies.current = plex;

		copies.missed = missed != NULL ? missed : copies.missed;
		copies.readable =
			missed == NULL && copies.readable == NULL ? plex : copies.readable;
	}
	return copies;
}

/* A layered volume has only the copies that each of its subvolumes has. */
static struct copies_of copies_of_layers(const struct guard *guard, const Vx__Config *config,
					 const Vx__Vol *vol)
{
	struct copies_of least = copies_in(guard, config, volume_first_part(config, vol));
	const Vx__Vol *part = NULL;

	for (uint32_t i = 1; (part = config_subvolume(config, vol, i)) != NULL; i++) {
		const struct copies_of copies = copies_in(guard, config, part);

		least.current = copies.current != NULL ? least.current : NULL;
		least.readable = copies.readable != NULL ? least.readable : NULL;
		least.sound = copies.sound != NULL ? least.sound : NULL;
		least.failing = least.failing ?: copies.failing;
		least.missed = least.missed ?: copies.missed;
		if (copies.mirrors < least.mirrors) {
			least.mirrors = copies.mirrors;
			least.attaching = copies.attaching;
		}
	}
	return least;
}

/* ---- what becomes of one plex ---- */

/* Returns true if the source lists unreadable sectors that the target does not. */
static bool plex_lacks_more(const Vx__Plex *source, const Vx__Plex *target)
{
	struct sector_ranges lacked, had;

	return sector_ranges_parse(source->unreadable, &lacked) &&
	       sector_ranges_parse(target->unreadable, &had) &&
	       !sector_ranges_include(&had, &lacked);
}

/* The master's last scan may be ten seconds old, so every node reads the source's disks for its
 * vote. */
static int guard_source(const struct guard *guard, const Vx__Vol *vol, const Vx__Plex *old)
{
	struct plan_work *work = guard->work;
	struct copies_of copies = copies_in(guard, guard->after, vol);
	const Vx__Vol *from = config_vol_rid(guard->before, old->vol_rid);

	if (copies.readable != NULL && !guard_allows(guard, PURPOSE_LOST_SECTORS) &&
	    plex_lacks_more(copies.readable, old) &&
	    content_in(guard->before, old) == PLEX_HOLDS_CURRENT) {
		const Vx__Plex *source = config_plex_rid(guard->before, copies.readable->rid);
		const Vx__Vol *owner =
			source != NULL ? config_vol_rid(guard->before, source->vol_rid) : NULL;

		return plan_say(work, GUARD_HOLES, old->name, (owner != NULL ? owner : vol)->name,
				copies.readable->unreadable);
	}
	if (copies.readable != NULL) {
		if (content_in(guard->before, old) == PLEX_HOLDS_CURRENT && work->plan != NULL) {
			plan_need_plex(work, copies.readable);
		}
		return 0;
	}
	if (copies.current == NULL) {
		return plan_say(work, VOLUME_NO_PLEX, vol->name);
	}
	if (from != NULL && from->snapshot_of == vol->rid) {
		return plan_say(work, GUARD_SNAPSHOT, from->name, work->env->node,
				copies.missed->name, vol->name, plan_group_name(work), vol->name,
				from->name);
	}
	return plan_say(work, GUARD_SOURCE, old->name, work->env->node, copies.missed->name,
			vol->name);
}

static int guard_plex(const struct guard *guard, const Vx__Plex *old, const Vx__Plex *plex)
{
	struct plan_work *work = guard->work;
	const Vx__Vol *vol = config_vol_rid(guard->after, plex->vol_rid);
	const Vx__Vol *from = config_vol_rid(guard->before, old->vol_rid);
	enum plex_content was = content_in(guard->before, old), is = content_in(guard->after, plex);

	if (vol == NULL || (work->flags.force && LIFE_MUTANT(V93_FORCE))) {
		return 0;
	}
	if (was >= PLEX_HOLDS_OLDER && plex_is_attaching(plex) && !LIFE_MUTANT(V93_SOURCE)) {
		return guard_source(guard, vol, old);
	}
	if (is != PLEX_HOLDS_CURRENT) {
		return 0;
	}
	if (was == PLEX_HOLDS_MIXTURE && !plex_is_attaching(old) &&
	    !guard_allows(guard, PURPOSE_ANY_DATA)) {
		return plan_say(work, PLEX_UNFINISHED, plex->name, vol->name);
	}
	if (from != NULL && from->len > vol->len && from->rid != vol->rid &&
	    !LIFE_MUTANT(V93_LENGTH)) {
		return plan_say(work, GUARD_LENGTH, vol->name, from->name, plan_group_name(work),
				vol->name, (unsigned long long)from->len);
	}
	return 0;
}

/* ---- what becomes of one volume ---- */

/* V151: a volume must be able to start, although its mirror at a detached site stays out. */
static bool start_leaves_out(const struct guard *guard, const Vx__Vol *old, const Vx__Plex *was)
{
	const Vx__Plex *plex = config_plex_rid(guard->after, was->rid);

	return !volume_is_started(old) && plex != NULL && plex->holds_point;
}

static int guard_volume(const struct guard *guard, const Vx__Vol *old, const Vx__Vol *vol)
{
	struct plan_work *work = guard->work;
	/* V162: subvolumes that outlast the change are checked as volumes of their own. */
	const bool converts = old->layered != vol->layered;
	struct copies_of was = (converts ? copies_of_layers : copies_in)(guard, guard->before, old);
	struct copies_of is = (converts ? copies_of_layers : copies_in)(guard, guard->after, vol);
	/* A missing disk may never return, so even -f only sets the last accessible plex aside. */
	const bool is_kept =
		was.readable != NULL && config_plex_rid(guard->after, was.readable->rid) != NULL;
	const bool may_lose_last = is.current == NULL || LIFE_MUTANT(V93_MEND)
					   ? guard_allows(guard, PURPOSE_NO_COPY)
					   : is_kept && guard_allows(guard, PURPOSE_MISSING_DISKS);

	if (was.readable != NULL && is.readable == NULL && !may_lose_last) {
		return is.current == NULL ? plan_say(work, PLEX_LAST, was.readable->name, vol->name)
					  : plan_say(work, GUARD_LAST, was.readable->name,
						     vol->name, work->env->node, is.missed->name);
	}
	if (was.sound != NULL && is.sound == NULL && is.failing != NULL && was.failing != NULL &&
	    !start_leaves_out(guard, old, was.sound) &&
	    !guard_allows(guard, PURPOSE_NO_COPY | PURPOSE_FAILING_DISKS)) {
		return plan_say(work, GUARD_SOUND, was.sound->name, vol->name, is.failing->name);
	}
	if (is.mirrors + is.attaching < was.mirrors &&
	    !guard_allows(guard, PURPOSE_FEWER_MIRRORS)) {
		return plan_say(work, GUARD_MIRRORS, vol->name, is.mirrors + is.attaching,
				was.mirrors, plan_group_name(work), vol->name);
	}
	return 0;
}

/* ---- what becomes of one disk ---- */

/* Nobody knows which plex of a volume without a current one has the newest data. */
static int guard_removed_disk(const struct guard *guard, const Vx__Dm *dm)
{
	const Vx__Config *before = guard->before;

	for_each_subdisk (sd, before) {
		const Vx__Plex *plex = sd->dm_rid == dm->rid ? subdisk_plex(before, sd) : NULL;
		const Vx__Vol *vol = plex != NULL ? config_vol_rid(before, plex->vol_rid) : NULL;

		if (vol != NULL && plex_content(vol, plex) == PLEX_HOLDS_OLDER &&
		    copies_in(guard, before, vol).current == NULL) {
			return plan_say(guard->work, GUARD_DISK, dm->name, plex->name, vol->name,
					plan_group_name(guard->work));
		}
	}
	return 0;
}

static int guard_disks(const struct guard *guard)
{
	int error = 0;

	for (size_t i = 0;
	     error == 0 && !guard_allows(guard, PURPOSE_UNDECIDED) && i < guard->after->n_dm; i++) {
		const Vx__Dm *dm = guard->after->dm[i];
		const Vx__Dm *old = dm->removed && guard->work->env != NULL
					    ? config_dm_rid(guard->before, dm->rid)
					    : NULL;

		if (old != NULL && !old->removed &&
		    plan_disk_by_id(guard->work, old->diskid) != NULL) {
			error = guard_removed_disk(guard, old);
		}
	}
	return error;
}

/* ---- V100: a volume that waits for a choice ---- */

static bool subdisks_stay(const struct guard *guard, const Vx__Plex *plex)
{
	struct record_list subdisks = record_list(guard->after, RECORD_SD);

	for_each_subdisk_of (old, guard->before, plex) {
		size_t index = record_list_find(subdisks, old->rid);
		const Vx__Sd *sd = index < guard->after->n_sd ? guard->after->sd[index] : NULL;

		if (sd == NULL || sd->plex_rid != old->plex_rid || sd->dm_rid != old->dm_rid ||
		    sd->disk_offset != old->disk_offset || sd->len < old->len) {
			return false;
		}
	}
	return true;
}

/* Any of its plexes may have the only current data, so all stay as they are. */
static int guard_undecided_volume(const struct guard *guard, const Vx__Vol *old)
{
	const Vx__Vol *vol = config_vol_rid(guard->after, old->rid);
	bool is_choice = guard_allows(guard, PURPOSE_NO_COPY);

	for (size_t i = 0; !is_choice && i < guard->before->n_plex; i++) {
		const Vx__Plex *was = guard->before->plex[i];
		const Vx__Plex *plex =
			plex_is_candidate(old, was) ? config_plex_rid(guard->after, was->rid) : was;

		if (plex == was || (plex == NULL && vol == NULL)) {
			continue; /* It is another volume's, or the command removes this volume. */
		}
		if (plex == NULL || vol == NULL || plex->vol_rid != vol->rid ||
		    !volume_is_undecided(guard->after, vol) || !subdisks_stay(guard, was)) {
			return plan_check_decided(guard->work, guard->before, old);
		}
	}
	return 0;
}

static int guard_undecided(const struct guard *guard)
{
	const Vx__Config *before = guard->before;
	int error = 0;

	for (size_t i = 0;
	     error == 0 && !guard_allows(guard, PURPOSE_UNDECIDED) && i < before->n_plex; i++) {
		const Vx__Vol *vol =
			before->plex[i]->undecided ? plex_volume(before, before->plex[i]) : NULL;

		if (vol != NULL && volume_is_undecided(before, vol)) {
			error = guard_undecided_volume(guard, vol);
		}
	}
	return error;
}

/* ---- the plan ---- */

static void volume_mark(const Vx__Config *config, uint64_t rid, bool *marks)
{
	marks[record_index(config, RECORD_VOL, rid)] = true;
}

/* Checks the plexes that change, and marks their volumes in the order of after->vol. */
static int guard_plexes(const struct guard *guard, bool *changed, bool *placed)
{
	const Vx__Config *before = guard->before, *after = guard->after;
	int error = 0;

	for (size_t i = 0; error == 0 && i < before->n_plex; i++) {
		const Vx__Plex *old = before->plex[i], *plex = config_plex_rid(after, old->rid);

		if (plex != NULL && plex->vol_rid == old->vol_rid &&
		    plex_role(plex) == plex_role(old) &&
		    content_in(after, plex) == content_in(before, old)) {
			continue;
		}
		volume_mark(after, old->vol_rid, changed);
		if (plex != NULL) {
			volume_mark(after, plex->vol_rid, placed);
			error = guard_plex(guard, old, plex);
		}
	}
	return error;
}

static void mark_new_places(const struct guard *guard, bool *placed)
{
	struct record_list old = record_list(guard->before, RECORD_SD);

	for (size_t i = 0; i < guard->after->n_vol; i++) {
		placed[i] |= guard->after->vol[i]->is_instant &&
			     guard->after->vol[i]->restored >= guard->before->next_rid;
	}
	for_each_subdisk (sd, guard->after) {
		size_t index = record_list_find(old, sd->rid);

		if (sd->plex_rid != 0 && (index == guard->before->n_sd ||
					  guard->before->sd[index]->plex_rid != sd->plex_rid)) {
			volume_mark(guard->after,
				    config_plex_rid(guard->after, sd->plex_rid)->vol_rid, placed);
		}
	}
}

static int guard_change(struct plan_work *work, const Vx__Config *before, unsigned int purpose)
{
	const struct guard guard = { work, before, work->after, purpose };
	const Vx__Config *after = work->after;
	/* The last entry of each takes the marks of volumes that do not exist. */
	bool *changed = record_alloc(after->n_vol + 1, sizeof(*changed));
	bool *placed = record_alloc(after->n_vol + 1, sizeof(*placed));
	int error = guard_undecided(&guard) ?: guard_plexes(&guard, changed, placed);

	for (size_t i = 0; error == 0 && i < after->n_vol; i++) {
		const Vx__Vol *old = changed[i] ? config_vol_rid(before, after->vol[i]->rid) : NULL;

		error = old != NULL ? guard_volume(&guard, old, after->vol[i]) : 0;
	}
	error = error == 0 ? guard_disks(&guard) : error;
	if (error == 0 && work->plan != NULL) {
		error = plan_links_guard(work, before, guard_allows(&guard, PURPOSE_LOST_LINKS));
	}
	if (error == 0 && work->plan != NULL && !LIFE_MUTANT(V94_WARNING)) {
		mark_new_places(&guard, placed);
		for (size_t i = 0; i < after->n_vol; i++) {
			if (placed[i]) {
				plan_warn_shared_disk(work, before,
						      volume_whole(after, after->vol[i]));
			}
		}
	}
	free(changed);
	free(placed);
	return error;
}

int plan_guard(struct plan_work *work, const struct setback *setback, unsigned int purpose)
{
	Vx__Config *trusted = setback->count > 0 ? proto_clone(work->before) : NULL;

	if (trusted != NULL) {
		setback_distrust(setback, trusted);
	}

	int error = guard_change(work, trusted != NULL ? trusted : work->before, purpose);

	proto_free(trusted);
	return error;
}

int plan_guard_automatic(const Vx__Config *before, const struct setback *setback,
			 const struct plan *plan, unsigned int purpose, Vx__Reply *reply)
{
	Vx__Request request = VX__REQUEST__INIT;
	struct plan_work work = {
		.before = before, .after = proto_clone(before), .request = &request, .reply = reply
	};
	char reason[VX_REASON_MAX];

	request.tool = CONFIGD_NAME;

	int error = config_replay(work.after, plan->delta, reason) != 0
			    ? plan_say(&work, INTERNAL, reason)
			    : plan_guard(&work, setback, purpose);

	proto_free(work.after);
	return error;
}
