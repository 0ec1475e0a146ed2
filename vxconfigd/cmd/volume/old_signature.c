// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Looks for an old signature in a new volume (V102). It reads the disks and not the volume, which
 * may have no device on this node, or be open on another. A child process does that, because a read
 * of a disk that hangs cannot be interrupted.
 */
#include "vxconfigd/cmd/volume/old_signature.h"

#include <blkid.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/model/new_space.h"
#include "base/model/plex.h"
#include "base/paths.h"
#include "base/process/capture.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/disk/plex_reader.h"
#include "vxconfigd/metadata/record/record.h"

/* The first superblock of each format lies this near an end of the volume. */
#define EDGE_BYTES ((size_t)1 << 20)
#define EDGE_SECTORS (EDGE_BYTES / VX_SECTOR)
#define TYPE_SIZE 64

struct search {
	struct plex_reader reader;
	const Vx__Config *config;
	const Vx__Vol *vol;
	size_t mirror; /* which of the mirrors is read */
	bool has_more; /* there is another after it */
	uint8_t *buffer;
};

/* Before and during a resync, all reads go to the first mirror, and the others get its data. */
static const Vx__Plex *mirror_of(struct search *search, const Vx__Vol *vol)
{
	bool is_active = volume_is_active(vol);
	const Vx__Plex *found = NULL;
	size_t count = 0;

	for_each_plex_of (plex, search->config, vol) {
		if ((is_active || count == 0) && plex_is_current(vol, plex)) {
			found = count++ <= search->mirror ? plex : found;
		}
	}
	search->has_more = search->has_more || count > search->mirror + 1;
	return found;
}

/* Copies a range of the volume to the same place in the image. */
static bool range_copy(struct search *search, int image, uint64_t offset, uint64_t length)
{
	const Vx__Plex *top = mirror_of(search, search->vol);

	for (uint64_t done = 0; top != NULL && done < length;) {
		struct plex_position at = { 0, offset + done, UINT64_MAX };
		const Vx__Plex *plex = top;

		if (search->vol->layered) {
			at = plex_position_of(top, offset + done);
			const Vx__Vol *subvolume =
				config_subvolume(search->config, search->vol, at.column);

			plex = subvolume != NULL ? mirror_of(search, subvolume) : NULL;
		}

		uint64_t part = MIN(length - done, at.length_sectors);

		if (plex == NULL || plex_read(&search->reader, plex, at.offset_sectors, part,
					      search->buffer + done * VX_SECTOR) != 0) {
			return false;
		}
		done += part;
	}
	return top != NULL && pwrite(image, search->buffer, length * VX_SECTOR,
				     (off_t)(offset * VX_SECTOR)) == (ssize_t)(length * VX_SECTOR);
}

static void image_probe(int image, char out_type[TYPE_SIZE])
{
	blkid_probe probe = blkid_new_probe();
	const char *value = NULL;

	if (probe != NULL && blkid_probe_set_device(probe, image, 0, 0) == 0 &&
	    blkid_probe_enable_partitions(probe, 1) == 0 && blkid_do_fullprobe(probe) == 0) {
		if (blkid_probe_lookup_value(probe, "TYPE", &value, NULL) == 0) {
			snprintf(out_type, TYPE_SIZE, "%s", value);
		} else if (blkid_probe_lookup_value(probe, "PTTYPE", &value, NULL) == 0) {
			snprintf(out_type, TYPE_SIZE, "a %s partition table", value);
		}
	}
	blkid_free_probe(probe);
}

/* libblkid reads a sparse image that has both ends of the volume. */
static void signature_find(const Vx__GroupInfo *group, const Vx__Vol *vol, char out_type[TYPE_SIZE])
{
	struct search search = { .config = group->config,
				 .vol = vol,
				 .has_more = true,
				 .buffer = aligned_alloc(VX_BLOCK, EDGE_BYTES) };
	uint64_t edge = MIN(EDGE_SECTORS, vol->len);
	int image = memfd_create("volume", MFD_CLOEXEC);
	bool ready = search.buffer != NULL && image >= 0 &&
		     ftruncate(image, (off_t)(vol->len * VX_SECTOR)) == 0;

	plex_reader_open(&search.reader, group);
	for (; ready && search.has_more && out_type[0] == '\0'; search.mirror++) {
		search.has_more = false;
		if (range_copy(&search, image, 0, edge) &&
		    range_copy(&search, image, vol->len - edge, edge)) {
			image_probe(image, out_type);
		}
	}
	plex_reader_close(&search.reader);
	free(search.buffer);
	if (image >= 0) {
		close(image);
	}
}

struct target {
	const Vx__GroupInfo *group;
	const Vx__Vol *vol;
};

static int signature_print(const void *ctx)
{
	const struct target *target = ctx;
	char type[TYPE_SIZE] = "";

	signature_find(target->group, target->vol, type);
	return fputs(type, stdout) < 0;
}

/* A member of the group vxha may make volumes, but may not read the disks. */
static bool disks_are_readable(const Vx__GroupInfo *group)
{
	for (size_t i = 0; i < group->n_path; i++) {
		if (access(group->path[i]->path, R_OK) == 0) {
			return true;
		}
	}
	return false;
}

static bool volume_is_being_zeroed(const Vx__Config *config, const Vx__Vol *vol)
{
	for_each_part (part, config, vol) {
		if (part->zeroing != 0 || volume_new_space(config, part) != NULL) {
			return true;
		}
	}
	return false;
}

void old_signature_warn(const struct tool_io *io, const Vx__Request *request, const char *volume)
{
	Vx__Reply *reply = NULL;
	const Vx__GroupInfo *group =
		plex_reader_query_volume(&io->client, request->group, volume, &reply);
	const Vx__Vol *vol = group != NULL ? config_vol(group->config, volume) : NULL;
	const struct target target = { group, vol };
	struct capture job = { .run = signature_print, .ctx = &target };
	char device[PATH_MAX];

	if (vol != NULL && !volume_is_being_zeroed(group->config, vol) &&
	    disks_are_readable(group)) {
		capture_run(&job, 1, VX_SIGNATURE_PROBE_MS);
	}
	if (job.out != NULL && job.out[0] != '\0') {
		snprintf(device, sizeof(device), "%s/dsk/%s/%s", path_device_dir(),
			 group->config->dg->name, volume);
		complain(io->err, request->tool, SAY_OLD_SIGNATURE, volume, job.out, device);
	}
	capture_free(&job, 1);
	proto_free(reply);
}
