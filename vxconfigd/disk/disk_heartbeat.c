// SPDX-License-Identifier: GPL-2.0-or-later
/* Writes the heartbeats of one disk. */
#include "vxconfigd/disk/disk_heartbeat.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>

#include "base/errors.h"
#include "base/id.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_io.h"

#define HEAD_BLOCKS (HEARTBEAT_BLOCK + HEARTBEAT_BLOCKS)

struct disk_heartbeat {
	struct worker_job job;
	struct worker *worker;
	disk_heartbeat_done *done; /* NULL: the owner has freed the writer */
	void *ctx;
	bool busy;

	/* While the writer is busy, the rest belongs to the worker thread. */
	struct disk_io *io;
	bool reopen, only_reads;
	char path[PATH_MAX], udid[UDID_SIZE], diskid[DISK_ID_SIZE], dgid[DISK_ID_SIZE];
	uint64_t identity[2], random;
	struct heartbeat known, found, written;
	struct heartbeat_peers peers;
	int error;
};

struct disk_heartbeat *disk_heartbeat_create(struct worker *worker, disk_heartbeat_done *done,
					     void *ctx)
{
	struct disk_heartbeat *writer = record_alloc(1, sizeof(*writer));

	writer->worker = worker;
	writer->done = done;
	writer->ctx = ctx;
	return writer;
}

static void close_run(struct worker_job *job)
{
	struct disk_heartbeat *writer = (struct disk_heartbeat *)job;

	disk_io_close(writer->io);
	writer->io = NULL;
}

static void close_done(struct worker_job *job)
{
	close_run(job); /* The job has not run if the worker's queue was full. */
	free(job);
}

void disk_heartbeat_free(struct disk_heartbeat *writer)
{
	writer->done = NULL;
	if (!writer->busy) {
		writer->job = (struct worker_job){ .run = close_run, .done = close_done };
		worker_submit(writer->worker, writer->path, &writer->job);
	}
}

bool disk_heartbeat_is_busy(const struct disk_heartbeat *writer)
{
	return writer->busy;
}

/* If a write cache lost the heartbeat, a healthy disk would look as if it had been rolled back. */
[[nodiscard]] static int write_durably(struct disk_io *io, uint8_t *pair, size_t first,
				       size_t count)
{
	if (io->remote != NULL) { /* The data link is at fault, unless a read still succeeds. */
		const int error =
			disk_io_write(io, HEARTBEAT_BLOCK + first, count, pair + first * VX_BLOCK);

		return error == -EIO && disk_io_read(io, HEARTBEAT_BLOCK, 1, pair) == 0 ? -EROFS
											: error;
	}

	const struct iovec data = { .iov_base = pair + first * VX_BLOCK,
				    .iov_len = count * VX_BLOCK };
	ssize_t written = pwritev2(io->fd, &data, 1, (off_t)((HEARTBEAT_BLOCK + first) * VX_BLOCK),
				   RWF_DSYNC);

	if (written < 0) { /* V62: a reservation or a full pool is not the disk's fault. */
		return errno == EBADE || errno == ENOSPC ? -errno : -EROFS;
	}
	return (size_t)written == data.iov_len ? 0 : -EIO;
}

[[nodiscard]] static int beat_write(struct disk_heartbeat *writer, uint8_t *blocks)
{
	uint8_t *pair = blocks + (size_t)HEARTBEAT_BLOCK * VX_BLOCK;
	char reason[VX_REASON_MAX];
	struct disk_label_turn turn;
	struct disk_label label;
	int error = 0;

	if (writer->io == NULL) {
		error = disk_io_open(writer->path, writer->udid, DISK_IO_WRITE, &writer->io,
				     reason);
	}
	error = error ?: disk_io_read(writer->io, 0, HEAD_BLOCKS, blocks);
	error = error ?: disk_label_pick(blocks, &label, &turn, reason);
	if (error != 0) {
		return error;
	}
	assert(writer->io != NULL);
	if (strcmp(label.diskid, writer->diskid) != 0 || strcmp(label.dgid, writer->dgid) != 0 ||
	    !heartbeat_fits(&label.layout)) {
		return -VX_E_OWNER;
	}
	writer->written = writer->found = heartbeat_decode(pair, writer->diskid);
	if (writer->only_reads) {
		return 0;
	}
	writer->written = heartbeat_next(writer->found, writer->known, writer->random);
	heartbeat_encode(writer->written, &writer->peers, writer->diskid, pair);
	if (writer->written.series != writer->found.series) {
		return write_durably(writer->io, pair, 0, HEARTBEAT_BLOCKS);
	}

	/* The other block stays as it is, and so reveals a rollback since the read. */
	return write_durably(writer->io, pair, writer->written.count % HEARTBEAT_BLOCKS, 1);
}

static void beat_run(struct worker_job *job)
{
	struct disk_heartbeat *writer = (struct disk_heartbeat *)job;
	uint8_t *blocks = block_alloc((size_t)HEAD_BLOCKS * VX_BLOCK);

	if (writer->reopen) {
		close_run(job);
		writer->reopen = false;
	}
	writer->error = beat_write(writer, blocks);
	if (writer->error != 0 && writer->error != -EROFS) {
		close_run(job);
	}
	free(blocks);
}

static void beat_done(struct worker_job *job)
{
	struct disk_heartbeat *writer = (struct disk_heartbeat *)job;

	writer->busy = false;
	if (writer->done == NULL) {
		disk_heartbeat_free(writer);
	} else {
		writer->done(writer->ctx, job->error ?: writer->error, writer->found,
			     writer->written);
	}
}

static void beat_submit(struct disk_heartbeat *writer, const struct disk *disk)
{
	assert(!writer->busy);
	writer->busy = true;
	writer->found = (struct heartbeat){ 0 };
	writer->reopen |= memcmp(writer->identity, disk->identity, sizeof(writer->identity)) != 0;
	memcpy(writer->identity, disk->identity, sizeof(writer->identity));
	snprintf(writer->path, sizeof(writer->path), "%s", disk->target ?: disk->path);
	memcpy(writer->udid, disk->udid, sizeof(writer->udid));
	memcpy(writer->diskid, disk->label.diskid, sizeof(writer->diskid));
	memcpy(writer->dgid, disk->label.dgid, sizeof(writer->dgid));
	writer->job = (struct worker_job){ .run = beat_run, .done = beat_done };
	worker_submit(writer->worker, disk->path, &writer->job);
}

void disk_heartbeat_write(struct disk_heartbeat *writer, const struct disk *disk,
			  struct heartbeat known, const struct heartbeat_peers *peers)
{
	writer->peers = *peers;
	writer->only_reads = false;
	writer->known = known;
	writer->random = id_make_u64();
	beat_submit(writer, disk);
}

void disk_heartbeat_read(struct disk_heartbeat *writer, const struct disk *disk)
{
	writer->only_reads = true;
	beat_submit(writer, disk);
}
