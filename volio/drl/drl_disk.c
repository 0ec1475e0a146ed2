// SPDX-License-Identifier: GPL-2.0-or-later
/* Reading and writing whole maps of a dirty region log, blocking. */
#include "volio/drl/drl_disk.h"

#include <errno.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/loop.h"
#include "base/mutant.h"
#include "base/timeouts.h"
#include "base/bits.h"
#include "volio/config/disk_error.h"
#include "volio/drl/drl_format.h"
#include "volio/drl/reshape.h"

#define DRL_READ_TRIES \
	3 /* another node may be writing the block: read it again before it counts as torn */
#define DRL_ALL_SLOTS UINT32_MAX

_Static_assert(VX_NODES_MAX == 32, "slots fit a word");

static struct drl_block_id drl_disk_id(const struct volconf *conf, enum drl_kind kind,
				       uint32_t slot, uint32_t index)
{
	return (struct drl_block_id){
		.group_hash = drl_group_hash(conf->dgid),
		.volume_rid = conf->rid,
		.region_len = conf->region_bytes / VX_SECTOR,
		.regions = conf->regions,
		.kind = kind,
		.slot = slot,
		.index = index,
	};
}

#define DRL_GIVEN_UP UINT32_MAX

uint32_t drl_disk_give_up(struct drl_disk *log)
{
	return atomic_exchange(&log->at, DRL_GIVEN_UP);
}

/* For the next transfer to a log plex; -1, with which it fails, if that hangs or all was given up. */
static int drl_disk_fd(struct drl_disk *log, uint32_t plex, uint32_t disk, bool writes)
{
	const struct iodisk *device = log->conf->disk[disk];
	uint64_t since_ms = device->gate != NULL ? clock_ms() : 0;
	enum lease_admission admission = lease_gate_ask(device->gate, writes, since_ms, since_ms);
	uint32_t at = log->at;

	if ((log->hung >> plex & 1) != 0 || at == DRL_GIVEN_UP ||
	    !atomic_compare_exchange_strong(&log->at, &at, 1u << plex)) {
		return -1;
	}
	while (admission == LEASE_WAIT && log->at != DRL_GIVEN_UP) { /* V96 */
		usleep(VX_LEASE_POLL_MS * 1000);
		admission = lease_gate_ask(device->gate, writes, since_ms, clock_ms());
	}
	return admission == LEASE_GO ? device->fd : -1;
}

static bool drl_disk_datasync(struct iodisk *disk, int fd)
{
	struct disk_retry retry = { 0 };

	while (fdatasync(fd) != 0) {
		if (!disk_error_repeat(disk, &retry, -errno)) {
			return false;
		}
	}
	return true;
}

static bool drl_disk_io(struct drl_disk *log, uint32_t plex, const struct drl_block_id *id,
			uint8_t *block, bool write)
{
	const struct volconf *conf = log->conf;
	struct layout_extent extent =
		layout_map(&conf->log[plex].layout, drl_block_offset(id), VX_BLOCK);
	struct disk_retry retry = { 0 };
	ssize_t rc;

	do {
		int fd = drl_disk_fd(log, plex, extent.disk, write);

		rc = write ? pwrite(fd, block, VX_BLOCK, (off_t)extent.offset)
			   : pread(fd, block, VX_BLOCK, (off_t)extent.offset);
	} while (rc < 0 && disk_error_repeat(conf->disk[extent.disk], &retry, -errno));
	if (rc != VX_BLOCK) {
		conf->disk[extent.disk]->counters.errors++;
		conf->disk[extent.disk]->counters.read_errors += !write;
		log->failed |= 1u << plex;
	}
	return rc == VX_BLOCK;
}

/* The valid block with the highest sequence counts; none: all dirty (V14), and changed (V38). map and
 * changes may be NULL. */
static void drl_disk_read_block(struct drl_disk *log, const struct drl_block_id *id, uint64_t *map,
				struct changes *changes, uint64_t *out_sequence)
{
	uint8_t *block = aligned_alloc(VX_BLOCK, VX_BLOCK),
		*best = aligned_alloc(VX_BLOCK, VX_BLOCK);
	uint64_t sequence, best_sequence = 0;
	bool found = false, newer = false, uneven = false;

	for (int i = 0; i < DRL_READ_TRIES && !found && block != NULL && best != NULL; i++) {
		for (uint32_t plex = 0; plex < log->conf->logs; plex++) {
			int rc = drl_disk_io(log, plex, id, block, false)
					 ? drl_block_decode(block, id, &sequence, NULL)
					 : -EIO;

			newer = newer || rc == -VX_E_VERSION;
			uneven = uneven || rc != 0 || (found && memcmp(block, best, VX_BLOCK) != 0);
			if (rc == 0 && (!found || sequence > best_sequence)) {
				uint8_t *swap = best;

				best = block;
				block = swap;
				best_sequence = sequence;
				found = true;
			}
		}
	}
	log->uneven = log->uneven || uneven || !found;
	if (found) {
		(void)drl_block_decode(best, id, &sequence, map);
		if (changes != NULL) {
			drl_block_changes(best, id, changes);
		}
	} else {
		log->corrupt = true;
		log->newer = log->newer || newer;
		if (map != NULL && !MUTANT(V14_DAMAGE)) {
			drl_block_all_dirty(id, map);
		}
		if (changes != NULL) {
			changes_add_all(changes);
		}
	}
	*out_sequence = best_sequence > *out_sequence ? best_sequence : *out_sequence;
	free(block);
	free(best);
}

static bool drl_disk_has_header(struct drl_disk *log)
{
	struct drl_block_id id = drl_disk_id(log->conf, DRL_KIND_HEADER, 0, 0);
	struct drl_disk look = { .conf = log->conf };
	uint64_t sequence = 0;

	drl_disk_read_block(&look, &id, NULL, NULL, &sequence);
	log->failed |= look.failed;
	log->newer = look.newer;
	return !look.corrupt;
}

static void drl_disk_read_map(struct drl_disk *log, enum drl_kind kind, uint32_t slot,
			      uint64_t *map, struct changes *changes, uint64_t *out_sequence)
{
	*out_sequence = 0;
	for (uint32_t i = 0; i < drl_map_blocks(log->conf->regions); i++) {
		struct drl_block_id id = drl_disk_id(log->conf, kind, slot, i);

		drl_disk_read_block(log, &id, map, changes, out_sequence);
	}
}

void drl_disk_tell_damage(const struct drl_disk *log)
{
	if (log->corrupt) {
		log_warning("dg=%s vol=%s: a block of the dirty region log is not valid: its regions count as dirty",
			    log->conf->group, log->conf->name);
	}
}

void drl_disk_read_recovery(struct drl_disk *log, uint64_t *map, uint64_t *out_sequence)
{
	drl_disk_read_map(log, DRL_KIND_RECOVERY, 0, map, NULL, out_sequence);
}

void drl_disk_read_active(struct drl_disk *log, uint32_t slot, uint64_t *map,
			  uint64_t *out_sequence)
{
	drl_disk_read_map(log, DRL_KIND_ACTIVE, slot, map, NULL, out_sequence);
}

void drl_disk_read_changes(struct drl_disk *log, uint32_t slot, struct changes *changes)
{
	uint64_t sequence;

	drl_disk_read_map(log, DRL_KIND_ACTIVE, slot, NULL, changes, &sequence);
}

static void drl_disk_read_all_changes(struct drl_disk *log, struct changes *changes)
{
	uint64_t sequence;

	if (!drl_disk_has_header(log)) { /* not a log, or of another volume */
		changes_add_all(changes);
	}
	drl_disk_read_map(log, DRL_KIND_RECOVERY, 0, NULL, changes, &sequence);
	for (uint32_t slot = 0; slot < VX_NODES_MAX && !MUTANT(V40_ALL); slot++) {
		drl_disk_read_changes(log, slot, changes);
	}
}

/* Without a generation, or memory, nobody knows: all. */
void drl_disk_read_lacking(struct drl_disk *log, uint64_t *map)
{
	struct changes changes;

	if (changes_init(&changes, log->conf->regions) != 0 || log->conf->since == 0) {
		bits_put_all(map, log->conf->regions, true);
	} else {
		changes.since = log->conf->since;
		drl_disk_read_all_changes(log, &changes);
		changes_put(&changes, map);
	}
	changes_free(&changes);
}

static void drl_disk_write_map(struct drl_disk *log, enum drl_kind kind, uint32_t slot,
			       const uint64_t *map, const struct changes *changes, uint64_t sequence)
{
	uint8_t *block = aligned_alloc(VX_BLOCK, VX_BLOCK);
	uint32_t blocks = kind == DRL_KIND_HEADER ? 1 : drl_map_blocks(log->conf->regions);

	for (uint32_t i = 0; i < blocks && block != NULL; i++) {
		struct drl_block_id id = drl_disk_id(log->conf, kind, slot, i);

		drl_block_encode(block, &id, sequence, map, changes);
		for (uint32_t plex = 0; plex < log->conf->logs; plex++) {
			if ((log->failed >> plex & 1) == 0) { /* else it keeps what it has (V15) */
				(void)drl_disk_io(log, plex, &id, block, true);
			}
		}
	}
	if (block == NULL) {
		log->failed = DRL_ALL_SLOTS;
	}
	free(block);
}

/*
 * V39: the same, with the changes that the map has on from, where it may lose bits. from is NULL: nobody
 * knows them.
 */
static void drl_disk_replace_map(struct drl_disk *log, struct drl_disk *from, enum drl_kind kind,
				 uint32_t slot, const uint64_t *map, uint64_t sequence)
{
	struct changes changes;
	uint64_t before;

	if (changes_init(&changes, log->conf->regions) != 0) {
		log->failed = DRL_ALL_SLOTS;
		return;
	}
	changes_follow(&changes, log->conf->since, map);
	if (from == NULL) {
		changes_add_all(&changes);
	} else if (changes.since != 0 && !MUTANT(V39_FOLD)) {
		drl_disk_read_map(from, kind, slot, NULL, &changes, &before);
	}
	drl_disk_write_map(log, kind, slot, map, &changes, sequence);
	changes_free(&changes);
}

/* 0 if at least one log plex has everything on stable storage. */
static int drl_disk_flush(struct drl_disk *log)
{
	uint32_t all = bits_lowest(log->conf->logs);

	for (uint32_t plex = 0; plex < log->conf->logs; plex++) {
		struct layout_extent extent = layout_map(&log->conf->log[plex].layout, 0, VX_BLOCK);

		if (!drl_disk_datasync(log->conf->disk[extent.disk], drl_disk_fd(log, plex, extent.disk, true))) {
			log->failed |= 1u << plex;
		}
	}
	return (log->failed & all) == all ? -EIO : 0;
}

int drl_disk_settle(const struct volconf *conf)
{
	int rc = 0;

	for (uint32_t i = 0; i < conf->disks; i++) {
		if (!drl_disk_datasync(conf->disk[i], conf->disk[i]->fd)) {
			rc = -EIO;
		}
	}
	return rc;
}

int drl_disk_write_recovery(struct drl_disk *log, const uint64_t *map, uint64_t sequence)
{
	drl_disk_replace_map(log, log, DRL_KIND_RECOVERY, 0, map, sequence);
	return drl_disk_flush(log);
}

int drl_disk_format(struct drl_disk *log, struct drl_disk *live, const uint64_t *recover)
{
	uint64_t *map = bits_new(log->conf->regions), sequence = 0;

	if (map == NULL) {
		return -ENOMEM;
	}
	for (uint32_t slot = 0; slot < VX_NODES_MAX; slot++) {
		if (live != NULL) {
			bits_put_all(map, log->conf->regions, false);
			drl_disk_read_active(live, slot, map, &sequence);
		}
		drl_disk_replace_map(log, live, DRL_KIND_ACTIVE, slot, map,
				     sequence > 0 ? sequence : 1);
	}
	bits_put_all(map, log->conf->regions, false);
	if (live != NULL) {
		drl_disk_read_recovery(live, map, &sequence);
	}
	if (recover != NULL) {
		bits_or(map, recover, log->conf->regions);
	}
	drl_disk_replace_map(log, live, DRL_KIND_RECOVERY, 0, map, sequence > 0 ? sequence : 1);
	drl_disk_write_map(log, DRL_KIND_HEADER, 0, NULL, NULL, 1);
	free(map);
	return drl_disk_flush(log);
}

/* What has changed, in the new regions. */
static int drl_disk_reshape_changes(struct drl_disk *before, const struct volconf *conf,
				    struct changes *changes)
{
	uint64_t *was = bits_new(before->conf->regions), *map = bits_new(conf->regions);
	int rc = was == NULL || map == NULL ? -ENOMEM : 0;

	if (rc == 0 && changes->since != 0) {
		drl_disk_read_lacking(before, was);
		reshape_map(before->conf, was, conf, map);
		changes_add_map(changes, map);
	}
	free(was);
	free(map);
	return rc;
}

/* All active maps of before go into was; those of log are clear. */
static uint64_t drl_disk_reshape_active(struct drl_disk *log, struct drl_disk *before,
					uint64_t *was, const uint64_t *none,
					const struct changes *unchanged)
{
	uint64_t most = 0, sequence;

	for (uint32_t slot = 0; slot < VX_NODES_MAX; slot++) {
		drl_disk_read_active(before, slot, was, &sequence);
		most = sequence > most ? sequence : most;
	}
	for (uint32_t slot = 0; slot < VX_NODES_MAX; slot++) {
		drl_disk_write_map(log, DRL_KIND_ACTIVE, slot, none, unchanged, most + 1);
	}
	return most;
}

/* V39: every map is written; what they had and have had goes into the new recovery map. */
static int drl_disk_reshape_all(struct drl_disk *log, struct drl_disk *before, uint64_t *was,
				uint64_t *map, uint64_t *out_sequence)
{
	const struct volconf *conf = log->conf;
	struct changes changes, unchanged;
	uint64_t most;
	int rc = changes_init(&changes, conf->regions) | changes_init(&unchanged, conf->regions);

	if (rc == 0) {
		changes_follow(&changes, conf->since, map);
		changes_follow(&unchanged, conf->since, map);
		rc = drl_disk_reshape_changes(before, conf, &changes);
	}
	if (rc == 0) {
		most = drl_disk_reshape_active(log, before, was, map, &unchanged);
		*out_sequence = most > *out_sequence ? most : *out_sequence;
		reshape_map(before->conf, was, conf, map);
		changes_add_map(&changes, map);
		drl_disk_write_map(log, DRL_KIND_RECOVERY, 0, map, &changes, *out_sequence + 1);
	}
	changes_free(&changes);
	changes_free(&unchanged);
	return rc;
}

int drl_disk_reshape(struct drl_disk *log, const struct volconf *old)
{
	struct drl_disk before = { .conf = old };
	uint64_t *was = bits_new(old->regions), *map = bits_new(log->conf->regions);
	uint64_t sequence = 0;
	int rc = was == NULL || map == NULL ? -ENOMEM : 0;

	if (rc == 0) {
		drl_disk_read_recovery(&before, was, &sequence);
	}
	if (rc == 0 && reshape_is_of_regions(old, log->conf)) {
		rc = drl_disk_reshape_all(log, &before, was, map, &sequence);
	} else if (rc == 0) {
		reshape_map(old, was, log->conf, map);
		drl_disk_replace_map(log, &before, DRL_KIND_RECOVERY, 0, map, sequence + 1);
	}
	if (rc == 0) {
		drl_disk_write_map(log, DRL_KIND_HEADER, 0, NULL, NULL, sequence + 1);
		rc = drl_disk_flush(log);
	}
	free(was);
	free(map);
	return rc;
}

int drl_disk_merge(struct drl_disk *log, const struct volconf *other, uint32_t *out_regions)
{
	const struct volconf *conf = log->conf;
	struct drl_disk from = { .conf = other };
	uint64_t *written = bits_new(other->regions), *added = bits_new(conf->regions);
	uint64_t *recover = bits_new(conf->regions), sequence = 0;
	struct changes changes;
	int rc = changes_init(&changes, conf->regions);

	rc = written == NULL || added == NULL || recover == NULL ? -ENOMEM : rc;
	if (rc == 0) {
		drl_disk_read_lacking(&from, written);
		reshape_map(other, written, conf, added);
		*out_regions = bits_count(added, conf->regions);
		changes.since = conf->since;
		drl_disk_read_map(log, DRL_KIND_RECOVERY, 0, recover, &changes, &sequence);
		changes_add_map(&changes, added);
		drl_disk_write_map(log, DRL_KIND_RECOVERY, 0, recover, &changes, sequence + 1);
		rc = drl_disk_flush(log);
	}
	changes_free(&changes);
	free(written);
	free(added);
	free(recover);
	return rc;
}

int drl_disk_fold(struct drl_disk *log, uint32_t slots, uint32_t *out_regions)
{
	uint32_t regions = log->conf->regions, found = 0;
	uint64_t *map = bits_new(regions), *active = bits_new(regions);
	uint64_t sequence = 0, active_sequence[VX_NODES_MAX] = { 0 };
	int rc = map == NULL || active == NULL ? -ENOMEM : 0;
	bool has_header = rc == 0 && drl_disk_has_header(log);

	if (rc == 0) {
		drl_disk_read_recovery(log, map, &sequence);
	}
	if (rc == 0 && !has_header && log->newer) {
		rc = -VX_E_VERSION;
	}
	if (rc == 0 && !has_header) { /* not a log, or of another volume: everything is dirty */
		log->corrupt = true;
		bits_put_all(map, regions, true);
		found = slots;
	}
	for (uint32_t left = slots; rc == 0 && left != 0; left &= left - 1) {
		uint32_t slot = (uint32_t)__builtin_ctz(left);

		bits_put_all(active, regions, false);
		drl_disk_read_active(log, slot, active, &active_sequence[slot]);
		if (bits_count(active, regions) > 0) {
			found |= 1u << slot;
			bits_or(map, active, regions);
		}
	}
	if (rc == 0) {
		*out_regions = bits_count(map, regions);
	}
	if (rc == 0 && found != 0) {
		rc = MUTANT(V15_FOLD) ? 0 : drl_disk_write_recovery(log, map, sequence + 1);
		bits_put_all(active, regions, false);
		for (; rc == 0 && found != 0; found &= found - 1) {
			uint32_t slot = (uint32_t)__builtin_ctz(found);

			drl_disk_replace_map(log, log, DRL_KIND_ACTIVE, slot, active,
					     active_sequence[slot] + 1);
		}
		if (rc == 0 && !has_header) { /* last: until then all of it is done again */
			drl_disk_write_map(log, DRL_KIND_HEADER, 0, NULL, NULL, sequence + 1);
		}
		rc = rc == 0 ? drl_disk_flush(log) : rc;
	}
	free(map);
	free(active);
	return rc;
}
