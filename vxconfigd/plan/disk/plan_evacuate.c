// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxevac, vxassist move and vxunreloc: they choose new places for subdisks. One transaction begins
 * a bounded number of moves, and Reply.moves_left makes the utility send its request again.
 */
#include <stdlib.h>

#include "vxconfigd/api/request.h"
#include "vxconfigd/metadata/volume/move_select.h"
#include "vxconfigd/plan/allocation/allocate_subdisk.h"
#include "vxconfigd/plan/volume/plan_move.h"
#include "vxconfigd/plan/work/plan_sector.h"

struct mover {
	struct plan_work *work;
	/* For each disk of the configuration, in its order. */
	bool named[VX_DISKS_MAX], excluded[VX_DISKS_MAX];
	bool any_named;
	const Vx__Dm *home; /* vxunreloc: the disk that gets the subdisks back; else NULL */
	const Vx__Sd **sd;  /* those to move, as records of work->before */
	size_t count;
	size_t selected; /* with those that are moving already */
};

/* ---- operands ---- */

static int mover_read_disk(struct mover *mover, const char *name, bool excluded)
{
	Vx__Dm *dm = NULL;
	int error = plan_find_disk(mover->work, name, &dm);

	if (error != 0) {
		return error;
	}

	size_t index = record_index(mover->work->after, RECORD_DM, dm->rid);

	if (mover->named[index] || mover->excluded[index]) {
		return plan_say(mover->work, TWICE, name);
	}
	mover->named[index] = !excluded;
	mover->excluded[index] = excluded;
	mover->any_named |= !excluded;
	return 0;
}

static int mover_read_disks(struct mover *mover, bool skip_volumes)
{
	const Vx__Request *request = mover->work->request;
	int error = 0;

	for (size_t i = 1; i < request->n_operand && error == 0; i++) {
		const char *word = request->operand[i];
		bool excluded = word[0] == '!';

		if (!skip_volumes || config_vol(mover->work->after, word) == NULL) {
			error = mover_read_disk(mover, excluded ? word + 1 : word, excluded);
		}
	}
	return error;
}

/* ---- one subdisk ---- */

static struct allocate_extent home_extent(const struct mover *mover, const Vx__Sd *sd)
{
	return (struct allocate_extent){ mover->home->rid, sd->orig_offset, sd->len };
}

static int mover_place(struct mover *mover, const Vx__Sd *sd, struct allocate_column *out_place)
{
	struct plan_work *work = mover->work;
	const Vx__Config *config = work->after;
	const Vx__Vol *vol = subdisk_volume(config, sd);
	struct allocate_subdisk want = { .sd = sd,
					 .columns_may_share = work->flags.force,
					 .leeway = LEEWAY_ANY_DOMAIN };
	char reason[VX_REASON_MAX];

	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];
		bool ordinary = !mover->excluded[i] && allocate_disk_is_ordinary(dm) &&
				plan_disk_by_id(work, dm->diskid) != NULL;

		want.allowed[i] = (mover->any_named ? mover->named[i] : ordinary) &&
				  plan_sector_fits(work, vol, dm);
	}
	if (allocate_subdisk(config, &want, out_place, reason) != 0) {
		return plan_say(work, MOVE_NO_SPACE, sd->name, vol->name, reason);
	}
	return 0;
}

static void subdisk_forget_origin(Vx__Sd *sd)
{
	proto_string_set(&sd->orig_disk, "");
	sd->orig_offset = 0;
}

static int mover_begin(struct mover *mover, const Vx__Sd *sd, const struct allocate_extent *to,
		       size_t count)
{
	Vx__Sd *piece[VX_SUBDISKS_MAX];
	int error = plan_move_subdisk(mover->work, sd, to, count, piece);

	for (size_t i = 0; error == 0 && mover->home != NULL && i < count; i++) {
		subdisk_forget_origin(piece[i]);
	}
	return error;
}

static int mover_move(struct mover *mover, Vx__Sd *sd)
{
	struct allocate_column place = { 0 };

	if (mover->home != NULL) {
		const struct allocate_extent home = home_extent(mover, sd);

		if (sd->dm_rid == home.dm_rid) {
			subdisk_forget_origin(sd);
			return 0;
		}
		if (plan_move_is_free(mover->work->after, &home)) {
			return mover_begin(mover, sd, &home, 1);
		}
		if (!mover->work->flags.force) {
			return plan_say(mover->work, MOVE_REFUSED, sd->name,
					"its original offset is not free (vxdg free); with -f it "
					"goes to another offset of that disk");
		}
	}

	int error = mover_place(mover, sd, &place);

	error = error == 0 ? mover_begin(mover, sd, place.extent, place.extent_count) : error;
	free(place.extent);
	return error;
}

/* ---- all subdisks ---- */

static Vx__Sd *subdisk_after(const struct mover *mover, const Vx__Sd *sd)
{
	return record_find(mover->work->after, RECORD_SD, sd->rid);
}

/* Large subdisks go first, because the small ones fit into what remains. */
static int subdisk_compare(const void *a, const void *b)
{
	const Vx__Sd *left = *(const Vx__Sd *const *)a;
	const Vx__Sd *right = *(const Vx__Sd *const *)b;

	if (left->len != right->len) {
		return left->len > right->len ? -1 : 1;
	}
	return left->rid < right->rid ? -1 : 1;
}

/* A subdisk whose original place is free goes before any other could take that place. */
static void mover_sort(struct mover *mover)
{
	size_t first = 0;

	for (size_t i = 0; mover->home != NULL && i < mover->count; i++) {
		const Vx__Sd *sd = mover->sd[i];
		const struct allocate_extent home = home_extent(mover, sd);

		if (plan_move_is_free(mover->work->after, &home)) {
			mover->sd[i] = mover->sd[first];
			mover->sd[first++] = sd;
		}
	}
	qsort((void *)(mover->sd + first), mover->count - first, sizeof(const Vx__Sd *),
	      subdisk_compare);
}

/* Skips the subdisks that are moving already, so that a repeated command waits for them. */
static int mover_select(struct mover *mover)
{
	const Vx__Config *config = mover->work->before;

	for_each_subdisk (sd, config) {
		if (!move_selects(mover->work->request, config, sd)) {
			continue;
		}
		mover->selected++;
		if (move_of_subdisk(config, sd) != NULL) {
			continue;
		}
		int error = plan_move_check(mover->work, subdisk_after(mover, sd));

		if (error != 0) {
			return error;
		}
		mover->sd[mover->count++] = sd;
	}
	return 0;
}

/* Attaches each failed plex that has got all of its new subdisks, and has no other failed disk. */
static int mover_attach_failed(struct mover *mover, size_t moved)
{
	struct plan_work *work = mover->work;
	int error = 0;

	for (size_t i = 0; i < moved && error == 0; i++) {
		Vx__Plex *plex = subdisk_plex(work->after, mover->sd[i]);
		bool ready = plex_is_detached(plex) && plex->since == 0 &&
			     !plex->detached_by_command && plan_disk_missed(work, plex) == NULL;

		for (size_t k = moved; ready && k < mover->count; k++) {
			ready = mover->sd[k]->plex_rid != plex->rid;
		}
		if (ready) {
			error = plan_plex_attach_one(work, plex_volume(work->after, plex), plex,
						     false);
		}
	}
	return error;
}

static int mover_move_all(struct mover *mover)
{
	struct plan_work *work = mover->work;
	size_t moved = 0;
	size_t added = 0;
	int error = 0;

	mover_sort(mover);
	while (error == 0 && moved < mover->count && added < VX_MOVE_SUBDISKS_MAX) {
		size_t had = work->after->n_sd;

		error = mover_move(mover, subdisk_after(mover, mover->sd[moved++]));
		added += work->after->n_sd > had ? work->after->n_sd - had : 1;
	}
	work->reply->moves_left = error == 0 ? (uint32_t)(mover->count - moved) : 0;
	return error == 0 ? mover_attach_failed(mover, moved) : error;
}

/* if_none says why nothing is selected, or is NULL if that counts as success. */
static int mover_run(struct mover *mover, const char *if_none)
{
	struct plan_work *work = mover->work;

	mover->sd = (const Vx__Sd **)record_alloc(work->before->n_sd + 1, sizeof(const Vx__Sd *));

	int error = mover_select(mover);

	if (error == 0 && mover->selected == 0 && if_none != NULL) {
		error = plan_say(work, MOVE_NOTHING, work->request->operand[0], if_none);
	}
	error = error == 0 ? mover_move_all(mover) : error;
	free((void *)mover->sd);
	return error;
}

/* ---- the verbs ---- */

int plan_evacuate(struct plan_work *work)
{
	struct mover mover = { .work = work };
	int error = mover_read_disk(&mover, work->request->operand[0], true);

	error = error == 0 ? mover_read_disks(&mover, true) : error;
	return error == 0 ? mover_run(&mover, NULL) : error;
}

int plan_volume_move(struct plan_work *work)
{
	struct mover mover = { .work = work };
	Vx__Vol *vol = NULL;
	int error = plan_find_volume(work, work->request->operand[0], &vol);

	error = error == 0 ? mover_read_disks(&mover, false) : error;
	return error == 0 ? mover_run(&mover, "it has no subdisk on a disk that is named as "
					      "'!DISK' (vxprint -ht)")
			  : error;
}

int plan_unrelocate(struct plan_work *work)
{
	const Vx__Request *request = work->request;
	struct mover mover = { .work = work };
	const char *home = work->flags.new_disk ?: request->operand[0];
	int error = mover_read_disk(&mover, home, false);

	mover.home = config_dm(work->after, home);
	return error == 0 ? mover_run(&mover, "no subdisk was relocated from that disk") : error;
}
