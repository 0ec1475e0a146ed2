// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * RESYNC: neither an orderly stop nor a fault costs a copy of a region that nobody has written or
 * marked, unless the records name a cause of a full copy (V40). This file sees each request and
 * each copy in the engine of vxiod, so it covers caches and subvolumes too.
 */
#include "tests/lifesim/absences.h"

#include <sys/param.h>

#include "base/bits.h"
#include "base/format/drl_size.h"
#include "base/proto.h"
#include "tests/lifesim/cluster.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/restarts.h"
#include "tests/lifesim/tally.h"
#include "tests/lifesim/wrap.h"
#include "volio/drl/drl_disk.h"
#include "volio/engine/copy.h"
#include "volio/maps/map_shared.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/full_copy.h"

/* On disks as small as these, all regions and grains have the least length. */
#define REGION_BYTES ((uint64_t)DRL_REGION_MIN_SECTORS * VX_SECTOR)
#define REGIONS_MAX (DISKS_MAX * DISK_BYTES / REGION_BYTES)
#define AHEAD_REGIONS 15
#define MARK_LASTS_US (40 * SECONDS) /* V122: 32 s under load, and the ticks that clear it */

/* When each region of a volume was last written, zeroed or discarded. */
struct writes {
	SLIST_ENTRY(writes) link;
	uint64_t vol_rid;
	uint64_t last_us[REGIONS_MAX];
	uint64_t ahead_us[REGIONS_MAX]; /* ... and when it may last have been marked ahead (V181) */
	bool is_new[REGIONS_MAX]; /* A growth without a log has added it, and no record shows its
				     resync. */
	bool has_differed[REGIONS_MAX]; /* V220: a verification has recorded a difference there. */
	bool has_damaged_log;		/* A fault has left a block of its log invalid. */
	uint64_t settled_us;		/* when it was last seen in sync, long after any fault */
	uint64_t converted_us;		/* when it became a subvolume */
	bool may_differ; /* Since then its logs may have been told that all of it is dirty. */
};

/* It lasts until the plex is up to date again. */
struct absence {
	SLIST_ENTRY(absence) link;
	uint64_t plex_rid;   /* 0: it has ended */
	uint64_t since_us;   /* FOREVER: its host has not left in order. */
	uint64_t marked_us;  /* A fault may add all that was written since then. */
	uint64_t blank_from; /* V116: from this byte on it lacks the zeroes of new space. */
	bool lacks_log;	     /* A host with an up-to-date mirror had no log. */
	bool was_changed;    /* by a command, a relocation or the growth of a cache */
};

static SLIST_HEAD(, writes) all_writes;
static SLIST_HEAD(, absence) absences;

/* ---- requests ---- */

static struct writes *writes_of(uint64_t vol_rid)
{
	struct writes *writes = SLIST_FIRST(&all_writes);

	while (writes != NULL && writes->vol_rid != vol_rid) {
		writes = SLIST_NEXT(writes, link);
	}
	if (writes == NULL) {
		writes = world_alloc(sizeof(*writes));
		writes->vol_rid = vol_rid;
		SLIST_INSERT_HEAD(&all_writes, writes, link);
	}
	return writes;
}

static bool volume_was_in_sync(const Vx__Vol *vol, const struct volconf *conf)
{
	return vol != NULL && vol->state == VX__VOL_STATE__VOL_ACTIVE && !vol->sync_paused &&
	       vol->verify == 0 && vol->blank == 0 && vol->len * VX_SECTOR == conf->length;
}

static void settled_note(struct writes *writes, const struct volconf *conf)
{
	if (world.now_us < MAX(writes->settled_us, writes->converted_us) + SECONDS ||
	    model.config == NULL || !model_has_group(conf->dgid) || conf->written != conf->plexes ||
	    !faults_are_absent_since(world.now_us - MIN(world.now_us, CALM_US)) ||
	    shell_may_act(faults.utility)) {
		return;
	}
	/* The marks of a lost host stay until it is fenced, however long that takes. */
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (fencer_is_pending(&world.host[i])) {
			return;
		}
	}

	const Vx__Vol *vol = config_vol_rid(model.config, conf->rid);

	if (volume_was_in_sync(vol, conf)) {
		writes->settled_us = world.now_us;
		writes->may_differ = volume_plexes(model.config, vol).logs_valid == 0;
	}
}

/* A fault may find all that was written since then marked, or not yet recovered. */
static uint64_t marked_since_us(const struct writes *writes)
{
	return writes->settled_us - MIN(writes->settled_us, MARK_LASTS_US);
}

static void request_note(const struct io_request *request)
{
	if (request->kind == IO_READ || request->kind == IO_FLUSH) {
		return;
	}

	struct writes *writes = writes_of(request->vio->conf->rid);
	const uint64_t end = howmany(request->offset + request->length, REGION_BYTES);

	if (request->vio->recover_count == 0) {
		settled_note(writes, request->vio->conf);
	}
	for (uint64_t i = request->offset / REGION_BYTES; i < MIN(end, REGIONS_MAX); i++) {
		const bool is_sequential = i > 0 && i * REGION_BYTES >= request->offset &&
					   writes->last_us[i - 1] + CALM_US > world.now_us;

		writes->last_us[i] = world.now_us;
		for (uint64_t k = i + 1; is_sequential && k <= i + AHEAD_REGIONS && k < REGIONS_MAX;
		     k++) {
			writes->ahead_us[k] = world.now_us;
		}
	}
}

WRAP(void, io_submit, struct io_request *request)
{
	request_note(request);
	__real_io_submit(request);
}

/* A request may have waited for long. */
WRAP(void, io_request_put, struct io_request *request)
{
	request_note(request);
	__real_io_request_put(request);
}

/* Such a block may be read only long after the fault. */
WRAP(void, drl_disk_tell_damage, const struct drl_disk *log)
{
	if (log->corrupt && faults.happened != 0) {
		writes_of(log->conf->rid)->has_damaged_log = true;
	}
	__real_drl_disk_tell_damage(log);
}

WRAP(int, map_save_ranges, struct drl_disk *log, const struct map_ranges *ranges,
     enum map_change change)
{
	for (size_t i = 0; i < ranges->count; i++) {
		const uint64_t end = MIN(howmany(ranges->range[i].end, REGION_BYTES), REGIONS_MAX);

		for (uint64_t k = ranges->range[i].offset / REGION_BYTES; k < end; k++) {
			writes_of(log->conf->rid)->has_differed[k] |= change == MAP_DIFFERS;
		}
	}
	return __real_map_save_ranges(log, ranges, change);
}

/* ---- the records ---- */

static struct absence *absence_of(uint64_t plex_rid)
{
	struct absence *absence = SLIST_FIRST(&absences);

	while (absence != NULL && absence->plex_rid != plex_rid) {
		absence = SLIST_NEXT(absence, link);
	}
	return absence;
}

/* V192: the marks of a mirror's host must not depend on another host. */
static bool mirrors_have_logs(const Vx__Config *config, const Vx__Vol *vol)
{
	unsigned int mirror_hosts = 0, log_hosts = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const unsigned int hosts = local_hosts_of(copies_plex_disks(config, plex));

		mirror_hosts |= plex_has_all_writes(vol, plex) ? hosts : 0;
		log_hosts |= plex->vol_rid == vol->rid && plex->is_log && !plex->detached_by_command
				     ? hosts
				     : 0;
	}
	return (mirror_hosts & ~log_hosts) == 0 && volume_has_maps(config, vol);
}

static void absence_begin(const Vx__Config *before, const Vx__Vol *vol, const Vx__Plex *plex)
{
	const unsigned int hosts = local_hosts_of(copies_plex_disks(before, plex));
	uint64_t since_us = FOREVER;

	for (unsigned int i = 0; i < world.host_count; i++) {
		if ((hosts & 1u << i) != 0) {
			since_us = MIN(since_us, restarts_missed_since(&world.host[i]));
		}
	}

	struct absence *absence = world_alloc(sizeof(*absence));

	*absence = (struct absence){ .plex_rid = plex->rid,
				     .since_us = since_us,
				     .marked_us = marked_since_us(writes_of(vol->rid)),
				     .blank_from = vol->blank != 0 ? vol->blank_from * VX_SECTOR
								   : UINT64_MAX,
				     .lacks_log = !mirrors_have_logs(before, vol) };
	SLIST_INSERT_HEAD(&absences, absence, link);
}

static bool absence_had_fault(const struct absence *absence)
{
	return absence->since_us == FOREVER ||
	       !faults_are_absent_since(absence->since_us - MIN(absence->since_us, CALM_US)) ||
	       faults_had(FAULT_decay);
}

static void plex_follow(const Vx__Config *before, const Vx__Config *after, const Vx__Plex *plex)
{
	const Vx__Plex *old = config_plex_rid(before, plex->rid);
	const Vx__Vol *old_vol = old != NULL ? config_vol_rid(before, old->vol_rid) : NULL;
	const Vx__Vol *vol = config_vol_rid(after, plex->vol_rid);
	const bool has_stayed = vol != NULL && old_vol != NULL && vol->rid == old_vol->rid;

	if (has_stayed && plex_has_all_writes(old_vol, old) && !plex_has_all_writes(vol, plex)) {
		absence_begin(before, old_vol, old);
	}

	struct absence *absence = absence_of(plex->rid);

	if (absence == NULL) {
		return;
	}
	if (!has_stayed || plex_has_all_writes(vol, plex)) {
		evaluates(RESYNC, has_stayed && !absence->lacks_log && !absence->was_changed);
		absence->plex_rid = 0;
		return;
	}
	/* A snapshot mirror, which gets no log, may become up to date only during the absence. */
	absence->lacks_log |=
		volume_plexes(after, vol).current > volume_plexes(before, old_vol).current &&
		!mirrors_have_logs(after, vol);
	absence->was_changed |= vol->len != old_vol->len || vol->restored != old_vol->restored ||
				copies_plex_disks(before, old) != copies_plex_disks(after, plex) ||
				(shell_may_act(faults.utility) &&
				 (!proto_equal(vol, old_vol) || !proto_equal(plex, old) ||
				  mirrors_have_logs(after, vol) != mirrors_have_logs(before, vol)));
}

static void volume_follow(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *vol)
{
	const Vx__Vol *old = config_vol_rid(before, vol->rid);

	writes_of(vol->rid)->may_differ |=
		old == NULL || volume_plexes(after, vol).logs_valid == 0 ||
		vol->maps != old->maps || vol->len != old->len || old->verify_fix ||
		(shell_may_act(faults.utility) && !proto_equal(vol, old));
	for (uint64_t region = 0; old != NULL && region < REGIONS_MAX; region++) {
		bool *is_new = &writes_of(vol->rid)->is_new[region];

		*is_new |= vol->len > old->len &&
			   (region + 1) * REGION_BYTES > old->len * VX_SECTOR &&
			   volume_plexes(after, vol).logs_valid == 0;
		*is_new &= vol->state != VX__VOL_STATE__VOL_CLEAN;
	}
	if (old == NULL &&
	    vol->upper_rid != 0) { /* The marks of a conversion are yet to be recovered. */
		writes_of(vol->rid)->converted_us = world.now_us;
	}
}

void absences_on_change(const Vx__Config *before, const Vx__Config *after)
{
	if (before == NULL || model.starts_over) {
		SLIST_INIT(&absences);
		for (struct writes *at = SLIST_FIRST(&all_writes); at != NULL;
		     at = SLIST_NEXT(at, link)) {
			at->settled_us = 0;
		}
		return;
	}
	for (size_t i = 0; i < after->n_vol; i++) {
		volume_follow(before, after, after->vol[i]);
	}
	for (size_t i = 0; i < after->n_plex; i++) {
		plex_follow(before, after, after->plex[i]);
	}
}

/* ---- copies ---- */

static bool plex_has_cause(const struct volconf_plex *plex)
{
	const Vx__Plex *record = config_plex_rid(model.config, plex->rid);

	return plex->since == 0 && record != NULL && plex_full_copy_cause(record) != FULL_COPY_NONE;
}

static void attach_check(const struct volconf *conf, const struct volconf_plex *plex,
			 uint64_t region)
{
	const struct absence *absence = absence_of(plex->rid);
	const struct writes *writes = writes_of(conf->rid);

	if (absence == NULL || (region + 1) * REGION_BYTES > absence->blank_from) {
		return;
	}

	const bool had_fault = absence_had_fault(absence);
	const uint64_t since_us =
		had_fault ? MIN(absence->since_us, absence->marked_us) : absence->since_us;

	if (writes->last_us[region] < since_us &&
	    !exempts(COPY_AFTER_FAULT, (had_fault && plex_has_cause(plex)) ||
					       writes->has_damaged_log ||
					       writes->has_differed[region]) &&
	    !exempts(COPY_AFTER_CHANGE, absence->was_changed) &&
	    !exempts(COPY_WITHOUT_LOG, absence->lacks_log) &&
	    !exempts(COPY_AHEAD, writes->ahead_us[region] >= since_us)) {
		world_fail("RESYNC a returning mirror gets what it has: region %u of plex %s was "
			   "not written while it was away",
			   (unsigned int)region, plex->name);
	}
}

/* T31 spares mirrors without a log, except those of snapshots. */
static bool recovery_is_expected(const Vx__Config *config, const struct volconf *conf)
{
	const Vx__Vol *vol = volume_whole(config, config_vol_rid(config, conf->rid));

	return conf->logs == 0 && (vol->store != NULL || vol->link != NULL);
}

static void crash_recovery_check(const struct volconf *conf, uint64_t region)
{
	const struct writes *writes = writes_of(conf->rid);
	const uint64_t since_us = marked_since_us(writes);
	const Vx__Vol *vol = config_vol_rid(model.config, conf->rid);

	if (writes->last_us[region] < since_us &&
	    !exempts(COPY_AFTER_FAULT, writes->has_damaged_log) &&
	    !exempts(COPY_WITHOUT_LOG, conf->logs == 0) &&
	    !exempts(COPY_AFTER_CHANGE, writes->may_differ || (vol != NULL && vol->verify_fix)) &&
	    !exempts(COPY_AHEAD, writes->ahead_us[region] >= since_us)) {
		world_fail("RESYNC region %u of %s is recovered, and was not written lately",
			   (unsigned int)region, conf->name);
	}
}

/* A write that has failed for want of its mirrors leaves its region to be recovered. */
static void recovery_check(const struct volconf *conf, uint64_t region)
{
	uint64_t began_us = 0;
	const Vx__Config *before = restarts_undisturbed(&began_us);

	if (before != NULL && volume_was_in_sync(config_vol_rid(before, conf->rid), conf) &&
	    writes_of(conf->rid)->last_us[region] < began_us &&
	    !exempts(COPY_AFTER_FAULT, writes_of(conf->rid)->has_damaged_log) &&
	    !exempts(COPY_WITHOUT_LOG,
		     recovery_is_expected(before, conf) || writes_of(conf->rid)->is_new[region])) {
		world_fail("RESYNC an orderly stop is followed by the recovery of region %u of %s",
			   (unsigned int)region, conf->name);
	}
}

static void extent_check(const struct volconf *conf, const struct copy_extent *extent)
{
	for (uint64_t region = extent->offset / REGION_BYTES; region * REGION_BYTES < extent->end;
	     region++) {
		for (uint32_t i = 0; i < conf->written; i++) {
			if ((extent->targets & 1u << i) != 0 && i < conf->plexes) {
				recovery_check(conf, region);
				crash_recovery_check(conf, region);
			} else if ((extent->targets & 1u << i) != 0) {
				attach_check(conf, &conf->plex[i], region);
			}
		}
	}
}

WRAP(void, copy_run, struct lane_call *call)
{
	const struct copy_job *job = (const struct copy_job *)call;
	const struct volconf *conf = call->vio->conf;

	for (uint32_t i = 0; job->differs == NULL && i < job->extents; i++) {
		if (!job->extent[i].is_hole && model_has_group(conf->dgid)) {
			extent_check(conf, &job->extent[i]);
		}
	}
	__real_copy_run(call);
}
