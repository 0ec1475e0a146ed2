// SPDX-License-Identifier: GPL-2.0-or-later
/* Plans for disks whose data can no longer be trusted: removed, replaced or relabelled ones. */
#include "vxconfigd/plan/disk/plan_replace.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "base/size.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/resume.h"
#include "vxconfigd/metadata/snapshot/since.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/plan/disk/plan_disk.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/work/plan_sector.h"

static void suspect_add(struct plan_work *work, const Vx__Dm *dm)
{
	for (size_t i = 0; i < work->suspect_count; i++) {
		if (work->suspect[i] == dm->rid) {
			return;
		}
	}
	work->suspect[work->suspect_count++] = dm->rid;
}

/* Returns a suspect disk that holds a part of the plex, or NULL. */
static const Vx__Dm *suspect_of(const struct plan_work *work, const Vx__Plex *plex)
{
	for_each_subdisk_of (sd, work->after, plex) {
		for (size_t k = 0; k < work->suspect_count; k++) {
			if (work->suspect[k] == sd->dm_rid) {
				return subdisk_disk(work->after, sd);
			}
		}
	}
	return NULL;
}

/* Returns an up-to-date plex that the master can access and that is not suspect, or NULL. */
static const Vx__Plex *survivor_of(const struct plan_work *work, const Vx__Vol *vol)
{
	for_each_plex_of (plex, work->after, vol) {
		if (plex_is_current(vol, plex) && suspect_of(work, plex) == NULL &&
		    plan_disk_missed(work, plex) == NULL) {
			return plex;
		}
	}
	return NULL;
}

static void plex_fail(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex)
{
	if (plex_is_enabled(plex)) {
		plan_quiesce(work, vol->rid);
	}
	losses_detach(work->after, plex);
	plex_stays(plex);
}

static void volume_stop_by_force(struct plan_work *work, Vx__Vol *vol)
{
	plan_quiesce(work, vol->rid);
	plan_quiesce(work, vol->upper_rid);
	pace_clear(vol);
	verify_clear(vol);
	losses_stop(work->after, vol);
}

static int plex_lose(struct plan_work *work, Vx__Plex *plex, const Vx__Dm *dm)
{
	Vx__Vol *vol = plex_volume(work->after, plex);
	bool force = work->flags.force;

	if (vol == NULL) {
		if (!force && !plex->is_log && plex_is_stale(plex)) {
			return plan_say(work, DISK_LOOSE_PLEX, dm->name, plex->name,
					plan_group_name(work), plex->name);
		}
		plex_change(plex, PLEX_MARK_LOST);
		return 0;
	}
	if (plex_is_current(vol, plex) && !force) {
		const Vx__Plex *survivor = survivor_of(work, vol);

		if (survivor == NULL) {
			return plan_say(work, DISK_LAST_COPY, dm->name, vol->name, plex->name);
		}
		plan_need_plex(work, survivor);
	} else if (plex_is_current(vol, plex) && volume_others(work->after, vol, plex) == 0) {
		volume_stop_by_force(work, vol);
	}
	plex_fail(work, vol, plex);
	return 0;
}

/* D32: every plex on the suspect disks fails, and the configuration copies move elsewhere. */
static int suspects_lose(struct plan_work *work)
{
	Vx__Config *config = work->after;

	for_each_plex (plex, config) {
		const Vx__Dm *dm = suspect_of(work, plex);
		int error = dm != NULL ? plex_lose(work, plex, dm) : 0;

		if (error != 0) {
			return error;
		}
	}
	plan_disk_place_copies(work);
	for_each_disk (dm, config) {
		if (dm->nconfig) {
			return 0;
		}
	}
	return plan_say(work, DISK_LAST, work->request->operand[0], plan_group_name(work),
			plan_group_name(work));
}

static int remove_one(struct plan_work *work, const char *name)
{
	char placeholder[DISK_ID_SIZE];
	Vx__Dm *dm = NULL;
	int error = plan_find_disk(work, name, &dm);

	if (error != 0) {
		return error;
	}
	if (dm->removed) {
		return plan_say(work, DISK_REMOVED, name, plan_group_name(work), name);
	}
	if (plan_disk_by_id(work, dm->diskid) != NULL) {
		plan_add_label(work->plan, dm->diskid);
	}
	/* No label has this id, so no code can take a device for the disk. */
	snprintf(placeholder, sizeof(placeholder), "removed.%" PRIu64 ".%.32s", dm->rid,
		 dm->diskid);
	proto_string_set(&dm->diskid, placeholder);
	dm->removed = true;
	dm->failing = false;
	proto_string_set(&dm->failing_reason, "");
	dm->nconfig = false;
	suspect_add(work, dm);
	return 0;
}

int plan_replace_remove(struct plan_work *work)
{
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		error = remove_one(work, work->request->operand[i]);
	}
	work->plan->label_clear = true;
	return error == 0 ? suspects_lose(work) : error;
}

/* Checks that the subdisks fit on the new disk, which the record describes already. */
static int add_check_fit(struct plan_work *work, const Vx__Dm *dm, const char *device)
{
	const Vx__Sd *last = plan_disk_last_subdisk(work->after, dm);

	if (last != NULL && last->disk_offset + last->len > dm->pub_len) {
		return plan_say(work, DISK_TOO_SMALL, device, size_format_exact(dm->pub_len).text,
				dm->name, size_format_exact(last->disk_offset + last->len).text);
	}
	for_each_subdisk_on (sd, work->after, dm) {
		if (!plan_sector_fits(work, subdisk_volume(work->after, sd), dm)) {
			plan_sector_explain(work);
			return -VX_E_INVAL;
		}
	}
	return 0;
}

static int add_find_record(struct plan_work *work, const char *name, Vx__Dm **out_dm)
{
	int error = plan_find_disk(work, name, out_dm);
	const Vx__DiskInfo *old = error == 0 ? plan_disk_by_id(work, (*out_dm)->diskid) : NULL;

	if (old != NULL && config_dm_disk(work->before, old->diskid) == NULL) {
		return plan_say(work, TWICE, name);
	}
	if (old != NULL) {
		return plan_say(work, DISK_PRESENT, name, old->device, work->env->node,
				plan_group_name(work), name);
	}
	return error;
}

static int add_one(struct plan_work *work, size_t index)
{
	const char *operand = work->request->operand[index];
	const char *equals = strchr(operand, '=');
	const char *device = equals != NULL ? equals + 1 : operand;
	const Vx__DiskInfo *disk = NULL;
	char name[VX_NAME_MAX + 2]; /* a name that is too long must not match a shorter one */
	Vx__Dm *dm = NULL;

	snprintf(name, sizeof(name), "%.*s", (int)strcspn(operand, "="), operand);

	int error = add_find_record(work, name, &dm);

	error = error == 0 ? plan_disk_find_free(work, index, device, &disk) : error;
	if (error != 0) {
		return error;
	}
	dm->removed = false;
	dm->nconfig = false;
	plan_disk_take(work, dm, disk);
	suspect_add(work, dm);
	return add_check_fit(work, dm, device);
}

/* Returns true if the administrator must choose a plex, and one on other disks has data. */
static bool volume_has_choice(struct plan_work *work, const Vx__Vol *vol)
{
	bool has_older = false;

	for_each_plex_of (plex, work->after, vol) {
		has_older |= suspect_of(work, plex) == NULL &&
			     plex_content(vol, plex) == PLEX_HOLDS_OLDER;
	}
	return has_older && volume_plexes(work->after, vol).current == 0;
}

/* D32: a plex on a new disk must not be chosen, or it would overwrite the one with the data. */
static void add_mark_mixtures(struct plan_work *work)
{
	for_each_plex (plex, work->after) {
		const Vx__Vol *vol = plex_volume(work->after, plex);

		if (vol != NULL && !plex->is_log && suspect_of(work, plex) != NULL) {
			plex->mixture |= volume_has_choice(work, vol);
		}
	}
}

int plan_replace_add(struct plan_work *work)
{
	int error = 0;

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		error = add_one(work, i);
	}
	error = error == 0 ? suspects_lose(work) : error;
	add_mark_mixtures(work);
	return error;
}

/* D34: nothing tells how far the overwrite went, so an intact mirror is preferred. */
static void flush_plex(struct plan_work *work, Vx__Plex *plex)
{
	const Vx__Vol *vol = plex_volume(work->after, plex);

	if (vol == NULL) {
		return;
	}
	if (!plex_is_current(vol, plex) || survivor_of(work, vol) != NULL) {
		plex_fail(work, vol, plex);
		return;
	}
	plex->attach = work->after->next_rid++; /* D25: the new label has no close generation */
	plan_quiesce(work, vol->rid);
	plan_warn(work,
		  "volume %s has no other up-to-date plex than on restored disks: check its "
		  "data if more than the private region of disk %s was overwritten%s",
		  vol->name, suspect_of(work, plex)->name,
		  volume_others(work->after, vol, plex) > 0
			  ? ", and compare its mirrors (vxvol verify)"
			  : "");
}

/* The operands are the disks whose lost labels were just restored. */
int plan_replace_flush(struct plan_work *work)
{
	for (size_t i = 0; i < work->request->n_operand; i++) {
		Vx__Dm *dm = NULL;
		int error = plan_find_disk(work, work->request->operand[i], &dm);

		if (error != 0) {
			return error;
		}
		suspect_add(work, dm);
		plan_add_need_disk(work->plan, dm->diskid);
	}
	for_each_plex (plex, work->after) {
		if (suspect_of(work, plex) != NULL) {
			flush_plex(work, plex);
		}
	}
	for_each_disk (dm, work->after) {
		if (plan_disk_by_id(work, dm->diskid) != NULL) {
			plan_add_label(work->plan, dm->diskid);
		}
	}
	plan_disk_place_copies(work);
	work->plan->flush = true;
	return 0;
}

struct plan *plan_replace_checkpoint(const Vx__Config *config)
{
	struct plan *plan = record_alloc(1, sizeof(*plan));

	plan->kind = VX__TXN_KIND__TXN_CHANGE;
	plan->delta = config_diff(config, config);
	plan->flush = true;
	return plan;
}

static void generations_end(struct plan_work *work, Vx__Plex *plex)
{
	Vx__Vol *vol = plex_volume(work->after, plex);

	if (suspect_of(work, plex) == NULL) {
		return;
	}
	plex_end_tracking(plex, FULL_COPY_REPLACED_DISK);
	if (vol != NULL) {
		resume_forget(work->after, vol);
	}
	/* The volume's data may have changed behind its log, which its snapshots rely on too. */
	if (vol != NULL && !plex->is_log && survivor_of(work, vol) == NULL) {
		maps_end(vol);
		instant_lose(work->after, vol);
		vol->since = 0;
		vol->since_epoch = vol->zeroing != 0 ? vol->since_epoch : 0; /* V91 */
	}
}

void plan_replace_finish(struct plan_work *work)
{
	if (work->suspect_count == 0) {
		return;
	}
	for_each_plex (plex, work->after) {
		assert(plex != NULL);
		generations_end(work, plex);
	}
	since_follow(work->after, work->after); /* ends the generations that no plex needs now */
}
