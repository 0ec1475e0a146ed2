/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qcow2 images of volumes, which QEMU's tools write and read through vxiod's NBD exports. The
 * path of a work is absolute. Each function returns false after a failure, and leaves the reason in
 * the work.
 */
#ifndef VX_CMD_BACKUP_IMAGE_H
#define VX_CMD_BACKUP_IMAGE_H

#include <sys/types.h>

#include "base/limits.h"
#include "vxconfigd/cmd/snapshot/snapshot_diff.h"

/* What lets QEMU read an image with all that it builds on. */
struct image_chain {
	const char *directory; /* in which the tools run */
	char *source;	       /* QEMU's name for the data; NULL: the chain is not open */
	char *sockets;	       /* a temporary directory, or NULL */
	pid_t *server;
	size_t servers;
};

struct image_work {
	const char *group, *volume; /* the export */
	const char *path;	    /* the image */
	const char *title;	    /* of the progress line */
	FILE *progress;		    /* NULL: none */
	char reason[VX_REASON_MAX];
	int fd; /* from image_create() to image_close() */
	struct image_chain chain;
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

/*
 * V222: opens a chain of any length. The files are relative to the directory or absolute, and the
 * newest comes first. The caller closes the chain, also after a failure.
 */
bool image_chain_open(struct image_work *work, const char *directory, char *const *file,
		      size_t count);
void image_chain_close(struct image_work *work);
/* Returns true if the export can be opened for writing. It writes nothing. */
bool image_export_is_writable(struct image_work *work);
/* These two need the open chain. */
bool image_restore(struct image_work *work);
bool image_compare(struct image_work *work);

/* Returns true if the qcow2 header names that backing file, or none for "", and has that size. */
bool image_header_is(const char *path, const char *parent, uint64_t size_bytes);

/* Makes a new image durable, and computes its checksum. */
bool image_seal(struct image_work *work, struct image_sum *out_sum);
/* Reads the image from its medium, and compares it with the checksum. */
bool image_check(struct image_work *work, struct image_sum sum);

#endif
