// SPDX-License-Identifier: GPL-2.0-or-later
/* V160: the steps of a relayout. Each one follows from the goal and from the volume's plexes. */
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/api/failing_reason.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/relayout.h"
#include "vxconfigd/plan/allocation/mirror_rule.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/volume/plan_relayout.h"
#include "vxconfigd/plan/work/plan_sector.h"

#define FAILURES_MAX 3

/* ---- a new mirror (V161) ---- */

static bool relayout_allows(const Vx__Relayout *relayout, const Vx__Dm *dm)
{
	for (size_t i = 0; i < relayout->n_disk; i++) {
		if (strcmp(relayout->disk[i], dm->diskid) == 0) {
			return !dm->removed &&
			       failing_reason_of(dm) < VX__FAILING_REASON__FAILING_ERRORS;
		}
	}
	return relayout->n_disk == 0 && allocate_disk_is_ordinary(dm);
}

/* A copy within a disk is slow, and a snapshot is lost together with what shares its disk (V94). */
enum reach { ONLY_OTHER_DISKS, ALSO_OLD_DISKS, ALSO_SNAPSHOT_DISKS, REACHES };

static void layout_choose_disks(struct plan_work *work, const Vx__Vol *vol, const Vx__Plex *old,
				enum mirror_leeway leeway, enum reach reach, struct layout *layout)
{
	const Vx__Config *config = work->after;
	struct mirror_rule rule = mirror_rule_of_plex(config, old, leeway);
	const Vx__Vol *relative[VX_DISKS_MAX];
	enum mirror_bar bar[VX_DISKS_MAX];

	rule.vol_rid = layout->vol_rid;
	snapshot_relatives(config, vol, relative);
	mirror_rule_bars(config, &rule, bar);
	layout->disk_count = 0;
	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];

		if (bar[i] == MIRROR_FREE && relayout_allows(vol->relayout, dm) &&
		    plan_disk_by_id(work, dm->diskid) != NULL && plan_sector_fits(work, vol, dm) &&
		    (reach >= ALSO_OLD_DISKS || !plex_uses_disk(config, old, dm)) &&
		    (reach >= ALSO_SNAPSHOT_DISKS || relative[i] == NULL)) {
			layout->disk[layout->disk_count++] = dm->rid;
		}
	}
}

static struct allocation *successor_place(struct plan_work *work, const Vx__Vol *vol,
					  const Vx__Plex *old, char *out_reason)
{
	struct layout layout = { .mirrors = 1,
				 .columns = vol->relayout->to->columns,
				 .stripe_width = vol->relayout->to->stripe_width,
				 .vol_rid = LIFE_MUTANT(V161_APART) ? 0 : vol->rid,
				 .replaced_rid = old->rid };
	struct allocation *allocation = NULL;

	snprintf(out_reason, VX_REASON_MAX, "there is no such disk");
	for (enum mirror_leeway leeway = LEEWAY_OWN_DOMAIN; leeway <= LEEWAY_ANY_DOMAIN; leeway++) {
		for (enum reach reach = ONLY_OTHER_DISKS; reach < REACHES; reach++) {
			layout_choose_disks(work, vol, old, leeway, reach, &layout);
			if (layout.disk_count > 0 &&
			    plan_layout_place(work->after, &layout, vol->len, &allocation,
					      out_reason) == 0) {
				return allocation;
			}
		}
	}
	return NULL;
}

static int mirror_replace(struct plan_work *work, Vx__Vol *vol, const Vx__Plex *old)
{
	const Vx__Relayout *relayout = vol->relayout;
	const struct plex_counts plexes = volume_plexes(work->after, vol);
	char reason[VX_REASON_MAX];

	if (plexes.data + plexes.logs >= VX_PLEXES_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_PLEXES_MAX,
				"plexes of a volume");
	}
	struct allocation *allocation = successor_place(work, vol, old, reason);

	if (allocation == NULL) {
		return plan_say(work, RELAYOUT_ROOM, vol->name, old->name,
				(unsigned long long)vol->len, relayout->to->columns, reason);
	}
	Vx__Plex *target =
		plan_layout_add_plex(work, vol, relayout->to->stripe_width, &allocation->plex[0]);

	allocation_free(allocation);
	target->relayout_of = target->replaces = old->rid;
	target->remove_replaced = true;
	plan_attach_new(work, vol, target);
	vol->sync_slow_ms = relayout->slow_ms;
	vol->sync_io_len = relayout->io_len;
	proto_string_set(&vol->sync_tag, relayout->tag);
	return 0;
}

/* ---- the choice of the step ---- */

/* A relayout waits for the repair of a mirror, which needs the free space more. */
static int check_mirrors(struct plan_work *work, const Vx__Vol *vol)
{
	for_each_plex (plex, work->after) {
		const Vx__Vol *part = plex_volume(work->after, plex);

		if (part == NULL || (part != vol && part->upper_rid != vol->rid) || plex->is_log) {
			continue;
		}
		if (plex_is_attaching(plex)) {
			return plan_say(work, RELAYOUT_PLEX, vol->name, plex->name,
					"is being copied; wait for that (vxtask list)");
		}
		if (plex_role(plex) != PLEX_IS_MIRROR) {
			continue;
		}
		if (!plex_is_current(part, plex)) {
			return plan_say(
				work, RELAYOUT_PLEX, vol->name, plex->name,
				plex_detached_site(work->after, plex) != NO_SITE
					? "is at a detached site (vxstatus)"
					: "is not up to date; attach it (vxrecover), or remove it");
		}
		if (plan_disk_missed(work, plex) != NULL) {
			return plan_say(work, RELAYOUT_PLEX, vol->name, plex->name,
					"is on a disk that the master cannot access");
		}
	}
	return 0;
}

int plan_relayout_advance(struct plan_work *work, Vx__Vol *vol)
{
	if (volume_has_geometry(work->after, vol, vol->relayout->to)) {
		return 0;
	}
	const Vx__Plex *mismatch = volume_mismatch(work->after, vol, vol->relayout->to);
	int error = check_mirrors(work, vol);

	if (error != 0) {
		return error;
	}
	return vol->layered || mismatch == NULL ? plan_layers_convert(work, vol)
						: mirror_replace(work, vol, mismatch);
}

void plan_relayout_drop_target(struct plan_work *work, Vx__Vol *vol)
{
	Vx__Plex *target = relayout_target(work->after, vol);

	if (target != NULL) {
		plex_dissociate(work->after, target, NULL);
		config_plex_remove(work->after, target->rid);
		plan_quiesce(work, vol->rid);
		pace_clear(vol);
	}
}

static bool plexes_fail_together(const Vx__Config *config, const Vx__Plex *one,
				 const Vx__Plex *other, const char *tag)
{
	for_each_subdisk_of (sd, config, one) {
		const Vx__Dm *own = subdisk_disk(config, sd);

		for_each_disk (dm, config) {
			if ((dm == own || (tag[0] != '\0' && disk_tag_is_shared(dm, own, tag))) &&
			    plex_uses_disk(config, other, dm)) {
				return true;
			}
		}
	}
	return false;
}

int plan_relayout_give_way(struct plan_work *work, Vx__Vol *vol, const Vx__Plex *plex)
{
	const Vx__Plex *target = relayout_target(work->after, vol);

	if (target == NULL || target == plex || target->relayout_of == plex->rid || plex->is_log ||
	    config_plex_rid(work->before, plex->rid)->vol_rid != 0 ||
	    !plexes_fail_together(work->after, plex, target,
				  domain_rule_of(work->after, vol).tag)) {
		return 0;
	}
	plan_warn(work,
		  "the new mirror of volume %s would fail together with plex %s, so the relayout "
		  "begins its copy again",
		  vol->name, plex->name);
	plan_relayout_drop_target(work, vol);
	return volume_is_started(vol) ? plan_pace(work, vol) : 0;
}

int plan_relayout_step(struct plan_work *work)
{
	Vx__Vol *vol = NULL;
	int error = plan_find_whole(work, work->request->operand[0], &vol);

	if (error != 0 || !relayout_is_due(work->before, config_vol_rid(work->before, vol->rid))) {
		return error;
	}
	Vx__Relayout *relayout = vol->relayout;
	const Vx__Plex *target = relayout_target(work->after, vol);

	proto_string_set(&relayout->obstacle, "");
	if (target == NULL) {
		return plan_relayout_advance(work, vol);
	}
	/* The space of a failed mirror is free only after this transaction (V54). */
	relayout->failures += plex_is_iofail(target);
	if (relayout->failures >= FAILURES_MAX) {
		relayout->is_stopped = true;
		proto_string_set(&relayout->obstacle, "the disks of three new mirrors have failed");
	}
	plan_relayout_drop_target(work, vol);
	return 0;
}

/* ---- the rehearsal ---- */

static uint64_t used_sectors(const Vx__Config *config)
{
	uint64_t sectors = 0;

	for_each_subdisk (sd, config) {
		sectors += sd->len;
	}
	return sectors;
}

/* The rehearsal drops its plan, so the guard (V93) gets none to add disks or warnings to. */
static int rehearse_step(struct plan_work *trial, Vx__Vol *vol)
{
	const struct setback none = { 0 };
	Vx__Config *before = proto_clone(trial->after);
	struct plan_work check = *trial;

	check.before = before;
	check.plan = NULL;
	trial->plan = record_alloc(1, sizeof(*trial->plan));

	int error = plan_relayout_advance(trial, vol) ?: trial->guard(&check, &none, 0);

	plan_free(trial->plan);
	proto_free(before);
	return error;
}

int plan_relayout_rehearse(const struct plan_work *work, const Vx__Vol *vol, uint64_t *out_peak,
			   unsigned int *out_copies)
{
	struct plan_work trial = *work;
	const uint64_t present = used_sectors(work->after);
	uint64_t most = present;
	int error = 0;

	trial.after = proto_clone(work->after);
	*out_copies = 0;

	Vx__Vol *copy = config_vol_rid(trial.after, vol->rid);

	while (error == 0 && !volume_has_geometry(trial.after, copy, copy->relayout->to)) {
		error = rehearse_step(&trial, copy);

		Vx__Plex *target = relayout_target(trial.after, copy);
		const uint64_t used = used_sectors(trial.after);

		most = MAX(most, used);
		if (error == 0 && target != NULL) {
			plex_attach_end(trial.after, target);
			++*out_copies;
		}
	}
	if (error == 0) {
		plan_warn_shared_disk(&trial, work->after, copy);
		plan_warn_common_domains(&trial, work->before);
	}
	*out_peak = most - present;
	proto_free(trial.after);
	return error;
}
