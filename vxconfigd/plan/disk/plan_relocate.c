// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Hot relocation (V81). A plex is rebuilt as a whole or not at all, and only while another plex
 * holds all of its volume on usable disks. So the subdisks that it gives up never have the only
 * copy of any data.
 */
#include "vxconfigd/plan/disk/plan_relocate.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/errors.h"
#include "base/mutant.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/moves.h"
#include "vxconfigd/plan/allocation/allocate_subdisk.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/work/plan_end.h"
#include "vxconfigd/plan/work/plan_sector.h"

/* If space is short, it goes to the plexes in this order. */
enum urgency { URGENCY_ONE_COPY_LEFT, URGENCY_MIRROR, URGENCY_LOG, URGENCIES };

struct relocation {
	struct plan_work work;
	const struct relocate_disks *disks;
	struct relocate_result *result;
	size_t new_subdisks;
};

static bool disk_has_failed(const struct relocation *relocation, uint64_t dm_rid)
{
	for (size_t i = 0; i < relocation->disks->failed_count; i++) {
		if (relocation->disks->failed_rid[i] == dm_rid) {
			const Vx__Dm *dm = config_dm_rid(relocation->work.after, dm_rid);

			return dm != NULL && !dm->removed; /* A removed disk awaits another. */
		}
	}
	return false;
}

static bool disk_is_usable(const struct relocation *relocation, const Vx__Dm *dm)
{
	/* A failing disk can still be the source of another plex. */
	return !dm->removed && (dm->failing || !disk_has_failed(relocation, dm->rid)) &&
	       relocation->disks->is_usable(relocation->disks->ctx, dm->diskid);
}

/* Returns a disk of the plex that is not usable, or NULL. */
static const Vx__Dm *plex_unusable_disk(const struct relocation *relocation, const Vx__Plex *plex,
					bool skip_failed)
{
	const Vx__Config *config = relocation->work.after;

	for_each_subdisk_of (sd, config, plex) {
		const Vx__Dm *dm = subdisk_disk(config, sd);

		if (!(skip_failed && disk_has_failed(relocation, dm->rid)) &&
		    !disk_is_usable(relocation, dm)) {
			return dm;
		}
	}
	return NULL;
}

static bool volume_has_source(const struct relocation *relocation, const Vx__Vol *vol)
{
	const Vx__Config *config = relocation->work.after;

	for_each_plex_of (plex, config, vol) {
		if (plex_serves_reads(plex) &&
		    plex_unusable_disk(relocation, plex, false) == NULL) {
			return true;
		}
	}
	return false;
}

static bool plex_is_moving(const Vx__Config *config, const Vx__Plex *plex)
{
	for_each_plex (target, config) {
		if (target != plex && move_owner_rid(target) == plex->rid &&
		    plex_is_enabled(target)) {
			return true;
		}
	}
	return false;
}

/* Returns why the plex cannot be rebuilt now, or NULL. */
static const char *plex_obstacle(const struct relocation *relocation, const Vx__Vol *vol,
				 const Vx__Plex *plex)
{
	if (!volume_is_started(vol)) {
		return "the volume is not started";
	}
	if (!volume_has_source(relocation, vol)) {
		return "the volume has no up-to-date plex on disks that all nodes can access";
	}
	if (!plex_is_detached(plex)) {
		return "it is not detached yet";
	}
	if (plex->detached_by_command) {
		return "an administrator has detached it";
	}
	if (plex_is_moving(relocation->work.after, plex)) {
		return "it is being moved";
	}
	if (plex_unusable_disk(relocation, plex, true) != NULL) {
		return "another of its disks is not accessible to all nodes";
	}
	return NULL;
}

static int subdisk_try(struct relocation *relocation, const Vx__Sd *sd, enum mirror_leeway leeway,
		       bool only_spares, struct allocate_column *out_place, char *out_reason)
{
	const Vx__Config *config = relocation->work.after;
	const Vx__Vol *vol = subdisk_volume(config, sd);
	struct allocate_subdisk want = { .sd = sd, .columns_may_share = true, .leeway = leeway };

	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];

		want.allowed[i] = (dm->spare || !only_spares) && !dm->nohotuse && !dm->reserve &&
				  !dm->failing && disk_is_usable(relocation, dm) &&
				  plan_sector_fits(&relocation->work, vol, dm);
	}
	return allocate_subdisk(config, &want, out_place, out_reason);
}

/* V192: nobody would read a warning, so the master never breaks an implied rule by itself. */
static bool subdisk_place(struct relocation *relocation, const Vx__Sd *sd,
			  struct allocate_column *out_place, char *out_reason)
{
	const enum mirror_leeway most =
		LIFE_MUTANT(V192_RELOCATE) ? LEEWAY_ANY_DOMAIN : LEEWAY_FREE_DOMAINS;

	for (enum mirror_leeway leeway = LEEWAY_OWN_DOMAIN; leeway <= most; leeway++) {
		if (subdisk_try(relocation, sd, leeway, true, out_place, out_reason) == 0 ||
		    subdisk_try(relocation, sd, leeway, false, out_place, out_reason) == 0) {
			return true;
		}
	}
	return false;
}

/* Adds the subdisks that replace sd. They remember its first place, also after several failures. */
static int subdisk_rebuild(struct relocation *relocation, const Vx__Plex *plex, const Vx__Sd *sd,
			   char *out_reason)
{
	Vx__Config *config = relocation->work.after;
	bool again = sd->orig_disk[0] != '\0';
	struct allocate_column place;
	uint64_t done = 0;

	if (!subdisk_place(relocation, sd, &place, out_reason)) {
		return -VX_E_NOSPACE;
	}
	for (size_t i = 0; i < place.extent_count; i++) {
		Vx__Sd *piece = plan_layout_add_subdisk(&relocation->work, plex, sd->column,
							sd->plex_offset + done, &place.extent[i]);

		proto_string_set(&piece->orig_disk,
				 again ? sd->orig_disk : subdisk_disk(config, sd)->name);
		piece->orig_offset = (again ? sd->orig_offset : sd->disk_offset) + done;
		done += piece->len;
	}
	free(place.extent);
	return 0;
}

/* Replaces all subdisks of the plex that lie on failed disks, or none. */
static int plex_rebuild(struct relocation *relocation, const Vx__Plex *plex, char *out_reason)
{
	Vx__Config *config = relocation->work.after;
	size_t old_count = config->n_sd;
	int error = 0;

	for (size_t i = 0; i < old_count && error == 0; i++) {
		const Vx__Sd *sd = config->sd[i];

		if (sd->plex_rid == plex->rid && disk_has_failed(relocation, sd->dm_rid)) {
			error = subdisk_rebuild(relocation, plex, sd, out_reason);
		}
	}
	while (error != 0 && config->n_sd > old_count) {
		config_remove(config, config->sd[config->n_sd - 1]->rid);
	}
	relocation->new_subdisks += config->n_sd - old_count;
	for (size_t i = config->n_sd; i > 0 && error == 0; i--) {
		const Vx__Sd *sd = config->sd[i - 1];

		if (sd->plex_rid == plex->rid && disk_has_failed(relocation, sd->dm_rid)) {
			config_remove(config, sd->rid);
		} else if (sd->plex_rid == plex->rid) {
			plan_add_need_disk(relocation->work.plan, subdisk_disk(config, sd)->diskid);
		}
	}
	return error;
}

static void plex_relocate(struct relocation *relocation, Vx__Plex *plex)
{
	struct relocate_result *result = relocation->result;
	Vx__Vol *vol = plex_volume(relocation->work.after, plex);
	char shortage[VX_REASON_MAX];

	if (relocation->new_subdisks >= VX_MOVE_SUBDISKS_MAX) {
		result->more = true;
		result->left++;
		return;
	}

	const char *why = plex_obstacle(relocation, vol, plex);

	if (why == NULL && plex_rebuild(relocation, plex, shortage) != 0) {
		why = shortage;
	}
	if (why != NULL) {
		if (result->left++ == 0) {
			snprintf(result->reason, sizeof(result->reason),
				 "plex %s of volume %s: %.400s", plex->name, vol->name, why);
		}
		return;
	}
	plex_end_tracking(plex, FULL_COPY_NEW_SUBDISKS);
	plex->mixture = true; /* V153: its site may keep it detached for now. */
	(void)plan_plex_attach_one(&relocation->work, vol, plex, false);
	result->relocated++;
}

static enum urgency plex_urgency(const Vx__Config *config, const Vx__Plex *plex)
{
	if (plex->is_log) {
		return URGENCY_LOG;
	}
	return volume_others(config, plex_volume(config, plex), plex) > 1 ? URGENCY_MIRROR
									  : URGENCY_ONE_COPY_LEFT;
}

/* Snapshot mirrors and temporary plexes add no redundancy, so they are not rebuilt. */
static bool plex_is_mirror_or_log(const Vx__Plex *plex)
{
	return plex->vol_rid != 0 && move_owner_rid(plex) == plex->rid && !plex->leaves &&
	       (plex->is_log || !plex->snapshot);
}

static void relocate_all(struct relocation *relocation)
{
	const Vx__Config *config = relocation->work.after;
	bool *is_hit = record_alloc(config->n_plex + 1, sizeof(*is_hit));

	for_each_subdisk (sd, config) {
		const Vx__Dm *dm = subdisk_disk(config, sd);
		size_t plex = record_index(config, RECORD_PLEX, sd->plex_rid);

		/* A plex that still works stays on a failing disk. */
		is_hit[plex] |=
			disk_has_failed(relocation, dm->rid) && plex < config->n_plex &&
			(!disk_is_usable(relocation, dm) || plex_is_iofail(config->plex[plex]));
	}
	for (enum urgency urgency = 0; urgency < URGENCIES; urgency++) {
		for (size_t i = 0; i < config->n_plex; i++) {
			if (is_hit[i] && plex_is_mirror_or_log(config->plex[i]) &&
			    plex_urgency(config, config->plex[i]) == urgency) {
				plex_relocate(relocation, config->plex[i]);
			}
		}
	}
	free(is_hit);
}

static bool relocation_is_valid(struct relocation *relocation)
{
	struct plan_work *work = &relocation->work;

	if (relocation->result->relocated == 0 || plan_sector_finish(work) != 0 ||
	    config_check(work->after, relocation->result->reason) != 0) {
		relocation->result->left += relocation->result->relocated;
		relocation->result->relocated = 0;
		relocation->result->more = false;
		return false;
	}
	return true;
}

int plan_relocate(const Vx__Config *config, const struct plan_env *env,
		  const struct relocate_disks *disks, struct plan **out_plan,
		  struct relocate_result *out_result)
{
	struct relocation relocation = {
		.work = plan_automatic_begin(config, env),
		.disks = disks,
		.result = out_result,
	};

	*out_result = (struct relocate_result){ 0 };
	setback_distrust(&env->setback, relocation.work.after);
	relocate_all(&relocation);
	return plan_automatic_end(&relocation.work, relocation_is_valid(&relocation), out_plan);
}
