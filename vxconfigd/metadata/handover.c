// SPDX-License-Identifier: GPL-2.0-or-later
/* The records of hosts that leave in order, or start late. */
#include "vxconfigd/metadata/handover.h"

#include <string.h>

#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/placement/copies_place.h"
#include "vxconfigd/metadata/placement/hosts.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/since.h"
#include "vxconfigd/metadata/volume/failure_domain.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/metadata/volume/new_space.h"

struct sight {
	const Vx__Config *config;
	const char *leaver;
	bool (*is_seen)(void *ctx, const char *diskid);
	void *ctx;
};

static void handover_set(Vx__Handover **record, uint64_t number)
{
	*record = *record ?: PROTO_NEW(vx__handover, Vx__Handover);
	(*record)->number = number;
}

static bool plex_has_handed_over(const Vx__Config *config, const Vx__Plex *plex, uint64_t number)
{
	for_each_subdisk_of (sd, config, plex) {
		const Vx__Dm *dm = subdisk_disk(config, sd);

		if (dm->handover == NULL || dm->handover->number != number) {
			return false;
		}
	}
	return true;
}

/* Returns the earlier record of a plex that has only now become IOFAIL, and else NULL. */
static const Vx__Plex *plex_before_loss(const Vx__Config *before, const Vx__Plex *plex)
{
	const Vx__Plex *old = config_plex_rid(before, plex->rid);

	return plex->vol_rid != 0 && plex_is_iofail(plex) && old != NULL && !plex_is_iofail(old)
		       ? old
		       : NULL;
}

static bool plex_waits_for_host(const Vx__Config *config, const Vx__Plex *plex)
{
	const Vx__Vol *vol = plex_volume(config, plex);

	return vol != NULL && !volume_is_started(vol) &&
	       (plex_is_current(vol, plex) || plex_is_valid_log(plex)) &&
	       volume_whole(config, vol)->host_wait != NULL;
}

static bool plex_is_accessible(const Vx__Config *config, const Vx__Plex *plex,
			       bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	for_each_subdisk_of (sd, config, plex) {
		if (!is_seen(ctx, subdisk_disk(config, sd)->diskid)) {
			return false;
		}
	}
	return true;
}

static bool part_has_accessible_plex(const Vx__Config *config, const Vx__Vol *part,
				     bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	for_each_plex_of (plex, config, part) {
		if (plex_is_current(part, plex) && plex_is_accessible(config, plex, is_seen, ctx)) {
			return true;
		}
	}
	return false;
}

static bool volume_is_accessible(const Vx__Config *config, const Vx__Vol *vol,
				 bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	for_each_part (part, config, vol) {
		if (!part->layered && !part_has_accessible_plex(config, part, is_seen, ctx)) {
			return false;
		}
	}
	return true;
}

void handover_volume_waits(Vx__Vol *vol)
{
	vol->host_wait = vol->host_wait ?: PROTO_NEW(vx__host_wait, Vx__HostWait);
}

/* ---- a host leaves (T30) ---- */

static bool disk_stays(void *ctx, const char *diskid)
{
	const struct sight *sight = ctx;

	return strcmp(config_dm_disk(sight->config, diskid)->host, sight->leaver) != 0 &&
	       sight->is_seen(sight->ctx, diskid);
}

bool handover_takes_volume(const Vx__Config *config, const Vx__Vol *vol, const char *host,
			   bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	struct sight sight = { config, host, is_seen, ctx };

	return vol->upper_rid == 0 && volume_is_started(vol) && !LIFE_MUTANT(T30_LAST) &&
	       volume_is_accessible(config, vol, is_seen, ctx) &&
	       !volume_is_accessible(config, vol, disk_stays, &sight);
}

static bool disk_is_seen_or_returns(void *ctx, const char *diskid)
{
	const struct sight *sight = ctx;

	return strcmp(config_dm_disk(sight->config, diskid)->host, sight->leaver) == 0 ||
	       sight->is_seen(sight->ctx, diskid);
}

bool handover_needs_host(const Vx__Config *config, const char *host,
			 bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	struct sight sight = { config, host, is_seen, ctx };

	for_each_volume (vol, config) {
		if (host[0] != '\0' && vol->upper_rid == 0 &&
		    volume_is_accessible(config, vol, disk_is_seen_or_returns, &sight) &&
		    !volume_is_accessible(config, vol, disk_stays, &sight)) {
			return !LIFE_MUTANT(T14_NEEDED);
		}
	}
	return false;
}

bool handover_begin(Vx__Config *config, const char *host,
		    bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	struct sight sight = { config, host, is_seen, ctx };
	/* The number lies between two unused ids, so no other close generation has it. */
	const uint64_t number = config->next_rid + 1;
	bool has_disk = false;

	for_each_disk (dm, config) {
		if (strcmp(dm->host, host) == 0 && !dm->removed && is_seen(ctx, dm->diskid)) {
			handover_set(&dm->handover, number);
			has_disk = true;
		}
	}
	if (!has_disk) {
		return false;
	}

	Vx__Config *before = proto_clone(config);

	config->next_rid = number + 1;
	(void)losses_distrust(config, disk_stays, &sight);
	for_each_plex (plex, config) {
		const Vx__Plex *old = plex_before_loss(before, plex);

		if ((old == NULL && !plex_waits_for_host(config, plex)) ||
		    (plex->is_log && !plex_is_valid_log(old ?: plex)) ||
		    !plex_is_accessible(config, plex, is_seen, ctx)) {
			continue;
		}
		for_each_subdisk_of (sd, config, plex) { /* It may lie on other hosts too. */
			handover_set(&config_dm_rid(config, sd->dm_rid)->handover, number);
		}
		handover_set(&plex->handover, number);

		Vx__Vol *vol = plex_volume(config, plex);

		if (old != NULL && !volume_is_started(vol) && volume_is_clean(vol) &&
		    plex_is_current(plex_volume(before, old), old) && !LIFE_MUTANT(T30_STOPPED)) {
			since_begin_equal(config, vol, plex);
		}
	}
	proto_free(before);
	return true;
}

/* ---- a start without some hosts (T32, T33) ---- */

static bool disk_is_late(const struct handover_disks *disks, const Vx__Dm *dm)
{
	return dm->host[0] != '\0' && !dm->removed &&
	       disks->stamp_of(disks->ctx, dm->diskid) == NULL;
}

/* Returns the latest heartbeat of the disk that another one lists for that epoch, or none. */
static struct heartbeat heartbeat_listed(const Vx__Config *config,
					 const struct handover_disks *disks, uint64_t epoch,
					 uint64_t dm_rid)
{
	struct heartbeat latest = { 0 };

	for_each_disk (dm, config) {
		const struct heartbeat_peers *peers = disks->peers_of(disks->ctx, dm->diskid);

		for (size_t i = 0; peers != NULL && peers->epoch == epoch && i < peers->count;
		     i++) {
			if (peers->peer[i].dm_rid == dm_rid &&
			    peers->peer[i].beat.count > latest.count) {
				latest = peers->peer[i].beat;
			}
		}
	}
	latest.count = LIFE_MUTANT(T33_COUNT) ? 0 : latest.count;
	return latest;
}

/* V193: the logs show every write of the last seconds before the power loss. */
static void plex_prove_by_heartbeats(Vx__Config *config, const Vx__Plex *plex,
				     const struct handover_disks *disks, uint64_t epoch)
{
	for_each_subdisk_of (sd, config, plex) {
		const struct heartbeat beat = heartbeat_listed(config, disks, epoch, sd->dm_rid);

		if (subdisk_disk(config, sd)->host[0] != '\0' && !LIFE_MUTANT(T33_HEARTBEAT)) {
			sd->heartbeat_series = beat.series;
			sd->heartbeat_count = beat.count;
		}
	}
}

static void volumes_note_waits(const Vx__Config *found, const struct handover_disks *disks,
			       Vx__Config *config)
{
	for_each_subdisk (sd, config) {
		const Vx__Vol *part = subdisk_volume(config, sd);
		Vx__Vol *vol = part != NULL ? volume_whole(config, part) : NULL;

		if (vol != NULL && !volume_is_started(vol) &&
		    volume_is_started(config_vol_rid(found, vol->rid)) &&
		    disk_is_late(disks, subdisk_disk(config, sd))) {
			handover_volume_waits(vol);
		}
	}
}

void handover_open(const Vx__Config *found, struct disk_stamp stored,
		   const struct handover_disks *disks, Vx__Config *config)
{
	const struct disk_stamp last = setback_last(config, disks->stamp_of, disks->ctx);
	const bool was_closed = last.epoch == stored.epoch && last.seq == stored.seq;

	config->next_rid++; /* The next close generation must differ from the last one. */
	for_each_disk (dm, config) {
		if (last.epoch != 0 && disk_is_late(disks, dm) &&
		    !host_was_absent_at(dm, last.next_rid) &&
		    (dm->handover == NULL || dm->handover->number < last.next_rid)) {
			handover_set(&dm->handover, last.next_rid);
		}
	}
	for_each_plex (plex, config) {
		const Vx__Plex *old = plex_before_loss(found, plex);

		/* T34 needs the logs of a mirror too. */
		if ((old == NULL || (plex->since == 0 && !plex_is_valid_log(old))) &&
		    !plex_waits_for_host(config, plex)) {
			continue;
		}
		if (was_closed && plex_has_handed_over(config, plex, last.next_rid) &&
		    !LIFE_MUTANT(T33_CLOSED)) {
			handover_set(&plex->handover, last.next_rid);
		} else if (!was_closed && old != NULL && plex_serves_reads(old)) {
			plex_prove_by_heartbeats(config, plex, disks, stored.epoch);
		}
	}
	volumes_note_waits(found, disks, config);
}

bool handover_volume_is_due(const Vx__Config *config, const Vx__Vol *vol,
			    bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	return vol->host_wait != NULL && !LIFE_MUTANT(T32_START) &&
	       volume_is_accessible(config, vol, is_seen, ctx);
}

void handover_start(Vx__Config *config, const Vx__Vol *vol,
		    bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	if ((vol->host_wait == NULL && vol->store == NULL) || volume_is_started(vol) ||
	    !volume_is_accessible(config, vol, is_seen, ctx)) {
		return;
	}
	for_each_part (part, config, vol) {
		for_each_plex_of (plex, config, part) {
			if (!plex_is_detached(plex) && !new_space_needs_log(config, plex) &&
			    !plex_is_accessible(config, plex, is_seen, ctx)) {
				losses_detach(config, plex);
			}
		}
	}
}

/* ---- a mirror that has missed no write (T34) ---- */

static bool plex_is_away(const Vx__Config *config, const Vx__Plex *plex)
{
	for_each_subdisk_of (sd, config, plex) {
		if (!disk_is_away(config, subdisk_disk(config, sd))) {
			return false;
		}
	}
	return plex->handover != NULL && plex_is_detached_by_failure(plex) &&
	       !plex->detached_by_command;
}

bool handover_has_begun(const Vx__Config *before, const Vx__Config *after)
{
	for (size_t i = 0; after->dg->fss && i < after->n_dm; i++) {
		const Vx__Handover *handover = after->dm[i]->handover;

		if (handover != NULL && handover->number > before->next_rid) {
			return true;
		}
	}
	return false;
}

bool handover_may_be_unchanged(const Vx__Config *config, const Vx__Plex *plex)
{
	const Vx__Vol *vol = plex_volume(config, plex);

	if (plex_role(plex) != PLEX_IS_MIRROR || plex->since == 0 || plex->since_len != 0 ||
	    !plex_is_away(config, plex) || !volume_has_maps(config, vol) ||
	    vol->maps > plex->handover->number || vol->blank != 0 || vol->zeroing != 0 ||
	    volume_awaits_pass(config, vol)) {
		return false;
	}
	/* V118: a plex that returns from a snapshot needs entries which the old log may lack. */
	for_each_plex_of (other, config, vol) {
		if (other->since != 0 && other->mixture) {
			return false;
		}
	}
	return !LIFE_MUTANT(T34_KEEP);
}

bool handover_keep(Vx__Config *config, Vx__Plex *plex)
{
	const Vx__Vol *vol = plex_volume(config, plex);

	if (!handover_may_be_unchanged(config, plex) || volume_is_started(vol) ||
	    !volume_is_clean(vol) || volume_whole(config, vol)->host_wait == NULL) {
		return false;
	}
	for_each_plex_of (log, config, vol) {
		if (plex_role(log) == PLEX_IS_LOG && plex_is_away(config, log) &&
		    log->handover->number == plex->handover->number && !LIFE_MUTANT(T34_LOG)) {
			plex_change(log, PLEX_PREPARE_LOG);
		}
	}
	plex_change(plex, PLEX_MARK_CLEAN);
	plex->handover->is_unchanged = true;
	return true;
}

/* ---- all hosts leave (T31) ---- */

static bool disk_is_seen_or_away(void *ctx, const char *diskid)
{
	const struct sight *sight = ctx;
	const Vx__Dm *dm = config_dm_disk(sight->config, diskid);

	return sight->is_seen(sight->ctx, diskid) || (!dm->removed && dm->handover != NULL &&
						      dm->absence != NULL && dm->absence->end == 0);
}

void handover_restore_copies(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid),
			     void *ctx)
{
	Vx__Config *placed = proto_clone(config);
	struct sight sight = { config, "", is_seen, ctx };

	if (copies_place(placed, disk_is_seen_or_away, &sight) &&
	    copies_place_sees_most(placed, is_seen, ctx) && !LIFE_MUTANT(T31_COPIES)) {
		for (size_t i = 0; i < config->n_dm; i++) {
			config->dm[i]->nconfig = placed->dm[i]->nconfig;
		}
	}
	proto_free(placed);
}

/* ---- the end of these records ---- */

static void plex_follow(const Vx__Config *before, Vx__Config *after, Vx__Plex *plex)
{
	const Vx__Plex *old = config_plex_rid(before, plex->rid);
	Vx__Vol *vol = plex_volume(after, plex);

	if (plex_before_loss(before, plex) != NULL && plex_waits_for_host(before, old) &&
	    !plex->is_log && plex->since == 0 && volume_is_clean(plex_volume(before, old)) &&
	    !LIFE_MUTANT(T34_PROOF)) {
		since_begin_equal(after, vol, plex);
	}
	plex->handover->is_unchanged &= plex_waits_for_host(after, plex);

	const bool is_needed = plex_waits_for_host(after, plex) ||
			       (plex->is_log ? plex_is_iofail(plex) : plex->since != 0);

	if (!is_needed || (plex->is_log && (old == NULL || old->len != plex->len))) {
		proto_free(plex->handover);
		plex->handover = NULL;
	}
}

void handover_follow(const Vx__Config *before, Vx__Config *after)
{
	for_each_plex (plex, after) {
		if (plex->handover != NULL) {
			plex_follow(before, after, plex);
		}
		if (plex->full_copy != NULL && (!plex_is_attaching(plex) || plex->since != 0)) {
			proto_free(plex->full_copy);
			plex->full_copy = NULL;
		}
	}
	for_each_volume (vol, after) {
		if (vol->host_wait != NULL && volume_is_started(vol)) {
			proto_free(vol->host_wait);
			vol->host_wait = NULL;
		}
	}
}
