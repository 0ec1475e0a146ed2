// SPDX-License-Identifier: GPL-2.0-or-later
/* A worker reads the label of one device, and what else a scan wants to know of it. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/errors.h"
#include "base/fnv.h"
#include "base/format/remote_path.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_exclude.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/disk/disk_io.h"
#include "vxconfigd/disk/disk_reservation.h"
#include "vxconfigd/disk/disk_restore.h"
#include "vxconfigd/disk/disk_set.h"
#include "vxconfigd/disk/disk_udev.h"

/* D27: a path of a multipath map is never opened; the map is opened in its place. */
static void label_read_open(struct disk *disk, struct disk_io **out_io)
{
	char map[PATH_MAX];

	disk->multipath =
		path_is_remote(disk->path) ? MULTIPATH_NONE : disk_stack_multipath(disk->path, map);
	if (disk->multipath == MULTIPATH_PATH && map[0] == '\0') {
		disk_fail(
			disk, -EBUSY,
			"is a partition of a path of a multipath map, which lacks it (use kpartx)");
		return;
	}
	if (disk->multipath == MULTIPATH_PATH) {
		free(disk->target);
		disk->target = proto_string(map);
	}
	disk->error = disk_io_open(disk->target != NULL ? disk->target : disk->path, "",
				   DISK_IO_READ, out_io, disk->reason);
	if (disk->error == 0 && disk->multipath == MULTIPATH_POSSIBLE &&
	    disk_stack_multipath_knows((*out_io)->udid)) {
		disk->multipath = MULTIPATH_EXPECTED;
	}
}

/* Returns false if the kernel cannot tell what it calls the device. */
static bool label_read_identify(struct disk *disk, const struct disk_io *io)
{
	struct stat st;

	if (io->remote != NULL) {
		disk->identity[0] = UINT64_MAX;
		disk->identity[1] = fnv_add_text(0, disk->path);
		return true;
	}
	if (fstat(io->fd, &st) != 0) {
		return false;
	}
	disk->identity[0] = S_ISBLK(st.st_mode) ? st.st_rdev : st.st_dev;
	disk->identity[1] = S_ISBLK(st.st_mode) ? UINT64_MAX : st.st_ino;
	return true;
}

/* In a worker thread: fills the disk. */
#define HEAD_BLOCKS (HEARTBEAT_BLOCK + HEARTBEAT_BLOCKS)

/* Reads the label and the heartbeat in one transfer. A bad sector between them must hide neither.
 */
static int label_read_head(struct disk_io *io, uint8_t *blocks, bool *out_has_heartbeat)
{
	*out_has_heartbeat = disk_io_read(io, 0, HEAD_BLOCKS, blocks) == 0;
	if (*out_has_heartbeat) {
		return 0;
	}

	const int error = disk_io_read(io, 0, LABEL_BLOCKS, blocks);

	*out_has_heartbeat =
		error == 0 && disk_io_read(io, HEARTBEAT_BLOCK, HEARTBEAT_BLOCKS,
					   blocks + (size_t)HEARTBEAT_BLOCK * VX_BLOCK) == 0;
	return error;
}

static void label_read_run(struct worker_job *job)
{
	struct label_read *read = (struct label_read *)job;
	struct disk *disk = read->disk;
	struct disk_label_turn turn;
	struct disk_io *io = NULL;
	const bool is_remote = path_is_remote(disk->path);
	struct remote_path remote;
	bool has_heartbeat = false;
	uint8_t *blocks;

	disk->target = is_remote ? proto_string(disk->path) : realpath(disk->path, NULL);
	read->own = !is_remote && disk->target != NULL && disk_stack_is_own(disk->target);
	read->contents &= !is_remote;
	if (read->own) {
		disk_fail(disk, -EINVAL, "is a volume of vxha, or lies on one");
		return;
	}
	blocks = block_alloc((size_t)HEAD_BLOCKS * VX_BLOCK);
	label_read_open(disk, &io);
	if (io != NULL && disk->error == 0 && label_read_identify(disk, io)) {
		disk->len = io->len;
		disk->sector_bytes = io->sector_bytes;
		disk->lacks_holes = io->lacks_holes;
		memcpy(disk->udid, io->udid, sizeof(disk->udid));
		disk->error = disk_excluded_has(read->excluded, disk->udid)
				      ? DISK_ERROR_OFFLINE
				      : label_read_head(io, blocks, &has_heartbeat);
		if (disk->error == DISK_ERROR_OFFLINE) {
			disk_fail(disk, disk->error, "is offline");
		} else if (disk->error != 0) {
			disk_fail(disk, disk->error, "cannot read the label: %s",
				  vx_strerror(disk->error));
		} else {
			disk->error = disk_label_pick(blocks, &disk->label, &turn, disk->reason);
			disk_udev_refresh(io->fd, &disk->label);
		}
	}
	if (disk->error == 0 && remote_path_parse(disk->path, &remote) &&
	    strcmp(remote.diskid, disk->label.diskid) != 0) {
		disk->label = (struct disk_label){ 0 };
		disk_fail(disk, -ENODEV, "has been set up again since node %s exported it",
			  remote.node);
	}
	if (disk->error == 0 && disk->label.pub_offset + disk->label.pub_len > disk->len) {
		disk_fail(disk, -VX_E_CORRUPT, "has %llu sectors, its label says %llu",
			  (unsigned long long)disk->len, (unsigned long long)disk->label.len);
		disk->truncated = true;
	}
	if (disk_lacks_label(disk)) {
		disk_salvage_ids(io, disk);
	}
	disk->read_label = disk->label;
	if (disk->error == 0 && disk->label.dgid[0] != '\0' && has_heartbeat) {
		const uint8_t *pair = blocks + (size_t)HEARTBEAT_BLOCK * VX_BLOCK;

		disk->heartbeat = heartbeat_decode(pair, disk->label.diskid);
		heartbeat_decode_peers(pair, disk->label.diskid, &disk->heartbeat_peers);
	}
	if (disk->error == 0 && disk->label.dgid[0] != '\0') {
		(void)disk_io_read_lease(io, disk_label_lease_block(&disk->label.layout),
					 disk->label.diskid, disk->label.dgid, &disk->lease);
		disk_history_read(io, read->splits, disk);
	}
	if (read->contents && io != NULL && disk->label.dgid[0] == '\0' &&
	    (disk->error == 0 || disk->error == -VX_E_NOTFOUND || disk->error == -VX_E_CORRUPT)) {
		(void)disk_content_find(io, &disk->content); /* vxdisk setup reports a failure */
	}
	if (read->contents && io != NULL && (disk->error == 0 || disk->error == -VX_E_NOTFOUND)) {
		disk->reservation = disk_reservation_read(io->fd);
	}
	disk_io_close(io);
	free(blocks);
}

static void label_read_done(struct worker_job *job)
{
	struct label_read *read = (struct label_read *)job;

	LIST_REMOVE(read, next);
	if (job->error != 0) {
		disk_fail(read->disk, job->error, "%s", vx_strerror(job->error));
	}
	if (read->ctx != NULL) {
		read->done(read->ctx, read->index, read);
	}
	disk_free(read->disk);
	free(read->excluded);
	free(read->splits);
	free(read);
}

struct label_read *label_read_start(struct disk_set *set, const char *path, size_t index,
				    bool contents,
				    void (*done)(void *ctx, size_t index, struct label_read *read),
				    void *ctx)
{
	struct label_read *read;

	LIST_FOREACH(read, &set->reads, next)
	{
		if (read->ctx == NULL && strcmp(read->disk->path, path) == 0) {
			return NULL;
		}
	}
	read = record_alloc(1, sizeof(*read));
	read->job.run = label_read_run;
	read->job.done = label_read_done;
	read->set = set;
	read->disk = disk_alloc(path);
	read->done = done;
	read->ctx = ctx;
	read->index = index;
	read->contents = contents;
	read->excluded = disk_excluded_list(set);
	read->splits = ctx == set && set->splits != NULL ? proto_string(set->splits) : NULL;
	LIST_INSERT_HEAD(&set->reads, read, next);
	worker_submit(set->worker, path, &read->job);
	return read;
}

bool label_reads_are_silent(const struct disk_set *set, const void *ctx)
{
	const struct label_read *read;

	LIST_FOREACH(read, &set->reads, next)
	{
		if (read->ctx == ctx &&
		    (worker_silence_ms(set->worker, read->disk->path) < VX_DISK_ANSWER_MS ||
		     LIFE_MUTANT(D57_SCAN))) {
			return false;
		}
	}
	return true;
}

bool disk_is_only_slow(const struct disk_set *set, const struct disk *disk, const char *path)
{
	return disk != NULL && disk->error == 0 && set->is_in_use != NULL &&
	       set->is_in_use(set->use_ctx, disk->label.dgid) &&
	       worker_silence_ms(set->worker, path) < VX_DISK_ANSWER_MS && !LIFE_MUTANT(D58_SLOW);
}

void label_reads_give_up(struct disk_set *set, const void *ctx)
{
	struct label_read *read;

	LIST_FOREACH(read, &set->reads, next)
	{
		if (read->ctx == ctx) {
			read->ctx = NULL;
		}
	}
}
