// SPDX-License-Identifier: GPL-2.0-or-later
/* Plans that attach failed plexes again, and those that record what this relies on. */
#include "vxconfigd/plan/disk/plan_reattach.h"

#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/volume/plan_site.h"
#include "vxconfigd/plan/work/plan_end.h"

/* Returns true, and a reason in out_why (VX_REASON_MAX), if the plex cannot be attached now. */
static bool plex_is_blocked(const struct plan_work *work, const Vx__Plex *plex, char *out_why)
{
	const Vx__Vol *vol = plex_volume(work->after, plex);
	const Vx__Dm *missed = plan_disk_missed(work, plex);

	if (missed != NULL) {
		snprintf(
			out_why, VX_REASON_MAX,
			"node %s cannot access disk %s (vxdisk path --nodes shows which nodes can)",
			work->env->node, missed->name);
	} else if (!volume_is_started(vol)) {
		snprintf(out_why, VX_REASON_MAX,
			 "volume %s is not started (vxrecover -g %s -s %s starts and recovers it)",
			 vol->name, plan_group_name(work), vol->name);
	} else if (!plan_volume_has_source(work, vol)) {
		snprintf(out_why, VX_REASON_MAX,
			 "node %s cannot access any up-to-date plex of volume %s; try again when "
			 "one is back",
			 work->env->node, vol->name);
	} else {
		return plan_site_holds(work, plex, out_why);
	}
	return true;
}

static int plex_reattach(struct plan_work *work, Vx__Plex *plex)
{
	return plan_plex_attach_one(work, plex_volume(work->after, plex), plex, false);
}

/* ---- vxreattach ---- */

/* An operand is a disk media name, or the name of a device on the master. */
static const Vx__Dm *operand_disk(const struct plan_work *work, const char *name)
{
	if (config_dm(work->after, name) != NULL) {
		return config_dm(work->after, name);
	}
	for_each_disk (dm, work->after) {
		const Vx__DiskInfo *disk = plan_disk_by_id(work, dm->diskid);

		if (disk != NULL && strcmp(disk->device, name) == 0) {
			return dm;
		}
	}
	return NULL;
}

static bool plex_is_on_operands(const struct plan_work *work, const Vx__Plex *plex)
{
	for (size_t i = 0; i < work->request->n_operand; i++) {
		if (plex_uses_disk(work->after, plex,
				   operand_disk(work, work->request->operand[i]))) {
			return true;
		}
	}
	return work->request->n_operand == 0;
}

static void reply_describe(struct plan_work *work, const Vx__Plex *plex)
{
	char line[VX_REASON_MAX];

	snprintf(line, sizeof(line), "%s %s: %s", plan_group_name(work), plex->name,
		 plex->is_log	    ? "the log is rewritten"
		 : plex->since != 0 ? "only the changed regions are copied"
				    : "the plex is copied in full");
	PROTO_ADD(work->reply->line, work->reply->n_line, proto_string(line));
}

/* Like vxrecover, vxreattach attaches what it can, and reports the rest as errors. */
int plan_disk_reattach(struct plan_work *work)
{
	for (size_t i = 0; i < work->request->n_operand; i++) {
		if (operand_disk(work, work->request->operand[i]) == NULL) {
			return plan_say(work, REATTACH_NO_DISK, work->request->operand[i],
					plan_group_name(work), work->env->node);
		}
	}
	for_each_plex (plex, work->after) {
		char why[VX_REASON_MAX];

		if (!plex_has_failed(plex) || !plex_is_on_operands(work, plex)) {
			continue;
		}
		if (!work->after->dg->marks_detaches) {
			plan_say(work, REATTACH_STAYS, plex->name,
				 "the disk group is older than protocol 24, so a command may have "
				 "detached it (vxrecover attaches it anyway)");
		} else if (plex_is_blocked(work, plex, why)) {
			plan_say(work, REATTACH_STAYS, plex->name, why);
		} else if (plex_reattach(work, plex) == 0) {
			reply_describe(work, plex);
		}
	}
	return 0;
}

/* ---- the master's own changes ---- */

int plan_reattach(const Vx__Config *config, const struct plan_env *env, const uint64_t *plex_rid,
		  size_t count, struct plan **out_plan)
{
	if (!config->dg->marks_detaches) {
		return -VX_E_STALE;
	}

	struct plan_work work = plan_automatic_begin(config, env);
	size_t attached = 0;

	setback_distrust(&env->setback, work.after);
	for (size_t i = 0; i < count && attached < REATTACH_PLEXES_MAX; i++) {
		Vx__Plex *plex = config_plex_rid(work.after, plex_rid[i]);
		char why[VX_REASON_MAX];

		if (plex != NULL && plex_has_failed(plex) && !plex_is_blocked(&work, plex, why) &&
		    plex_reattach(&work, plex) == 0) {
			plan_need_plex(&work, plex);
			attached++;
		}
	}
	return plan_automatic_end(&work, attached > 0, out_plan);
}

int plan_mark_detaches(const Vx__Config *config, struct plan **out_plan)
{
	if (!detaches_need_marks(config)) {
		return -VX_E_STALE;
	}

	Vx__Config *after = proto_clone(config);

	detaches_mark(after);
	*out_plan = plan_of_change(config, after);
	proto_free(after);
	return 0;
}

int plan_record_proofs(const Vx__Config *config, const struct subdisk_proof *proof, size_t count,
		       struct plan **out_plan)
{
	Vx__Config *after = proto_clone(config);
	bool changed = false;

	for (size_t i = 0; i < count; i++) {
		Vx__Sd *sd = record_find(after, RECORD_SD, proof[i].sd_rid);
		const Vx__Plex *plex = sd != NULL ? subdisk_plex(after, sd) : NULL;

		if (plex != NULL && plex_is_detached(plex) && plex->since != 0 &&
		    plex->since == proof[i].plex_since && plex->attach == proof[i].plex_attach) {
			sd->heartbeat_series = proof[i].heartbeat.series;
			sd->heartbeat_count = proof[i].heartbeat.count;
			changed = true;
		}
	}
	if (changed) {
		*out_plan = plan_of_change(config, after);
	}
	proto_free(after);
	return changed ? 0 : -VX_E_STALE;
}
