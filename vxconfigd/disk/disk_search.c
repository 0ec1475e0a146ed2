// SPDX-License-Identifier: GPL-2.0-or-later
/* A worker copies the pieces into a sparse image in memory, and examines that like a disk. */
#include "vxconfigd/disk/disk_search.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_set.h"
#include "vxconfigd/format/disk_signature.h"

#define BLOCK_SECTORS (VX_BLOCK / VX_SECTOR)
#define BUFFER_BYTES (((size_t)DISK_PIECE_SECTORS_MAX * VX_SECTOR) + VX_BLOCK)

struct search_piece {
	struct disk_piece place;
	char *path; /* NULL: this node does not see the disk */
	char udid[UDID_SIZE];
};

struct search {
	struct worker_job job;
	struct loop_timer timer;
	disk_search_done *done; /* NULL: the caller has its answer */
	void *ctx;
	int error;
	struct disk_content content;
	uint64_t length_sectors;
	size_t count;
	struct search_piece piece[] __attribute__((counted_by(count)));
};

static int piece_copy(const struct disk_piece *place, struct disk_io *io, uint8_t *buffer,
		      int image)
{
	const uint64_t lead = place->disk_sector % BLOCK_SECTORS;
	const size_t bytes = place->length_sectors * VX_SECTOR;
	int error = disk_io_read(io, place->disk_sector / BLOCK_SECTORS,
				 howmany(lead + place->length_sectors, BLOCK_SECTORS), buffer);

	if (error != 0) {
		return error;
	}
	return pwrite(image, buffer + (lead * VX_SECTOR), bytes,
		      (off_t)(place->data_sector * VX_SECTOR)) == (ssize_t)bytes
		       ? 0
		       : -ENOMEM;
}

/* Copies all pieces that lie on the disk of the first, so that each disk is opened once. */
static int disk_copy(const struct search *search, size_t first, uint8_t *buffer, int image)
{
	const struct search_piece *piece = &search->piece[first];
	char reason[VX_REASON_MAX];
	struct disk_io *io = NULL;

	for (size_t i = 0; i < first; i++) {
		if (strcmp(search->piece[i].place.diskid, piece->place.diskid) == 0) {
			return 0;
		}
	}

	int error = piece->path != NULL
			    ? disk_io_open(piece->path, piece->udid, DISK_IO_READ, &io, reason)
			    : -ENODEV;

	for (size_t i = first; error == 0 && i < search->count; i++) {
		if (strcmp(search->piece[i].place.diskid, piece->place.diskid) == 0) {
			error = piece_copy(&search->piece[i].place, io, buffer, image);
		}
	}
	disk_io_close(io);
	return error;
}

static void search_run(struct worker_job *job)
{
	struct search *search = (struct search *)job;
	uint8_t *buffer = aligned_alloc(VX_BLOCK, BUFFER_BYTES);
	struct disk_io image = { .fd = memfd_create("search", MFD_CLOEXEC),
				 .len = MAX(search->length_sectors,
					    DISK_SIGNATURE_BYTES / VX_SECTOR) };
	int error = buffer != NULL && image.fd >= 0 &&
				    ftruncate(image.fd, (off_t)(image.len * VX_SECTOR)) == 0
			    ? 0
			    : -ENOMEM;

	for (size_t i = 0; error == 0 && i < search->count; i++) {
		error = disk_copy(search, i, buffer, image.fd);
	}
	search->error = error ?: disk_content_find(&image, &search->content);
	if (image.fd >= 0) {
		close(image.fd);
	}
	free(buffer);
}

static void search_on_timeout(void *ctx)
{
	struct search *search = ctx;
	disk_search_done *done = search->done;

	search->done = NULL;
	done(search->ctx, -ETIMEDOUT, NULL);
}

static void search_on_done(struct worker_job *job)
{
	struct search *search = (struct search *)job;

	loop_timer_cancel(&search->timer);
	if (search->done != NULL) {
		search->done(search->ctx, job->error ?: search->error, &search->content);
	}
	for (size_t i = 0; i < search->count; i++) {
		free(search->piece[i].path);
	}
	free(search);
}

void disk_search(struct disk_set *set, const struct disk_piece *piece, size_t count,
		 uint64_t length_sectors, disk_search_done *done, void *ctx)
{
	struct search *search =
		record_alloc(1, sizeof(*search) + (count * sizeof(search->piece[0])));

	search->job.run = search_run;
	search->job.done = search_on_done;
	search->done = done;
	search->ctx = ctx;
	search->length_sectors = length_sectors;
	search->count = count;
	for (size_t i = 0; i < count; i++) {
		const struct disk *disk = disk_by_id(set, piece[i].diskid);

		search->piece[i].place = piece[i];
		if (disk != NULL) {
			search->piece[i].path = proto_string(disk->target ?: disk->path);
			memcpy(search->piece[i].udid, disk->udid, sizeof(disk->udid));
		}
	}
	loop_timer_set(worker_loop(set->worker), &search->timer, VX_DISK_ANSWER_MS,
		       search_on_timeout, search);
	/* This is not the queue of the disk's path, so a search that hangs holds up no read of a
	 * label. */
	worker_submit(set->worker, piece[0].diskid, &search->job);
}
