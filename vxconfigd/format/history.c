// SPDX-License-Identifier: GPL-2.0-or-later
/* Whether a disk shares the history of its disk group. */
#include "vxconfigd/format/history.h"

#include <string.h>

#include "base/array.h"
#include "base/model/records.h"
#include "base/mutant.h"
#include "base/proto.h"

#define POSITION_UNKNOWN SIZE_MAX

static size_t fork_count(const Vx__History *history)
{
	return history != NULL ? history->n_fork : 0;
}

uint64_t history_id(const Vx__History *history)
{
	return fork_count(history) > 0 ? history->fork[history->n_fork - 1]->id : 0;
}

static bool has_config(const struct history_disk *disk)
{
	return disk->copy != NULL && disk->copy->epoch != 0;
}

/* ---- judging one disk ---- */

/* Returns how many forks of the history lead to the id. */
static size_t position_of_id(const Vx__History *history, uint64_t id)
{
	for (size_t i = 0; i < fork_count(history); i++) {
		if (history->fork[i]->id == id) {
			return i + 1;
		}
	}
	return id == 0 ? 0 : POSITION_UNKNOWN;
}

/* A label is written after the copy, and a disk that no longer holds a copy keeps its old one. */
static size_t position_of(const Vx__History *history, const struct history_disk *disk)
{
	size_t of_label = position_of_id(history, disk->history_id);
	size_t of_copy =
		has_config(disk) ? position_of_id(history, history_id(disk->copy->history)) : 0;

	return of_label > of_copy || (of_label != 0 && of_label == fork_count(history)) ? of_label
											: of_copy;
}

static bool copy_is_newer(const Vx__CopySummary *copy, uint64_t epoch, uint64_t seq)
{
	return copy->epoch > epoch || (copy->epoch == epoch && copy->seq > seq);
}

/* Returns true if the disk was missing at the fork, and its copy was not written elsewhere. */
static bool is_witness(const Vx__History *history, size_t index, const struct history_disk *disk)
{
	const Vx__Fork *fork = history->fork[index];
	size_t position = position_of(history, disk);

	return position != POSITION_UNKNOWN &&
	       texts_have(fork->holder, fork->n_holder, disk->diskid) &&
	       (position > index ||
		(has_config(disk) && !copy_is_newer(disk->copy, fork->base_epoch, fork->base_seq)));
}

static bool is_proven_behind(const Vx__History *history, size_t fork_index,
			     const struct history_disk *disks, size_t count, size_t index)
{
	const Vx__Fork *fork = history->fork[fork_index];
	size_t silent = fork->n_holder;

	for (size_t i = 0; i < count; i++) {
		silent -= silent > 0 && is_witness(history, fork_index, &disks[i]);
	}
	/* Half of the copies may be enough to go on (D22). */
	return is_witness(history, fork_index, &disks[index]) ||
	       (disks[index].copy != NULL && 2 * silent < fork->copies);
}

enum history_verdict history_judge(const Vx__History *history, const struct history_disk *disks,
				   size_t count, size_t index)
{
	const struct history_disk *disk = &disks[index];
	size_t position = position_of(history, disk);

	if (position == POSITION_UNKNOWN) {
		return HISTORY_DIVERGED;
	}
	for (size_t i = position; i < fork_count(history) && !LIFE_MUTANT(D39_NEWER); i++) {
		const Vx__Fork *fork = history->fork[i];

		/* This holds also for a disk that the other side has added since. */
		if (has_config(disk) &&
		    copy_is_newer(disk->copy, fork->base_epoch, fork->base_seq)) {
			return HISTORY_DIVERGED;
		}
		if (texts_have(fork->left_out, fork->n_left_out, disk->diskid)) {
			return is_proven_behind(history, i, disks, count, index) ? HISTORY_SHARED
										 : HISTORY_UNPROVEN;
		}
	}
	return HISTORY_SHARED;
}

bool history_has_left_out(const Vx__History *history, const char *diskid)
{
	for (size_t i = 0; i < fork_count(history); i++) {
		if (texts_have(history->fork[i]->left_out, history->fork[i]->n_left_out, diskid)) {
			return true;
		}
	}
	return false;
}

bool history_lacks_fork(const Vx__History *history, const char *diskid, uint64_t id)
{
	return !history_has_left_out(history, diskid) &&
	       position_of_id(history, id) == POSITION_UNKNOWN;
}

/* ---- choosing a side ---- */

static bool is_set_aside(const Vx__History *history, const char *diskid)
{
	for (size_t i = 0; i < fork_count(history); i++) {
		const Vx__Fork *fork = history->fork[i];

		if (fork->is_chosen && texts_have(fork->left_out, fork->n_left_out, diskid)) {
			return true;
		}
	}
	return false;
}

static bool history_fits(const Vx__History *history, const struct history_disk *disks, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (history_judge(history, disks, count, i) == HISTORY_DIVERGED &&
		    !is_set_aside(history, disks[i].diskid)) {
			return false;
		}
	}
	return true;
}

bool history_choose(const struct history_disk *disks, size_t count,
		    const Vx__CopySummary **out_copy)
{
	bool has_any = false;

	*out_copy = NULL;
	for (size_t i = 0; i < count; i++) {
		const Vx__CopySummary *copy = disks[i].copy;

		has_any |= has_config(&disks[i]);
		if (!has_config(&disks[i]) ||
		    (*out_copy != NULL &&
		     history_id((*out_copy)->history) == history_id(copy->history)) ||
		    !history_fits(copy->history, disks, count)) {
			continue;
		}
		if (*out_copy != NULL) {
			return false;
		}
		*out_copy = copy;
	}
	return *out_copy != NULL || !has_any;
}

const Vx__CopySummary *history_side(const struct history_disk *disks, size_t count, size_t index)
{
	const struct history_disk *disk = &disks[index];
	bool copy_leads = has_config(disk) &&
			  position_of_id(disk->copy->history, disk->history_id) != POSITION_UNKNOWN;
	uint64_t id = copy_leads ? history_id(disk->copy->history) : disk->history_id;
	const Vx__CopySummary *newest = NULL;

	for (size_t i = 0; i < count; i++) {
		if (has_config(&disks[i]) && history_id(disks[i].copy->history) == id &&
		    (newest == NULL || copy_is_newer(disks[i].copy, newest->epoch, newest->seq))) {
			newest = disks[i].copy;
		}
	}
	return newest;
}

/* ---- forking ---- */

static void history_append(Vx__Dg *dg, Vx__Fork *fork)
{
	Vx__History *history = dg->history ?: PROTO_NEW(vx__history, Vx__History);

	if (history->n_fork >= HISTORY_FORKS_MAX) {
		proto_free(history->fork[0]);
		history->n_fork--;
		memmove((void *)history->fork, (void *)(history->fork + 1),
			history->n_fork * sizeof(Vx__Fork *));
	}
	PROTO_ADD(history->fork, history->n_fork, fork);
	dg->history = history;
}

void history_fork(Vx__Config *config, const Vx__Fork *fork,
		  bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	Vx__Fork *added = proto_clone(fork);

	for_each_disk (dm, config) {
		added->copies += dm->nconfig;
		if (dm->removed || is_seen(ctx, dm->diskid)) {
			continue;
		}
		PROTO_ADD(added->left_out, added->n_left_out, proto_string(dm->diskid));
		if (dm->nconfig) {
			PROTO_ADD(added->holder, added->n_holder, proto_string(dm->diskid));
		}
	}
	if (added->is_chosen || (added->n_holder > 0 && 2 * added->n_holder >= added->copies)) {
		history_append(config->dg, added);
	} else {
		proto_free(added);
	}
}
