/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qcow2 images of volumes, which QEMU's tools write and read through vxiod's NBD exports. All
 * paths are absolute. Each function returns false after a failure, and leaves the reason in the
 * work.
 */
#ifndef VX_CMD_BACKUP_IMAGE_H
#define VX_CMD_BACKUP_IMAGE_H

#include "base/limits.h"
#include "vxconfigd/cmd/snapshot/snapshot_diff.h"

struct image_work {
	const char *group, *volume; /* the export */
	const char *path;	    /* the image */
	const char *title;	    /* of the progress line */
	FILE *progress;		    /* NULL: none */
	char reason[VX_REASON_MAX];
	int fd; /* from image_create() to image_close() */
};

struct image_sum {
	uint64_t bytes;
	uint32_t crc32c;
};

/* From now on, the first SIGINT, SIGTERM or SIGHUP only makes the functions below fail. */
void image_catch_signals(void);

/* Makes the empty file. Linux reports a failed writeback to each descriptor that was open before,
 * but to a later one only if no other has seen it. */
bool image_create(struct image_work *work);
void image_close(struct image_work *work);

bool image_write_full(struct image_work *work);
/* parent is the path of the image that has the other ranges, relative to the new image. */
bool image_write_changes(struct image_work *work, const struct diff_ranges *changes,
			 const char *parent);
bool image_restore(struct image_work *work);
bool image_compare(struct image_work *work);

/* Makes a new image durable, and computes its checksum. */
bool image_seal(struct image_work *work, struct image_sum *out_sum);
/* Reads the image from its medium, and compares it with the checksum. */
bool image_check(struct image_work *work, struct image_sum sum);

#endif
