// SPDX-License-Identifier: GPL-2.0-or-later
/* Lost labels: the evidence for what a device was, and the write that restores a label. */
#include "vxconfigd/disk/disk_restore.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/model/own_name.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_set.h"
#include "vxconfigd/disk/disk_udev.h"

struct restore_job {
	struct worker_job job;
	struct disk_set *set;
	char path[PATH_MAX], target[PATH_MAX], udid[UDID_SIZE];
	struct disk_restore restore; /* its device is not valid after the call */
	Vx__Checkpoint *checkpoint;
	int error;
	char reason[VX_REASON_MAX];
	void (*restored)(void *ctx, int error, const char *reason);
	void (*salvaged)(void *ctx, const Vx__Checkpoint *checkpoint);
	void *ctx;
};

static bool is_other(const char *known, const char *text)
{
	return known[0] != '\0' && strcmp(known, text) != 0;
}

enum restore_proof restore_judge(const struct restore_evidence *evidence)
{
	if (is_other(evidence->salvaged_id, evidence->diskid) ||
	    is_other(evidence->last_id, evidence->diskid) ||
	    is_other(evidence->known_udid, evidence->udid)) {
		return RESTORE_OTHER;
	}
	if (evidence->salvaged_id[0] != '\0' ||
	    (evidence->known_udid[0] != '\0' && !disk_udid_is_position(evidence->udid))) {
		return RESTORE_PROVEN;
	}
	return RESTORE_UNPROVEN;
}

bool disk_udid_is_position(const char *udid)
{
	return strncmp(udid, "bus:", strlen("bus:")) == 0;
}

/* The local state lists the disks in the order in which the node found them. */
const char *disk_last_id_on(const struct disk_set *set, const char *udid)
{
	const char *diskid = "";

	for (size_t i = 0; disk_set_known_at(set, i) != NULL; i++) {
		if (strcmp(disk_set_known_at(set, i)->udid, udid) == 0) {
			diskid = disk_set_known_at(set, i)->diskid;
		}
	}
	return diskid;
}

bool disk_lacks_label(const struct disk *device)
{
	return (device->error == -VX_E_NOTFOUND || device->error == -VX_E_CORRUPT) &&
	       device->udid[0] != '\0' && !device->truncated;
}

enum restore_proof disk_restore_proof(const struct disk_set *set, const char *diskid,
				      const struct disk *device)
{
	const Vx__DiskMemory *known = disk_set_known(set, diskid);
	const struct restore_evidence evidence = {
		.diskid = diskid,
		.udid = device->udid,
		.known_udid = known != NULL ? known->udid : "",
		.last_id = disk_last_id_on(set, device->udid),
		.salvaged_id = device->salvaged.diskid,
	};

	return disk_lacks_label(device) ? restore_judge(&evidence) : RESTORE_OTHER;
}

int disk_label_of_record(const Vx__Dg *dg, const Vx__Dm *dm, struct disk_label *out_label)
{
	struct disk_label label = { .shared = dg->shared, .temporary = dg->temporary };
	char reason[VX_REASON_MAX];

	if (disk_label_geometry(dm->pub_offset + dm->pub_len, dm->priv_len, &label, reason) != 0 ||
	    label.pub_offset != dm->pub_offset || dg->name[0] == '\0') {
		return -VX_E_INVAL;
	}
	snprintf(label.diskid, sizeof(label.diskid), "%s", dm->diskid);
	snprintf(label.dgid, sizeof(label.dgid), "%s", dg->dgid);
	snprintf(label.group, sizeof(label.group), "%s", dg_own_name(dg));
	snprintf(label.media, sizeof(label.media), "%s", dm->name);
	snprintf(label.cluster, sizeof(label.cluster), "%s", dg->shared ? dg->cluster : "");
	snprintf(label.host, sizeof(label.host), "%s", dg->shared ? "" : dg->host);
	*out_label = label;
	return 0;
}

void disk_salvage_ids(struct disk_io *io, struct disk *device)
{
	const struct copy_reader reader = { disk_io_read_blocks, io };

	(void)salvage_ids(&reader, &device->salvaged); /* A restore reads the blocks again. */
}

void disk_log_lost_labels(const struct disk_set *set, struct disk *const *before, size_t count)
{
	for (size_t i = 0; i < set->count; i++) {
		const struct disk *device = set->disk[i];
		const struct disk *old = NULL;

		if (device->duplicate || !disk_lacks_label(device)) {
			continue;
		}
		for (size_t k = 0; k < count && old == NULL; k++) {
			old = strcmp(before[k]->udid, device->udid) == 0 ? before[k] : NULL;
		}

		const char *diskid = device->salvaged.diskid[0] != '\0'
					     ? device->salvaged.diskid
					     : disk_last_id_on(set, device->udid);
		bool known = old != NULL && (disk_lacks_label(old) ||
					     (old->error == 0 && old->label.dgid[0] == '\0'));

		if (diskid[0] != '\0' && !known) {
			log_warning("device=%s disk=%s has lost its label; unless it was erased on "
				    "purpose, run vxdisk flush %s",
				    device->device, diskid, device->device);
		}
	}
}

static int restore_check(struct restore_job *job, struct disk_io *io)
{
	const struct disk_label *label = &job->restore.label;
	const struct copy_reader reader = { disk_io_read_blocks, io };
	struct disk_content foreign = { 0 };
	struct salvaged_ids salvaged;
	int rc = salvage_ids(&reader, &salvaged);

	rc = rc != 0 || job->restore.force ? rc : disk_content_find(io, &foreign);
	if (rc != 0) {
		return rc;
	}
	if (is_other(salvaged.diskid, label->diskid)) {
		snprintf(job->reason, sizeof(job->reason), "holds blocks of disk %s",
			 salvaged.diskid);
		return -VX_E_NODISK;
	}
	if (io->len < label->len) {
		snprintf(job->reason, sizeof(job->reason),
			 "has %" PRIu64 " sectors, and the disk had %" PRIu64, io->len, label->len);
		return -VX_E_NOSPACE;
	}
	if (foreign.words[0] != '\0') {
		snprintf(job->reason, sizeof(job->reason), "carries %s", foreign.words);
		return -VX_E_EXISTS;
	}
	return 0;
}

[[nodiscard]] static int restore_write(struct restore_job *job, struct disk_io *io, uint8_t *blocks)
{
	struct disk_label_turn turn;
	struct disk_label found;
	char reason[VX_REASON_MAX];
	int rc = disk_io_read(io, 0, LABEL_BLOCKS, blocks);

	if (rc != 0) {
		return rc;
	}
	rc = disk_label_pick(blocks, &found, &turn, reason);
	if (rc != -VX_E_NOTFOUND && rc != -VX_E_CORRUPT) {
		snprintf(job->reason, sizeof(job->reason), "has a label now");
		return -VX_E_BUSY;
	}
	rc = restore_check(job, io);
	if (rc != 0 || job->restore.dry_run) {
		return rc;
	}
	rc = disk_label_store(io, &job->restore.label, &turn, true, blocks);
	if (rc == 0) {
		disk_udev_refresh(io->fd, &job->restore.label);
	}
	return rc;
}

static void restore_run(struct worker_job *base)
{
	struct restore_job *job = (struct restore_job *)base;
	struct disk_io *io = NULL;

	job->error = disk_io_open(job->target, job->udid, DISK_IO_WRITE, &io, job->reason);
	if (job->error == 0) {
		uint8_t *blocks = aligned_alloc(VX_BLOCK, (size_t)LABEL_BLOCKS * VX_BLOCK);

		job->error = blocks != NULL ? restore_write(job, io, blocks) : -ENOMEM;
		free(blocks);
	}
	disk_io_close(io);
}

static void restore_done(struct worker_job *base)
{
	struct restore_job *job = (struct restore_job *)base;
	int error = base->error != 0 ? base->error : job->error;

	if (error != 0 && job->reason[0] == '\0') {
		snprintf(job->reason, sizeof(job->reason), "failed: %s", vx_strerror(error));
	}
	if (error == 0 && !job->restore.dry_run) {
		disk_set_show(job->set, job->path, &job->restore.label);
	}
	job->restored(job->ctx, error, job->reason);
	free(job);
}

static struct restore_job *restore_job_create(struct disk_set *set, const struct disk *device,
					      void *ctx)
{
	struct restore_job *job = proto_grow(NULL, 0, sizeof(*job));

	*job = (struct restore_job){ .set = set, .ctx = ctx };
	snprintf(job->path, sizeof(job->path), "%s", device->path);
	snprintf(job->target, sizeof(job->target), "%s", device->target ?: device->path);
	memcpy(job->udid, device->udid, sizeof(job->udid));
	return job;
}

void disk_label_restore(struct disk_set *set, const struct disk_restore *restore,
			void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	struct restore_job *job = restore_job_create(set, restore->device, ctx);
	const Vx__DiskMemory *known = disk_set_known(set, restore->label.diskid);
	const struct identity_policy policy = disk_set_policy(set);
	struct disk_origin *origin = &job->restore.label.origin;

	job->restore = *restore;
	snprintf(origin->udid, sizeof(origin->udid), "%s", identity_recordable(&policy, job->udid));
	if (known != NULL && known->rank > IDENTITY_RANK_WWID) { /* D26: it stays promoted */
		origin->generation = known->rank;
		memcpy(origin->cluster, set->cluster, sizeof(origin->cluster));
	}
	job->restored = done;
	job->job.run = restore_run;
	job->job.done = restore_done;
	worker_submit(set->worker, job->path, &job->job);
}

static void salvage_run(struct worker_job *base)
{
	struct restore_job *job = (struct restore_job *)base;
	struct disk_io *io = NULL;

	if (disk_io_open(job->target, job->udid, DISK_IO_READ, &io, job->reason) == 0) {
		const struct copy_reader reader = { disk_io_read_blocks, io };

		job->checkpoint = salvage_checkpoint(&reader, job->restore.label.diskid);
	}
	disk_io_close(io);
}

static void salvage_done(struct worker_job *base)
{
	struct restore_job *job = (struct restore_job *)base;

	job->salvaged(job->ctx, job->checkpoint);
	proto_free(job->checkpoint);
	free(job);
}

void disk_checkpoint_salvage(struct disk_set *set, const struct disk *device,
			     void (*done)(void *ctx, const Vx__Checkpoint *checkpoint), void *ctx)
{
	struct restore_job *job = restore_job_create(set, device, ctx);

	memcpy(job->restore.label.diskid, device->salvaged.diskid, DISK_ID_SIZE);
	job->salvaged = done;
	job->job.run = salvage_run;
	job->job.done = salvage_done;
	worker_submit(set->worker, job->path, &job->job);
}
