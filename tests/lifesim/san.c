// SPDX-License-Identifier: GPL-2.0-or-later
/* The shared disks. */
#include "tests/lifesim/san.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/limits.h"
#include "tests/lifesim/network.h"
#include "base/device/udid.h"
#include "tests/lifesim/estate.h"
#include "tests/lifesim/model.h"
#include "tests/lifesim/owners.h"
#include "tests/lifesim/wrap.h"
#include "tests/lifesim/write_cache.h"

#define PAGE_BLOCKS 8 /* the unit in which a thin pool allocates space */

#define FORMER_BYTE 0x5e
#define FDS_MAX 1024
#define LABEL_ID_OFFSET 32
#define LATE_LANDING_US (5 * MS) /* A write of a process that has ended may land for so long. */

struct transfer {
	struct san_io io;
	struct san_disk *disk;
	struct process *process;
	uint64_t issued_us;
	unsigned int swaps; /* of the disk, when it was opened */
	int result;
};

struct waiter {
	struct thread *thread;
	int result;
};

struct san san;

static struct {
	struct san_disk *disk;
	const struct process *process;
	unsigned int swaps;
} open_files[FDS_MAX];

void san_create(unsigned int disk_count)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/disks", world.dir);
	mkdir(path, 0700);
	for (unsigned int i = 0; i < disk_count; i++) {
		struct san_disk *disk = &san.disk[i];

		snprintf(disk->name, sizeof(disk->name), "lun%hhu", (uint8_t)(i + 1));
		snprintf(path, sizeof(path), "%s/disks/%s", world.dir, disk->name);

		int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

		disk->bytes = mmap(NULL, DISK_BYTES, PROT_READ | PROT_WRITE,
				   MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
		if (fd < 0 || ftruncate(fd, DISK_BYTES) != 0 || disk->bytes == MAP_FAILED) {
			world_fail("SETUP %s: %s", path, strerror(errno));
		}
		disk->fd = fd;
	}
	san.disk_count = disk_count;
}

struct san_disk *san_disk_at_path(const char *path)
{
	const char *name = strstr(path, "/disks/lun");

	for (unsigned int i = 0; name != NULL && i < san.disk_count; i++) {
		if (strcmp(name + strlen("/disks/"), san.disk[i].name) == 0) {
			return &san.disk[i];
		}
	}
	return NULL;
}

struct san_disk *san_disk_with_id(const char *diskid)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (strcmp((const char *)san.disk[i].bytes + LABEL_ID_OFFSET, diskid) == 0) {
			return &san.disk[i];
		}
	}
	return NULL;
}

bool san_is_reachable(const struct san_disk *disk, const struct host *host)
{
	const struct host *server = disk != NULL && disk->host != NULL ? disk->host : host;

	return disk != NULL && !disk->dead && disk->path[server->index].cuts == 0 &&
	       (server == host ||
		(server->up && !server->stays_out && network_connects(host, server)));
}

bool san_is_shared(const struct san_disk *disk)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (world.host[i].up && !san_is_reachable(disk, &world.host[i])) {
			return false;
		}
	}
	return disk != NULL && !disk->dead;
}

/* ---- descriptors ---- */

void san_attach(int fd, struct san_disk *disk)
{
	if (fd >= FDS_MAX) {
		world_fail("LEAK the daemons have opened %d files", fd);
	}
	open_files[fd].disk = disk;
	open_files[fd].process = world.running;
	open_files[fd].swaps = disk != NULL ? disk->swaps : 0;
}

struct san_disk *san_disk_of_fd(int fd)
{
	return fd >= 0 && fd < FDS_MAX ? open_files[fd].disk : NULL;
}

void san_drop(const struct process *process)
{
	for (int fd = 0; fd < FDS_MAX; fd++) {
		if (open_files[fd].disk != NULL && open_files[fd].process == process) {
			close(fd);
		}
	}
}

/* base/device/udid.h: each disk has a WWID. */
WRAP(int, udid_of_fd, int fd, char *out_udid)
{
	const struct san_disk *disk = san_disk_of_fd(fd);

	if (disk == NULL) {
		return -ENODEV;
	}
	snprintf(out_udid, UDID_SIZE, "naa.6001405%u",
		 (unsigned int)(disk - san.disk) + open_files[fd].swaps * DISKS_MAX);
	return 0;
}

WRAP(bool, udid_is_global, const char *udid)
{
	return udid[0] != '\0';
}

void san_swap(struct san_disk *disk)
{
	if (madvise(disk->bytes, DISK_BYTES, MADV_DONTNEED) != 0) {
		abort();
	}
	memset(disk->is_used, false, sizeof(disk->is_used));
	disk->swaps++;
	disk->dead = false;
	disk->bad_offset = 0;
}

void san_fill(void)
{
	const size_t first = DISK_PUBLIC_OFFSET / VX_BLOCK;

	for (struct san_disk *disk = san.disk; disk < san.disk + san.disk_count; disk++) {
		memset(disk->bytes + DISK_PUBLIC_OFFSET, FORMER_BYTE,
		       DISK_BYTES - DISK_PUBLIC_OFFSET);
		memset(disk->is_used + first, true, sizeof(disk->is_used) - first);
	}
}

/* ---- transfers ---- */

static bool is_zero(const uint8_t *bytes, size_t length)
{
	return bytes[0] == 0 && memcmp(bytes, bytes + 1, length - 1) == 0;
}

/* A page that is not written stays shared with the run from which this one has branched. */
static void copy_if_different(void *to, const void *from, size_t length)
{
	if (memcmp(to, from, length) != 0) {
		memcpy(to, from, length);
	}
}

/* Blocks that have only ever held zeroes are not touched, which saves most page faults. */
static void disk_copy(struct san_disk *disk, const struct san_io *io)
{
	static const uint8_t zeroes[VX_BLOCK];

	for (uint64_t done = 0, length = 0; done < io->length; done += length) {
		const uint64_t offset = io->offset + done;
		uint8_t *data = io->data != NULL ? (uint8_t *)io->data + done : NULL;
		bool *is_used = &disk->is_used[offset / VX_BLOCK];

		length = MIN(io->length - done, VX_BLOCK - offset % VX_BLOCK);
		if (data == NULL) {
			copy_if_different(disk->bytes + offset, zeroes, *is_used ? length : 0);
		} else if (io->op == SAN_READ) {
			memcpy(data, *is_used ? disk->bytes + offset : zeroes, length);
		} else if (*is_used) {
			copy_if_different(disk->bytes + offset, data, length);
		} else if (!is_zero(data, length)) {
			*is_used = true;
			memcpy(disk->bytes + offset, data, length);
		}
	}
}

/* Of the disks that refuse writes, every second one refuses a flush too. */
static bool disk_refuses(const struct san_disk *disk, const struct san_io *io)
{
	return disk->refuses_writes > 0 &&
	       (io->op == SAN_WRITE || (io->op == SAN_FLUSH && (disk - san.disk) % 2 == 0));
}

static bool page_is_allocated(const struct san_disk *disk, uint64_t offset)
{
	const uint64_t first = offset / VX_BLOCK / PAGE_BLOCKS * PAGE_BLOCKS;

	return disk->overwrites_need_space == 0 &&
	       memchr(&disk->is_used[first], true, PAGE_BLOCKS) != NULL;
}

static bool needs_new_block(const struct san_disk *disk, const struct san_io *io)
{
	for (uint64_t at = io->offset; io->data != NULL && at < io->offset + io->length;
	     at += VX_SECTOR) {
		if (!page_is_allocated(disk, at) &&
		    !is_zero((const uint8_t *)io->data + (at - io->offset), VX_SECTOR)) {
			return true;
		}
	}
	return false;
}

static int transfer_perform(const struct transfer *transfer)
{
	const struct san_io *io = &transfer->io;
	struct san_disk *disk = transfer->disk;

	if (io->fd < 0) {
		return -EBADF;
	}
	if (!san_is_reachable(disk, transfer->process->host) || transfer->swaps != disk->swaps ||
	    io->offset + io->length > DISK_BYTES || disk_refuses(disk, io)) {
		return -EIO;
	}
	if (io->op == SAN_WRITE && io->data == NULL && disk->refuses_holes > 0) {
		return -EREMOTEIO;
	}
	if (io->op == SAN_WRITE && io->data == NULL && disk->ignores_holes) {
		return 0;
	}
	if (io->op == SAN_WRITE && disk->refuses_new_blocks > 0 && needs_new_block(disk, io)) {
		return -ENOSPC;
	}

	bool hits_bad_sector = disk->bad_offset != 0 && disk->bad_offset >= io->offset &&
			       disk->bad_offset < io->offset + io->length;

	if (io->op == SAN_READ && hits_bad_sector) {
		return -EIO;
	}
	if (io->op == SAN_READ) {
		disk_copy(disk, io);
		if (io->offset == 0 && model.config != NULL && model.config->dg->history != NULL) {
			model_on_history(transfer->process->host, estate_label(disk).history);
		}
	} else if (io->op == SAN_WRITE && io->length > 0) {
		write_cache_on_write(disk, io);
		disk_copy(disk, io);
		owners_on_write(disk, transfer->process->host, io, transfer->issued_us);
		estate_on_write(disk, io);
		disk->bad_offset = hits_bad_sector ? 0 : disk->bad_offset;
	} else if (io->op == SAN_FLUSH) {
		write_cache_flush(disk);
	}
	return io->data != NULL ? (int)io->length : 0;
}

static void transfer_complete(void *ctx)
{
	struct transfer *transfer = ctx;

	transfer->io.done(transfer->io.ctx, transfer->result);
	free(transfer);
}

static void transfer_arrive(void *ctx)
{
	struct transfer *transfer = ctx;
	struct process *process = transfer->process;

	if (process->alive && transfer->disk != NULL &&
	    transfer->disk->path[process->host->index].hangs > 0) {
		world_later(100 * MS, NULL, transfer_arrive, transfer);
		return;
	}
	if (process->alive) {
		transfer->result = transfer_perform(transfer);
		world_later(1, process, transfer_complete, transfer);
		return;
	}
	if (transfer->io.op == SAN_WRITE && world.now_us < process->ended_us + LATE_LANDING_US &&
	    (transfer->disk == NULL || transfer->disk->host == NULL || process->host->up)) {
		transfer->io.length =
			random_below(FOR_DELAYS, transfer->io.length / VX_BLOCK + 1) * VX_BLOCK;
		transfer_perform(transfer);
	}
	free(transfer);
}

void san_submit(const struct san_io *io)
{
	static const char *const op_names[] = { [SAN_READ] = "reads",
						[SAN_WRITE] = "writes",
						[SAN_FLUSH] = "flushes" };
	struct transfer *transfer = world_alloc(sizeof(*transfer));
	uint64_t delay_us = world_delay(50, 4 * MS);

	*transfer =
		(struct transfer){ *io, san_disk_of_fd(io->fd), world.running, world.now_us, 0, 0 };
	if (transfer->disk != NULL) {
		struct san_path *path = &transfer->disk->path[world.running->host->index];

		world_debug("%s %s, blocks %llu+%llu", op_names[io->op], transfer->disk->name,
			    (unsigned long long)io->offset / VX_BLOCK,
			    (unsigned long long)io->length / VX_BLOCK);
		transfer->swaps = open_files[io->fd].swaps;
		delay_us += path->slowdowns > 0 ? path->delay_us : 0;
		if (io->op == SAN_WRITE && io->data == NULL && path->slowdowns > 0) {
			path->holes_end_us = MAX(path->holes_end_us, world.now_us) + delay_us;
			delay_us = path->holes_end_us - world.now_us;
		}
		if (io->op == SAN_WRITE && path->writes_stall_us > world.now_us) {
			delay_us += path->writes_stall_us - world.now_us;
		}
	}
	world_later(delay_us, NULL, transfer_arrive, transfer);
}

static void waiter_on_done(void *ctx, int result)
{
	struct waiter *waiter = ctx;

	waiter->result = result;
	thread_wake(waiter->thread);
}

int san_transfer(struct san_io io)
{
	struct waiter waiter = { .thread = thread_self() };

	io.done = waiter_on_done;
	io.ctx = &waiter;
	san_submit(&io);
	thread_wait(FOREVER);
	return waiter.result;
}
