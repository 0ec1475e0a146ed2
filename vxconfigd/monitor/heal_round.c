// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One round of the master's repairs in a disk group. A step that has nothing to do is skipped.
 *
 *   ask all vxiods -> record proofs -> all nodes scan -> reattach -> relocate
 *
 * A round deals only with the plexes that had failed when it began, so no plex is reattached before
 * its proof was sought. All that outlasts a round is in the records, or is observed anew.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/monitor/heal_group.h"
#include "vxconfigd/monitor/internal.h"
#include "vxconfigd/plan/disk/plan_reattach.h"
#include "vxconfigd/plan/disk/plan_relocate.h"
#include "vxconfigd/server/server.h"
#include "vxconfigd/metadata/placement/sites.h"

#define PROOFS_MAX 400		  /* subdisks in one transaction */
#define CHECK_OFTEN_FOR_MS 120000 /* after that the nodes scan only every VX_LOOKOUT_MS */

struct heal_round {
	struct heal_group *heal;
	uint64_t epoch, asked_ms;
	uint64_t *failed; /* the plexes; after the scan, only those that may be reattached */
	size_t failed_count;
	size_t batch_first, batch_count; /* those of them that one transaction reattaches */
	struct subdisk_proof proof[PROOFS_MAX];
	size_t proof_count;
	Vx__Reply *paths;
	uint64_t dead[VX_DISKS_MAX]; /* the disks to relocate from */
	size_t dead_count;
	bool reattach_planned;
	struct relocate_result relocation;
};

static void round_end(struct heal_round *round)
{
	round->heal->round = NULL;
	proto_free(round->paths);
	free(round->failed);
	free(round);
}

/* Returns the group, or ends the round and returns NULL if the view has changed under it. */
static struct group *round_group(struct heal_round *round)
{
	struct group *group = heal_group_mastered(round->heal);

	if (group == NULL || cview_epoch(&group->configd->cluster) != round->epoch) {
		round_end(round);
		return NULL;
	}
	return group;
}

static enum disk_reach reach_of(const Vx__Reply *paths, const char *diskid)
{
	size_t reaching = 0;

	for (size_t i = 0; i < paths->n_node; i++) {
		if (paths->node[i]->io == NULL) {
			return REACH_UNKNOWN;
		}
		reaching += report_has_path(paths->node[i]->io, diskid);
	}
	if (paths->n_node == 0) {
		return REACH_UNKNOWN;
	}
	return reaching == 0 ? REACH_NONE : reaching == paths->n_node ? REACH_ALL : REACH_SOME;
}

/* ---- relocate ---- */

static bool disk_is_usable(void *ctx, const char *diskid)
{
	return reach_of(ctx, diskid) == REACH_ALL;
}

static void round_on_relocated(void *ctx, const Vx__Reply *reply)
{
	struct heal_round *round = ctx;
	struct heal_group *heal = round->heal;
	const struct group *group = round_group(round);

	if (group == NULL) {
		return;
	}

	const char *obstacle = round->relocation.reason;

	if (reply->exit_code != 0) {
		obstacle = reply->n_message > 0 ? reply->message[0]->text : "it was aborted";
		heal->relocate_ms = clock_ms() + VX_LOOKOUT_MS;
	} else if (round->relocation.relocated > 0) {
		log_notice("dg=%s hot relocation rebuilds %zu plexes on other disks (vxtask list "
			   "shows the copies)",
			   group->name, round->relocation.relocated);
		heal->check_ms = 0;
	}
	if (obstacle[0] != '\0' &&
	    strncmp(obstacle, heal->obstacle, sizeof(heal->obstacle) - 1) != 0) {
		log_err("dg=%s hot relocation is not possible, and will be tried again: %s",
			group->name, obstacle);
	}
	snprintf(heal->obstacle, sizeof(heal->obstacle), "%s", obstacle);
	round_end(round);
}

static void round_relocate(struct heal_round *round, const struct group *group)
{
	const struct heal_group *heal = round->heal;
	uint64_t now_ms = clock_ms();

	for_each_disk (dm, group->config) {
		const struct heal_entry *disk = heal_group_disk(heal, dm->diskid);

		if (disk != NULL && disk->has_failed_plex && round->dead_count < VX_DISKS_MAX &&
		    reach_of(round->paths, dm->diskid) == disk->history.reach &&
		    heal_may_relocate(&disk->history, now_ms,
				      heal->settings->relocation_delay_ms)) {
			round->dead[round->dead_count++] = dm->rid;
		}
	}
	if (heal->settings->relocate && round->dead_count > 0 && now_ms >= heal->relocate_ms) {
		internal_submit(group, INTERNAL_RELOCATE, round_on_relocated, round);
	} else {
		round_end(round);
	}
}

/* ---- reattach ---- */

/* A refusal counts as a reattach that did not last, so that it is not repeated at once either. */
static void round_count_reattach(struct heal_round *round, const struct group *group, bool refused)
{
	const Vx__Config *config = group->config;

	for (size_t i = round->batch_first; i < round->batch_first + round->batch_count; i++) {
		const Vx__Plex *plex = config_plex_rid(config, round->failed[i]);

		if (plex == NULL) {
			continue;
		}
		for_each_subdisk_of (sd, config, plex) {
			const Vx__Dm *dm = subdisk_disk(config, sd);
			struct heal_entry *disk = heal_group_disk(round->heal, dm->diskid);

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

static void round_reattach(struct heal_round *round, const struct group *group, size_t most);

static void round_on_reattached(void *ctx, const Vx__Reply *reply)
{
	struct heal_round *round = ctx;
	const struct group *group = round_group(round);

	if (group == NULL) {
		return;
	}
	if (reply->exit_code != 0 && round->batch_count > 1) {
		round_reattach(round, group, round->batch_count / 2); /* One may be to blame. */
		return;
	}
	if (round->reattach_planned) {
		round_count_reattach(round, group, reply->exit_code != 0);
	}
	round->batch_first += round->batch_count;
	round_reattach(round, group, REATTACH_PLEXES_MAX);
}

static void round_reattach(struct heal_round *round, const struct group *group, size_t most)
{
	size_t left = round->failed_count - round->batch_first;

	round->batch_count = left < most ? left : most;
	round->reattach_planned = false;
	if (left > 0) {
		internal_submit(group, INTERNAL_REATTACH, round_on_reattached, round);
	} else {
		round_relocate(round, group);
	}
}

static bool plex_may_reattach(const struct heal_round *round, const Vx__Config *config,
			      const Vx__Plex *plex)
{
	for_each_subdisk_of (sd, config, plex) {
		const char *diskid = subdisk_disk(config, sd)->diskid;
		const struct heal_entry *disk = heal_group_disk(round->heal, diskid);

		if (disk == NULL || reach_of(round->paths, diskid) != REACH_ALL ||
		    !heal_may_reattach(&disk->history, clock_ms())) {
			return false;
		}
	}
	return true;
}

/* V153: returns the detached sites with a failed mirror that cannot be reattached yet. */
static uint32_t round_waiting_sites(const struct heal_round *round, const struct group *group)
{
	uint32_t sites = 0;

	for (size_t i = 0; i < round->failed_count && group->config->dg->n_site > 0; i++) {
		const Vx__Plex *plex = config_plex_rid(group->config, round->failed[i]);
		size_t site = plex != NULL ? plex_detached_site(group->config, plex) : NO_SITE;

		if (site != NO_SITE && !plex_may_reattach(round, group->config, plex)) {
			sites |= 1u << site;
		}
	}
	return sites;
}

static void round_observe(struct heal_round *round, const struct group *group)
{
	for_each_disk (dm, group->config) {
		struct heal_entry *disk = heal_group_disk(round->heal, dm->diskid);

		if (disk == NULL || !disk->has_failed_plex) {
			continue;
		}
		heal_disk_observe(&disk->history, reach_of(round->paths, dm->diskid), clock_ms());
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

static void round_on_paths(void *ctx, const Vx__Reply *paths)
{
	struct heal_round *round = ctx;
	const struct group *group = round_group(round);
	size_t ready = 0;

	if (group == NULL) {
		return;
	}
	round->paths = proto_clone(paths);
	round_observe(round, group);

	const Vx__Config *config = group->config;
	const uint32_t waiting = round_waiting_sites(round, group);

	for (size_t i = 0; i < round->failed_count; i++) {
		const Vx__Plex *plex = config_plex_rid(config, round->failed[i]);

		if (plex == NULL ||
		    (plex_may_reattach(round, config, plex) &&
		     (waiting == 0 || (waiting >> plex_detached_site(config, plex) & 1) == 0))) {
			round->failed[ready++] = round->failed[i];
		}
	}
	round->failed_count = ready;
	/* V58: first the records must know of every disk that has failed. */
	if (round->heal->settings->reattach && ready > 0 && group->lost.count == 0) {
		round_reattach(round, group, REATTACH_PLEXES_MAX);
	} else {
		round_relocate(round, group);
	}
}

static void round_scan(struct heal_round *round)
{
	struct heal_group *heal = round->heal;
	uint64_t now_ms = clock_ms();

	if (now_ms < heal->check_ms || (!heal->settings->reattach && !heal->settings->relocate)) {
		round_end(round);
		return;
	}
	heal->check_ms = now_ms + (now_ms - heal->failed_ms < CHECK_OFTEN_FOR_MS ? VX_HEAL_CHECK_MS
										 : VX_LOOKOUT_MS);
	server_paths_internal(heal->configd, round_on_paths, round);
}

/* ---- proofs ---- */

static bool plex_needs_proof(const Vx__Config *config, const Vx__Plex *plex)
{
	return plex_is_detached_by_failure(plex) && plex->since != 0 &&
	       !plex_has_proof(config, plex);
}

/* Adds a proof for every subdisk of the plex, or for none. Returns false if there is no room. */
static bool round_prove(struct heal_round *round, const Vx__Config *config, const Vx__Plex *plex,
			const struct plex_evidence *evidence)
{
	size_t count = round->proof_count;

	for_each_subdisk_of (sd, config, plex) {
		const struct heartbeat_history *history = heartbeats_history(
			&round->heal->heartbeats, subdisk_disk(config, sd)->diskid);
		struct heartbeat beat = history != NULL ? proof_choose(history, plex, evidence)
							: (struct heartbeat){ 0 };

		if (beat.series == 0 || count == PROOFS_MAX) {
			return beat.series == 0 || round->proof_count == 0;
		}
		round->proof[count++] =
			(struct subdisk_proof){ sd->rid, plex->since, plex->attach, beat };
	}
	round->proof_count = count;
	return true;
}

static void round_on_proofs_recorded(void *ctx, const Vx__Reply *reply)
{
	struct heal_round *round = ctx;

	if (reply->exit_code != 0) {
		round->heal->asked_seq = 0;
	}
	if (round_group(round) != NULL) {
		round_scan(round);
	}
}

static void round_on_reports(void *ctx, const Vx__Reply *reports)
{
	struct heal_round *round = ctx;
	const struct group *group = round_group(round);

	if (group == NULL) {
		return;
	}

	const Vx__Config *config = group->config;
	struct heal_group *heal = round->heal;
	uint64_t now_ms = clock_ms();

	if (config->seq != heal->asked_seq) { /* The reports may be about an earlier failure. */
		round_end(round);
		return;
	}
	for_each_plex (plex, config) {
		struct plex_evidence evidence;

		if (!plex_needs_proof(config, plex)) {
			continue;
		}
		if (!evidence_collect(reports, heal->dgid, plex, round->asked_ms, now_ms,
				      &evidence)) {
			if (now_ms - heal->failed_ms < VX_HEAL_CHECK_MS) {
				heal->asked_seq = 0; /* A vxiod may still be loading the detach. */
				round->failed_count = 0;
			}
		} else if (!round_prove(round, config, plex, &evidence)) {
			round->failed_count = 0; /* The next round records the rest. */
		}
	}
	if (round->proof_count > 0) {
		internal_submit(group, INTERNAL_PROOFS, round_on_proofs_recorded, round);
	} else {
		round_scan(round);
	}
}

/* ---- the round ---- */

static void round_on_marked(void *ctx, const Vx__Reply *reply)
{
	struct heal_round *round = ctx;

	round->heal->check_ms = reply->exit_code != 0 ? clock_ms() + VX_LOOKOUT_MS : 0;
	round_end(round);
}

void heal_round_begin(struct heal_group *heal, const struct group *group)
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

	struct heal_round *round = record_alloc(1, sizeof(*round));

	round->heal = heal;
	round->epoch = cview_epoch(&heal->configd->cluster);
	round->asked_ms = clock_ms();
	round->failed = failed;
	round->failed_count = count;
	heal->round = round;
	if (mark) {
		internal_submit(group, INTERNAL_MARK, round_on_marked, round);
	} else if (prove) {
		heal->asked_epoch = config->epoch;
		heal->asked_seq = config->seq;
		server_volumes_internal(heal->configd, round_on_reports, round);
	} else {
		round_scan(round);
	}
}

int heal_round_plan(struct heal_round *round, enum internal_verb verb, const Vx__Config *config,
		    const struct plan_env *env, struct plan **out_plan)
{
	const struct relocate_disks disks = { .failed_rid = round->dead,
					      .failed_count = round->dead_count,
					      .is_usable = disk_is_usable,
					      .ctx = round->paths };

	/* What the nodes reported is void in another view. */
	if (cview_epoch(&round->heal->configd->cluster) != round->epoch) {
		return -VX_E_STALE;
	}
	if (verb == INTERNAL_MARK) {
		return plan_mark_detaches(config, out_plan);
	}
	if (verb == INTERNAL_PROOFS) {
		return plan_record_proofs(config, round->proof, round->proof_count, out_plan);
	}
	if (round->paths == NULL) {
		return -VX_E_STALE;
	}
	if (verb == INTERNAL_RELOCATE) {
		return plan_relocate(config, env, &disks, out_plan, &round->relocation);
	}

	int error = plan_reattach(config, env, round->failed + round->batch_first,
				  round->batch_count, out_plan);

	round->reattach_planned = error == 0;
	return error;
}
