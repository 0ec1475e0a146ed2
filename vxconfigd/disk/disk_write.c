// SPDX-License-Identifier: GPL-2.0-or-later
/* Writing labels: vxdisk setup, and who owns a disk. */
#include <assert.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/fault.h"
#include "base/id.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/disk/disk_holes.h"
#include "vxconfigd/disk/disk_io.h"
#include "vxconfigd/disk/disk_set.h"
#include "vxconfigd/format/disk_signature.h"
#include "vxconfigd/disk/disk_udev.h"

#define WIPE_BLOCKS (DISK_SIGNATURE_BYTES / VX_BLOCK)
_Static_assert(DISK_SIGNATURE_BYTES <= VX_PRIV_LEN_MIN * VX_SECTOR, "the wipe stays in the region");

/* One disk whose label is written. */
struct label_write {
	struct worker_job job;
	struct disk_set *set;
	char *device, *path, *target;
	char udid[UDID_SIZE]; /* that the scan found there */
	struct disk_origin origin; /* for a label that records none, and for a promotion */
	bool setup, promote, force, dry_run;
	uint64_t priv_len;
	enum disk_relabel_kind kind;
	struct disk_label label; /* wanted ownership; in the end what is there */
	char from_dgid[DISK_ID_SIZE];
	bool erases_copy;
	bool is_in_group; /* its label names the group already */
	bool is_stored, is_refused;
	int error;
	char reason[VX_REASON_MAX];
	struct label_batch *batch;
};

/* All disks of one call. */
struct label_batch {
	void (*done)(void *ctx, int error, const char *reason);
	void *ctx;
	size_t missing;
	size_t succeeded;
	int error; /* of the first disk that failed */
	bool is_excusable; /* D48: only disks of the group have failed, and they have refused the write */
	char reason[VX_REASON_MAX];
};

__attribute__((format(printf, 3, 4))) static int write_fail(struct label_write *write, int error,
							      const char *format, ...)
{
	char text[VX_REASON_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	write->error = error;
	snprintf(write->reason, sizeof(write->reason), "Device %s: %.400s", write->device, text);
	return error;
}

/* Both blocks of the label, one after the other: at any time one of them is whole (D3). */
int disk_label_store(struct disk_io *io, struct disk_label *label, const struct disk_label_turn *turn,
		     bool test_holes, uint8_t *block)
{
	int rc = 0;

	if (test_holes) {
		disk_label_test_holes(io, label, turn, block);
	}
	disk_label_encode(label, turn->sequence, block);
	for (unsigned int i = 0; i < LABEL_BLOCKS && rc == 0; i++) {
		rc = disk_io_write(io, i == 0 ? turn->first : 1 - turn->first, 1, block);
		if (rc == 0) {
			rc = disk_io_flush(io);
		}
	}
	return rc;
}

/* May this disk be initialised? What it carries is in data. */
static int setup_check(struct label_write *write, struct disk_io *io, const uint8_t *data,
		       struct disk_label_turn *turn)
{
	struct disk_content foreign;
	struct disk_label old;
	char reason[VX_REASON_MAX];
	int rc = disk_label_pick(data, &old, turn, reason), examined;

	if (write->force) {
		return 0;
	}
	if (rc == 0 && old.dgid[0] != '\0') {
		return write_fail(write, -VX_E_BUSY, "appears to be owned by disk group %s (use -f to take it)",
				  old.group);
	}
	if (rc != 0 && rc != -VX_E_NOTFOUND) {
		return write_fail(write, rc, "%s (use -f to overwrite it)", reason);
	}
	examined = disk_content_find(io, &foreign);
	if (examined != 0) {
		return write_fail(write, examined, "cannot be examined for data: %s (use -f to overwrite it)",
				  vx_strerror(examined));
	}
	if (foreign.words[0] != '\0') {
		return write_fail(write, -VX_E_EXISTS, "carries %s (use -f to overwrite it)", foreign.words);
	}
	return 0;
}

/* D5: what was there is gone before the new label is there. */
static int setup_store(struct label_write *write, struct disk_io *io, uint8_t *data,
		       const struct disk_label_turn *turn)
{
	int rc = disk_content_wipe(io);

	if (rc != 0 && !write->force) {
		return write_fail(write, rc, "cannot be written: %s", vx_strerror(rc));
	}
	memset(data, 0, DISK_SIGNATURE_BYTES);
	rc = disk_io_write(io, 0, WIPE_BLOCKS, data);
	if (rc == 0) {
		rc = disk_io_flush(io);
	}
	if (rc == 0) {
		rc = disk_label_store(io, &write->label, turn, true, data);
	}
	return rc == 0 ? 0 : write_fail(write, rc, "cannot be written: %s", vx_strerror(rc));
}

/* The data in the public region stays. */
static int unsetup_run(struct label_write *write, struct disk_io *io, uint8_t *data)
{
	struct disk_label_turn turn;
	struct disk_label old;
	char reason[VX_REASON_MAX];
	int rc = disk_io_read(io, 0, LABEL_BLOCKS, data);

	if (rc != 0) {
		return write_fail(write, rc, "cannot be read: %s", vx_strerror(rc));
	}
	rc = disk_label_pick(data, &old, &turn, reason);
	if (rc == -VX_E_NOTFOUND) {
		return write_fail(write, rc, "has no label of vxha");
	}
	if (rc != 0 && !write->force) {
		return write_fail(write, rc, "%s (use -f to erase it)", reason);
	}
	if (rc == 0 && old.dgid[0] != '\0' && !write->force) {
		return write_fail(write, -VX_E_BUSY, "belongs to disk group %s (use -f to erase it)", old.group);
	}
	if (write->dry_run) {
		return 0;
	}
	memset(data, 0, DISK_SIGNATURE_BYTES);
	rc = disk_io_write(io, 0, WIPE_BLOCKS, data);
	rc = rc != 0 ? rc : disk_io_flush(io);
	return rc == 0 ? 0 : write_fail(write, rc, "cannot be written: %s", vx_strerror(rc));
}

static int setup_run(struct label_write *write, struct disk_io *io, uint8_t *data)
{
	struct disk_label_turn turn;
	char reason[VX_REASON_MAX];
	uint8_t id[ID_BYTES];
	int rc = disk_label_geometry(io->len, write->priv_len, &write->label, reason);

	if (rc != 0) {
		return write_fail(write, rc, "%s", reason);
	}
	rc = disk_io_read(io, 0, WIPE_BLOCKS, data);
	if (rc != 0) {
		return write_fail(write, rc, "cannot be read: %s", vx_strerror(rc));
	}
	rc = setup_check(write, io, data, &turn);
	if (rc != 0 || write->dry_run) {
		return rc;
	}
	id_make(id);
	id_text(id, sizeof(id), write->label.diskid);
	write->label.origin = write->origin;
	return setup_store(write, io, data, &turn);
}

static void owner_take(const struct disk_label *wanted, struct disk_label *label)
{
	memcpy(label->dgid, wanted->dgid, sizeof(label->dgid));
	memcpy(label->group, wanted->group, sizeof(label->group));
	memcpy(label->media, wanted->media, sizeof(label->media));
	memcpy(label->cluster, wanted->cluster, sizeof(label->cluster));
	memcpy(label->host, wanted->host, sizeof(label->host));
	label->host_id = wanted->host_id;
	label->shared = wanted->shared;
	label->temporary = wanted->temporary;
}

/* D33: the label follows the record, but never beyond the end of the device. */
static void label_resize(struct disk_label *label, uint64_t pub_len, uint64_t device_len)
{
	if (pub_len != 0 && pub_len != label->pub_len && label->pub_offset + pub_len <= device_len) {
		label->pub_len = pub_len;
		label->len = label->pub_offset + pub_len;
	}
}

static bool owner_is_other(const char *owner, const char *self)
{
	return owner[0] != '\0' && strcmp(owner, self) != 0;
}

static bool owner_is_self(const struct disk_label *label, const struct disk_label *self)
{
	return strcmp(label->dgid, self->dgid) == 0 && !owner_is_other(label->cluster, self->cluster) &&
	       (!owner_is_other(label->host, self->host) || (label->host_id != 0 && label->host_id == self->host_id));
}

/* Is there anything to give up? */
static bool owner_leave(const struct label_write *write, struct disk_label *label)
{
	if (!owner_is_self(label, &write->label)) {
		return false;
	}
	if (write->kind == DISK_CLEAR) {
		label->dgid[0] = label->group[0] = label->media[0] = '\0';
		label->stamp = (struct disk_stamp){ 0 };
		label->history = 0;
	}
	label->cluster[0] = label->host[0] = '\0';
	label->host_id = 0;
	label->shared = label->temporary = false;
	return true;
}

/* T22: two simultaneous imports have each written one of the two blocks. Returns the one that is self's. */
static bool owner_is_contested(const uint8_t *blocks, const struct disk_label *self, struct disk_label *out_label)
{
	char reason[VX_REASON_MAX];
	uint64_t sequence;

	for (size_t i = 0; i < LABEL_BLOCKS; i++) {
		if (disk_label_decode(blocks + i * VX_BLOCK, out_label, &sequence, reason) == 0 &&
		    owner_is_self(out_label, self)) {
			return true;
		}
	}
	return false;
}

static int owner_store(struct label_write *write, struct disk_io *io, struct disk_label *label,
		       const struct disk_label_turn *turn, uint8_t *block)
{
	int rc = disk_label_store(io, label, turn, write->kind == DISK_TAKE || write->kind == DISK_STAMP, block);

	write->is_stored = rc == 0;
	write->is_refused = disk_error_is_refusal(rc);
	return rc;
}

/* D39: the copy is of the other side, and could pass for a newer one of this side. */
static int owner_erase_copy(struct disk_io *io, const struct private_layout *layout, uint8_t *blocks)
{
	memset(blocks, 0, (size_t)2 * VX_BLOCK);
	return disk_io_write(io, layout->header_block, 2, blocks)
		       ?: disk_io_write_flushed(io, layout->claim_block, 2, blocks);
}

/* Takes the wanted owner into the label that is there. */
static int owner_run(struct label_write *write, struct disk_io *io, uint8_t *data)
{
	const struct disk_label *wanted = &write->label;
	struct disk_label_turn turn;
	struct disk_label label;
	char reason[VX_REASON_MAX];
	int rc = disk_io_read(io, 0, LABEL_BLOCKS, data);

	if (rc != 0) {
		return write_fail(write, rc, "cannot be read: %s", vx_strerror(rc));
	}
	rc = disk_label_pick(data, &label, &turn, reason);
	if (rc == -VX_E_CORRUPT && (write->kind == DISK_LOCK || write->kind == DISK_CONFIRM)) {
		return write_fail(write, -VX_E_OWNER, "%s", reason);
	}
	if (rc == -VX_E_CORRUPT && write->kind == DISK_RELEASE && owner_is_contested(data, wanted, &label)) {
		rc = 0;
	}
	if (rc != 0) {
		return write_fail(write, rc, "%s", reason);
	}
	if (strcmp(label.diskid, wanted->diskid) != 0) {
		return write_fail(write, -VX_E_NODISK, "is another disk now (id %s)", label.diskid);
	}
	if (label.origin.udid[0] == '\0') { /* D26: any write gives a label of an older release its WWID */
		memcpy(label.origin.udid, write->origin.udid, sizeof(label.origin.udid));
	}
	if (write->kind == DISK_TAKE && write->from_dgid[0] != '\0' && strcmp(label.dgid, write->from_dgid) == 0) {
		label.dgid[0] = '\0'; /* D50 */
		label.stamp = (struct disk_stamp){ 0 };
		label.history = wanted->history;
	}
	if (write->promote) {
		label.origin = write->origin;
		rc = owner_store(write, io, &label, &turn, data);
	} else if (write->kind == DISK_HISTORY) {
		if (strcmp(label.dgid, wanted->dgid) != 0) {
			return write_fail(write, -VX_E_OWNER, "is not in its disk group any more");
		}
		label.history = wanted->history;
		rc = owner_store(write, io, &label, &turn, data);
	} else if (write->kind == DISK_STAMP) {
		if (!owner_is_self(&label, wanted)) {
			return write_fail(write, -VX_E_OWNER, "has another owner now");
		}
		label.stamp = wanted->stamp;
		rc = owner_store(write, io, &label, &turn, data);
	} else if (write->kind == DISK_CONFIRM) {
		if (strcmp(label.host, wanted->host) != 0 || strcmp(label.cluster, wanted->cluster) != 0) {
			return write_fail(write, -VX_E_OWNER, "has another owner now");
		}
	} else if (write->kind == DISK_LOCK && !owner_is_self(&label, wanted) &&
		   (label.dgid[0] != '\0' || LIFE_MUTANT(T22_FREE))) {
		return write_fail(write, -VX_E_OWNER, "has another owner now");
	} else if (write->kind != DISK_TAKE && write->kind != DISK_LOCK) {
		rc = owner_leave(write, &label) ? owner_store(write, io, &label, &turn, data) : 0;
	} else if (label.dgid[0] != '\0' && strcmp(label.dgid, wanted->dgid) != 0) {
		return write_fail(write, -VX_E_OWNER, "appears to be owned by disk group %s", label.group);
	} else {
		if (write->erases_copy && label.dgid[0] == '\0') {
			rc = owner_erase_copy(io, &label.layout, data + (size_t)LABEL_BLOCKS * VX_BLOCK);
		}
		owner_take(wanted, &label);
		label_resize(&label, wanted->pub_len, io->len);
		rc = rc ?: owner_store(write, io, &label, &turn, data);
		if (write->from_dgid[0] != '\0') {
			FAULT(M1_LABEL);
		}
	}
	write->label = label;
	write->label.has_guard = write->is_stored ? label.dgid[0] != '\0' : label.has_guard;
	return rc == 0 ? 0 : write_fail(write, rc, "label cannot be written: %s", vx_strerror(rc));
}

/* In a worker thread. */
static void write_run(struct worker_job *job)
{
	struct label_write *write = (struct label_write *)job;
	struct disk_io *io = NULL;
	char reason[VX_REASON_MAX];
	uint8_t *data;

	if (write->error != 0) {
		return; /* known before: it came here to be told from the loop */
	}

	int rc = disk_io_open(write->target, write->udid, write->setup ? DISK_IO_EXCLUSIVE : DISK_IO_WRITE, &io,
			      reason);

	if (rc != 0) {
		write->is_refused = rc == -EROFS;
		write_fail(write, rc, "%s", reason);
		return;
	}
	data = block_alloc(DISK_SIGNATURE_BYTES);
	if (write->setup && write->priv_len == DISK_UNSETUP) {
		unsetup_run(write, io, data);
	} else if (write->setup) {
		setup_run(write, io, data);
	} else {
		owner_run(write, io, data);
	}
	if (write->error == 0 && !write->dry_run) {
		disk_udev_refresh(io->fd, &write->label);
	}
	free(data);
	disk_io_close(io);
}

static void batch_add_failure(struct label_batch *batch, const struct label_write *write)
{
	bool is_excusable = write->is_refused && write->is_in_group && write->kind != DISK_STAMP;

	if (batch->error == 0 || (batch->is_excusable && !is_excusable)) {
		batch->error = write->error;
		batch->is_excusable = is_excusable;
		memcpy(batch->reason, write->reason, sizeof(batch->reason));
	}
}

static void batch_end(struct label_batch *batch)
{
	if (batch->is_excusable && batch->succeeded > 0) {
		log_warning("%s; the disk keeps its old label", batch->reason);
		batch->error = 0;
	}
	batch->done(batch->ctx, batch->error, batch->reason);
	free(batch);
}

static void write_done(struct worker_job *job)
{
	struct label_write *write = (struct label_write *)job;
	struct label_batch *batch = write->batch;

	if (job->error != 0) {
		write_fail(write, job->error, "%s", vx_strerror(job->error));
	}
	if (write->error == 0 && !write->dry_run && write->priv_len != DISK_UNSETUP) {
		disk_set_show(write->set, write->path, &write->label);
	} else if (write->error != 0) {
		batch_add_failure(batch, write);
	}
	if (write->setup && write->error == 0 && write->label.has_bad_holes) {
		log_warning("device=%s has failed the test of holes, so it gets no discards", write->device);
	}
	if (write->is_stored || write->is_refused) {
		disk_note_write(write->set, write->label.diskid, write->error);
	}
	batch->succeeded += write->error == 0;
	free(write->device);
	free(write->path);
	free(write->target);
	free(write);
	if (--batch->missing == 0) {
		batch_end(batch);
	}
}

static struct label_batch *batch_create(size_t count,
					void (*done)(void *ctx, int error, const char *reason),
					void *ctx)
{
	struct label_batch *batch = record_alloc(1, sizeof(*batch));

	batch->done = done;
	batch->ctx = ctx;
	batch->missing = count;
	return batch;
}

/* disk may be NULL: the caller then says why with write_fail(). */
static struct label_write *write_create(struct disk_set *set, struct label_batch *batch,
					const struct disk *disk, const char *name)
{
	struct label_write *write = record_alloc(1, sizeof(*write));

	write->device = proto_string(disk != NULL ? disk->device : name);
	write->path = proto_string(disk != NULL ? disk->path : "");
	write->target = proto_string(disk != NULL && disk->target != NULL ? disk->target : write->path);
	if (disk != NULL) {
		const struct identity_policy policy = disk_set_policy(set);

		memcpy(write->udid, disk->udid, sizeof(write->udid));
		snprintf(write->origin.udid, sizeof(write->origin.udid), "%s", identity_recordable(&policy, disk->udid));
	}
	write->job.run = write_run;
	write->job.done = write_done;
	write->set = set;
	write->batch = batch;
	return write;
}

void disk_setup(struct disk_set *set, const char *device, uint64_t priv_len_sectors, bool force,
		bool dry_run, void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	const struct disk *disk = disk_by_device(set, device);
	struct label_write *write = write_create(set, batch_create(1, done, ctx), disk, device);

	write->setup = true;
	write->force = force;
	write->dry_run = dry_run;
	write->priv_len = priv_len_sectors;
	if (disk == NULL) {
		write_fail(write, -VX_E_NOTFOUND, "not known on this node");
	}
	worker_submit(set->worker, write->path, &write->job);
}

static void write_owner(struct disk_set *set, struct label_batch *batch,
			const struct disk_relabel *relabel)
{
	const struct disk_label *label = &relabel->label;
	const struct disk *disk = disk_by_id(set, label->diskid);
	struct label_write *write = write_create(set, batch, disk, label->diskid);

	write->kind = relabel->kind;
	memcpy(write->from_dgid, relabel->from_dgid, sizeof(write->from_dgid));
	write->erases_copy = relabel->erases_copy;
	write->label = *label;
	write->is_in_group = disk != NULL && strcmp(disk->label.dgid, label->dgid) == 0;
	if (disk == NULL) {
		write_fail(write, -VX_E_NODISK, "no disk with this id is seen here");
	} else if (label->dgid[0] == '\0' ||
		   (relabel->kind == DISK_TAKE && label->group[0] == '\0')) {
		write_fail(write, -VX_E_INVAL, "a group has an id and a name");
	}
	worker_submit(set->worker, write->path, &write->job);
}

void disk_label_write(struct disk_set *set, const struct disk_relabel *relabel, size_t count,
		      void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	struct label_batch *batch = batch_create(count > 0 ? count : 1, done, ctx);

	for (size_t i = 0; i < count; i++) {
		write_owner(set, batch, &relabel[i]);
	}
	if (count == 0) {
		struct label_write *nothing = write_create(set, batch, NULL, "");

		write_fail(nothing, -VX_E_INVAL, "no disk given");
		worker_submit(set->worker, nothing->path, &nothing->job);
	}
}

/* The clock orders promotions of two copies that know nothing of each other. */
static uint64_t promote_generation(const struct disk_set *set, const struct disk *copy)
{
	const Vx__DiskMemory *known = disk_set_known(set, copy->read_label.diskid);
	uint64_t last = clock_wall_ms();

	last = copy->read_label.origin.generation > last ? copy->read_label.origin.generation : last;
	return (known != NULL && known->rank > last ? known->rank : last) + 1;
}

void disk_promote(struct disk_set *set, const struct disk *const *copy, size_t count,
		  void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	struct label_batch *batch = batch_create(count, done, ctx);

	assert(count > 0);
	for (size_t i = 0; i < count; i++) {
		struct label_write *write = write_create(set, batch, copy[i], "");

		write->promote = copy[i]->verdict != IDENTITY_UNPROVEN;
		write->kind = DISK_HISTORY;
		write->label = copy[i]->read_label;
		write->label.history = history_id(disk_history_pinned(set, write->label.dgid));
		write->origin.generation = promote_generation(set, copy[i]);
		memcpy(write->origin.cluster, set->cluster, sizeof(write->origin.cluster));
		worker_submit(set->worker, write->path, &write->job);
	}
}

/* ---- disks that vxdisk setup is writing (T16) ---- */

void disk_setup_mark_add(struct disk_set *set, struct disk_setup_mark *mark, const struct disk *disk)
{
	snprintf(mark->diskid, sizeof(mark->diskid), "%s", disk->label.diskid);
	snprintf(mark->path, sizeof(mark->path), "%s", disk->path);
	LIST_INSERT_HEAD(&set->setups, mark, next);
}

void disk_setup_mark_remove(struct disk_setup_mark *mark)
{
	LIST_REMOVE(mark, next);
}

bool disk_is_being_set_up(const struct disk_set *set, const struct disk *disk)
{
	const struct disk_setup_mark *mark;

	LIST_FOREACH(mark, &set->setups, next)
	{
		if (strcmp(mark->path, disk->path) == 0 ||
		    (mark->diskid[0] != '\0' && strcmp(mark->diskid, disk->label.diskid) == 0)) {
			return true;
		}
	}
	return false;
}
