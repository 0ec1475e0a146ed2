// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * BACKUP: the real vxbackup runs, and this file takes the place of QEMU's tools. An image is a raw
 * file. An increment begins as a copy of its parent, and must then equal its snapshot (V185, V202).
 */
#include "tests/lifesim/backups.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

#include "base/model/backup_tags.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/model.h"
#include "tests/lifesim/tally.h"
#include "tests/lifesim/wrap.h"
#include "vxconfigd/cmd/backup/image.h"

#define ROOT "/backups/"
#define EXACT "exact" /* In this directory, a script vouches for blocks that the model lacks. */
#define IMAGE_MAX_BYTES (UINT64_C(1) << 30) /* more than all disks hold */
#define PIECE_BYTES (UINT64_C(64) * VX_BLOCK)

struct image {
	uint8_t *bytes;
	uint64_t length;
};

static const struct model_volume *last_target;

char *backups_directory(const char *path)
{
	char *real = NULL;

	if (strncmp(path, ROOT, strlen(ROOT)) != 0 ||
	    asprintf(&real, "%s/backups-%s", world.dir, path + strlen(ROOT)) < 0) {
		return NULL;
	}
	mkdir(real, 0700);
	return real;
}

/* V203 */
void backups_on_open(uint64_t vol_rid)
{
	if (last_target != NULL && last_target->present && last_target->vol->rid == vol_rid &&
	    volume_awaits_image(last_target->vol)) {
		world_fail("BACKUP an application opens %s, which is only partly restored",
			   last_target->vol->name);
	}
}

/* A killed process would keep its lock, because all share the descriptors of the real one. */
WRAP(int, flock, int fd, int operation)
{
	(void)fd, (void)operation;
	return 0;
}

WRAP(void, image_catch_signals, void)
{
}

/* ---- files and volumes ---- */

/* The image is cut or filled with zeroes to that length. */
static struct image image_load(const char *path, uint64_t length)
{
	const struct image image = { calloc(1, MIN(length, IMAGE_MAX_BYTES)),
				     MIN(length, IMAGE_MAX_BYTES) };
	FILE *file = path != NULL ? fopen(path, "re") : NULL;

	if (path != NULL && (file == NULL || fread(image.bytes, 1, image.length, file) == 0)) {
		world_fail("BACKUP the image %s cannot be read", path);
	}
	if (file != NULL) {
		fclose(file);
	}
	return image;
}

static void image_store(const char *path, struct image image)
{
	FILE *file = fopen(path, "we");

	if (file == NULL || fwrite(image.bytes, 1, image.length, file) != image.length) {
		world_fail("SETUP the image %s cannot be written", path);
	}
	fclose(file);
}

static bool transfer(struct image_work *work, enum io_kind kind, struct image image,
		     struct diff_range range)
{
	const uint64_t end = MIN(range.offset + range.length, image.length);
	int error = 0;

	for (uint64_t at = range.offset; error == 0 && at < end; at += PIECE_BYTES) {
		error = front_transfer(&(struct front_io){ .name = work->volume,
							   .kind = kind,
							   .is_durable = kind == IO_WRITE,
							   .is_of_backup = true,
							   .offset = at,
							   .length = MIN(PIECE_BYTES, end - at),
							   .data = image.bytes + at });
	}
	snprintf(work->reason, sizeof(work->reason), "%s", strerror(-error));
	return error == 0;
}

static uint64_t volume_length(const struct image_work *work)
{
	const struct model_volume *volume = model_named(work->volume);

	return volume != NULL ? volume->vol->len * VX_SECTOR : VX_BLOCK;
}

/* Blocks that nobody has written may differ between the mirrors, and so between two reads. */
static void increment_check(struct image_work *work, struct image image)
{
	const struct model_volume *snapshot = model_named(work->volume);
	const struct image whole = image_load(NULL, image.length);
	const bool is_read = transfer(work, IO_READ, whole, (struct diff_range){ 0, whole.length });

	for (uint32_t i = 0;
	     is_read && snapshot != NULL && snapshot->present && i < snapshot->blocks; i++) {
		const struct model_block *block = &snapshot->block[i];
		const size_t at = (size_t)i * VX_BLOCK;
		const bool is_known = block->known && block->maybe_count == 0 && !block->is_own;

		if (at < image.length && (is_known || strstr(work->path, EXACT) != NULL) &&
		    memcmp(image.bytes + at, whole.bytes + at, VX_BLOCK) != 0) {
			world_fail("BACKUP the increment of %s lacks a change of block %u",
				   work->volume, i);
		}
	}
	evaluates(BACKUP, is_read);
	free(whole.bytes);
}

/* ---- QEMU's tools ---- */

WRAP(bool, image_write_full, struct image_work *work)
{
	const struct image image = image_load(NULL, volume_length(work));
	const bool is_read = transfer(work, IO_READ, image, (struct diff_range){ 0, image.length });

	image_store(work->path, image);
	free(image.bytes);
	return is_read;
}

WRAP(bool, image_write_changes, struct image_work *work, const struct diff_ranges *changes,
     const char *parent)
{
	char path[PATH_MAX];
	bool is_read = true;

	snprintf(path, sizeof(path), "%.*s/%s", (int)(strrchr(work->path, '/') - work->path),
		 work->path, parent);

	const struct image image = image_load(path, volume_length(work));

	for (size_t i = 0; is_read && i < changes->count; i++) {
		is_read = transfer(work, IO_READ, image, changes->range[i]);
	}
	if (is_read) {
		increment_check(work, image);
	}
	image_store(work->path, image);
	free(image.bytes);
	return is_read;
}

/* Each image has all the data of its volume. */
WRAP(bool, image_chain_open, struct image_work *work, const char *directory, char *const *file,
     size_t count)
{
	(void)work, (void)directory, (void)file, (void)count;
	return true;
}

/* The first transfer finds out. */
WRAP(bool, image_export_is_writable, struct image_work *)
{
	return true;
}

WRAP(bool, image_restore, struct image_work *work)
{
	struct model_volume *target = model_named(work->volume);
	struct stat file;

	if (target == NULL || stat(work->path, &file) != 0) {
		return false;
	}
	model_forget(target);
	last_target = target;

	const struct image image = image_load(work->path, (uint64_t)file.st_size);
	const struct image found = image_load(NULL, image.length);
	const struct diff_range all = { 0, image.length };
	const bool is_written = transfer(work, IO_WRITE, image, all);

	if (evaluates(RESTORED, is_written && transfer(work, IO_READ, found, all)) &&
	    memcmp(image.bytes, found.bytes, image.length) != 0) {
		world_fail("RESTORED volume %s does not have the bytes of its image", work->volume);
	}
	free(image.bytes);
	free(found.bytes);
	return is_written;
}
