// SPDX-License-Identifier: GPL-2.0-or-later
/* Reading and writing whole maps of a dirty region log, blocking. */
#include "volio/drl/drl_disk.h"

#include <errno.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/loop.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "base/bits.h"
#include "volio/config/disk_error.h"
#include "volio/config/disk_transfer.h"
#include "volio/drl/drl_format.h"
#include "volio/drl/fine_disk.h"
#include "volio/drl/reshape.h"

#define DRL_READ_TRIES \
	3 /* another node may be writing the block: read it again before it counts as torn */
#define DRL_ALL_SLOTS UINT32_MAX

_Static_assert(VX_NODES_MAX == 32, "slots fit a word");

#define HEAD_BYTES ((size_t)256 << 10) /* One transfer on the data link can carry it. */

struct drl_block_id drl_disk_id(const struct volconf *conf, enum drl_kind kind, uint32_t slot, uint32_t index)
{
	return (struct drl_block_id){
		.group_hash = drl_group_hash(conf->log_dgid),
		.volume_rid = conf->log_rid,
		.region_len = conf->region_bytes / VX_SECTOR,
		.regions = conf->regions,
		.kind = kind,
		.slot = slot,
		.index = index,
	};
}

static void drl_disk_changes_init(struct changes *changes, const struct volconf *conf)
{
	changes_init(changes, conf->regions);
	changes->lists_unsaved = conf->maps.id != 0;
}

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
	log->transfers++;
	while (admission == LEASE_WAIT && log->at != DRL_GIVEN_UP) { /* V96 */
		usleep(VX_LEASE_POLL_MS * 1000);
		admission = lease_gate_ask(device->gate, writes, since_ms, clock_ms());
	}
	return admission == LEASE_GO ? iodisk_fd(device) : -1;
}

static bool drl_disk_datasync(struct iodisk *disk, int fd)
{
	struct disk_retry retry = { 0 };

	while (disk_fdatasync(disk, fd) != 0) {
		if (!disk_error_repeat(disk, &retry, -errno)) {
			return false;
		}
	}
	return true;
}

bool drl_disk_transfer(struct drl_disk *log, uint32_t plex, uint64_t offset, void *data, size_t size, bool write)
{
	const struct volconf *conf = log->conf;
	struct layout_extent extent = layout_map(&conf->log[plex].layout, offset, size);
	struct disk_retry retry = { 0 };
	ssize_t rc;

	do {
		int fd = drl_disk_fd(log, plex, extent.disk, write);

		rc = write ? disk_pwrite(conf->disk[extent.disk], fd, data, extent.length, extent.offset)
			   : disk_pread(conf->disk[extent.disk], fd, data, extent.length, extent.offset);
	} while (rc < 0 && disk_error_repeat(conf->disk[extent.disk], &retry, -errno));
	if (rc != (ssize_t)size) {
		log->full |= rc < 0 && errno == ENOSPC ? 1u << plex : 0;
		conf->disk[extent.disk]->counters.errors++;
		conf->disk[extent.disk]->counters.read_errors += !write;
		log->failed |= write || !log->rewrites_unreadable ? 1u << plex : 0;
	}
	return rc == (ssize_t)size;
}

static bool drl_disk_io(struct drl_disk *log, uint32_t plex, const struct drl_block_id *id,
			uint8_t *block, bool write)
{
	const uint64_t offset = drl_block_offset(id);
	struct drl_heads *heads = log->heads;

	if (heads != NULL && write != heads->collects_writes) {
		log->heads = NULL;
	} else if (heads != NULL && offset < heads->length[plex]) {
		uint8_t *kept = heads->data[plex] + offset;

		memcpy(write ? kept : block, write ? block : kept, VX_BLOCK);
		return true;
	}
	return drl_disk_transfer(log, plex, offset, block, VX_BLOCK, write);
}

static void drl_disk_make_heads(struct drl_disk *log, uint32_t slots, struct drl_heads *heads)
{
	const struct volconf *conf = log->conf;
	const struct drl_block_id last =
		drl_disk_id(conf, DRL_KIND_ACTIVE, 31 - (uint32_t)__builtin_clz(slots | 1), drl_map_blocks(conf->regions) - 1);

	for (uint32_t plex = 0; plex < conf->logs; plex++) {
		const size_t length = layout_map(&conf->log[plex].layout, 0, MIN(drl_block_offset(&last) + VX_BLOCK, HEAD_BYTES)).length;

		heads->data[plex] = block_alloc(length);
		heads->length[plex] = length;
	}
	log->heads = heads;
}

/* A read that fails says nothing about the blocks that are needed, so they are then read one by one. */
void drl_disk_read_heads(struct drl_disk *log, uint32_t slots, struct drl_heads *heads)
{
	const uint32_t failed = log->failed, full = log->full;

	drl_disk_make_heads(log, slots, heads);
	for (uint32_t plex = 0; plex < log->conf->logs; plex++) {
		if (heads->length[plex] > 0 && !drl_disk_transfer(log, plex, 0, heads->data[plex], heads->length[plex], false)) {
			heads->length[plex] = 0;
		}
	}
	log->failed = failed;
	log->full = full;
}

static void drl_disk_write_heads(struct drl_disk *log, const struct drl_heads *heads)
{
	for (uint32_t plex = 0; plex < log->conf->logs; plex++) {
		if (heads->length[plex] > 0 && (log->failed >> plex & 1) == 0) {
			(void)drl_disk_transfer(log, plex, 0, heads->data[plex], heads->length[plex], true);
		}
	}
}

void drl_disk_free_heads(struct drl_disk *log, struct drl_heads *heads)
{
	log->heads = NULL;
	for (uint32_t plex = 0; plex < VX_PLEXES_MAX; plex++) {
		free(heads->data[plex]);
	}
}

/* One map of the log. A read adds to those of the bitmaps that are not NULL. */
struct drl_content {
	uint64_t *map, *parts;
	struct changes *changes;
	uint64_t sequence, fine_hash;
	bool has_two_fine_maps;
};

/* V14: two masters may each have reached one log plex with their merges, so no sequence tells which has all bits. */
static void drl_disk_add_recovery(const uint8_t *block, const struct drl_block_id *id, const uint8_t *other, struct drl_content *content)
{
	uint64_t sequence;

	(void)drl_block_decode(block, id, &sequence, content->map);
	content->has_two_fine_maps |= other != NULL && drl_block_fine_hash(block) != drl_block_fine_hash(other);
}

void drl_disk_note_corrupt(struct drl_disk *log, uint32_t plexes)
{
	log->corrupt = true;
	if (log->conf->chunks != NULL && !LIFE_MUTANT(V243_DAMAGE)) {
		log->spoilt |= plexes & ~log->failed;
		log->failed |= plexes;
	}
}

/* V243: what overstates blank space is not written to another log either. */
static void drl_disk_refuse_corrupt(struct drl_disk *log, const struct drl_disk *from)
{
	log->failed |= from->corrupt && from->conf->chunks != NULL && from != log ? DRL_ALL_SLOTS : 0;
}

/* The valid block with the highest sequence counts; none: all dirty (V14), and changed (V38). */
static void drl_disk_read_block(struct drl_disk *log, const struct drl_block_id *id, struct drl_content *content)
{
	struct changes *changes = content->changes;
	uint8_t *block = block_alloc(VX_BLOCK), *best = block_alloc(VX_BLOCK);
	uint64_t sequence, best_sequence = 0;
	bool found = false, newer = false, uneven = false;

	for (int i = 0; i < DRL_READ_TRIES && !found; i++) {
		for (uint32_t plex = 0; plex < log->conf->logs; plex++) {
			int rc = drl_disk_io(log, plex, id, block, false)
					 ? drl_block_decode(block, id, &sequence, NULL)
					 : -EIO;

			/* V112: a log plex that has missed a save still has its coarse bits. */
			if (rc == 0 && changes != NULL && log->conf->maps.id != 0 && !MUTANT(V112_UNION)) {
				drl_block_changes(block, id, changes);
			}
			if (rc == 0 && id->kind == DRL_KIND_RECOVERY && !MUTANT(V14_UNION)) {
				drl_disk_add_recovery(block, id, found ? best : NULL, content);
			}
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
		log->heads = found ? log->heads : NULL;
	}
	log->uneven = log->uneven || uneven || !found || drl_block_is_list(best);
	if (found) {
		(void)drl_block_decode(best, id, &sequence, content->map);
		if (content->parts != NULL) {
			drl_block_parts(best, id, content->parts);
		}
		if (id->kind == DRL_KIND_RECOVERY && log->conf->maps.id != 0) {
			content->fine_hash = content->has_two_fine_maps ? 0 : drl_block_fine_hash(best);
		}
		if (changes != NULL) {
			drl_block_changes(best, id, changes);
		}
	} else {
		drl_disk_note_corrupt(log, bits_lowest(log->conf->logs));
		log->newer = log->newer || newer;
		if (content->map != NULL && !MUTANT(V14_DAMAGE)) {
			drl_block_all_dirty(id, content->map);
		}
		if (content->parts != NULL && !MUTANT(V14_DAMAGE)) {
			bits_put_range(content->parts, 0, id->regions << DRL_PART_SHIFT, true);
		}
		if (changes != NULL) {
			changes_add_all(changes);
		}
	}
	content->sequence = best_sequence > content->sequence ? best_sequence : content->sequence;
	free(block);
	free(best);
}

static bool drl_disk_has_header(struct drl_disk *log)
{
	struct drl_block_id id = drl_disk_id(log->conf, DRL_KIND_HEADER, 0, 0);
	struct drl_disk look = { .conf = log->conf, .hung = log->hung, .heads = log->heads, .rewrites_unreadable = log->rewrites_unreadable };

	drl_disk_read_block(&look, &id, &(struct drl_content){ 0 });
	log->failed |= look.failed;
	log->spoilt |= look.spoilt;
	log->newer = look.newer;
	return !look.corrupt;
}

static void drl_disk_read_content(struct drl_disk *log, enum drl_kind kind, uint32_t slot, struct drl_content *content)
{
	for (uint32_t i = 0; i < drl_map_blocks(log->conf->regions); i++) {
		struct drl_block_id id = drl_disk_id(log->conf, kind, slot, i);

		drl_disk_read_block(log, &id, content);
	}
}

static void drl_disk_read_map(struct drl_disk *log, enum drl_kind kind, uint32_t slot,
			      uint64_t *map, struct changes *changes, uint64_t *out_sequence)
{
	struct drl_content content = { .map = map, .changes = changes };

	drl_disk_read_content(log, kind, slot, &content);
	*out_sequence = content.sequence;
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

/* Without a generation nobody knows: all. */
void drl_disk_read_lacking(struct drl_disk *log, uint64_t *map)
{
	struct changes changes;

	drl_disk_changes_init(&changes, log->conf);
	if (log->conf->since == 0) {
		bits_put_all(map, log->conf->regions, true);
	} else {
		changes.since = log->conf->since;
		drl_disk_read_all_changes(log, &changes);
		changes_put(&changes, map);
	}
	changes_free(&changes);
}

/* fine_hash: of the fine map that a recovery map is to name (V180), or 0. */
static void drl_disk_write_named(struct drl_disk *log, enum drl_kind kind, uint32_t slot, const uint64_t *map,
				 const struct changes *changes, uint64_t sequence, uint64_t fine_hash)
{
	uint8_t *block = block_alloc(VX_BLOCK);
	uint32_t blocks = kind == DRL_KIND_HEADER ? 1 : drl_map_blocks(log->conf->regions);

	for (uint32_t i = 0; i < blocks; i++) {
		struct drl_block_id id = drl_disk_id(log->conf, kind, slot, i);

		drl_block_encode(block, &id, sequence, map, changes);
		if (fine_hash != 0 && log->conf->maps.id != 0) {
			drl_block_set_fine_hash(block, fine_hash);
		}
		for (uint32_t plex = 0; plex < log->conf->logs; plex++) {
			if ((log->failed >> plex & 1) == 0) { /* else it keeps what it has (V15) */
				(void)drl_disk_io(log, plex, &id, block, true);
			}
		}
	}
	free(block);
}

static void drl_disk_write_map(struct drl_disk *log, enum drl_kind kind, uint32_t slot,
			       const uint64_t *map, const struct changes *changes, uint64_t sequence)
{
	drl_disk_write_named(log, kind, slot, map, changes, sequence, 0);
}

/*
 * V39: the same, with the changes that the map has on from, where it may lose bits. from is NULL: nobody
 * knows them.
 */
static void drl_disk_replace_map(struct drl_disk *log, struct drl_disk *from, enum drl_kind kind,
				 uint32_t slot, const uint64_t *map, uint64_t sequence, uint64_t fine_hash)
{
	struct changes changes;
	uint64_t before = 0;

	drl_disk_changes_init(&changes, log->conf);
	changes.since = log->conf->since;
	/* V116: new space needs recovery, and has not changed. */
	if (!changes.lists_unsaved || kind != DRL_KIND_RECOVERY || (from == NULL && log->conf->maps.blank == 0)) {
		changes_add_map(&changes, map);
	}
	if (from == NULL && !log->begins_maps && (!changes.lists_unsaved || kind == DRL_KIND_RECOVERY)) {
		changes_add_all(&changes);
	} else if (from != NULL && changes.since != 0 && !MUTANT(V39_FOLD)) {
		drl_disk_read_map(from, kind, slot, NULL, &changes, &before);
		drl_disk_refuse_corrupt(log, from);
	}
	drl_disk_write_named(log, kind, slot, map, &changes, from != log || sequence > before ? sequence : before + 1, fine_hash);
	changes_free(&changes);
}

bool drl_disk_sync(struct drl_disk *log, uint32_t plex)
{
	struct layout_extent extent = layout_map(&log->conf->log[plex].layout, 0, VX_BLOCK);

	if (!drl_disk_datasync(log->conf->disk[extent.disk], drl_disk_fd(log, plex, extent.disk, true))) {
		log->failed |= 1u << plex;
	}
	return (log->failed >> plex & 1) == 0;
}

/* 0 if at least one log plex has everything on stable storage. */
static int drl_disk_flush(struct drl_disk *log)
{
	uint32_t all = bits_lowest(log->conf->logs);

	for (uint32_t plex = 0; plex < log->conf->logs; plex++) {
		(void)drl_disk_sync(log, plex);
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

int drl_disk_write_recovery(struct drl_disk *log, const uint64_t *map, uint64_t sequence, uint64_t fine_hash)
{
	drl_disk_replace_map(log, log, DRL_KIND_RECOVERY, 0, map, sequence, fine_hash);
	return drl_disk_flush(log);
}

int drl_disk_format(struct drl_disk *log, struct drl_disk *live, const uint64_t *recover)
{
	uint64_t *map = bits_new(log->conf->regions), sequence = 0;

	if (live == NULL && recover != NULL) { /* The logs of a stopped volume may have marks, which this covers. */
		drl_disk_replace_map(log, NULL, DRL_KIND_RECOVERY, 0, recover, 1, 0);
		(void)drl_disk_flush(log);
	}
	for (uint32_t slot = 0; slot < VX_NODES_MAX; slot++) {
		if (live != NULL) {
			bits_put_all(map, log->conf->regions, false);
			drl_disk_read_active(live, slot, map, &sequence);
		}
		drl_disk_replace_map(log, live, DRL_KIND_ACTIVE, slot, map,
				     sequence > 0 ? sequence : 1, 0);
	}
	bits_put_all(map, log->conf->regions, false);
	if (live != NULL) {
		drl_disk_read_recovery(live, map, &sequence);
	}
	if (recover != NULL) {
		bits_or(map, recover, log->conf->regions);
	}
	drl_disk_replace_map(log, live, DRL_KIND_RECOVERY, 0, map, sequence > 0 ? sequence : 1, 0);
	drl_disk_write_map(log, DRL_KIND_HEADER, 0, NULL, NULL, 1);
	free(map);
	return drl_disk_flush(log);
}

/* V243: a coarse bit that outgrows its chunk would cover blank space that is not zeroed. */
static bool changes_outgrow_chunks(const struct volconf *old, const struct volconf *conf, const struct changes *changes)
{
	return old->chunks != NULL && changes->unit * conf->region_bytes > old->chunks->bytes && changes_any(changes);
}

/* What has changed, in the new regions. */
static int drl_disk_reshape_changes(struct drl_disk *before, const struct volconf *conf,
				    struct changes *changes)
{
	uint64_t *was = bits_new(before->conf->regions), *map = bits_new(conf->regions);
	int rc = 0;

	if (changes->since != 0 && !LIFE_MUTANT(V33_UNSAVED)) {
		drl_disk_read_lacking(before, was);
		if (changes->lists_unsaved) {
			reshape_bits(was, before->conf->regions, before->conf->region_bytes, conf, map);
		} else {
			reshape_map(before->conf, was, conf, map);
		}
		changes_add_map(changes, map);
		rc = changes_outgrow_chunks(before->conf, conf, changes) ? -VX_E_BUSY : 0;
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

	drl_disk_changes_init(&changes, conf);
	changes_init(&unchanged, conf->regions);
	changes_follow(&changes, conf->since, map);
	changes_follow(&unchanged, conf->since, map);

	const int rc = drl_disk_reshape_changes(before, conf, &changes);

	if (rc == 0) {
		most = drl_disk_reshape_active(log, before, was, map, &unchanged);
		*out_sequence = most > *out_sequence ? most : *out_sequence;
		if (MUTANT(V33_DIRTY)) {
			bits_put_all(was, before->conf->regions, false);
		}
		reshape_map(before->conf, was, conf, map);
		if (!changes.lists_unsaved) {
			changes_add_map(&changes, map);
		}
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
	const bool rewrites_all = reshape_is_of_regions(old, log->conf);
	struct drl_heads old_heads = { 0 }, heads = { .collects_writes = true };
	int rc = 0;

	if (rewrites_all && !LIFE_MUTANT(V33_HEAD)) {
		drl_disk_read_heads(&before, DRL_ALL_SLOTS, &old_heads);
		drl_disk_make_heads(log, DRL_ALL_SLOTS, &heads);
	}
	drl_disk_read_recovery(&before, was, &sequence);
	if (rewrites_all) {
		rc = drl_disk_reshape_all(log, &before, was, map, &sequence);
	} else {
		reshape_map(old, was, log->conf, map);
		drl_disk_replace_map(log, &before, DRL_KIND_RECOVERY, 0, map, sequence + 1, 0);
	}
	if (rc == 0) {
		drl_disk_refuse_corrupt(log, &before);
		drl_disk_write_map(log, DRL_KIND_HEADER, 0, NULL, NULL, sequence + 1);
		drl_disk_write_heads(log, &heads);
		rc = drl_disk_flush(log);
	}
	drl_disk_free_heads(&before, &old_heads);
	drl_disk_free_heads(log, &heads);
	free(was);
	free(map);
	return rc;
}

void drl_recovery_read(struct drl_disk *log, struct drl_recovery *out_recovery)
{
	out_recovery->map = record_alloc(bits_words(log->conf->regions), sizeof(uint64_t));
	drl_disk_changes_init(&out_recovery->changes, log->conf);
	out_recovery->changes.since = log->conf->since;

	struct drl_content content = { .map = out_recovery->map, .changes = &out_recovery->changes };

	drl_disk_read_content(log, DRL_KIND_RECOVERY, 0, &content);
	out_recovery->sequence = content.sequence;
	out_recovery->fine_hash = content.fine_hash;
}

/* V112, V178: a log plex that has missed the merge of this slot has its bits only where this node will write. */
static void drl_disk_keep_merged(const struct volconf *conf, const struct drl_recovery *recovery, uint64_t *map, struct changes *changes)
{
	uint64_t *changed = record_alloc(bits_words(conf->regions), sizeof(*changed));

	changes_put(&recovery->changes, changed);
	for (uint32_t region = 0; region < conf->regions; region++) {
		/* A mark counts as a write, so new space gets none (V116). */
		if (bits_get(recovery->map, region) && (conf->maps.blank == 0 || bits_get(changed, region))) {
			bits_put(map, region, true);
		}
	}
	if (conf->maps.id != 0) {
		changes_add_other(changes, &recovery->changes);
	}
	free(changed);
}

uint64_t drl_disk_take_slot(struct drl_disk *log, uint32_t slot, const struct drl_recovery *recovery, uint64_t *map, struct changes *changes)
{
	const bool was_uneven = log->uneven; /* The owner of a resync may be writing the recovery map. */
	uint64_t sequence;

	log->uneven = false;
	drl_disk_read_map(log, DRL_KIND_ACTIVE, slot, map, changes, &sequence);
	if (log->uneven && !MUTANT(V178_KEEP)) {
		drl_disk_keep_merged(log->conf, recovery, map, changes);
	}
	log->uneven |= was_uneven;
	return sequence;
}

int drl_recovery_write(struct drl_disk *log, struct drl_recovery *recovery)
{
	drl_disk_write_named(log, DRL_KIND_RECOVERY, 0, recovery->map, &recovery->changes, ++recovery->sequence, recovery->fine_hash);
	return drl_disk_flush(log);
}

void drl_recovery_free(struct drl_recovery *recovery)
{
	changes_free(&recovery->changes);
	free(recovery->map);
}

int drl_disk_add_changes(struct drl_disk *log, const uint64_t *regions)
{
	struct drl_recovery recovery;

	drl_recovery_read(log, &recovery);
	changes_add_map(&recovery.changes, regions);

	int rc = drl_recovery_write(log, &recovery);

	drl_recovery_free(&recovery);
	return rc;
}

int drl_disk_convert(struct drl_disk *log, const struct volconf *old)
{
	struct drl_disk before = { .conf = old };

	if (old->maps.id == log->conf->maps.id) { /* The log only gets longer, and each node saves its own grains. */
		return drl_disk_format(log, &before, NULL);
	}

	uint64_t *changed = record_alloc(bits_words(old->regions), sizeof(uint64_t)), sequence;

	drl_disk_read_recovery(&before, changed, &sequence);
	if (old->since != 0 && !MUTANT(V117_CONVERT)) {
		drl_disk_read_lacking(&before, changed);
	}

	int rc = drl_disk_format(log, &before, NULL);

	rc = rc == 0 ? drl_disk_add_changes(log, changed) : rc;
	free(changed);
	return rc;
}

/* V112: the recovery map takes over what the change maps lack of these slots. Their maps become empty. */
static int drl_disk_fold_unsaved(struct drl_disk *log, uint32_t slots, bool has_header, uint32_t *out_regions)
{
	uint32_t regions = log->conf->regions, found = has_header ? 0 : slots;
	uint64_t sequence[VX_NODES_MAX] = { 0 };
	struct drl_recovery recovery, slot_map = { .map = record_alloc(bits_words(regions), sizeof(uint64_t)) };
	uint64_t *parts = record_alloc(bits_words(regions << DRL_PART_SHIFT), sizeof(uint64_t));
	int rc = 0;

	drl_disk_changes_init(&slot_map.changes, log->conf);
	drl_recovery_read(log, &recovery);
	if (!has_header || LIFE_MUTANT(V40_CRASH)) {
		bits_put_all(recovery.map, regions, true);
		changes_add_all(&recovery.changes);
	}

	struct fine_map fine = fine_disk_read(log, has_header ? recovery.fine_hash : 0);

	if (!MUTANT(V180_EARLIER)) {
		fine_map_expand(&fine, recovery.map, regions, parts);
	}
	fine_map_free(&fine);
	for (uint32_t left = slots; left != 0; left &= left - 1) {
		uint32_t slot = (uint32_t)__builtin_ctz(left);
		struct drl_content content = { .map = recovery.map, .parts = parts, .changes = &slot_map.changes };

		slot_map.changes.since = 0;
		changes_follow(&slot_map.changes, log->conf->since, slot_map.map);
		drl_disk_read_content(log, DRL_KIND_ACTIVE, slot, &content);
		sequence[slot] = content.sequence;
		found |= changes_any(&slot_map.changes) ? 1u << slot : 0;
		if (!MUTANT(V112_FOLD)) {
			changes_add_other(&recovery.changes, &slot_map.changes);
		}
	}
	*out_regions = bits_count(recovery.map, regions);
	if (found != 0) {
		recovery.fine_hash = MUTANT(V180_FOLD) && recovery.fine_hash != 0 ? recovery.fine_hash : fine_disk_write(log, parts);
		rc = MUTANT(V15_FOLD) ? 0 : drl_recovery_write(log, &recovery);
		for (; rc == 0 && found != 0; found &= found - 1) {
			uint32_t slot = (uint32_t)__builtin_ctz(found);

			drl_disk_write_map(log, DRL_KIND_ACTIVE, slot, slot_map.map, NULL, sequence[slot] + 1);
		}
		if (rc == 0 && !has_header) {
			drl_disk_write_map(log, DRL_KIND_HEADER, 0, NULL, NULL, recovery.sequence);
		}
		rc = rc == 0 ? drl_disk_flush(log) : rc;
	}
	drl_recovery_free(&recovery);
	drl_recovery_free(&slot_map);
	free(parts);
	return rc;
}

static int drl_disk_merge(struct drl_disk *log, uint32_t slots, uint32_t *out_regions)
{
	const bool has_header = drl_disk_has_header(log);

	if (!has_header && log->newer) {
		return -VX_E_VERSION;
	}
	if (log->conf->maps.id != 0) {
		log->corrupt |= !has_header;
		return drl_disk_fold_unsaved(log, slots, has_header, out_regions);
	}

	uint32_t regions = log->conf->regions, found = 0;
	uint64_t *map = bits_new(regions), *active = bits_new(regions);
	uint64_t sequence = 0, active_sequence[VX_NODES_MAX] = { 0 };
	int rc = 0;

	drl_disk_read_recovery(log, map, &sequence);
	if (!has_header) { /* not a log, or of another volume: everything is dirty */
		log->corrupt = true;
		bits_put_all(map, regions, true);
		found = slots;
	}
	for (uint32_t left = slots; left != 0; left &= left - 1) {
		uint32_t slot = (uint32_t)__builtin_ctz(left);

		bits_put_all(active, regions, false);
		drl_disk_read_active(log, slot, active, &active_sequence[slot]);
		if (bits_count(active, regions) > 0) {
			found |= 1u << slot;
			bits_or(map, active, regions);
		}
	}
	*out_regions = bits_count(map, regions);
	if (found != 0) {
		rc = MUTANT(V15_FOLD) ? 0 : drl_disk_write_recovery(log, map, sequence + 1, 0);
		bits_put_all(active, regions, false);
		for (; rc == 0 && found != 0; found &= found - 1) {
			uint32_t slot = (uint32_t)__builtin_ctz(found);

			drl_disk_replace_map(log, log, DRL_KIND_ACTIVE, slot, active,
					     active_sequence[slot] + 1, 0);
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

/* V243: no merge is tried again. So a log that lacks a block, although its disk answers, has lost its content. */
static void drl_disk_find_bad_blocks(struct drl_disk *log)
{
	uint8_t *block = block_alloc(VX_BLOCK);

	for (uint32_t plex = 0; plex < log->conf->logs; plex++) {
		if (drl_disk_transfer(log, plex, 0, block, VX_BLOCK, false) || drl_disk_transfer(log, plex, VX_BLOCK, block, VX_BLOCK, false)) {
			log->spoilt |= 1u << plex;
		}
	}
	free(block);
}

int drl_disk_fold(struct drl_disk *log, uint32_t slots, uint32_t *out_regions)
{
	struct drl_heads heads = { 0 };

	drl_disk_read_heads(log, slots, &heads);

	const int rc = drl_disk_merge(log, slots, out_regions);

	drl_disk_free_heads(log, &heads);
	if (log->corrupt && log->conf->chunks != NULL && !LIFE_MUTANT(V243_SECTOR)) {
		drl_disk_find_bad_blocks(log);
	}
	return rc;
}
