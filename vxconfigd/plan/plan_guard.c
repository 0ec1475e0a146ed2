// SPDX-License-Identifier: GPL-2.0-or-later
/* V93: the check of every plan. */
#include "vxconfigd/plan/plan_guard.h"

#include <stdlib.h>

#include "base/format/sector_ranges.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/metadata/record/revision.h"
#include "vxconfigd/metadata/record/touched.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/volume/undecided.h"
#include "vxconfigd/plan/snapshot/plan_link.h"

struct guard {
	struct plan_work *work;
	const Vx__Config *before, *after;
	unsigned int purpose;
	const struct touched *touched; /* No other volume differs. */
};

/* The plexes of one volume in one configuration. */
struct copies_of {
	const Vx__Plex *current;  /* one that is up to date, or NULL */
	const Vx__Plex *readable; /* one of those on disks that the master can access, or NULL */
	const Vx__Plex *healthy;  /* a readable mirror that is on no failing disk, or NULL */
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
	return plex != NULL ? plex_content(plex_volume(config, plex), plex) : PLEX_HOLDS_NOTHING;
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
			copies.healthy = plex;
		}
		copies.current = plex;
		copies.readable =
			missed == NULL && copies.readable == NULL ? plex : copies.readable;
		copies.failing = failing ?: copies.failing;
		copies.missed = missed ?: copies.missed;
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
		least.healthy = copies.healthy != NULL ? least.healthy : NULL;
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

/* The master's scan may be ten seconds old, so each node reads the source's disks to vote. */
static int guard_source(const struct guard *guard, const Vx__Vol *vol, const Vx__Plex *old)
{
	struct plan_work *work = guard->work;
	struct copies_of copies = copies_in(guard, guard->after, vol);
	const Vx__Vol *from = plex_volume(guard->before, old);

	if (copies.readable != NULL && !guard_allows(guard, PURPOSE_LOST_SECTORS) &&
	    plex_lacks_more(copies.readable, old) &&
	    content_in(guard->before, old) == PLEX_HOLDS_CURRENT) {
		const Vx__Plex *source = config_plex_rid(guard->before, copies.readable->rid);
		const Vx__Vol *owner = source != NULL ? plex_volume(guard->before, source) : NULL;

		return plan_say(work, GUARD_HOLES, old->name, (owner ?: vol)->name,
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
	const Vx__Vol *vol = plex_volume(guard->after, plex);
	const Vx__Vol *from = plex_volume(guard->before, old);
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
	if (was.healthy != NULL && is.healthy == NULL && is.failing != NULL &&
	    was.failing != NULL && !start_leaves_out(guard, old, was.healthy) &&
	    !guard_allows(guard, PURPOSE_NO_COPY | PURPOSE_FAILING_DISKS)) {
		return plan_say(work, GUARD_SOUND, was.healthy->name, vol->name, is.failing->name);
	}
	/* T32, V138: a volume that has waited, or a store, starts without its missing plexes. */
	const Vx__Vol *whole = volume_whole(guard->before, old);
	const bool ends_wait =
		(whole->host_wait != NULL || (whole->store != NULL && !volume_is_started(whole))) &&
		volume_is_started(vol);

	if (is.mirrors + is.attaching < was.mirrors && !ends_wait &&
	    !guard_allows(guard, PURPOSE_FEWER_MIRRORS)) {
		return plan_say(work, GUARD_MIRRORS, vol->name, is.mirrors + is.attaching,
				was.mirrors, plan_group_name(work), vol->name);
	}
	return 0;
}

/* ---- what becomes of one disk ---- */

/* If a volume has no current plex, any of its older plexes may have the newest data. */
static int guard_removed_disk(const struct guard *guard, const Vx__Dm *dm)
{
	const Vx__Config *before = guard->before;

	for_each_subdisk_on (sd, before, dm) {
		const Vx__Plex *plex = subdisk_plex(before, sd);
		const Vx__Vol *vol = subdisk_volume(before, sd);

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
	if (guard_allows(guard, PURPOSE_UNDECIDED) || guard->work->env == NULL) {
		return 0;
	}
	for_each_disk (dm, guard->after) {
		const Vx__Dm *old = dm->removed ? config_dm_rid(guard->before, dm->rid) : NULL;
		const bool is_taken_away = old != NULL && !old->removed &&
					   plan_disk_by_id(guard->work, old->diskid) != NULL;
		const int error = is_taken_away ? guard_removed_disk(guard, old) : 0;

		if (error != 0) {
			return error;
		}
	}
	return 0;
}

/* ---- V100: a volume that waits for a choice ---- */

static bool subdisks_stay(const struct guard *guard, const Vx__Plex *plex)
{
	for_each_subdisk_of (old, guard->before, plex) {
		const Vx__Sd *sd = record_find(guard->after, RECORD_SD, old->rid);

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

	for_each_plex_of (was, guard->before, old) {
		const Vx__Plex *plex = config_plex_rid(guard->after, was->rid);

		if (!plex_is_candidate(old, was) || (plex == NULL && vol == NULL)) {
			continue; /* It holds no data, or the command removes the whole volume. */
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
	if (guard_allows(guard, PURPOSE_UNDECIDED | PURPOSE_NO_COPY)) {
		return 0;
	}
	for_each_plex (plex, guard->before) {
		const Vx__Vol *vol = plex->undecided ? plex_volume(guard->before, plex) : NULL;
		const bool is_undecided = vol != NULL && volume_is_undecided(guard->before, vol);
		const int error = is_undecided ? guard_undecided_volume(guard, vol) : 0;

		if (error != 0) {
			return error;
		}
	}
	return 0;
}

/* ---- the plan ---- */

/* Checks the plexes that change, and flags their volumes in the order of after->vol. */
static int guard_plexes(const struct guard *guard, bool *changed, bool *placed)
{
	const Vx__Config *before = guard->before, *after = guard->after;
	int error = 0;

	for (size_t i = 0; error == 0 && i < before->n_plex; i++) {
		const Vx__Plex *old = before->plex[i];

		if (old->vol_rid != 0 && !guard->touched->all &&
		    !touched_has(guard->touched, old->vol_rid)) {
			continue;
		}

		const Vx__Plex *plex = config_plex_rid(after, old->rid);

		if (plex != NULL && plex->vol_rid == old->vol_rid &&
		    plex_role(plex) == plex_role(old) &&
		    content_in(after, plex) == content_in(before, old)) {
			continue;
		}
		changed[record_index(after, RECORD_VOL, old->vol_rid)] = true;
		if (plex != NULL) {
			placed[record_index(after, RECORD_VOL, plex->vol_rid)] = true;
			error = guard_plex(guard, old, plex);
		}
	}
	return error;
}

/* V94: flags the volumes that get new subdisks, or that become full-sized snapshots. */
static void flag_placed_volumes(const struct guard *guard, bool *placed)
{
	const Vx__Config *after = guard->after;

	for (size_t i = 0; i < after->n_vol; i++) {
		placed[i] |= after->vol[i]->is_instant &&
			     after->vol[i]->restored >= guard->before->next_rid;
	}
	for_each_subdisk (sd, after) {
		const Vx__Sd *old = record_find(guard->before, RECORD_SD, sd->rid);

		if (sd->plex_rid != 0 && (old == NULL || old->plex_rid != sd->plex_rid)) {
			placed[record_index(after, RECORD_VOL, subdisk_plex(after, sd)->vol_rid)] =
				true;
		}
	}
}

static int guard_change(struct plan_work *work, const Vx__Config *before, unsigned int purpose,
			const struct touched *touched)
{
	const struct guard guard = { work, before, work->after, purpose, touched };
	const Vx__Config *after = work->after;
	/* The last entry of each list stands for the volumes that do not exist. */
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
	if (error == 0 && work->plan != NULL) {
		plan_warn_common_domains(work, before);
	}
	if (error == 0 && work->plan != NULL && !LIFE_MUTANT(V94_WARNING)) {
		flag_placed_volumes(&guard, placed);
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

	int error = guard_change(work, trusted ?: work->before, purpose,
				 &(struct touched){ .all = true });

	proto_free(trusted);
	return error;
}

int plan_guard_automatic(const Vx__Config *before, const struct setback *setback,
			 const struct plan *plan, unsigned int purpose, Vx__Reply *reply)
{
	Vx__Request request = VX__REQUEST__INIT;
	struct plan_work work = { .before = before,
				  .after = revision_create(before),
				  .request = &request,
				  .reply = reply };
	char reason[VX_REASON_MAX];

	request.tool = CONFIGD_NAME;

	int error = revision_replay(work.after, before, plan->delta, reason);
	struct touched touched = { 0 };

	if (error != 0) {
		error = plan_say(&work, INTERNAL, reason);
	} else if (setback->count > 0) {
		error = plan_guard(&work, setback, purpose);
	} else {
		touched_add(&touched, before, work.after);
		error = guard_change(&work, before, purpose, &touched);
	}
	revision_free(work.after, before);
	return error;
}
