// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Every block carries its disk id, and readers ignore the blocks of another id (D1). So the new
 * checkpoint can wait in the idle slot, and the update of the label (D3) switches to it.
 */
#include "vxconfigd/disk/disk_clone.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_set.h"
#include "vxconfigd/disk/disk_udev.h"
#include "vxconfigd/format/copy_image.h"

#define CLAIM_BLOCKS 2

struct clone_job {
	struct worker_job job;
	char device[VX_NAME_MAX * 4], target[PATH_MAX], udid[UDID_SIZE];
	struct disk_label old, label;
	struct private_header header;
	uint8_t *body;
	int error;
	char reason[VX_REASON_MAX];
	void (*done)(void *ctx, int error, const char *reason);
	void *ctx;
};

/* Reading the copy also proves that the device still has the old label. */
[[nodiscard]] static int clone_write_checkpoint(struct clone_job *job, struct disk_io *io,
						uint32_t *out_slot)
{
	const struct copy_reader reader = { disk_io_read_blocks, io };
	struct copy_image *image = NULL;
	struct copy_steps steps = { 0 };
	int rc = copy_image_read(&reader, job->old.dgid, job->old.diskid, &image, job->reason);

	if (rc != 0) {
		return rc;
	}

	struct copy_place place = { .layout = image->place.layout, .slot = image->place.slot };
	struct copy_place written = place;

	copy_image_free(image);
	memcpy(place.diskid, job->label.diskid, sizeof(place.diskid));
	rc = copy_plan_checkpoint(&place, &job->header, job->body, &steps, &written);
	for (size_t i = 0; rc == 0 && i < steps.count; i++) {
		rc = disk_io_write_flushed(io, steps.write[i].block, steps.write[i].blocks,
					   steps.write[i].data);
	}
	copy_steps_free(&steps);
	*out_slot = written.slot;
	return rc;
}

static int clone_convert(struct clone_job *job, struct disk_io *io, uint8_t *blocks)
{
	const struct private_layout *layout = &job->label.layout;
	struct disk_label_turn turn;
	struct disk_label found;
	uint32_t slot = 0;
	int rc = disk_io_read(io, 0, LABEL_BLOCKS, blocks);

	rc = rc ?: disk_label_pick(blocks, &found, &turn, job->reason);
	rc = rc ?: clone_write_checkpoint(job, io, &slot);
	/* The old disk id's two epoch reservations would count as damage (D6). */
	memset(blocks, 0, (size_t)CLAIM_BLOCKS * VX_BLOCK);
	rc = rc ?: disk_io_write_flushed(io, layout->claim_block, CLAIM_BLOCKS, blocks);
	rc = rc ?: disk_label_store(io, &job->label, &turn, true, blocks);
	memset(blocks, 0, VX_BLOCK);
	return rc ?: disk_io_write_flushed(io, layout->header_block + 1 - slot, 1, blocks);
}

/* vxiod holds each disk in use with O_EXCL (D28), so an exclusive open cannot reach an original. */
static void clone_run(struct worker_job *base)
{
	struct clone_job *job = (struct clone_job *)base;
	uint8_t *blocks = aligned_alloc(VX_BLOCK, (size_t)LABEL_BLOCKS * VX_BLOCK);
	struct disk_io *io = NULL;

	job->error =
		blocks == NULL || job->body == NULL
			? -ENOMEM
			: disk_io_open(job->target, job->udid, DISK_IO_EXCLUSIVE, &io, job->reason);
	job->error = job->error ?: clone_convert(job, io, blocks);
	if (job->error == 0) {
		disk_udev_refresh(io->fd, &job->label);
	}
	disk_io_close(io);
	free(blocks);
}

static void clone_done(struct worker_job *base)
{
	struct clone_job *job = (struct clone_job *)base;
	int error = base->error != 0 ? base->error : job->error;
	char reason[VX_REASON_MAX];

	snprintf(reason, sizeof(reason), "device %s: %.300s", job->device,
		 job->reason[0] != '\0' ? job->reason : vx_strerror(error));
	job->done(job->ctx, error, reason);
	free(job->body);
	free(job);
}

void disk_clone_convert(struct disk_set *set, const struct disk *clone,
			const Vx__Checkpoint *checkpoint, const Vx__Dm *dm,
			void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	const struct identity_policy policy = disk_set_policy(set);
	const Vx__Config *config = checkpoint->config;
	const struct disk_label *old = &clone->read_label;
	struct clone_job *job = proto_grow(NULL, 0, sizeof(*job));
	struct disk_label *label = &job->label;

	assert(clone->error == -VX_E_COPY);
	*job = (struct clone_job){
		.job = { .run = clone_run, .done = clone_done },
		.old = *old,
		.label = { .len = old->len,
			   .pub_offset = old->pub_offset,
			   .pub_len = old->pub_len,
			   .priv_len = old->priv_len,
			   .layout = old->layout },
		.header = { .epoch = config->epoch,
			    .seq = config->seq,
			    .generation = 1,
			    .writer = 1 },
		.done = done,
		.ctx = ctx,
	};
	snprintf(job->device, sizeof(job->device), "%s", clone->device);
	snprintf(job->target, sizeof(job->target), "%s", clone->target ?: clone->path);
	memcpy(job->udid, clone->udid, sizeof(job->udid));
	snprintf(label->diskid, sizeof(label->diskid), "%s", dm->diskid);
	snprintf(label->dgid, sizeof(label->dgid), "%s", config->dg->dgid);
	snprintf(label->group, sizeof(label->group), "%s", config->dg->name);
	snprintf(label->media, sizeof(label->media), "%s", dm->name);
	snprintf(label->origin.udid, sizeof(label->origin.udid), "%s",
		 identity_recordable(&policy, clone->udid));
	memcpy(job->header.dgid, label->dgid, sizeof(job->header.dgid));
	job->body =
		private_body_encode(checkpoint, &job->header.body_length, &job->header.body_crc);
	worker_submit(set->worker, clone->path, &job->job);
}
