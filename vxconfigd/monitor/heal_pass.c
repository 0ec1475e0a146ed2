// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One pass of the master's repairs in a disk group. A step that has nothing to do is skipped.
 *
 *   ask all vxiods -> record proofs -> all nodes scan -> reattach -> relocate
 *
 * A pass deals only with the plexes that had failed when it began, so no plex is reattached before
 * its proof was sought. All that outlasts a pass is in the records, or is observed anew.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/monitor/copies_keep.h"
#include "vxconfigd/monitor/heal_group.h"
#include "vxconfigd/monitor/internal.h"
#include "vxconfigd/monitor/reach_poll.h"
#include "vxconfigd/plan/disk/plan_reattach.h"
#include "vxconfigd/plan/disk/plan_relocate.h"
#include "vxconfigd/server/server.h"

#define PROOFS_MAX 400		  /* subdisks in one transaction */
#define CHECK_OFTEN_FOR_MS 120000 /* after that the nodes scan only every VX_LOOKOUT_MS */

struct heal_pass {
	struct heal_group *heal;
	uint64_t epoch, asked_ms;
	uint64_t *failed; /* the plexes; after the scan, only those that may be reattached */
	size_t failed_count;
	size_t batch_first, batch_count; /* those of them that one transaction reattaches */
	struct subdisk_proof proof[PROOFS_MAX];
	size_t proof_count;
	const struct reach_table *table; /* NULL until all nodes have scanned */
	uint64_t dead[VX_DISKS_MAX];	 /* the disks to relocate from */
	size_t dead_count;
	bool reattach_planned;
	struct relocate_result relocation;
};

static void pass_end(struct heal_pass *pass)
{
	pass->heal->pass = NULL;
	free(pass->failed);
	free(pass);
}

/* Returns the group, or ends the pass and returns NULL if the view has changed under it. */
static struct group *pass_group(struct heal_pass *pass)
{
	struct group *group = heal_group_mastered(pass->heal);

	if (group == NULL || cview_epoch(&group->configd->cluster) != pass->epoch) {
		pass_end(pass);
		return NULL;
	}
	return group;
}

/* ---- relocate ---- */

static bool disk_is_usable(void *ctx, const char *diskid)
{
	return reach_of_disk(ctx, diskid) == REACH_ALL;
}

static void pass_on_relocated(void *ctx, const Vx__Reply *reply)
{
	struct heal_pass *pass = ctx;
	struct heal_group *heal = pass->heal;
	const struct group *group = pass_group(pass);

	if (group == NULL) {
		return;
	}

	const char *obstacle = pass->relocation.reason;

	if (reply->exit_code != 0) {
		obstacle = reply->n_message > 0 ? reply->message[0]->text : "it was aborted";
		heal->relocate_ms = clock_ms() + VX_LOOKOUT_MS;
	} else if (pass->relocation.relocated > 0) {
		log_notice("dg=%s hot relocation rebuilds %zu plexes on other disks (vxtask list "
			   "shows the copies)",
			   group->name, pass->relocation.relocated);
		heal->check_ms = 0;
	}
	if (obstacle[0] != '\0' &&
	    strncmp(obstacle, heal->obstacle, sizeof(heal->obstacle) - 1) != 0) {
		log_err("dg=%s hot relocation is not possible, and will be tried again: %s",
			group->name, obstacle);
	}
	snprintf(heal->obstacle, sizeof(heal->obstacle), "%s", obstacle);
	pass_end(pass);
}

static void pass_relocate(struct heal_pass *pass, const struct group *group)
{
	const struct heal_group *heal = pass->heal;
	uint64_t now_ms = clock_ms();

	for_each_disk (dm, group->config) {
		const struct heal_entry *disk = heal_group_disk(heal, dm->diskid);

		if (disk != NULL && disk->has_failed_plex && pass->dead_count < VX_DISKS_MAX &&
		    reach_of_disk(pass->table, dm->diskid) == disk->history.reach &&
		    heal_may_relocate(&disk->history, now_ms,
				      heal->settings->relocation_delay_ms)) {
			pass->dead[pass->dead_count++] = dm->rid;
		}
	}
	if (heal->settings->relocate && pass->dead_count > 0 && now_ms >= heal->relocate_ms) {
		internal_submit(group, INTERNAL_RELOCATE, pass_on_relocated, pass);
	} else {
		pass_end(pass);
	}
}

/* ---- reattach ---- */

/* A refusal counts as a reattach that did not last, so that it is not repeated at once either. */
static void pass_count_reattach(struct heal_pass *pass, const struct group *group, bool refused)
{
	const Vx__Config *config = group->config;

	for (size_t i = pass->batch_first; i < pass->batch_first + pass->batch_count; i++) {
		const Vx__Plex *plex = config_plex_rid(config, pass->failed[i]);

		if (plex == NULL) {
			continue;
		}
		for_each_subdisk_of (sd, config, plex) {
			const Vx__Dm *dm = subdisk_disk(config, sd);
			struct heal_entry *disk = heal_group_disk(pass->heal, dm->diskid);

			if (disk == NULL || disk->history.reach != REACH_ALL) {
				continue; /* It has been counted for another subdisk. */
			}
			if (!refused) {
				log_notice("dg=%s all nodes can access disk %s: its failed plexes "
					   "are reattached",
					   group->name, dm->name);
			}
			heal_disk_reattached(&disk->history, clock_ms());
			disk->backoff_logged = false;
		}
	}
}

static void pass_reattach(struct heal_pass *pass, const struct group *group, size_t most);

static void pass_on_reattached(void *ctx, const Vx__Reply *reply)
{
	struct heal_pass *pass = ctx;
	const struct group *group = pass_group(pass);

	if (group == NULL) {
		return;
	}
	if (reply->exit_code != 0 && pass->batch_count > 1) {
		pass_reattach(pass, group, pass->batch_count / 2); /* One plex may be to blame. */
		return;
	}
	if (pass->reattach_planned) {
		pass_count_reattach(pass, group, reply->exit_code != 0);
	}
	pass->batch_first += pass->batch_count;
	pass_reattach(pass, group, REATTACH_PLEXES_MAX);
}

static void pass_reattach(struct heal_pass *pass, const struct group *group, size_t most)
{
	size_t left = pass->failed_count - pass->batch_first;

	pass->batch_count = left < most ? left : most;
	pass->reattach_planned = false;
	if (left > 0) {
		internal_submit(group, INTERNAL_REATTACH, pass_on_reattached, pass);
	} else {
		pass_relocate(pass, group);
	}
}

static bool plex_may_reattach(const struct heal_pass *pass, const Vx__Config *config,
			      const Vx__Plex *plex)
{
	for_each_subdisk_of (sd, config, plex) {
		const char *diskid = subdisk_disk(config, sd)->diskid;
		const struct heal_entry *disk = heal_group_disk(pass->heal, diskid);

		if (disk == NULL || reach_of_disk(pass->table, diskid) != REACH_ALL ||
		    (disk_is_full(pass->heal->configd->disks, diskid) && !LIFE_MUTANT(V77_FULL)) ||
		    !heal_may_reattach(&disk->history, clock_ms())) {
			return false;
		}
	}
	return true;
}

/* V153: returns the detached sites with a failed mirror that cannot be reattached yet. */
static uint32_t pass_waiting_sites(const struct heal_pass *pass, const struct group *group)
{
	uint32_t sites = 0;

	for (size_t i = 0; i < pass->failed_count && group->config->dg->n_site > 0; i++) {
		const Vx__Plex *plex = config_plex_rid(group->config, pass->failed[i]);
		size_t site = plex != NULL ? plex_detached_site(group->config, plex) : NO_SITE;

		if (site != NO_SITE && !plex_may_reattach(pass, group->config, plex)) {
			sites |= 1u << site;
		}
	}
	return sites;
}

static void pass_observe(struct heal_pass *pass, const struct group *group)
{
	for_each_disk (dm, group->config) {
		struct heal_entry *disk = heal_group_disk(pass->heal, dm->diskid);

		if (disk == NULL || !disk->has_failed_plex) {
			continue;
		}
		heal_disk_follow(&disk->history, pass->table, dm->diskid, clock_ms());
		if (disk->history.reach == REACH_ALL && heal_backoff_ms(&disk->history) > 0 &&
		    !disk->backoff_logged) {
			log_warning("dg=%s the last reattach on disk %s did not last: the next one "
				    "waits until all nodes have had access for %llu s (vxreattach "
				    "does not wait)",
				    group->name, dm->name,
				    (unsigned long long)heal_backoff_ms(&disk->history) / 1000);
			disk->backoff_logged = true;
		}
	}
}

static void pass_on_polled(void *ctx, const struct reach_table *table)
{
	struct heal_pass *pass = ctx;
	const struct group *group = pass_group(pass);
	size_t ready = 0;

	if (group == NULL) {
		return;
	}
	pass->table = table;
	pass_observe(pass, group);
	/* D61: a host that is back gets its copies before the resync lets another one leave. */
	if (group->config->dg->fss) {
		copies_keep(group->configd);
	}

	const Vx__Config *config = group->config;
	const uint32_t waiting = pass_waiting_sites(pass, group);

	for (size_t i = 0; i < pass->failed_count; i++) {
		const Vx__Plex *plex = config_plex_rid(config, pass->failed[i]);

		if (plex == NULL ||
		    (plex_may_reattach(pass, config, plex) &&
		     (waiting == 0 || (waiting >> plex_detached_site(config, plex) & 1) == 0))) {
			pass->failed[ready++] = pass->failed[i];
		}
	}
	pass->failed_count = ready;
	/* V58: first the records must know of every disk that has failed. */
	if (pass->heal->settings->reattach && ready > 0 && group->lost.count == 0) {
		pass_reattach(pass, group, REATTACH_PLEXES_MAX);
	} else {
		pass_relocate(pass, group);
	}
}

static void pass_scan(struct heal_pass *pass)
{
	struct heal_group *heal = pass->heal;
	uint64_t now_ms = clock_ms();

	if (now_ms < heal->check_ms || (!heal->settings->reattach && !heal->settings->relocate)) {
		pass_end(pass);
		return;
	}
	heal->check_ms = now_ms + (now_ms - heal->failed_ms < CHECK_OFTEN_FOR_MS ? VX_HEAL_CHECK_MS
										 : VX_LOOKOUT_MS);
	reach_poll(heal->configd, pass_on_polled, pass);
}

/* ---- proofs ---- */

static bool plex_needs_proof(const Vx__Config *config, const Vx__Plex *plex)
{
	return plex_is_detached_by_failure(plex) && plex->since != 0 && plex->handover == NULL &&
	       !plex_has_proof(config, plex);
}

/* Adds a proof for every subdisk of the plex, or for none. Returns false if there is no room. */
static bool pass_prove(struct heal_pass *pass, const Vx__Config *config, const Vx__Plex *plex,
		       const struct plex_evidence *evidence)
{
	size_t count = pass->proof_count;

	for_each_subdisk_of (sd, config, plex) {
		const struct heartbeat_history *history = heartbeats_history(
			&pass->heal->heartbeats, subdisk_disk(config, sd)->diskid);
		struct heartbeat beat = history != NULL ? proof_choose(history, plex, evidence)
							: (struct heartbeat){ 0 };

		if (beat.series == 0 || count == PROOFS_MAX) {
			return beat.series == 0 || pass->proof_count == 0;
		}
		pass->proof[count++] =
			(struct subdisk_proof){ sd->rid, plex->since, plex->attach, beat };
	}
	pass->proof_count = count;
	return true;
}

static void pass_on_proofs_recorded(void *ctx, const Vx__Reply *reply)
{
	struct heal_pass *pass = ctx;

	if (reply->exit_code != 0) {
		pass->heal->asked_seq = 0;
	}
	if (pass_group(pass) != NULL) {
		pass_scan(pass);
	}
}

static void pass_on_reports(void *ctx, const Vx__Reply *reports)
{
	struct heal_pass *pass = ctx;
	const struct group *group = pass_group(pass);

	if (group == NULL) {
		return;
	}

	const Vx__Config *config = group->config;
	struct heal_group *heal = pass->heal;
	uint64_t now_ms = clock_ms();

	if (config->seq != heal->asked_seq) { /* The reports may be about an earlier failure. */
		pass_end(pass);
		return;
	}
	for_each_plex (plex, config) {
		struct plex_evidence evidence;

		if (!plex_needs_proof(config, plex)) {
			continue;
		}
		if (!evidence_collect(reports, heal->dgid, plex, pass->asked_ms, now_ms,
				      &evidence)) {
			if (now_ms - heal->failed_ms < VX_HEAL_CHECK_MS) {
				heal->asked_seq = 0; /* A vxiod may still be loading the detach. */
				pass->failed_count = 0;
			}
			continue;
		}
		/* V193: a node that has left cannot report, so the rule bounds what it has saved.
		 */
		evidence.covered_ms = MAX(evidence.covered_ms, plex_volume(config, plex)->maps != 0
								       ? heal->held_ms
								       : heal->members_ms);
		evidence.covered_ms = LIFE_MUTANT(V78_IGNORE) ? 0 : evidence.covered_ms;
		if (!pass_prove(pass, config, plex, &evidence)) {
			pass->failed_count = 0; /* The next pass records the rest. */
		}
	}
	if (pass->proof_count > 0) {
		internal_submit(group, INTERNAL_PROOFS, pass_on_proofs_recorded, pass);
	} else {
		pass_scan(pass);
	}
}

/* ---- the pass ---- */

static void pass_on_marked(void *ctx, const Vx__Reply *reply)
{
	struct heal_pass *pass = ctx;

	pass->heal->check_ms = reply->exit_code != 0 ? clock_ms() + VX_LOOKOUT_MS : 0;
	pass_end(pass);
}

void heal_pass_begin(struct heal_group *heal, const struct group *group)
{
	const Vx__Config *config = group->config;
	bool changed = config->epoch != heal->asked_epoch || config->seq != heal->asked_seq;
	bool mark = detaches_need_marks(config), prove = false;
	bool may_prove = !mark && changed && heal->settings->heartbeat;
	uint64_t *failed = NULL;
	size_t count = 0;

	for_each_plex (plex, config) {
		if (!mark && heal_wants_plex(config, plex)) {
			PROTO_ADD(failed, count, plex->rid);
		}
		prove = prove || (may_prove && plex_needs_proof(config, plex));
	}
	if (!prove && (clock_ms() < heal->check_ms || (!mark && count == 0))) {
		free(failed);
		return;
	}

	struct heal_pass *pass = record_alloc(1, sizeof(*pass));

	pass->heal = heal;
	pass->epoch = cview_epoch(&heal->configd->cluster);
	pass->asked_ms = clock_ms();
	pass->failed = failed;
	pass->failed_count = count;
	heal->pass = pass;
	if (mark) {
		internal_submit(group, INTERNAL_MARK, pass_on_marked, pass);
	} else if (prove) {
		heal->asked_epoch = config->epoch;
		heal->asked_seq = config->seq;
		server_volumes_internal(heal->configd, pass_on_reports, pass);
	} else {
		pass_scan(pass);
	}
}

int heal_pass_plan(struct heal_pass *pass, enum internal_verb verb, const Vx__Config *config,
		   const struct plan_env *env, struct plan **out_plan)
{
	const struct relocate_disks disks = { .failed_rid = pass->dead,
					      .failed_count = pass->dead_count,
					      .is_usable = disk_is_usable,
					      .ctx = (void *)pass->table };

	/* What the nodes reported is void in another view. */
	if (cview_epoch(&pass->heal->configd->cluster) != pass->epoch) {
		return -VX_E_STALE;
	}
	if (verb == INTERNAL_MARK) {
		return plan_mark_detaches(config, out_plan);
	}
	if (verb == INTERNAL_PROOFS) {
		return plan_record_proofs(config, pass->proof, pass->proof_count, out_plan);
	}
	/* T30: what a host got after its handover would have no proof. */
	if (pass->table == NULL || server_host_is_leaving(pass->heal->configd)) {
		return -VX_E_STALE;
	}
	if (verb == INTERNAL_RELOCATE) {
		return plan_relocate(config, env, &disks, out_plan, &pass->relocation);
	}

	int error = plan_reattach(config, env, pass->failed + pass->batch_first, pass->batch_count,
				  out_plan);

	pass->reattach_planned = error == 0;
	return error;
}
