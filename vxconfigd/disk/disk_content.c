// SPDX-License-Identifier: GPL-2.0-or-later
/* Signatures of other software on a disk. */
#include "vxconfigd/disk/disk_content.h"

#include <blkid.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "vxconfigd/format/disk_label.h"
#include "vxconfigd/format/disk_signature.h"

#define SIGNATURES_MAX 4096 /* on one disk; a ZFS member has 512 */
#define PROBE_FOUND 0

struct content_probe {
	int fd;
	blkid_probe blkid;
};

static void content_init_library(void)
{
	blkid_init_debug(0);
}

static void content_close(struct content_probe *probe)
{
	blkid_free_probe(probe->blkid);
	posix_fadvise(probe->fd, 0, 0, POSIX_FADV_DONTNEED);
	close(probe->fd);
}

/*
 * libblkid cannot read with O_DIRECT, so the probe opens the same device again. Other nodes
 * write the disk too, so the probe neither trusts the page cache nor leaves anything in it.
 */
static int content_open(const struct disk_io *io, int flags, struct content_probe *out_probe)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	char path[64];

	pthread_once(&once, content_init_library);
	snprintf(path, sizeof(path), "/proc/self/fd/%d", io->fd);
	out_probe->blkid = NULL;
	out_probe->fd = open(path, flags | O_CLOEXEC | O_NONBLOCK);
	if (out_probe->fd < 0) {
		return -errno;
	}
	posix_fadvise(out_probe->fd, 0, 0, POSIX_FADV_DONTNEED);
	out_probe->blkid = blkid_new_probe();
	if (out_probe->blkid == NULL ||
	    blkid_probe_set_device(out_probe->blkid, out_probe->fd, 0, 0) != 0) {
		content_close(out_probe);
		return -EIO;
	}
	blkid_probe_set_superblocks_flags(out_probe->blkid, BLKID_SUBLKS_TYPE | BLKID_SUBLKS_MAGIC |
								    BLKID_SUBLKS_UUID |
								    BLKID_SUBLKS_BADCSUM);
	blkid_probe_enable_partitions(out_probe->blkid, 1);
	blkid_probe_set_partitions_flags(out_probe->blkid,
					 BLKID_PARTS_MAGIC | BLKID_PARTS_FORCE_GPT);
	return 0;
}

static int content_ask_library(const struct disk_io *io, struct disk_content *content)
{
	struct content_probe probe;
	const char *type = NULL, *uuid = NULL;
	int rc = content_open(io, O_RDONLY, &probe);

	if (rc != 0) {
		return rc;
	}
	rc = blkid_do_probe(probe.blkid);
	if (rc == PROBE_FOUND &&
	    (blkid_probe_lookup_value(probe.blkid, "TYPE", &type, NULL) == 0 ||
	     blkid_probe_lookup_value(probe.blkid, "PTTYPE", &type, NULL) == 0)) {
		snprintf(content->type, sizeof(content->type), "%s", type);
		snprintf(content->words, sizeof(content->words), "a signature of type %s",
			 content->type);
	}
	if (rc == PROBE_FOUND &&
	    (blkid_probe_lookup_value(probe.blkid, "UUID", &uuid, NULL) == 0 ||
	     blkid_probe_lookup_value(probe.blkid, "PTUUID", &uuid, NULL) == 0)) {
		snprintf(content->uuid, sizeof(content->uuid), "%s", uuid);
	}
	content_close(&probe);
	return rc < 0 ? -EIO : 0;
}

/* vxha's own table also finds signatures that libblkid does not know, or rejects as damaged. */
static int content_ask_table(struct disk_io *io, struct disk_content *content)
{
	uint8_t *data = aligned_alloc(VX_BLOCK, DISK_SIGNATURE_BYTES);
	int rc =
		data != NULL ? disk_io_read(io, 0, DISK_SIGNATURE_BYTES / VX_BLOCK, data) : -ENOMEM;
	const char *words = rc == 0 ? disk_signature_find(data, DISK_SIGNATURE_BYTES) : NULL;

	if (rc == 0 && disk_label_has_guard(data) && strcmp(content->type, "vxfs") == 0) {
		/* That signature is the guard of a damaged label (D49). */
		*content = (struct disk_content){ 0 };
	}
	if (words != NULL) {
		snprintf(content->words, sizeof(content->words), "%s", words);
	}
	if (words != NULL && content->type[0] == '\0') {
		snprintf(content->type, sizeof(content->type), "unknown");
	}
	free(data);
	return rc;
}

int disk_content_find(struct disk_io *io, struct disk_content *out_content)
{
	struct disk_content content = { 0 };
	int rc = content_ask_library(io, &content) ?: content_ask_table(io, &content);

	if (rc == 0) {
		*out_content = content;
	}
	return rc;
}

int disk_content_wipe(struct disk_io *io)
{
	struct content_probe probe;
	int rc = content_open(io, O_RDWR, &probe);

	if (rc != 0) {
		return rc;
	}
	for (int i = 0; i < SIGNATURES_MAX && rc == 0; i++) {
		int found = blkid_do_probe(probe.blkid);

		if (found != PROBE_FOUND) {
			rc = found < 0 ? -EIO : 0;
			break;
		}
		rc = blkid_do_wipe(probe.blkid, 0) == 0 ? 0 : -EIO;
	}
	if (rc == 0 && fsync(probe.fd) != 0) {
		rc = -errno;
	}
	content_close(&probe);
	return rc;
}
