// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator of the data path: what must hold after each event.
 *
 *   COVER  where plexes that are read differ, or would after a loss of power, each log in use has a bit that survives;
 *          also where a plex stays that one node cannot write (T18)
 *   EQUAL  the plexes of a volume without a log that is CLEAN, or was left by all in order, do not differ, and would not
 *   SEEN   what a joiner loads has no part on a disk that is gone, unless no complete plex is without (T14)
 *   SINCE  a generation of changes has a log, an epoch that vouches for it, and a plex that lacks it (T19)
 */
#include <stdlib.h>
#include <string.h>

#include "base/format/map_size.h"
#include "base/proto.h"
#include "tests/datasim/dsim.h"
#include "base/bits.h"
#include "volio/drl/fine_disk.h"
#include "volio/config/volconf.h"
#include "vxconfigd/metadata/record/record.h"

#define MAPS (1 + VX_NODES_MAX) /* of a log: the recovery map, then one for each slot */

/* A bit for each part of a region (V179). */
typedef unsigned __int128 parts_t;

#define ALL_PARTS (~(parts_t)0)

_Static_assert(DSIM_REGIONS_MAX << DRL_PART_SHIFT <= 128, "the parts fit");

/* What a log says: on its disk as it is, and as a loss of power may leave it. */
struct check_log {
	parts_t map[MAPS], stable[MAPS];
};

static struct {
	struct iodisk disk[DSIM_DISKS_MAX];
	struct volconf *conf; /* as it is stored; NULL: no volume */
	struct check_log log[VX_PLEXES_MAX];
	parts_t differs; /* plexes that are read, now, */
	parts_t may;	  /* or after a loss of power */
	/* While a log failed: what differed was known in memory only (V15); what was to be recovered may stay marked. */
	parts_t unlogged, uncleared;
	uint64_t hung_rid[VX_PLEXES_MAX]; /* V178: the logs that were reported as failed during a hang; 0: none */
	bool changed;
} c;

/* ---- the configuration ---- */

static struct iodisk *check_disk(void *ctx, const char *diskid)
{
	(void)ctx;
	return &c.disk[strtoul(diskid + strlen("id-"), NULL, 10)];
}

void check_init(void)
{
	if (c.conf != NULL) {
		volconf_free(NULL, c.conf);
	}
	maps_init();
	memset(&c, 0, sizeof(c));
	for (int i = 0; i < DSIM_DISKS_MAX; i++) {
		c.disk[i].fd = i;
		c.disk[i].block = VX_SECTOR;
		c.disk[i].size = UINT64_MAX / 4;
		c.disk[i].users = 1;
	}
}

/* ---- regions ---- */

/* Calls fn for what the plex has of [from, to) on disks, until it says true. */
static bool plex_any(const struct volconf_plex *plex, uint64_t from, uint64_t to,
		     bool (*fn)(const struct layout_extent *extent, uint64_t at))
{
	while (from < to) {
		const struct layout_extent extent = layout_map(&plex->layout, from, to - from);

		if (fn(&extent, from)) {
			return true;
		}
		from += extent.length;
	}
	return false;
}

static bool extent_is_unsettled(const struct layout_extent *extent, uint64_t at)
{
	(void)at;
	return disk_is_unsettled((uint32_t)c.conf->disk[extent->disk]->fd, extent->offset, extent->length);
}

const uint8_t *check_sector(uint64_t sector)
{
	const struct layout_extent extent =
		layout_map(&c.conf->plex[0].layout, sector * VX_SECTOR, VX_SECTOR);

	return disk_bytes((uint32_t)c.conf->disk[extent.disk]->fd, extent.offset, false);
}

/* Is it other than the first plex? */
static bool extent_differs(const struct layout_extent *extent, uint64_t at)
{
	const uint8_t *data = disk_bytes((uint32_t)c.conf->disk[extent->disk]->fd, extent->offset, false);

	for (uint64_t i = 0; i < extent->length; i += VX_SECTOR) {
		if (memcmp(data + i, check_sector((at + i) / VX_SECTOR), VX_SECTOR) != 0) {
			return true;
		}
	}
	return false;
}

static uint32_t part_first(parts_t parts)
{
	return (uint32_t)((uint64_t)parts != 0 ? __builtin_ctzll((uint64_t)parts) : 64 + __builtin_ctzll((uint64_t)(parts >> 64)));
}

static int region_first(parts_t parts)
{
	return (int)(part_first(parts) >> DRL_PART_SHIFT);
}

static uint64_t part_bytes(void)
{
	return c.conf->region_bytes >> DRL_PART_SHIFT;
}

static void part_look(uint32_t part)
{
	uint64_t from = part * part_bytes(), to = from + part_bytes();
	parts_t bit = (parts_t)1 << part;
	bool differs = false, may = false;

	to = to < c.conf->length ? to : c.conf->length;
	for (uint32_t i = 0; i < c.conf->plexes && c.conf->plexes > 1; i++) {
		differs = differs || (i > 0 && plex_any(&c.conf->plex[i], from, to, extent_differs));
		may = may || plex_any(&c.conf->plex[i], from, to, extent_is_unsettled);
	}
	if (differs != ((c.differs & bit) != 0)) {
		dsim_trace(0, "part %u %s", part, differs ? "differs" : "is equal");
	}
	c.differs = differs ? c.differs | bit : c.differs & ~bit;
	c.may = may ? c.may | bit : c.may & ~bit;
	c.changed = true;
}

/* ---- logs ---- */

static struct drl_block_id log_id(uint32_t map)
{
	return (struct drl_block_id){
		.group_hash = drl_group_hash(c.conf->dgid),
		.volume_rid = c.conf->rid,
		.region_len = c.conf->region_bytes / VX_SECTOR,
		.regions = c.conf->regions,
		.kind = map == 0 ? DRL_KIND_RECOVERY : DRL_KIND_ACTIVE,
		.slot = map == 0 ? 0 : map - 1,
	};
}

/* V180: the parts of the fine map with that hash, on whichever log a reader might find it. */
static void fine_read(uint64_t hash, uint64_t *parts)
{
	for (uint32_t i = 0; hash != 0 && volconf_has_fine_map(c.conf) && i < c.conf->logs; i++) {
		uint64_t offset, found;
		const struct drl_block_id id = fine_disk_id(c.conf, 0, &offset);
		const struct layout_extent extent = layout_map(&c.conf->log[i].layout, offset, VX_BLOCK);
		const uint8_t *block = disk_bytes((uint32_t)c.conf->disk[extent.disk]->fd, extent.offset, false);

		if (drl_block_decode(block, &id, &found, NULL) == 0 && found == hash) {
			(void)drl_block_decode(block, &id, &found, parts);
		}
	}
}

static parts_t log_bits(uint32_t disk, uint64_t offset, const struct drl_block_id *id, bool stable)
{
	const uint8_t *block = disk_bytes(disk, offset, stable);
	uint64_t bits[2] = { 0 }, parts[3] = { 0 }, fine[3] = { 0 }, sequence;

	if (drl_block_decode(block, id, &sequence, bits) != 0) {
		return ALL_PARTS; /* V14 */
	}
	if (id->kind == DRL_KIND_RECOVERY && c.conf->maps.id != 0) {
		fine_read(drl_block_fine_hash(block), fine);
		fine_map_expand(&(struct fine_map){ fine, 0 }, bits, id->regions, parts);
	} else {
		drl_block_parts(block, id, parts);
	}
	return (parts_t)parts[1] << 64 | parts[0];
}

static void log_look(uint32_t log, uint32_t map)
{
	const struct drl_block_id id = log_id(map);
	const struct layout_extent extent =
		layout_map(&c.conf->log[log].layout, drl_block_offset(&id), VX_BLOCK);
	uint32_t disk = (uint32_t)c.conf->disk[extent.disk]->fd;
	parts_t before = c.log[log].map[map];

	c.log[log].map[map] = log_bits(disk, extent.offset, &id, false);
	if (c.log[log].map[map] != before) {
		dsim_trace(0, "%s, map %d: %#llx %016llx", c.conf->log[log].name, (int)map - 1,
			   (unsigned long long)(c.log[log].map[map] >> 64), (unsigned long long)c.log[log].map[map]);
	}
	c.log[log].stable[map] = disk_is_unsettled(disk, extent.offset, VX_BLOCK) ?
					 log_bits(disk, extent.offset, &id, true) :
					 c.log[log].map[map];
	c.changed = true;
}

/* ---- what changed ---- */

/* A volume that is CLEAN as if it were in use: what its plexes and logs hold still counts. */
static Vx__Config *check_started(void)
{
	Vx__Config *config = proto_clone(configd_config());
	bool clean = config->n_vol > 0 && config->vol[0]->state == VX__VOL_STATE__VOL_CLEAN;

	for (size_t i = 0; i < config->n_plex && clean; i++) {
		Vx__Plex *plex = config->plex[i];

		if (plex->state == VX__PLEX_STATE__PLEX_CLEAN || plex->state == VX__PLEX_STATE__PLEX_LOG) {
			plex->kstate = config->vol[0]->kstate = VX__KSTATE__KS_ENABLED;
			plex->state = plex->is_log ? plex->state : VX__PLEX_STATE__PLEX_ACTIVE;
		}
	}
	return config;
}

static void check_since(const Vx__Config *config)
{
	const Vx__Vol *vol = config->vol[0];
	bool log = false, lacked = false;

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];

		if (plex->since != 0 && (plex_serves_reads(plex) || (volume_has_maps(config, vol) ? plex->since > vol->generation :
												  plex->since != vol->since))) {
			dsim_fail("SINCE %s cannot lack generation %d", plex->name, (int)plex->since);
		}
		log = log || plex->state == VX__PLEX_STATE__PLEX_LOG;
		lacked = lacked || plex->since != 0;
	}
	if (volume_has_maps(config, vol) && (!log || vol->since != 0)) {
		dsim_fail("SINCE the change maps should have ended (V110)");
	}
	if (vol->since != 0 && (!log || !lacked || vol->since_epoch != config->epoch)) {
		dsim_fail("SINCE generation %d should have ended", (int)vol->since);
	}
}

void check_seen(void)
{
	uint32_t hit = 0;
	bool gone = false;

	if (c.conf == NULL || configd_config()->vol[0]->kstate != VX__KSTATE__KS_ENABLED) {
		return;
	}
	for (uint32_t i = 0; i < c.conf->disks; i++) {
		if (!disk_is_good((uint32_t)c.conf->disk[i]->fd)) {
			hit |= volconf_plexes_on(c.conf, i);
			gone |= hit != 0 || c.conf->maps.blank == 0; /* V243 keeps the last logs of blank space. */
		}
	}
	if (gone && (bits_lowest(c.conf->plexes) & ~hit) != 0) {
		dsim_fail("SEEN a plex or log on a disk that is gone takes I/O");
	}
}

void check_config(void)
{
	Vx__Config *config = check_started();
	uint32_t plexes = c.conf != NULL ? c.conf->plexes : 0;
	char reason[VX_REASON_MAX];
	struct volconf_index index;

	if (c.conf != NULL) {
		volconf_free(NULL, c.conf);
		c.conf = NULL;
	}
	c.differs = c.may = 0;
	maps_config(config, check_disk);
	if (config->n_vol == 0) {
		proto_free(config);
		return;
	}
	check_since(config);
	volconf_index_make(config, &index);
	if (volconf_make(&index, config->vol[0], check_disk, NULL, &c.conf, reason) != 0) {
		dsim_fail("CONF %s", reason);
	}
	volconf_index_free(&index);
	proto_free(config);
	if (c.conf->plexes < plexes) {
		app_plex_lost();
	}
	if (c.conf->regions >= DSIM_REGIONS_MAX) {
		abort();
	}
	for (uint32_t part = 0; part < c.conf->regions << DRL_PART_SHIFT; part++) {
		part_look(part);
	}
	for (uint32_t log = 0; log < c.conf->logs && c.conf->regions > 0; log++) {
		for (uint32_t map = 0; map < MAPS; map++) {
			log_look(log, map);
		}
	}
}

/* Where the extent [offset, offset + length) of a disk is in a plex of one column; false: it is not there. */
static bool plex_place(const struct layout *layout, uint32_t disk, uint64_t offset, uint64_t length,
		       uint64_t *out_from, uint64_t *out_to)
{
	for (uint32_t i = 0; i < layout->column[0].count; i++) {
		const struct layout_sd *sd = &layout->column[0].sd[i];
		uint64_t from = offset > sd->disk_offset ? offset : sd->disk_offset;
		uint64_t to = offset + length < sd->disk_offset + sd->length ? offset + length :
									       sd->disk_offset + sd->length;

		if ((uint32_t)c.conf->disk[sd->disk]->fd == disk && from < to) {
			*out_from = sd->start + from - sd->disk_offset;
			*out_to = sd->start + to - sd->disk_offset;
			return true;
		}
	}
	return false;
}

static void check_flushed(void)
{
	for (parts_t left = c.may; left != 0; left &= left - 1) {
		part_look(part_first(left));
	}
	for (uint32_t log = 0; log < c.conf->logs; log++) {
		for (uint32_t map = 0; map < MAPS; map++) {
			if (c.log[log].map[map] != c.log[log].stable[map]) {
				log_look(log, map);
			}
		}
	}
}

void check_landed(uint32_t disk, uint64_t offset, uint64_t length)
{
	uint64_t from, to;

	if (c.conf == NULL || c.conf->regions == 0) {
		return;
	}
	if (length == 0) {
		check_flushed();
		return;
	}
	for (uint32_t i = 0; i < c.conf->plexes; i++) {
		if (plex_place(&c.conf->plex[i].layout, disk, offset, length, &from, &to)) {
			to = to < c.conf->length ? to : c.conf->length;
			for (; from < to; from += part_bytes() - from % part_bytes()) {
				part_look((uint32_t)(from / part_bytes()));
			}
		}
	}
	for (uint32_t i = 0; i < c.conf->logs; i++) {
		if (plex_place(&c.conf->log[i].layout, disk, offset, length, &from, &to) &&
		    from / VX_BLOCK >= 1 && from / VX_BLOCK <= MAPS) {
			log_look(i, (uint32_t)(from / VX_BLOCK) - 1);
		}
	}
}

bool check_is_map(uint32_t disk, uint64_t offset)
{
	uint64_t from, to;

	for (uint32_t i = 0; c.conf != NULL && i < c.conf->logs; i++) {
		if (plex_place(&c.conf->log[i].layout, disk, offset, VX_BLOCK, &from, &to)) {
			return from >= VX_BLOCK && (from / VX_BLOCK <= MAPS || dsim_chance(50));
		}
	}
	return false;
}

/* ---- the promises ---- */

static bool log_is_good(uint32_t log)
{
	const struct layout_extent extent = layout_map(&c.conf->log[log].layout, 0, VX_BLOCK);

	return disk_is_good((uint32_t)c.conf->disk[extent.disk]->fd);
}

/* Parts that the log has in the maps of these slots, or for recovery, whatever a loss of power leaves. */
static parts_t log_covers(uint32_t log, uint32_t slots)
{
	parts_t now = c.log[log].map[0], stable = c.log[log].stable[0];

	for (uint32_t slot = 0; slot < VX_NODES_MAX; slot++) {
		if ((slots >> slot & 1) != 0) {
			now |= c.log[log].map[1 + slot];
			stable |= c.log[log].stable[1 + slot];
		}
	}
	return now & stable;
}

/* What a leaver had marked, somebody knows from the next view on. */
static void check_known(void)
{
	parts_t known = c.unlogged;

	for (uint32_t i = 0; i < c.conf->logs; i++) {
		known |= log_covers(i, clustd_slots());
	}
	if (c.conf->logs > 0 && clustd_is_settled() && ((c.differs | c.may) & ~known) != 0) {
		dsim_fail("KNOWN region %d may differ, and only who is gone had marked it",
			  region_first((c.differs | c.may) & ~known));
	}
}

void check_plex_failed(uint64_t rid)
{
	for (uint32_t i = 0; c.conf != NULL && i < c.conf->logs && dsim.now < dsim.hangs_until; i++) {
		c.hung_rid[i] = c.conf->log[i].rid == rid ? rid : c.hung_rid[i];
	}
}

static bool log_has_hung(uint32_t log)
{
	for (uint32_t i = 0; i < VX_PLEXES_MAX; i++) {
		if (c.hung_rid[i] == c.conf->log[log].rid) {
			return true;
		}
	}
	return false;
}

void check_log_is_spoilt(void)
{
	c.unlogged = c.differs | c.may;
}

static void check_failing_logs(void)
{
	c.unlogged &= c.differs | c.may;
	for (uint32_t i = 0; c.conf != NULL && i < c.conf->logs; i++) {
		if (!log_is_good(i) || log_has_hung(i)) {
			c.unlogged = c.differs | c.may;
		}
		if (!log_is_good(i) || dsim.now < dsim.hangs_until) { /* V54: what hangs counts as failed */
			c.uncleared |= c.log[i].map[0];
		}
	}
}

void check_event(void)
{
	check_failing_logs();
	if (!c.changed || c.conf == NULL) {
		return;
	}
	c.changed = false;
	if (c.conf->logs == 0 && configd_config()->vol[0]->state == VX__VOL_STATE__VOL_CLEAN &&
	    (c.differs | c.may) != 0) {
		dsim_fail("EQUAL region %d of a volume that is CLEAN %s", region_first(c.differs | c.may),
			  c.differs != 0 ? "differs" : "was not flushed");
	}
	for (uint32_t i = 0; i < c.conf->logs; i++) {
		parts_t bare = (c.differs | c.may) & ~log_covers(i, UINT32_MAX);

		/* one that fails is about to be detached: another one counts */
		if (bare != 0 && (c.conf->logs == 1 || log_is_good(i))) {
			dsim_fail("COVER region %d %s, and %s has no bit for it", region_first(bare),
				  (bare & c.differs) != 0 ? "differs" : "was not flushed", c.conf->log[i].name);
		}
	}
	check_known();
	maps_check();
}

bool check_is_equal(void)
{
	parts_t marked = 0, recover = ALL_PARTS;

	for (uint32_t i = 0; c.conf != NULL && i < c.conf->logs && !configd_left_half(); i++) {
		for (uint32_t map = 0; map < MAPS; map++) {
			bool counts = !configd_wrote_log() || (map > 0 && (clustd_slots() & BIT(map - 1)) != 0);

			marked |= counts && map > 0 ? c.log[i].map[map] : 0;
			recover &= counts && map == 0 ? c.log[i].map[map] : ALL_PARTS;
		}
	}
	/* what only one log has to recover is older than what the others say (V14): all power was lost between them */
	return c.conf != NULL && c.differs == 0 && marked == 0 && maps_are_settled() &&
	       ((recover & ~c.uncleared) == 0 || recover == ALL_PARTS);
}
