// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator of the data path: disks with a cache that a loss of power empties.
 *
 * A write lands at one moment, some time after it was sent. What a node had sent when it was lost lands at any time
 * until it was fenced: whole, torn at a sector, or not at all. What was not flushed is lost with the power, sector by
 * sector, or not.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "tests/datasim/dsim.h"
#include "volio/volume/volume.h"

#define DISK_FROM (65536 * (uint64_t)VX_SECTOR) /* where the public region begins */
#define DISK_BYTES (4096 * 1024)		/* that are used of it, at most */
#define DISK_SECTORS (DISK_BYTES / VX_SECTOR)
#define DISK_PAGES (DISK_BYTES / VX_BLOCK)

enum disk_punch { PUNCH_WORKS, PUNCH_NOT_OFFERED, PUNCH_REFUSED };

struct dsim_disk {
	uint8_t data[DISK_BYTES], stable[DISK_BYTES];
	uint64_t since[DISK_SECTORS]; /* event of the first write that was not flushed; 0: none */
	size_t first, end;	      /* no other sectors have one */
	bool fresh[DISK_PAGES];	      /* as it came: full of something that no other disk has */
	uint32_t broken[DSIM_FLUSH + 1];
	uint32_t block;
	enum disk_punch punch; /* V9 */
};

#define DISK_ABSENT DSIM_DISKS_MAX /* what vxiod opens for a disk that is not seen (V48) */

static struct dsim_disk disks[DSIM_DISKS_MAX + 1];

void disk_init(void)
{
	uint32_t block = dsim_chance(50) ? VX_SECTOR : VX_BLOCK;

	disks[DISK_ABSENT].block = VX_SECTOR;
	for (uint32_t i = 0; i < DSIM_DISKS_MAX; i++) {
		struct dsim_disk *disk = &disks[i];

		for (uint32_t page = 0; page < DISK_PAGES; page++) {
			if (!disk->fresh[page]) {
				memset(disk->data + (size_t)page * VX_BLOCK, (int)i + 1, VX_BLOCK);
				memset(disk->stable + (size_t)page * VX_BLOCK, (int)i + 1, VX_BLOCK);
				disk->fresh[page] = true;
			}
		}
		if (disk->first < disk->end) {
			memset(disk->since + disk->first, 0, (disk->end - disk->first) * sizeof(disk->since[0]));
		}
		disk->first = DISK_SECTORS;
		disk->end = 0;
		memset(disk->broken, 0, sizeof(disk->broken));
		disk->block = dsim_chance(80) ? block : VX_SECTOR;
		disk->punch = dsim_chance(80) ? PUNCH_WORKS :
			      dsim_chance(30) ? PUNCH_NOT_OFFERED :
						PUNCH_REFUSED;
	}
}

static uint8_t *disk_place(uint8_t *bytes, uint64_t offset, uint64_t length)
{
	if (offset < DISK_FROM || offset - DISK_FROM + length > DISK_BYTES) {
		fprintf(stderr, "a disk of the simulator is too small: %llu\n",
			(unsigned long long)offset);
		abort();
	}
	return bytes + (offset - DISK_FROM);
}

const uint8_t *disk_bytes(uint32_t disk, uint64_t offset, bool stable)
{
	return disk_place(stable ? disks[disk].stable : disks[disk].data, offset, 0);
}

bool disk_is_unsettled(uint32_t disk, uint64_t offset, uint64_t length)
{
	const struct dsim_disk *of = &disks[disk];
	uint64_t first = (offset - DISK_FROM) / VX_SECTOR;

	for (uint64_t i = first; i < first + length / VX_SECTOR; i++) {
		if (of->since[i] != 0 && memcmp(of->data + i * VX_SECTOR, of->stable + i * VX_SECTOR,
						VX_SECTOR) != 0) {
			return true;
		}
	}
	return false;
}

/* ---- transfers ---- */

static void disk_write(uint32_t index, uint64_t offset, const uint8_t *data, uint64_t length,
		       bool durable)
{
	struct dsim_disk *disk = &disks[index];
	uint8_t *to = disk_place(disk->data, offset, length);
	size_t at = (size_t)(to - disk->data);

	if (length == 0) {
		return;
	}
	if (data != NULL) {
		memcpy(to, data, length);
	} else {
		memset(to, 0, length);
	}
	if (!durable) {
		disk->first = at / VX_SECTOR < disk->first ? at / VX_SECTOR : disk->first;
		disk->end = (at + length) / VX_SECTOR > disk->end ? (at + length) / VX_SECTOR : disk->end;
	}
	for (size_t i = at / VX_SECTOR; i < (at + length) / VX_SECTOR; i++) {
		if (durable) {
			disk->since[i] = 0;
		} else if (disk->since[i] == 0) {
			disk->since[i] = dsim.events;
		}
	}
	for (size_t page = at / VX_BLOCK; page <= (at + length - 1) / VX_BLOCK; page++) {
		disk->fresh[page] = false;
	}
	if (durable) {
		memcpy(disk->stable + at, to, length);
	}
	check_landed(index, offset, length);
}

/* What was written before the flush began is stable. */
static void disk_flush(uint32_t index, uint64_t issued)
{
	struct dsim_disk *disk = &disks[index];
	size_t first = DISK_SECTORS, end = 0;

	for (size_t i = disk->first; i < disk->end; i++) {
		if (disk->since[i] != 0 && disk->since[i] <= issued) {
			disk->since[i] = 0;
			memcpy(disk->stable + i * VX_SECTOR, disk->data + i * VX_SECTOR, VX_SECTOR);
		} else if (disk->since[i] != 0) {
			first = i < first ? i : first;
			end = i + 1;
		}
	}
	disk->first = first;
	disk->end = end;
	check_landed(index, 0, 0);
}

bool disk_can(uint32_t disk, enum dsim_io_kind kind, uint32_t node)
{
	return disk < DISK_ABSENT && (disks[disk].broken[kind] & (BIT(0) | BIT(node))) == 0;
}

/* Any part of it, from the front. The maps of a log are so small here that they would never tear: they do so in a sector. */
static void disk_tear(const struct dsim_io *io)
{
	uint64_t part = dsim_below(io->length / VX_SECTOR + 1) * VX_SECTOR;

	if (io->kind == DSIM_WRITE && part < io->length && check_is_map(io->disk, io->offset)) {
		uint8_t torn[VX_SECTOR];

		memcpy(torn, disk_bytes(io->disk, io->offset, false), VX_SECTOR);
		memcpy(torn, io->data, dsim_below(VX_SECTOR / 2));
		disk_write(io->disk, io->offset, torn, VX_SECTOR, io->durable);
	} else if (io->kind == DSIM_WRITE || io->kind == DSIM_ZERO) {
		disk_write(io->disk, io->offset, io->data, part, io->durable);
	}
}

static void disk_land(struct dsim_io *io)
{
	if (io->kind == DSIM_WRITE || io->kind == DSIM_ZERO) {
		disk_write(io->disk, io->offset, io->data, io->length, io->durable);
	} else if (io->kind == DSIM_FLUSH) {
		disk_flush(io->disk, io->issued);
	} else if (io->life == dsim.node[io->node].life && io->offset >= DISK_FROM) { /* no labels here */
		memcpy(io->data, disk_place(disks[io->disk].data, io->offset, io->length), io->length);
	}
}

static void disk_completes(void *ctx, uint64_t arg)
{
	struct dsim_io *io = ctx;

	(void)arg;
	io->done(io, io->result);
	free(io);
}

static void disk_moves(void *ctx, uint64_t arg)
{
	struct dsim_io *io = ctx;

	(void)arg;
	io->moved = true;
	if (io->state != DSIM_SENT) {
		if (io->state == DSIM_SETTLED) {
			free(io);
		}
		return;
	}
	io->result = io->kind == DSIM_READ || io->kind == DSIM_WRITE ? (int)io->length : 0;
	LIST_REMOVE(io, link);
	if (!disk_can(io->disk, io->kind == DSIM_ZERO ? DSIM_WRITE : io->kind, io->node) &&
	    !(io->kind == DSIM_READ && io->offset < DISK_FROM && dsim_chance(50))) { /* V23: bad blocks only */
		if (io->disk != DISK_ABSENT && dsim_chance(50)) {
			disk_tear(io);
		}
		io->result = -EIO;
	} else if (io->kind == DSIM_ZERO && disks[io->disk].punch != PUNCH_WORKS) {
		io->result = -EOPNOTSUPP;
	} else if (io->may_be_refused && dsim_chance(dsim.options.seed % 5 == 0 ? 10 : 0)) { /* V62 */
		io->result = dsim_chance(50) ? -EAGAIN : -EINTR;
	} else {
		disk_land(io);
	}
	if (io->life != dsim.node[io->node].life) {
		free(io);
		return;
	}
	dsim_later(dsim_below(3), io->node, disk_completes, io, 0);
}

static bool disk_may_be_copy(const struct dsim_io *io)
{
	const struct iod_group *group = LIST_FIRST(&node_iod(io->node)->groups);
	const struct volume *volume = group != NULL ? LIST_FIRST(&group->volumes) : NULL;

	return io->kind == DSIM_WRITE && volume != NULL && volume->copying;
}

static bool disk_may_be_merge(const struct dsim_io *io)
{
	const struct iod_group *group = LIST_FIRST(&node_iod(io->node)->groups);

	return group != NULL && !iod_gate_is_open(group);
}

/* How much longer it takes. */
static uint64_t disk_hang(const struct dsim_io *io)
{
	uint64_t us = dsim.node[io->node].hang_us;

	if (us == 0 || (dsim.node[io->node].hangs_in_copy && !disk_may_be_copy(io)) ||
	    (dsim.node[io->node].hangs_in_merge && !disk_may_be_merge(io))) {
		return 0;
	}
	dsim.hangs_until = dsim.now + DSIM_HANG_MAX;
	dsim.disks_failed = true;
	dsim.node[io->node].hang_us = 0;
	return us;
}

void disk_submit(const struct dsim_io *of)
{
	struct dsim_io *io = malloc(sizeof(*io));

	if (io == NULL) {
		abort();
	}
	*io = *of;
	io->disk = of->disk < DISK_ABSENT ? of->disk : DISK_ABSENT;
	io->node = dsim.self;
	io->life = dsim.node[dsim.self].life;
	io->issued = dsim.events;
	LIST_INSERT_HEAD(&dsim.node[dsim.self].ios, io, link);
	dsim_later(dsim_delay(5, io->kind == DSIM_FLUSH ? 3000 : 2000) + disk_hang(io), 0, disk_moves, io, 0);
}

void disk_hold(uint32_t node)
{
	struct dsim_io *io;

	LIST_FOREACH(io, &dsim.node[node].ios, link)
	{
		io->state = dsim_chance(50) ? DSIM_HELD : DSIM_SENT;
	}
}

void disk_settle(uint32_t node)
{
	struct dsim_io *io;

	while ((io = LIST_FIRST(&dsim.node[node].ios)) != NULL) {
		LIST_REMOVE(io, link);
		if (io->disk == DISK_ABSENT) {
			/* it went nowhere */
		} else if (dsim_chance(30)) {
			disk_land(io);
		} else if (dsim_chance(50)) {
			disk_tear(io);
		}
		if (io->moved) {
			free(io);
		} else {
			io->state = DSIM_SETTLED;
		}
	}
}

void disk_power_loss(void)
{
	for (uint32_t index = 0; index < DSIM_DISKS_MAX; index++) {
		struct dsim_disk *disk = &disks[index];

		for (size_t i = disk->first; i < disk->end; i++) {
			size_t at = i * VX_SECTOR;

			if (disk->since[i] == 0) {
				continue;
			}
			disk->since[i] = 0;
			if (dsim_chance(50)) {
				memcpy(disk->stable + at, disk->data + at, VX_SECTOR);
			} else {
				memcpy(disk->data + at, disk->stable + at, VX_SECTOR);
			}
		}
	}
	check_config();
}

/* ---- what is broken ---- */

void disk_break(uint32_t disk, enum dsim_io_kind kind, uint32_t nodes)
{
	disks[disk].broken[kind] |= nodes;
	dsim.disks_failed = true;
}

void disk_mend_all(void)
{
	for (uint32_t i = 0; i < DSIM_DISKS_MAX; i++) {
		memset(disks[i].broken, 0, sizeof(disks[i].broken));
	}
}

bool disk_is_good(uint32_t disk)
{
	return disks[disk].broken[DSIM_READ] == 0 && disks[disk].broken[DSIM_WRITE] == 0 &&
	       disks[disk].broken[DSIM_FLUSH] == 0;
}

bool disk_id_is_good(void *ctx, const char *diskid)
{
	(void)ctx;
	return disk_is_good((uint32_t)strtoul(diskid + strlen("id-"), NULL, 10));
}

/* ---- volio/config/iodisk.h: their paths are "0", "1" ... ---- */

int iodisk_open(const char *diskid, const char *path, struct iodisk **out_disk, char *out_reason)
{
	struct iodisk *disk = calloc(1, sizeof(*disk));

	(void)out_reason;
	if (disk == NULL) {
		return -ENOMEM;
	}
	snprintf(disk->diskid, sizeof(disk->diskid), "%s", diskid);
	snprintf(disk->path, sizeof(disk->path), "%s", path != NULL ? path : "");
	disk->fd = path != NULL ? path[0] - '0' : DISK_ABSENT;
	disk->size = UINT64_MAX / 4;
	disk->block = disks[disk->fd].block;
	disk->discard = disks[disk->fd].punch == PUNCH_NOT_OFFERED ? IODISK_DISCARD_NEVER :
								     IODISK_DISCARD_UNTESTED;
	*out_disk = disk;
	return 0;
}

uint64_t iodisk_measure(const struct iodisk *disk)
{
	return disk->size;
}

void iodisk_close(struct iodisk *disk)
{
	free(disk);
}

int iodisk_add(struct iodisk_set *set, struct iodisk *disk)
{
	LIST_INSERT_HEAD(&set->list, disk, link);
	return 0;
}

void iodisk_get(struct iodisk *disk)
{
	disk->users++;
}

void iodisk_put(struct iodisk_set *set, struct iodisk *disk)
{
	(void)set;
	if (--disk->users == 0) {
		LIST_REMOVE(disk, link);
		iodisk_close(disk);
	}
}
