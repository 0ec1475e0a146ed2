// SPDX-License-Identifier: GPL-2.0-or-later
/* Writes a restored configuration and the labels into the private regions of a disk group (D37). */
#include "vxconfigd/store/restore_write.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/id.h"
#include "base/model/own_name.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk.h"
#include "vxconfigd/format/copy_image.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/resume.h"

__attribute__((format(printf, 4, 5))) static int restore_fail(struct restore_write *write,
							      const struct restore_target *target,
							      int error, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	vsnprintf(write->reason, sizeof(write->reason), format, args);
	va_end(args);
	write->failed = target;
	return error;
}

static bool version_is_newer(uint64_t epoch, uint64_t seq, uint64_t than_epoch, uint64_t than_seq)
{
	return epoch != than_epoch ? epoch > than_epoch : seq > than_seq;
}

void restore_note_version(struct restore_write *write, uint64_t epoch, uint64_t seq)
{
	if (version_is_newer(epoch, seq, write->config->epoch, write->config->seq) &&
	    version_is_newer(epoch, seq, write->newer_epoch, write->newer_seq)) {
		write->newer_epoch = epoch;
		write->newer_seq = seq;
	}
}

/* ---- reading ---- */

static int target_make_label(struct restore_write *write, struct restore_target *target,
			     const struct disk_label *found)
{
	const Vx__Dg *dg = write->config->dg;
	const Vx__Dm *dm = target->dm;
	struct disk_label *label = &target->label;
	char reason[VX_REASON_MAX];

	target->relabeled = strcmp(found->diskid, dm->diskid) != 0;
	if (!target->relabeled) {
		*label = *found;
	} else if (disk_label_geometry(dm->pub_offset + dm->pub_len, dm->priv_len, label, reason) !=
		   0) {
		return restore_fail(write, target, -VX_E_INVAL, "does not fit: %.400s", reason);
	}
	if (label->pub_offset != dm->pub_offset || label->priv_len != dm->priv_len ||
	    label->pub_len < dm->pub_len || target->io->len < label->len ||
	    strlen(dm->diskid) >= DISK_ID_SIZE || strlen(dg->dgid) >= DISK_ID_SIZE) {
		return restore_fail(
			write, target, -VX_E_NOSPACE,
			"does not have the size or the regions that the backup records");
	}
	snprintf(label->diskid, sizeof(label->diskid), "%s", dm->diskid);
	snprintf(label->dgid, sizeof(label->dgid), "%s", dg->dgid);
	snprintf(label->group, sizeof(label->group), "%s", dg_own_name(dg));
	snprintf(label->media, sizeof(label->media), "%s", dm->name);
	memset(label->cluster, 0, sizeof(label->cluster));
	memset(label->host, 0, sizeof(label->host));
	label->shared = label->temporary = false;
	label->history = label->host_id = 0;
	return 0;
}

/* Reads the device as if it had its new label already. */
static int target_read_blocks(void *ctx, uint32_t block, uint32_t blocks, uint8_t *out)
{
	const struct restore_target *target = ctx;
	uint32_t labels = 0;

	for (; labels < blocks && block + labels < LABEL_BLOCKS; labels++) {
		disk_label_encode(&target->label, 1, out + (size_t)labels * VX_BLOCK);
	}
	return labels == blocks ? 0
				: disk_io_read(target->io, block + labels, blocks - labels,
					       out + (size_t)labels * VX_BLOCK);
}

/* Drops the fields that a backup lacks. A restore needs none of them. */
static void config_drop_hints(Vx__Config *config)
{
	for_each_disk (dm, config) {
		while (dm->n_freed > 0) {
			proto_free(dm->freed[--dm->n_freed]);
		}
	}
	for_each_volume (vol, config) {
		resume_forget(config, vol);
		proto_free(vol->scrub);
		vol->scrub = NULL;
	}
}

/* A deport or a new view raises the version, but changes no record except the group's. */
static bool image_has_same_records(const struct copy_image *image, const Vx__Config *config)
{
	Vx__Config *found = proto_clone(image->body->config);

	proto_free(found->dg);
	found->dg = proto_clone(config->dg);
	config_drop_hints(found);

	bool is_same = image->change_count == 0 && config_hash(found) == config_hash(config);

	proto_free(found);
	return is_same;
}

static int target_read_copy(struct restore_write *write, struct restore_target *target)
{
	const struct copy_reader reader = { target_read_blocks, target };
	char reason[VX_REASON_MAX];
	struct copy_image *image;
	int error =
		copy_image_read(&reader, target->label.dgid, target->label.diskid, &image, reason);

	if (error != 0) {
		return restore_fail(write, target, error, "cannot be used: %.400s", reason);
	}
	target->has_same_records =
		image->body != NULL && image_has_same_records(image, write->config);
	if (image->body != NULL && !target->has_same_records) {
		restore_note_version(write, image->place.epoch, image->place.seq);
	}
	copy_image_free(image);
	return 0;
}

static int target_check_content(struct restore_write *write, struct restore_target *target)
{
	struct disk_content foreign;
	int error = disk_content_find(target->io, &foreign);

	if (error != 0) {
		return restore_fail(write, target, error, "cannot be examined: %s",
				    vx_strerror(error));
	}
	if (foreign.words[0] != '\0') {
		return restore_fail(write, target, -VX_E_EXISTS,
				    "carries %s; if nothing uses that, erase it with wipefs",
				    foreign.words);
	}
	return 0;
}

static int target_examine(struct restore_write *write, struct restore_target *target)
{
	alignas(VX_BLOCK) uint8_t blocks[LABEL_BLOCKS * VX_BLOCK];
	struct disk_label found = { 0 };
	char reason[VX_REASON_MAX];
	int error =
		disk_io_open(target->path, target->udid, DISK_IO_EXCLUSIVE, &target->io, reason);

	if (error != 0) {
		return restore_fail(write, target, error, "%s", reason);
	}
	error = disk_io_read(target->io, 0, LABEL_BLOCKS, blocks);
	if (error != 0) {
		return restore_fail(write, target, error, "cannot be read: %s", vx_strerror(error));
	}
	error = disk_label_pick(blocks, &found, &target->turn, reason);
	if (error != 0) {
		found = (struct disk_label){ 0 };
	}
	if (error == -VX_E_VERSION || strcmp(found.diskid, target->found_id) != 0 ||
	    strcmp(found.dgid, target->found_dgid) != 0 ||
	    strcmp(found.cluster, target->found_cluster) != 0) {
		return restore_fail(write, target, -VX_E_BUSY, "got another label meanwhile");
	}
	error = error != 0 ? target_check_content(write, target) : 0;
	return error ?: target_make_label(write, target, &found) ?: target_read_copy(write, target);
}

/* D25: a disk that has only lost its label must not count as stale beside the others. */
static void restore_share_stamp(struct restore_write *write)
{
	struct disk_stamp newest = { 0 };

	for (size_t i = 0; i < write->count; i++) {
		const struct disk_stamp *stamp = &write->target[i].label.stamp;

		if (version_is_newer(stamp->epoch, stamp->seq, newest.epoch, newest.seq)) {
			newest = *stamp;
		}
	}
	newest.doubt_rid = 0;
	for (size_t i = 0; i < write->count; i++) {
		if (write->target[i].relabeled) {
			write->target[i].label.stamp = newest;
		}
	}
}

int restore_examine(struct restore_write *write)
{
	int error = 0;

	for (size_t i = 0; i < write->count && error == 0; i++) {
		error = target_examine(write, &write->target[i]);
	}
	restore_share_stamp(write);
	return error;
}

/*
 * V100: one copy proves nothing, because it may lie on the disk that failed. Nor does a majority,
 * because a forced import needs only one copy.
 */
bool restore_is_newest(const struct restore_write *write)
{
	size_t copies = 0, agreeing = 0;

	for_each_disk (dm, write->config) {
		copies += dm->nconfig != 0;
	}
	for (size_t i = 0; i < write->count; i++) {
		agreeing += write->target[i].dm->nconfig && write->target[i].has_same_records;
	}
	return write->newer_epoch == 0 && copies > 0 && agreeing == copies;
}

/* ---- writing ---- */

/* Every disk loses its old copy, so that none can outvote the restored ones. */
[[nodiscard]] static int target_write_copy(const struct restore_target *target,
					   const struct private_header *header, const uint8_t *body)
{
	alignas(VX_BLOCK) const uint8_t zeroes[2 * VX_BLOCK] = { 0 };
	struct copy_place place = { .layout = target->label.layout, .slot = COPY_NO_SLOT };
	struct copy_steps steps = { 0 };
	struct copy_place after;
	int error;

	memcpy(place.diskid, target->label.diskid, sizeof(place.diskid));
	error = target->dm->nconfig ? copy_plan_checkpoint(&place, header, body, &steps, &after)
				    : 0;
	error = error ?: disk_io_write_flushed(target->io, place.layout.header_block, 2, zeroes);
	error = error ?: disk_io_write_flushed(target->io, place.layout.claim_block, 2, zeroes);
	for (size_t i = 0; i < steps.count && error == 0; i++) {
		error = disk_io_write_flushed(target->io, steps.write[i].block,
					      steps.write[i].blocks, steps.write[i].data);
	}
	copy_steps_free(&steps);
	return error;
}

int restore_commit(struct restore_write *write)
{
	const Vx__Config *config = write->config;
	struct private_header header = {
		.epoch = config->epoch, .seq = config->seq, .generation = 1, .writer = id_make_u64()
	};
	Vx__Checkpoint checkpoint = VX__CHECKPOINT__INIT;
	alignas(VX_BLOCK) uint8_t block[VX_BLOCK];
	char *enabled[VX_COPIES_MAX];
	uint8_t *body;
	size_t done = 0;
	int error;

	for_each_disk (dm, config) {
		if (dm->nconfig) {
			enabled[checkpoint.n_enabled++] = dm->diskid;
		}
	}
	checkpoint.enabled = enabled;
	checkpoint.config = write->config;
	snprintf(header.dgid, sizeof(header.dgid), "%s", config->dg->dgid);
	body = private_body_encode(&checkpoint, &header.body_length, &header.body_crc);
	error = body != NULL ? 0 : -ENOMEM;
	for (size_t i = 0; i < write->count && error == 0; i++) {
		error = target_write_copy(&write->target[done = i], &header, body);
	}
	for (size_t i = 0; i < write->count && error == 0; i++) {
		struct restore_target *target = &write->target[done = i];

		error = disk_label_store(target->io, &target->label, &target->turn, true, block);
	}
	free(body);
	return error != 0 ? restore_fail(write, &write->target[done], error,
					 "cannot be written: %s", vx_strerror(error))
			  : 0;
}

void restore_close(struct restore_write *write)
{
	for (size_t i = 0; i < write->count; i++) {
		disk_io_close(write->target[i].io);
		write->target[i].io = NULL;
	}
}
