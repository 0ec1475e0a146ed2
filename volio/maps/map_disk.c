// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads and writes the change maps of a log. */
#include "volio/maps/map_disk.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/drl/drl_format.h"

#define READ_TRIES 3	  /* another node may be writing a block just then */
#define LOST_BLOCKS_MAX 8 /* With more, the disk has failed, and not a few of its sectors. */

/* The buffers for the work on one log plex. */
struct map_io {
	uint8_t directory[MAP_AREAS][VX_BLOCK];
	uint8_t block[MAX(MAP_SEGMENT_BLOCKS, MAP_LOG_BLOCKS)][VX_BLOCK];
	struct map_block decoded;
	struct drl_disk *log;
	uint32_t plex;
	uint32_t may_lose; /* the unreadable blocks that a copy from it still accepts */
};

static struct map_io *map_io_new(struct drl_disk *log)
{
	struct map_io *io = block_alloc(sizeof(*io));

	io->log = log;
	io->plex = 0;
	io->may_lose = 0;
	return io;
}

static struct map_block_id block_id(const struct volconf *conf, uint32_t area, uint32_t index)
{
	return (struct map_block_id){ .group_hash = drl_group_hash(conf->log_dgid),
				      .volume_rid = conf->log_rid,
				      .maps = conf->maps.id,
				      .grain_len = conf->maps.grain_bytes / VX_SECTOR,
				      .area = area,
				      .index = index };
}

static bool blocks_read(struct map_io *io, uint64_t offset, void *bytes, uint32_t count)
{
	return drl_disk_transfer(io->log, io->plex, offset, bytes, (size_t)count * VX_BLOCK, false);
}

[[nodiscard]] static bool blocks_write(struct map_io *io, uint64_t offset, void *bytes,
				       uint32_t count)
{
	return drl_disk_transfer(io->log, io->plex, offset, bytes, (size_t)count * VX_BLOCK, true);
}

/* A damaged directory is replaced in memory by one that lists every segment. */
static bool directory_check(struct map_io *io, uint32_t area)
{
	const struct map_block_id id = block_id(io->log->conf, area, 0);

	if (map_directory_is_valid(io->directory[area], &id)) {
		return true;
	}
	map_directory_init(io->directory[area], &id, !MUTANT(V113_DAMAGE));
	return false;
}

/* ---- reading ---- */

/* The worse result has the higher number. */
enum pass_result { PASS_GOOD, PASS_DAMAGED, PASS_FAILED };

struct pass {
	struct map_io *io;
	const struct map_visit *visit;
	bool visits_damage;
	enum pass_result result;
};

static void pass_give(const struct pass *pass, uint64_t first, uint64_t end,
		      const struct map_entry *entry)
{
	const struct map_visit *visit = pass->visit;

	first = MAX(first, visit->first);
	end = MIN(end, visit->end);
	if (first < end) {
		visit->fn(visit->ctx, (uint32_t)first, (uint32_t)end, entry);
	}
}

static const struct map_entry written_now = { MAP_NOW, MAP_ENTRY_WRITTEN };

static void pass_damage(struct pass *pass, uint64_t first, uint64_t end, enum pass_result result)
{
	pass->result = MAX(pass->result, result);
	if (pass->visits_damage && !MUTANT(V113_DAMAGE)) {
		pass_give(pass, first, end, &written_now);
	}
}

/* V112: the coarse bits of the recovery map and of the slots that the caller does not know. */
static void pass_coarse(struct pass *pass)
{
	const struct volconf *conf = pass->io->log->conf;
	uint64_t region_grains = conf->region_bytes / conf->maps.grain_bytes, sequence;
	struct changes changes;

	changes_init(&changes, conf->regions);
	changes.since = conf->maps.id;
	changes.lists_unsaved = true;
	for (uint32_t i = 0; i <= VX_NODES_MAX; i++) {
		const struct drl_block_id id =
			i == 0 ? drl_disk_id(conf, DRL_KIND_RECOVERY, 0, 0)
			       : drl_disk_id(conf, DRL_KIND_ACTIVE, i - 1, 0);

		if (i > 0 && (pass->visit->known >> (i - 1) & 1) != 0) {
			continue;
		}
		if (drl_block_decode(pass->io->block[1 + i], &id, &sequence, NULL) != 0) {
			pass_damage(pass, 0, UINT32_MAX, PASS_DAMAGED);
		} else if (!MUTANT(V112_COARSE)) {
			drl_block_changes(pass->io->block[1 + i], &id, &changes);
		}
	}

	uint32_t groups = howmany(conf->regions, changes.unit);

	for (uint32_t i = 0; (i = bits_next(changes.map, i, groups)) < groups; i++) {
		pass_give(pass, region_grains * changes.unit * i,
			  region_grains * changes.unit * (i + 1), &written_now);
	}
	changes_free(&changes);
}

static void pass_block(struct pass *pass, const uint8_t *bytes, uint32_t area, uint32_t index)
{
	const struct map_block_id id = block_id(pass->io->log->conf, area, index);
	struct map_block *block = &pass->io->decoded;
	uint64_t base = (uint64_t)index * MAP_BLOCK_GRAINS;

	if (!map_block_decode(bytes, &id, block)) {
		pass_damage(pass, base, base + MAP_BLOCK_GRAINS, PASS_DAMAGED);
		return;
	}
	for (uint32_t i = 0; i < block->rows && area == MAP_SHARED_AREA; i++) {
		if (block->table[i].kind == MAP_ENTRY_TOUCHED && !LIFE_MUTANT(V220_CHECKSUM)) {
			block->table[i].kind = MAP_ENTRY_KEPT;
		}
	}
	for (uint32_t first = 0, end; first < MAP_BLOCK_GRAINS && block->rows > 0; first = end) {
		uint8_t row = block->row[first];

		for (end = first + 1; end < MAP_BLOCK_GRAINS && block->row[end] == row; end++) {
		}
		if (row != 0) {
			pass_give(pass, base + first, base + end, &block->table[row - 1]);
		}
	}
}

static void pass_area(struct pass *pass, uint32_t area)
{
	struct map_io *io = pass->io;
	uint32_t last = howmany(pass->visit->end, MAP_BLOCK_GRAINS), end;

	(void)directory_check(io, area); /* The blocks show whether they are valid. */
	for (uint32_t first = pass->visit->first / MAP_BLOCK_GRAINS;
	     first < last && pass->result != PASS_FAILED; first = end) {
		struct map_segment segment = map_segment_of(first);

		end = MIN(segment.end, last);
		if (!map_directory_has(io->directory[area], segment.index)) {
			continue;
		}
		if (!blocks_read(io, map_block_offset(area, first), io->block, end - first)) {
			pass_damage(pass, 0, UINT32_MAX, PASS_FAILED);
			return;
		}
		for (uint32_t i = first; i < end; i++) {
			pass_block(pass, io->block[i - first], area, i);
		}
	}
}

/* A save writes the entries, the directory and the coarse bits. This reads in the reverse order. */
static enum pass_result pass_run(struct map_io *io, const struct map_visit *visit,
				 bool visits_damage)
{
	struct pass pass = { .io = io, .visit = visit, .visits_damage = visits_damage };

	if (!blocks_read(io, 0, io->block, MAP_LOG_BLOCKS) ||
	    !blocks_read(io, map_directory_offset(0), io->directory, MAP_AREAS)) {
		pass_damage(&pass, 0, UINT32_MAX, PASS_FAILED);
		return pass.result;
	}
	pass_coarse(&pass);
	for (uint32_t area = 0; area < MAP_AREAS; area++) {
		pass_area(&pass, area);
	}
	return pass.result;
}

void map_disk_visit(struct drl_disk *log, const struct map_visit *visit)
{
	struct map_io *io = map_io_new(log);
	uint32_t logs = log->conf->logs, readable = 0;
	enum pass_result result = PASS_FAILED;

	for (uint32_t i = 0; i < READ_TRIES * logs && result != PASS_GOOD; i++) {
		io->plex = i % logs;
		if ((log->failed >> io->plex & 1) == 0) {
			result = pass_run(io, visit, false);
			readable = result != PASS_FAILED ? io->plex : readable;
		}
	}
	if (result != PASS_GOOD) {
		io->plex = readable;
		if (pass_run(io, visit, true) == PASS_DAMAGED) {
			drl_disk_note_corrupt(log, bits_lowest(logs));
		}
	}
	free(io);
}

static void latest_note(void *ctx, uint32_t first, uint32_t end, const struct map_entry *entry)
{
	uint64_t *latest = ctx;

	*latest = first < end ? MAX(*latest, entry->generation) : *latest;
}

bool map_disk_has_changes(struct drl_disk *log, uint64_t since)
{
	const struct volconf *conf = log->conf;
	uint64_t latest = 0;

	if (!volconf_has_maps(conf)) {
		return true;
	}

	const struct map_visit visit = { 0, (uint32_t)howmany(conf->length, conf->maps.grain_bytes),
					 0, latest_note, &latest };

	map_disk_visit(log, &visit);
	return latest >= since && !LIFE_MUTANT(T34_WRITTEN);
}

/* ---- saving ---- */

/* Returns the part of the batch that lies in that block. */
static struct map_batch batch_in_block(const struct map_batch *batch, uint32_t block)
{
	uint32_t first = MAX(batch->first, block * MAP_BLOCK_GRAINS);
	uint32_t end = MIN(batch->end, (block + 1) * MAP_BLOCK_GRAINS);

	return first < end ? (struct map_batch){ first, end, batch->generation,
						 batch->change + (first - batch->first) }
			   : (struct map_batch){ 0 };
}

static bool batch_changes_block(const struct map_batch *batch, uint32_t block)
{
	struct map_batch part = batch_in_block(batch, block);

	return part.first < part.end &&
	       (part.change[0] != MAP_UNCHANGED ||
		memcmp(part.change, part.change + 1, part.end - part.first - 1) != 0);
}

static void block_update(struct map_io *io, uint8_t *bytes, const struct map_block_id *id,
			 const struct map_batch *batch, bool exists)
{
	struct map_batch part = batch_in_block(batch, id->index);

	if (!exists || MUTANT(V113_KEEP) ||
	    (MUTANT(V113_DAMAGE) && !map_block_decode(bytes, id, &io->decoded))) {
		memset(&io->decoded, 0, sizeof(io->decoded));
	} else if (!map_block_decode(bytes, id, &io->decoded)) {
		drl_disk_note_corrupt(io->log, 1u << io->plex);
		map_block_fill(&io->decoded,
			       MAX(batch->generation, io->log->conf->maps.generation));
	}
	map_block_apply(&io->decoded, part.first % MAP_BLOCK_GRAINS, part.change,
			part.end - part.first, batch->generation);
	map_block_encode(bytes, id, &io->decoded);
}

/* Returns the number of blocks that it has written, or -EIO. It adds the segment in memory. */
[[nodiscard]] static int segment_save(struct map_io *io, uint32_t area, struct map_segment segment,
				      const struct map_batch *batch)
{
	bool exists = map_directory_has(io->directory[area], segment.index);
	uint32_t first = segment.first, end = segment.end;

	while (first < end && !batch_changes_block(batch, first)) {
		first++;
	}
	while (first < end && !batch_changes_block(batch, end - 1)) {
		end--;
	}
	if (first == end) {
		return 0;
	}
	if (!exists) {
		first = segment.first;
		end = segment.end;
	} else if (!blocks_read(io, map_block_offset(area, first), io->block, end - first)) {
		return -EIO;
	}
	for (uint32_t i = first; i < end; i++) {
		const struct map_block_id id = block_id(io->log->conf, area, i);

		block_update(io, io->block[i - first], &id, batch, exists);
	}
	if ((io->log->spoilt >> io->plex & 1) != 0 ||
	    !blocks_write(io, map_block_offset(area, first), io->block, end - first)) {
		return -EIO;
	}
	map_directory_add(io->directory[area], segment.index);
	return (int)(end - first);
}

[[nodiscard]] static int plex_save(struct map_io *io, uint32_t area, const struct map_batch *batch)
{
	uint32_t grains = volconf_grains(io->log->conf);
	uint32_t last = howmany(MIN(batch->end, grains), MAP_BLOCK_GRAINS);
	uint8_t directory[VX_BLOCK];
	int blocks = 0;

	if (!blocks_read(io, map_directory_offset(area), io->directory[area], 1)) {
		return -EIO;
	}
	memcpy(directory, io->directory[area], VX_BLOCK);
	(void)directory_check(io, area);
	for (uint32_t i = batch->first / MAP_BLOCK_GRAINS; i < last; i = map_segment_of(i).end) {
		int written = segment_save(io, area, map_segment_of(i), batch);

		if (written < 0) {
			return written;
		}
		blocks += written;
	}
	if (!MUTANT(V111_FLUSH) && !drl_disk_sync(io->log, io->plex)) {
		return -EIO;
	}
	if (memcmp(directory, io->directory[area], VX_BLOCK) != 0 &&
	    (!blocks_write(io, map_directory_offset(area), io->directory[area], 1) ||
	     (!MUTANT(V111_FLUSH) && !drl_disk_sync(io->log, io->plex)))) {
		return -EIO;
	}
	return blocks;
}

int map_disk_save(struct drl_disk *log, uint32_t area, const struct map_batch *batch)
{
	struct map_io *io = map_io_new(log);
	int blocks = 0;

	for (; io->plex < log->conf->logs; io->plex++) {
		int written =
			(log->failed >> io->plex & 1) == 0 ? plex_save(io, area, batch) : -EIO;

		blocks = MAX(blocks, written);
	}
	free(io);
	return log->failed == 0 ? blocks : -EIO;
}

/* ---- new log plexes ---- */

/* Returns true if the two lie at the same place of one disk. */
static bool plexes_coincide(const struct map_io *a, const struct map_io *b)
{
	const struct volconf *x = a->log->conf, *y = b->log->conf;
	struct layout_extent p = layout_map(&x->log[a->plex].layout, 0, VX_BLOCK);
	struct layout_extent q = layout_map(&y->log[b->plex].layout, 0, VX_BLOCK);

	return p.offset == q.offset &&
	       strcmp(x->disk[p.disk]->diskid, y->disk[q.disk]->diskid) == 0;
}

/* V117: an unreadable block becomes zeroes, which every reader takes for damage. */
static bool blocks_salvage(struct map_io *io, uint64_t offset, void *bytes, uint32_t count)
{
	const bool is_read = blocks_read(io, offset, bytes, count);

	if (is_read || io->may_lose == 0) {
		return is_read;
	}
	for (size_t at = 0; at < (size_t)count * VX_BLOCK; at += VX_BLOCK) {
		if (blocks_read(io, offset + at, (uint8_t *)bytes + at, 1)) {
			continue;
		}
		if (io->may_lose == 0) {
			return false;
		}
		io->may_lose--;
		memset((uint8_t *)bytes + at, 0, VX_BLOCK);
	}
	return true;
}

/*
 * Copies the segments, and makes their directories in memory. It leaves out those that only a
 * longer volume has used, so that all log plexes agree on new space. Returns false after an I/O
 * error.
 */
static bool plex_copy(struct map_io *to, struct map_io *from)
{
	uint32_t last = howmany(volconf_grains(from->log->conf), MAP_BLOCK_GRAINS);
	bool moves = !plexes_coincide(to, from);

	if (!blocks_salvage(from, map_directory_offset(0), from->directory, MAP_AREAS)) {
		return false;
	}
	for (uint32_t area = 0; area < MAP_AREAS; area++) {
		const struct map_block_id id = block_id(to->log->conf, area, 0);

		(void)directory_check(from, area);
		map_directory_init(to->directory[area], &id, false);
		for (uint32_t i = 0; i < last; i = map_segment_of(i).end) {
			struct map_segment segment = map_segment_of(i);
			uint64_t offset = map_block_offset(area, i);

			if (!map_directory_has(from->directory[area], segment.index)) {
				continue;
			}
			if (moves && (!blocks_salvage(from, offset, from->block, segment.end - i) ||
				      !blocks_write(to, offset, from->block, segment.end - i))) {
				return false;
			}
			map_directory_add(to->directory[area], segment.index);
		}
	}
	return true;
}

/* A log plex that stays in its place is its own source. */
static bool plex_fill(struct map_io *io, struct drl_disk *from)
{
	struct map_io *source = map_io_new(from);
	bool is_ready = false;

	while (source->plex < from->conf->logs && !plexes_coincide(io, source)) {
		source->plex++;
	}
	if (source->plex < from->conf->logs) {
		is_ready = plex_copy(io, source);
	} else {
		const uint32_t logs = from->conf->logs;

		/* The second pass accepts bad sectors, unless the target has failed. */
		for (uint32_t i = 0; i < 2 * logs && !is_ready && io->log->failed == 0; i++) {
			source->plex = i % logs;
			source->may_lose =
				i >= logs && !LIFE_MUTANT(V117_SECTOR) ? LOST_BLOCKS_MAX : 0;
			is_ready = plex_copy(io, source);
		}
	}
	free(source);
	return is_ready;
}

static uint32_t last_segment(const struct volconf *conf)
{
	return map_segment_of((volconf_grains(conf) - 1) / MAP_BLOCK_GRAINS).index;
}

/* A log plex that stays in its place, and gains no segment, has the right directories already. */
static bool plex_keeps_maps(const struct map_io *io, struct drl_disk *from)
{
	struct map_io *source = map_io_new(from);
	bool stays = false;

	for (; source->plex < from->conf->logs; source->plex++) {
		stays |= plexes_coincide(io, source);
	}
	free(source);
	return stays && from->conf->length < io->log->conf->length &&
	       last_segment(from->conf) == last_segment(io->log->conf);
}

static bool plex_format(struct map_io *io, struct drl_disk *from)
{
	if (from != NULL && plex_keeps_maps(io, from)) {
		return drl_disk_sync(io->log, io->plex);
	}
	for (uint32_t area = 0; area < MAP_AREAS; area++) {
		const struct map_block_id id = block_id(io->log->conf, area, 0);

		map_directory_init(io->directory[area], &id, false);
	}
	return (from == NULL || MUTANT(V117_COPY) || plex_fill(io, from)) &&
	       blocks_write(io, map_directory_offset(0), io->directory, MAP_AREAS) &&
	       drl_disk_sync(io->log, io->plex);
}

int map_disk_format(struct drl_disk *log, struct drl_disk *from)
{
	struct map_io *io = map_io_new(log);
	bool is_good = true;

	for (; io->plex < log->conf->logs && is_good; io->plex++) {
		is_good = plex_format(io, from);
	}
	free(io);
	return is_good ? 0 : -EIO;
}
