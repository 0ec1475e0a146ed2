// SPDX-License-Identifier: GPL-2.0-or-later
/* Begins the move of one subdisk (V82). */
#include "vxconfigd/plan/volume/plan_move.h"

#include <stdio.h>
#include <string.h>

#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/move_select.h"
#include "vxconfigd/plan/allocation/allocate_subdisk.h"
#include "vxconfigd/plan/allocation/mirror_rule.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/volume/plan_plex.h"

#define BLOCK_SECTORS (VX_BLOCK / VX_SECTOR)

/* Adds MOVE_REFUSED, with a reason that names one object. */
static int refuse(struct plan_work *work, const Vx__Sd *sd, const char *kind, const char *name,
		  const char *why)
{
	char reason[VX_REASON_MAX];

	snprintf(reason, sizeof(reason), "%s %s %s", kind, name, why);
	return plan_say(work, MOVE_REFUSED, sd->name, reason);
}

/* ---- the subdisk ---- */

static const char *plex_obstacle(const Vx__Plex *plex)
{
	if (plex->moves_for != 0) {
		return "is the target of another move: wait for its end (vxtask list)";
	}
	if (plex_is_attaching(plex)) {
		return "is being attached: wait for the end of that (vxtask list)";
	}
	if (!plex_is_enabled(plex) && !plex_is_detached_by_failure(plex)) {
		return "is detached, and a move would replace its data with the volume's: attach "
		       "it (vxplex att) or remove it (vxplex -o rm dis)";
	}
	return NULL;
}

static const char *volume_obstacle(const struct plan_work *work, const Vx__Vol *vol, bool is_log)
{
	if (!volume_is_started(vol)) {
		return "is not started (vxvol start)";
	}
	if (is_log && volume_needs_sync(vol)) {
		return "must be recovered before its log can move (vxrecover)";
	}
	for_each_plex_of (plex, work->after, vol) {
		if (plex_serves_reads(plex) && plan_disk_missed(work, plex) == NULL) {
			return NULL;
		}
	}
	return "has no up-to-date plex on accessible disks (vxdisk path)";
}

int plan_move_check(struct plan_work *work, const Vx__Sd *sd)
{
	const Vx__Plex *plex = subdisk_plex(work->after, sd);
	const Vx__Vol *vol = subdisk_volume(work->after, sd);

	if (plex == NULL) {
		return plan_say(work, MOVE_REFUSED, sd->name,
				"it belongs to no plex: remove it (vxedit rm)");
	}
	if (vol == NULL) {
		return refuse(work, sd, "plex", plex->name,
			      "belongs to no volume: attach it (vxplex att) or remove it "
			      "(vxplex -o rm dis)");
	}

	const char *why = volume_obstacle(work, vol, plex->is_log);

	if (why != NULL) {
		return refuse(work, sd, "volume", vol->name, why);
	}
	why = plex_obstacle(plex);
	if (why != NULL) {
		return refuse(work, sd, "plex", plex->name, why);
	}
	if (move_of_subdisk(work->after, sd) != NULL) {
		return plan_say(work, MOVE_REFUSED, sd->name,
				"it is being moved already (vxtask list)");
	}
	return 0;
}

/* ---- the targets ---- */

static bool extent_overlaps(const struct allocate_extent *extent, uint64_t dm_rid, uint64_t offset,
			    uint64_t len)
{
	return extent->dm_rid == dm_rid && extent->offset < offset + len &&
	       offset < extent->offset + extent->len;
}

bool plan_move_is_free(const Vx__Config *config, const struct allocate_extent *extent)
{
	const Vx__Dm *dm = config_dm_rid(config, extent->dm_rid);

	if (dm == NULL || extent->len == 0 || extent->len > dm->pub_len ||
	    extent->offset > dm->pub_len - extent->len) {
		return false;
	}
	for_each_subdisk_on (sd, config, dm) {
		if (extent_overlaps(extent, sd->dm_rid, sd->disk_offset, sd->len)) {
			return false;
		}
	}
	return true;
}

static const char *target_obstacle(const struct plan_work *work, const Vx__Sd *sd,
				   const struct allocate_extent *to, size_t index)
{
	const struct allocate_extent *extent = &to[index];
	const Vx__Dm *dm = config_dm_rid(work->after, extent->dm_rid);
	bool is_free = plan_move_is_free(work->after, extent);

	if (dm->removed || plan_disk_by_id(work, dm->diskid) == NULL) {
		return "is not accessible (vxdisk path)";
	}
	for (size_t i = 0; i < index; i++) {
		is_free &= !extent_overlaps(extent, to[i].dm_rid, to[i].offset, to[i].len);
	}
	if (!is_free) {
		return "has no free space at that offset (vxdg free)";
	}
	if (extent->offset % BLOCK_SECTORS != 0 ||
	    (extent->len != sd->len && extent->len % BLOCK_SECTORS != 0)) {
		return "would get a subdisk that is not aligned to 4 KiB";
	}
	return NULL;
}

static int targets_check(struct plan_work *work, const Vx__Plex *plex, const Vx__Sd *sd,
			 const struct allocate_extent *to, size_t count)
{
	const Vx__Config *config = work->after;
	const struct mirror_rule rule = mirror_rule_of_plex(config, plex, LEEWAY_ANY_DOMAIN);
	enum mirror_bar bar[VX_DISKS_MAX];
	uint64_t len = 0;

	mirror_rule_bars(config, &rule, bar);
	for (size_t i = 0; i < count; i++) {
		size_t disk = record_index(config, RECORD_DM, to[i].dm_rid);
		const char *why = bar[disk] != MIRROR_FREE
					  ? mirror_bar_text(bar[disk], plex->is_log)
					  : target_obstacle(work, sd, to, i);

		if (why != NULL) {
			return refuse(work, sd, "disk", config->dm[disk]->name, why);
		}
		len += to[i].len;
	}
	if (len != sd->len) {
		return plan_say(work, MOVE_REFUSED, sd->name,
				"the new subdisks must together be as long as it is");
	}
	if (count > (plex->is_log ? 1 : allocate_subdisk_pieces_max(config, sd))) {
		return refuse(work, sd, "plex", plex->name, "would have too many subdisks");
	}
	return 0;
}

/* ---- the temporary plex ---- */

/* The subdisks of a plex that move in the same transaction share one temporary plex. */
static Vx__Plex *temporary_find(const struct plan_work *work, const Vx__Plex *plex)
{
	for_each_plex (target, work->after) {
		if (target->moves_for == plex->rid && target->rid >= work->before->next_rid) {
			return target;
		}
	}
	return NULL;
}

static int temporary_add(struct plan_work *work, const Vx__Plex *plex, Vx__Plex **out_temporary)
{
	Vx__Vol *vol = plex_volume(work->after, plex);
	const struct plex_counts plexes = volume_plexes(work->after, vol);
	char name[VX_NAME_MAX + 1];

	if (plexes.data + plexes.moving + plexes.logs >= VX_PLEXES_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_PLEXES_MAX,
				"plexes of a volume, and a move needs one more");
	}
	plan_next_name(work->after, vol->name, name);

	Vx__Plex *temporary = config_plex_add(work->after, name);

	temporary->vol_rid = vol->rid;
	temporary->moves_for = plex->rid;
	temporary->is_log = plex->is_log;
	temporary->layout = plex->layout;
	temporary->columns = plex->columns;
	temporary->stripe_width = plex->stripe_width;
	temporary->len = plex->len;
	if (plex->is_log) {
		temporary->snapshot = plex->snapshot;
		plex_change(temporary, PLEX_START_LOG);
	} else {
		plex_attach(work->after, temporary, PLEX_ATTACH_NEW);
	}
	if (vol->region_len != 0) {
		/* V32. This also renews a log that was idle while the volume had one plex. */
		plan_add_log(work->plan, vol->rid, false);
	}
	plan_quiesce(work, vol->rid);
	*out_temporary = temporary;
	return plan_pace(work, vol);
}

/* A relocated subdisk remembers its first place until it is on that disk again. */
static void subdisks_add(struct plan_work *work, const Vx__Plex *plex, const Vx__Sd *sd,
			 const struct allocate_extent *to, size_t count, Vx__Sd **out_new)
{
	uint64_t done = 0;

	for (size_t i = 0; i < count; i++) {
		const Vx__Dm *dm = config_dm_rid(work->after, to[i].dm_rid);
		Vx__Sd *piece = plan_layout_add_subdisk(work, plex, sd->column,
							sd->plex_offset + done, &to[i]);

		if (sd->orig_disk[0] != '\0' && strcmp(sd->orig_disk, dm->name) != 0) {
			proto_string_set(&piece->orig_disk, sd->orig_disk);
			piece->orig_offset = sd->orig_offset + done;
		}
		plan_add_need_disk(work->plan, dm->diskid);
		done += piece->len;
		if (out_new != NULL) {
			out_new[i] = piece;
		}
	}
}

int plan_move_subdisk(struct plan_work *work, const Vx__Sd *sd, const struct allocate_extent *to,
		      size_t count, Vx__Sd **out_new)
{
	Vx__Plex *plex = subdisk_plex(work->after, sd);
	int error = plan_move_check(work, sd);

	error = error == 0 ? targets_check(work, plex, sd, to, count) : error;
	if (error != 0) {
		return error;
	}
	if (plex_is_detached_by_failure(plex)) {
		subdisks_add(work, plex, sd, to, count, out_new);
		config_remove(work->after, sd->rid);
		plex_end_tracking(plex, FULL_COPY_NEW_SUBDISKS);
		return 0;
	}

	Vx__Plex *temporary = temporary_find(work, plex);

	error = temporary == NULL ? temporary_add(work, plex, &temporary) : 0;
	if (error == 0) {
		subdisks_add(work, temporary, sd, to, count, out_new);
	}
	return error;
}
