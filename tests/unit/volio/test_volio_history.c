// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * FastResync under random histories (V38, V39, V40): nodes write, die in the middle of anything, others get their slots,
 * folds are cut off, logs fail and come back, one of two plexes is detached, attached, detached again. The deciding
 * core, the bytes and the maps on disk are the real ones; disks are memory, whose caches lose what was not flushed.
 *
 * What must hold at any time: where the plexes differ the log says so, for whoever reads it then.
 */
#include "tests/unit/lib/suite.h"
#include "volio/drl/drl_disk.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/format/drl_size.h"
#include "base/bits.h"
#include "volio/drl/drl.h"
#include "volio/drl/drl_format.h"

#define REGIONS 40
#define REGION_LEN 512
#define SLOTS 4
#define WRITES 3
#define LOGS 2
#define LOG_BYTES ((1 + (VX_NODES_MAX + 1)) * VX_BLOCK)
#define FD 5000 /* of the disk of the first log */

enum plex_state { COMPLETE, DETACHED, ATTACHING };

/* What a region of the other plex holds, and since when. */
struct cell {
	uint32_t value, time;
};

struct write {
	bool used, issued;
	uint32_t region, value;
};

struct node {
	bool up;
	struct drl drl;
	struct write write[WRITES];
	uint64_t sequence;
	uint8_t block[VX_BLOCK]; /* of the log write under way */
	uint32_t lands;		 /* bit set of logs that it has not reached yet */
	bool flushing;
	struct cell flushed[REGIONS]; /* what the other plex had when the flush began */
};

static struct {
	uint8_t stable[LOGS][LOG_BYTES], cached[LOGS][LOG_BYTES];
	int fuse; /* so many blocks are written before the writer dies; -1: it lives */
	struct node node[SLOTS];
	uint32_t unfolded; /* slots of lost nodes */
	uint64_t recover;
	uint32_t source[REGIONS], value, time;
	struct cell other[REGIONS], stable_other[REGIONS];
	enum plex_state state;
	uint64_t lacks; /* ATTACHING: what is not copied yet */
	uint64_t next_rid;
	struct volconf conf;
	struct volconf_plex log[LOGS];
	struct layout_column column[LOGS];
	struct layout_sd sd[LOGS];
	struct iodisk disk[LOGS], *disks[LOGS];
	unsigned int attached, partly, crashes, cut, logs_lost;
} w;

/* ---- disks ---- */

ssize_t pread(int fd, void *data, size_t size, off_t offset)
{
	if (fd < FD) {
		return syscall(SYS_pread64, fd, data, size, offset);
	}
	ck_assert_uint_le((size_t)offset + size, LOG_BYTES);
	memcpy(data, w.cached[fd - FD] + offset, size);
	return (ssize_t)size;
}

/* A dead writer's next block is torn, the others do not come. */
ssize_t pwrite(int fd, const void *data, size_t size, off_t offset)
{
	size_t lands = size;

	if (fd < FD) {
		return syscall(SYS_pwrite64, fd, data, size, offset);
	}
	ck_assert_uint_le((size_t)offset + size, LOG_BYTES);
	if (w.fuse == 0) {
		return (ssize_t)size;
	}
	if (w.fuse > 0 && --w.fuse == 0) {
		lands = (size_t)(rand() % 9) * VX_SECTOR;
	}
	memcpy(w.cached[fd - FD] + offset, data, lands);
	return (ssize_t)size;
}

int fdatasync(int fd)
{
	if (fd < FD) {
		return (int)syscall(SYS_fdatasync, fd);
	}
	if (w.fuse != 0) {
		memcpy(w.stable[fd - FD], w.cached[fd - FD], LOG_BYTES);
	}
	return 0;
}

/* Power is lost: of what was not flushed any block may be there. */
static void disks_lose_power(void)
{
	for (uint32_t i = 0; i < LOGS; i++) {
		for (size_t at = 0; at < LOG_BYTES; at += VX_BLOCK) {
			if (rand() % 2 == 0) {
				memcpy(w.cached[i] + at, w.stable[i] + at, VX_BLOCK);
			}
		}
		memcpy(w.stable[i], w.cached[i], LOG_BYTES);
	}
	for (uint32_t r = 0; r < REGIONS; r++) {
		w.other[r] = rand() % 2 == 0 ? w.other[r] : w.stable_other[r];
		w.stable_other[r] = w.other[r];
	}
}

static void other_write(uint32_t region, uint32_t value)
{
	w.other[region] = (struct cell){ value, ++w.time };
}

/* Flushed. */
static void other_copy(uint32_t region)
{
	other_write(region, w.source[region]);
	w.stable_other[region] = w.other[region];
}

static void logs_use(uint32_t first, uint32_t count)
{
	w.conf.logs = count;
	for (uint32_t i = 0; i < count; i++) {
		uint32_t disk = (first + i) % LOGS;

		w.sd[i] = (struct layout_sd){ 0, LOG_BYTES, 0, disk, 0 };
		w.column[i] = (struct layout_column){ &w.sd[i], 1 };
		w.log[i].layout = (struct layout){ &w.column[i], 1, 0, LOG_BYTES };
	}
}

static struct drl_disk shell(void)
{
	return (struct drl_disk){ .conf = &w.conf };
}

/* ---- what must hold ---- */

static void world_check(void)
{
	struct drl_disk log = shell();
	uint64_t lacking = 0;

	if (w.state == COMPLETE) {
		return;
	}
	drl_disk_read_lacking(&log, &lacking);
	for (uint32_t r = 0; r < REGIONS; r++) {
		ck_assert_msg(w.source[r] == w.other[r].value || bits_get(&lacking, r),
			      "region %u differs, and the log does not say so", r);
	}
}

/* ---- a node ---- */

static struct drl_block_id node_block(uint32_t slot)
{
	return (struct drl_block_id){ .group_hash = drl_group_hash(w.conf.dgid),
				      .volume_rid = w.conf.rid,
				      .region_len = REGION_LEN,
				      .regions = REGIONS,
				      .kind = DRL_KIND_ACTIVE,
				      .slot = slot };
}

static void node_step(uint32_t slot, enum drl_event event)
{
	struct node *node = &w.node[slot];
	struct drl_block_id id = node_block(slot);
	struct drl_effects effects;

	drl_step(&node->drl, event, &effects);
	if (effects.write_blocks != 0) {
		drl_block_encode(node->block, &id, ++node->sequence, node->drl.bits,
				 &node->drl.changes);
		node->lands = (1u << w.conf.logs) - 1;
	}
	if (effects.flush) {
		node->flushing = true;
		memcpy(node->flushed, w.other, sizeof(w.other));
	}
}

/* On one log more; durable. */
static void node_land(uint32_t slot, size_t bytes)
{
	struct node *node = &w.node[slot];
	struct drl_block_id id = node_block(slot);
	uint32_t log = (uint32_t)__builtin_ctz(node->lands);
	size_t at = drl_block_offset(&id);

	memcpy(w.cached[w.sd[log].disk] + at, node->block, bytes);
	memcpy(w.stable[w.sd[log].disk] + at, node->block, bytes);
	node->lands &= node->lands - 1;
	if (node->lands == 0 && bytes == VX_BLOCK) {
		node_step(slot, DRL_LOG_DONE);
	}
}

static void node_flushed(uint32_t slot)
{
	struct node *node = &w.node[slot];

	node->flushing = false;
	for (uint32_t r = 0; r < REGIONS; r++) {
		if (w.state != DETACHED && node->flushed[r].time > w.stable_other[r].time) {
			w.stable_other[r] = node->flushed[r];
		}
	}
	node_step(slot, DRL_FLUSH_DONE);
}

/* One writer of a region at a time: V5, and the applications' locks. */
static bool region_is_free(uint32_t region)
{
	for (uint32_t i = 0; i < SLOTS * WRITES; i++) {
		const struct write *write = &w.node[i / WRITES].write[i % WRITES];

		if (w.node[i / WRITES].up && write->used && write->region == region) {
			return false;
		}
	}
	return true;
}

static void node_write(uint32_t slot)
{
	struct node *node = &w.node[slot];
	struct write *write = &node->write[rand() % WRITES];
	uint32_t region = (uint32_t)rand() % REGIONS;

	if (!write->used && region_is_free(region)) {
		*write = (struct write){ .used = true, .region = region, .value = ++w.value };
		if (!drl_begin(&node->drl, region, region)) {
			node_step(slot, DRL_POLL);
		}
	} else if (write->used && !write->issued) {
		write->issued = drl_ready(&node->drl, write->region, write->region); /* V10 */
		if (write->issued && rand() % 2 == 0) {
			w.source[write->region] = write->value;
		}
	} else if (write->issued) {
		w.source[write->region] = write->value;
		if (w.state != DETACHED) {
			other_write(write->region, write->value);
		}
		drl_end(&node->drl, write->region, write->region);
		write->used = write->issued = false;
	}
}

/* V39: as maps_run() and vio_log_create(). */
static void node_join(uint32_t slot)
{
	struct node *node = &w.node[slot];
	struct drl_disk log = shell();
	struct changes changes;
	uint64_t active = 0;

	*node = (struct node){ .up = true };
	ck_assert_int_eq(drl_init(&node->drl, REGIONS, 0, 2), 0);
	changes_init(&changes, REGIONS);
	changes.since = w.conf.since;
	drl_disk_read_active(&log, slot, &active, &node->sequence);
	drl_disk_read_changes(&log, slot, &changes);
	drl_since(&node->drl, w.conf.since);
	changes_add_other(&node->drl.changes, &changes);
	changes_free(&changes);
	for (uint32_t r = 0; r < REGIONS; r++) {
		if (bits_get(&active, r)) {
			drl_stick_found(&node->drl, r);
		}
	}
}

static void node_die(uint32_t slot)
{
	struct node *node = &w.node[slot];

	while (node->lands != 0) { /* anything of what is under way */
		int lands = rand() % 12;

		node_land(slot, lands == 0 ? 3 * VX_SECTOR : lands < 6 ? 0 : VX_BLOCK);
	}
	for (uint32_t i = 0; i < WRITES; i++) {
		const struct write *write = &node->write[i];

		if (write->issued && rand() % 2 == 0) {
			w.source[write->region] = write->value;
		}
		if (write->issued && w.state != DETACHED && rand() % 2 == 0) {
			other_write(write->region, write->value);
		}
	}
	drl_free(&node->drl);
	*node = (struct node){ 0 };
	w.unfolded |= 1u << slot;
	w.crashes++;
}

/* ---- all nodes together ---- */

static uint32_t world_up(void)
{
	uint32_t up = 0;

	for (uint32_t i = 0; i < SLOTS; i++) {
		up |= w.node[i].up ? 1u << i : 0;
	}
	return up;
}

/* V4: nothing is in flight. A write that reached a plex only in part runs again later. */
static void world_drain(void)
{
	for (uint32_t i = 0; i < SLOTS; i++) {
		struct node *node = &w.node[i];

		while (node->up && (node->lands != 0 || node->flushing)) {
			if (node->lands != 0) {
				node_land(i, VX_BLOCK);
			} else {
				node_flushed(i);
			}
		}
		for (uint32_t k = 0; k < WRITES && node->up; k++) {
			if (node->write[k].issued) {
				w.source[node->write[k].region] = node->write[k].value;
			}
		}
	}
}

static void world_since(uint64_t since)
{
	w.conf.since = since;
	for (uint32_t i = 0; i < SLOTS; i++) {
		if (w.node[i].up) {
			drl_since(&w.node[i].drl, since);
		}
	}
}

/* By command, or because its disk failed: that may have lost its cache. */
static void plex_detach(void)
{
	bool fails = rand() % 2 == 0;

	world_drain();
	for (uint32_t r = 0; r < REGIONS; r++) {
		w.other[r] = fails && rand() % 2 == 0 ? w.stable_other[r] : w.other[r];
	}
	if (w.state == COMPLETE) {
		world_since(w.next_rid++);
	}
	w.state = DETACHED;
}

/* Another view: the lost ones are folded by somebody who may die of it, in a cold one all. */
static void world_view(void)
{
	struct drl_disk log = shell();
	uint32_t regions, slot = (uint32_t)rand() % SLOTS;
	uint64_t sequence;

	world_drain();
	if (world_up() == 0) {
		disks_lose_power();
		w.unfolded = UINT32_MAX;
	}
	if (w.state != DETACHED && rand() % 4 == 0) { /* T14: its disk is not there any more */
		plex_detach();
		log = shell();
	}
	w.fuse = rand() % 3 == 0 ? 1 + rand() % 8 : -1;
	ck_assert_int_eq(drl_disk_fold(&log, w.unfolded, &regions), 0);
	if (w.fuse == 0) {
		w.fuse = -1;
		w.cut++;
		if (w.node[slot].up) {
			node_die(slot);
		}
		return; /* the next one does it again */
	}
	w.fuse = -1;
	w.unfolded = 0;
	w.recover = 0;
	log = shell();
	drl_disk_read_recovery(&log, &w.recover, &sequence);
	if (!w.node[slot].up) {
		node_join(slot);
	}
}

/* V24: the bits of what was made equal are taken back. */
static void world_recover(void)
{
	uint32_t region = bits_next(&w.recover, (uint32_t)rand() % REGIONS, REGIONS);
	struct drl_disk log = shell();
	uint64_t sequence, before = 0;

	if (region == REGIONS || !region_is_free(region)) {
		return;
	}
	if (w.state != DETACHED) {
		other_copy(region);
	}
	w.recover &= ~(UINT64_C(1) << region);
	drl_disk_read_recovery(&log, &before, &sequence);
	ck_assert_int_eq(drl_disk_write_recovery(&log, &w.recover, sequence + 1, 0), 0);
}

static void plex_attach(void)
{
	struct drl_disk log = shell();

	world_drain();
	w.state = ATTACHING;
	w.lacks = 0;
	drl_disk_read_lacking(&log, &w.lacks);
	w.partly += bits_count(&w.lacks, REGIONS) < REGIONS;
}

static void plex_copy(void)
{
	uint32_t region = bits_next(&w.lacks, (uint32_t)rand() % REGIONS, REGIONS);

	if (region < REGIONS && region_is_free(region)) {
		other_copy(region);
		w.lacks &= ~(UINT64_C(1) << region);
	} else if (w.lacks == 0) {
		world_drain();
		for (uint32_t r = 0; r < REGIONS; r++) { /* or a write goes on, or is recovered */
			ck_assert_msg(w.source[r] == w.other[r].value || !region_is_free(r) ||
					      bits_get(&w.recover, r),
				      "region %u was not copied", r);
		}
		w.state = COMPLETE;
		world_since(0);
		w.attached++;
	}
}

/* A log is lost, or a new one comes beside the one in use. */
static void world_change_logs(void)
{
	struct volconf alone = w.conf, fresh;
	struct drl_disk live = { .conf = &alone }, log = { .conf = &fresh };

	world_drain();
	if (w.conf.logs == LOGS) {
		logs_use((uint32_t)rand() % LOGS, 1);
		w.logs_lost++;
	} else {
		uint32_t in_use = w.sd[0].disk;

		logs_use(in_use, LOGS);
		fresh = w.conf;
		fresh.log = w.log + 1;
		fresh.logs = 1;
		memset(w.cached[1 - in_use], 0xa5, LOG_BYTES); /* what was there before */
		ck_assert_int_eq(drl_disk_format(&log, &live, NULL), 0);
	}
	for (uint32_t i = 0; i < SLOTS; i++) {
		if (w.node[i].up) {
			node_step(i, DRL_RESTART);
		}
	}
	world_drain();
}

static void world_step(void)
{
	uint32_t slot = (uint32_t)rand() % SLOTS;
	struct node *node = &w.node[slot];
	int pick = rand() % 1000;

	if (w.unfolded != 0 || world_up() == 0 || pick < 5) {
		world_view();
	} else if (pick < 8 && node->up) {
		node_die(slot);
	} else if (pick < 9) {
		for (uint32_t i = 0; i < SLOTS; i++) {
			if (w.node[i].up) {
				node_die(i);
			}
		}
	} else if (pick < 12) {
		world_change_logs();
	} else if (pick < 13 && w.state != DETACHED) {
		plex_detach();
	} else if (pick < 22 && w.state == DETACHED) {
		plex_attach();
	} else if (pick < 60) {
		world_recover();
	} else if (pick < 200 && w.state == ATTACHING) {
		plex_copy();
	} else if (node->up && node->lands != 0 && pick < 500) {
		node_land(slot, VX_BLOCK);
	} else if (node->up && node->flushing && pick < 600) {
		node_flushed(slot);
	} else if (node->up && pick < 700) {
		node_step(slot, DRL_TICK);
	} else if (node->up) {
		node_write(slot);
	}
}

static void world_open(unsigned int seed)
{
	struct drl_disk log = shell();

	memset(&w, 0, sizeof(w));
	srand(seed);
	w.fuse = -1;
	w.next_rid = 100;
	w.conf = (struct volconf){ .log = w.log, .disk = w.disks, .disks = LOGS, .rid = 9,
				   .regions = REGIONS, .region_bytes = REGION_LEN * VX_SECTOR,
				   .length = REGIONS * REGION_LEN * VX_SECTOR };
	strcpy(w.conf.dgid, "1.2.test");
	strcpy(w.conf.log_dgid, w.conf.dgid);
	w.conf.log_rid = w.conf.rid;
	for (uint32_t i = 0; i < LOGS; i++) {
		w.disk[i].fd = FD + (int)i;
		w.disks[i] = &w.disk[i];
	}
	logs_use(0, LOGS);
	ck_assert_int_eq(drl_disk_format(&log, NULL, NULL), 0);
	for (uint32_t i = 0; i < SLOTS - 1; i++) {
		node_join(i);
	}
}

TEST_CASE("history", .timeout_s = 120);

START_LOOP_TEST(where_plexes_differ_the_log_says_so, 0, 40)
{
	world_open((unsigned int)_i);
	for (int step = 0; step < 20000; step++) {
		world_step();
		if (step % 16 == 0 || w.unfolded != 0) {
			world_check();
		}
	}
	ck_assert_uint_gt(w.attached, 1);
	ck_assert_uint_gt(w.partly, 1); /* not all of it was copied */
	ck_assert_uint_gt(w.crashes, 20);
	ck_assert_uint_gt(w.cut, 1);
	ck_assert_uint_gt(w.logs_lost, 1);
	for (uint32_t i = 0; i < SLOTS; i++) {
		drl_free(&w.node[i].drl);
	}
}
END_TEST
